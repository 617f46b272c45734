#include "harness/document/json_value.h"

#include <fmt/format.h>

namespace chamber::document {

Node node_of(const nlohmann::json& value, const std::string& path) {
  Node node;
  node.source = Source::said(path.empty() ? "the file" : path);
  if (value.is_object()) {
    node.kind = Node::Kind::kMap;
    for (const auto& [key, child] : value.items()) {
      const std::string way = path.empty() ? key : fmt::format("{}.{}", path, key);
      node.entries.push_back({key, Source::said(way), node_of(child, way)});
    }
  } else if (value.is_array()) {
    node.kind = Node::Kind::kList;
    for (std::size_t i = 0; i < value.size(); ++i) {
      node.items.push_back(node_of(value[i], fmt::format("{}[{}]", path, i)));
    }
  } else if (value.is_string()) {
    node.kind = Node::Kind::kScalar;
    node.quoted = true;
    node.text = value.get<std::string>();
  } else if (!value.is_null()) {
    node.kind = Node::Kind::kScalar;
    node.text = value.dump();
  }
  return node;
}

Shape<std::string> any_text() {
  const auto parse = [](const Node& node) -> Parsed<std::string> {
    if (node.quoted) return node.text;
    return std::unexpected(fmt::format("{} is not a string; put it in quotes", node.text));
  };
  return scalar<std::string>("a text", Json{{"type", "string"}}, parse,
                             [](const std::string& text) { return Json(text); });
}

namespace {

Json json_of_node(const Node& node) {
  if (node.kind == Node::Kind::kNothing) return nullptr;
  if (node.kind == Node::Kind::kScalar) {
    Json plain = node.quoted ? Json() : Json::parse(node.text, nullptr, false);
    return plain.is_number() || plain.is_boolean() ? plain : Json(node.text);
  }
  Json json = node.kind == Node::Kind::kMap ? Json::object() : Json::array();
  for (const Entry& entry : node.entries) json[entry.key] = json_of_node(entry.value);
  for (const Node& item : node.items) json.push_back(json_of_node(item));
  return json;
}

Shape<double> number_from(double least, Json schema) {
  const Shape<double> bounded = number({least, std::numeric_limits<double>::max()});
  return {bounded.what(), std::move(schema),
          [bounded](const Node& node, Mistakes& mistakes) { return bounded.read(node, mistakes); },
          [](const double& value) { return Json(value); }};
}

}  // namespace

Shape<Json> any_json() {
  return {"any value", Json::object(),
          [](const Node& node, Mistakes&) { return std::optional<Json>(std::in_place, json_of_node(node)); },
          [](const Json& json) { return json; }};
}

Shape<double> any_number() {
  return number_from(std::numeric_limits<double>::lowest(), {{"type", "number"}});
}

Shape<double> amount() {
  return number_from(0, {{"type", "number"}, {"minimum", 0}});
}

Json count_schema() {
  return {{"type", "integer"}, {"minimum", 0}};
}

Json nullable_schema(const Json& schema) {
  return {{"anyOf", {schema, {{"type", "null"}}}}};
}

Shape<std::string> format_name(std::string format) {
  const auto read = [format](const Node& node, Mistakes& mistakes) -> std::optional<std::string> {
    if (node.text == format) return format;
    mistakes.add(node.source,
                 fmt::format("the format {} is not supported; expected {}", quote(node.text), quote(format)));
    return std::nullopt;
  };
  return {"a format", Json{{"const", format}}, read, [format](const std::string&) { return Json(format); }};
}

Shape<std::vector<std::string>> texts() {
  return many(any_text());
}

}  // namespace chamber::document
