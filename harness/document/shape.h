// A Shape says once what a value looks like; it reads the value from a Node, writes it back, and gives its JSON Schema.
//
//   struct Entry { Located<std::string> workload; Located<Rate> rate; Located<std::int64_t> clients{64}; };
//   const Shape<Entry> entry = Object<Entry>("a load entry")
//       .required("workload", &Entry::workload, text(), "What the clients do.")
//       .required("rate", &Entry::rate, rate({1, 100'000}), "How many operations are started.")
//       .optional("clients", &Entry::clients, whole(1, 4096), "The most operations in flight.");
//   std::optional<Entry> value = entry.read(node, mistakes);   // nullopt: at least one mistake was added
//   Json json = entry.write(*value);                           // reads back to the same value
//   Json schema = json_schema(entry, {...});                   // draft 2020-12
//
// A Shape is a value that can be copied and used from several threads at once.
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "harness/document/callable.h"
#include "harness/document/mistakes.h"
#include "harness/document/node.h"

namespace chamber::document {

// Keys in the order in which they were put: schemas and plans are read by people.
using Json = nlohmann::ordered_json;

struct ShapeDescription {
  std::string what;
  Json schema;
};

[[nodiscard]] SharedObject share_description(std::string what, Json schema);

template <typename T>
class Shape {
 public:
  // The value, or nullopt after adding at least one mistake.
  using Read = Callable<std::optional<T>(const Node&, Mistakes&)>;
  using Write = Callable<Json(const T&)>;

  // `what` with its article, for messages: "a duration".
  Shape(std::string what, Json schema, Read read, Write write)
      : description_(share_description(std::move(what), std::move(schema))),
        read_(std::move(read)),
        write_(std::move(write)) {}

  [[nodiscard]] const std::string& what() const { return description().what; }
  [[nodiscard]] const Json& schema() const { return description().schema; }
  [[nodiscard]] std::optional<T> read(const Node& node, Mistakes& mistakes) const { return read_(node, mistakes); }
  [[nodiscard]] Json write(const T& value) const { return write_(value); }

 private:
  [[nodiscard]] const ShapeDescription& description() const {
    return *static_cast<const ShapeDescription*>(description_.get());
  }

