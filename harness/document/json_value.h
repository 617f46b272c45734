// JSON that programs write for programs (run.json, result.json), by the same Shapes as what people write: one
// declaration gives the reader, the writer and the schema.
//
//   const Shape<Host> host = Object<Host>("a host").required("cpus", &Host::cpus, count<int>(), "")
//   Host read = CHAMBER_TRY(read_json(host, json));     // kInput: "host.cpus: expected a whole number, found …"
#pragma once

#include <limits>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "harness/document/object.h"
#include "harness/document/scalars.h"

namespace chamber::document {

// What stands in place of a position is the way to the value: "bring_up.tasks[2].end_s".
[[nodiscard]] Node node_of(const nlohmann::json& value, const std::string& path = {});

template <typename T>
[[nodiscard]] Result<T> read_json(const Shape<T>& shape, const nlohmann::json& json) {
  Mistakes mistakes;
  std::optional<T> value = shape.read(node_of(json), mistakes);
  CHAMBER_CHECK(mistakes.result());
  return *std::move(value);
}

template <typename T>
[[nodiscard]] nlohmann::json write_json(const Shape<T>& shape, const T& value) {
  return nlohmann::json(shape.write(value));
}

// Any value. A scalar without quotes is a number, a flag or null where JSON would read it so; otherwise it is text.
[[nodiscard]] Shape<Json> any_json();
// Any text, the empty one too.
[[nodiscard]] Shape<std::string> any_text();
[[nodiscard]] Shape<double> any_number();
// From 0.
[[nodiscard]] Shape<double> amount();
// Of any length.
template <typename T>
[[nodiscard]] Shape<std::vector<T>> many(const Shape<T>& item) {
  return list_of(item, "a list", 0, std::numeric_limits<std::size_t>::max());
}
[[nodiscard]] Shape<std::vector<std::string>> texts();

[[nodiscard]] Json count_schema();
// A whole number from 0, as far as N goes.
template <typename N>
[[nodiscard]] Shape<N> count() {
  const auto read = [wide = seed_number()](const Node& node, Mistakes& mistakes) -> std::optional<N> {
    const std::optional<std::uint64_t> value = wide.read(node, mistakes);
    if (!value) return std::nullopt;
    if (*value <= static_cast<std::uint64_t>(std::numeric_limits<N>::max())) return static_cast<N>(*value);
    mistakes.add(node.source, fmt::format("{} is too large; the maximum is {}", *value, std::numeric_limits<N>::max()));
    return std::nullopt;
  };
  return {"a whole number", count_schema(), read, [](const N& value) { return Json(value); }};
}

[[nodiscard]] Shape<std::string> format_name(std::string format);
// The key "format", by which a file says what it is and in which version.
template <typename T>
void add_format(Object<T>& object, std::string format) {
  const Shape<std::string> shape = format_name(std::move(format));
  const auto set = [shape](T&, const Node& node, Mistakes& mistakes) { return shape.read(node, mistakes).has_value(); };
  object.field("format", "", true, shape.schema(), set, [shape](const T&) { return shape.write({}); });
}

[[nodiscard]] Json nullable_schema(const Json& schema);
// A member that is written in any case: as null when there is none.
template <typename T, typename M>
void add_nullable(Object<T>& object, std::string key, std::optional<M> T::*member, const Shape<M>& shape,
                  std::string doc) {
  const auto set = [member, shape](T& value, const Node& node, Mistakes& mistakes) {
    if (node.kind == Node::Kind::kNothing) return true;
    value.*member = shape.read(node, mistakes);
    return (value.*member).has_value();
  };
  const auto get = [member, shape](const T& value) { return value.*member ? shape.write(*(value.*member)) : Json(); };
  object.field(std::move(key), std::move(doc), true, nullable_schema(shape.schema()), set, get);
}

// A member that is left out while it is empty, zero or false.
template <typename T, typename M>
void add_unless_empty(Object<T>& object, std::string key, M T::*member, const Shape<M>& shape, std::string doc) {
  const auto set = [member, shape](T& one, const Node& node, Mistakes& mistakes) {
    std::optional<M> value = shape.read(node, mistakes);
    if (!value) return false;
    one.*member = *std::move(value);
    return true;
  };
  const auto get = [member, shape](const T& one) -> std::optional<Json> {
    Json written = shape.write(one.*member);
    if (written == shape.write(M{})) return std::nullopt;
    return written;
  };
  object.field(std::move(key), std::move(doc), false, shape.schema(), set, get);
}

// What follows from the rest and is written for readers. `is_required`: in a file that is read, too.
template <typename T, typename M>
void add_derived(Object<T>& object, std::string key, const Shape<M>& shape, Callable<M(const T&)> derive,
                 std::string doc, bool is_required = true) {
  const auto set = [shape](T&, const Node& node, Mistakes& mistakes) { return shape.read(node, mistakes).has_value(); };
  object.field(std::move(key), std::move(doc), is_required, shape.schema(), set,
               [shape, derive](const T& value) { return shape.write(derive(value)); });
}

}  // namespace chamber::document