  SharedObject description_;
  Read read_;
  Write write_;
};

// "expected a duration, found a list", at the node.
void add_unexpected(const Node& node, std::string_view expected, Mistakes& mistakes);

// What list_of() has for all types: whether the node is such a list (a mistake says what is wrong), and its JSON.
[[nodiscard]] bool is_list(const Node& node, const std::string& what, std::size_t least, std::size_t most,
                           Mistakes& mistakes);
[[nodiscard]] Json json_list(std::vector<Json> items);
[[nodiscard]] Json list_schema(const Json& item, std::size_t least, std::size_t most);

// A list of at least `least` and at most `most` items; `what`: "a list of faults".
template <typename T>
[[nodiscard]] Shape<std::vector<T>> list_of(Shape<T> item, std::string what, std::size_t least = 0,
                                            std::size_t most = 1000) {
  const auto read = [item, what, least, most](const Node& node, Mistakes& mistakes) -> std::optional<std::vector<T>> {
    if (!is_list(node, what, least, most, mistakes)) return std::nullopt;
    std::vector<T> values;
    for (const Node& child : node.items) {
      if (std::optional<T> value = item.read(child, mistakes)) values.push_back(*std::move(value));
    }
    if (values.size() != node.items.size()) return std::nullopt;
    return values;
  };
  const auto write = [item](const std::vector<T>& values) {
    std::vector<Json> list;
    for (const T& value : values) list.push_back(item.write(value));
    return json_list(std::move(list));
  };
  return {what, list_schema(item.schema(), least, most), read, write};
}

// A map from names of the author's own choosing, each of which must fit `key`.
template <typename T>
[[nodiscard]] Shape<std::map<std::string, T>> map_of(Shape<std::string> key, Shape<T> item, std::string what) {
  const Json schema = {{"type", "object"}, {"propertyNames", key.schema()}, {"additionalProperties", item.schema()}};
  const auto read = [key, item, what](const Node& node, Mistakes& mistakes) -> std::optional<std::map<std::string, T>> {
    if (node.kind != Node::Kind::kMap) {
      add_unexpected(node, what, mistakes);
      return std::nullopt;
    }
    std::map<std::string, T> values;
    for (const Entry& entry : node.entries) {
      const auto name = key.read(Node::scalar(entry.key, entry.key_source), mistakes);
      std::optional<T> value = item.read(entry.value, mistakes);
      if (name && value) values.emplace(*name, *std::move(value));
    }
    if (values.size() != node.entries.size()) return std::nullopt;
    return values;
  };
  const auto write = [item](const std::map<std::string, T>& values) {
    Json map = Json::object();
    for (const auto& [name, value] : values) map[name] = item.write(value);
    return map;
  };
  return {what, schema, read, write};
}

// The value together with its place.
template <typename T>
[[nodiscard]] Shape<Located<T>> located(Shape<T> shape) {
  const auto read = [shape](const Node& node, Mistakes& mistakes) -> std::optional<Located<T>> {
    std::optional<T> value = shape.read(node, mistakes);
    if (!value) return std::nullopt;
    return Located<T>{*std::move(value), node.source};
  };
  return {shape.what(), shape.schema(), read, [shape](const Located<T>& value) { return shape.write(*value); }};
}

// A short form beside the full one: `vault: 3` beside `vault: {nodes: 3}`. A scalar is read as the short form, anything
// else as the full one, which is also the one that is written.
template <typename T>
[[nodiscard]] Shape<T> short_or_full(Shape<T> brief, Shape<T> full) {
  const std::string what = fmt::format("{} or {}", brief.what(), full.what());
  const auto read = [brief, full, what](const Node& node, Mistakes& mistakes) -> std::optional<T> {
    if (node.kind == Node::Kind::kScalar) return brief.read(node, mistakes);
    if (node.kind == Node::Kind::kMap) return full.read(node, mistakes);
    add_unexpected(node, what, mistakes);
    return std::nullopt;
  };
  return {what, Json{{"anyOf", {brief.schema(), full.schema()}}}, read,
          [full](const T& value) { return full.write(value); }};
}

// Another type in place of T, where nothing can go wrong in between.
template <typename To, typename T>
[[nodiscard]] Shape<To> mapped(Shape<T> shape, Callable<To(T)> there, Callable<T(const To&)> back) {
  const auto read = [shape, there](const Node& node, Mistakes& mistakes) -> std::optional<To> {
    std::optional<T> value = shape.read(node, mistakes);
    if (!value) return std::nullopt;
    return there(*std::move(value));
  };
  return {shape.what(), shape.schema(), read, [shape, back](const To& value) { return shape.write(back(value)); }};
}

// The same shape, but `complete` fills in what an older file does not have.
template <typename T>
[[nodiscard]] Shape<T> completed(Shape<T> shape, void (*complete)(T&, const Node&)) {
  const auto read = [shape, complete](const Node& node, Mistakes& mistakes) {
    std::optional<T> value = shape.read(node, mistakes);
    if (value) complete(*value, node);
    return value;
  };
  return {shape.what(), shape.schema(), read, [shape](const T& value) { return shape.write(value); }};
}

// The same shape with a schema that json_schema() puts among "$defs" once, however often it is used ("$def" marks it).
template <typename T>
[[nodiscard]] Shape<T> define(std::string name, Shape<T> shape) {
  Json schema = {{"$def", std::move(name)}};
  schema.update(shape.schema());
  return {shape.what(), std::move(schema),
          [shape](const Node& node, Mistakes& mistakes) { return shape.read(node, mistakes); },
          [shape](const T& value) { return shape.write(value); }};
}

struct SchemaHead {
  std::string id;     // "$id", an address or a file name
  std::string title;  // one line
};

// The whole schema document (JSON Schema draft 2020-12) around the schema of a shape.
[[nodiscard]] Json schema_document(Json schema, const SchemaHead& head);

template <typename T>
[[nodiscard]] Json json_schema(const Shape<T>& shape, const SchemaHead& head) {
  return schema_document(shape.schema(), head);
}

}  // namespace chamber::document
