#include "harness/document/shape.h"

#include <limits>

namespace chamber::document {
namespace {

// What a schema that refers to a definition still says itself: it differs from use to use.
constexpr const char* kOwnWords[] = {"description", "default"};

// Replaces every part marked by define() by a reference, and collects those parts.
void hoist(Json& schema, Json& definitions) {
  for (auto& child : schema) {
    if (child.is_structured()) hoist(child, definitions);
  }
  if (!schema.is_object() || !schema.contains("$def")) return;
  const std::string name = schema["$def"];
  Json reference = {{"$ref", "#/$defs/" + name}};
  for (const char* word : kOwnWords) {
    if (!schema.contains(word)) continue;
    reference[word] = schema[word];
    schema.erase(word);
  }
  schema.erase("$def");
  definitions[name] = std::move(schema);
  schema = std::move(reference);
}

}  // namespace

SharedObject share_description(std::string what, Json schema) {
  return {new ShapeDescription{std::move(what), std::move(schema)},
          [](const void* object) { delete static_cast<const ShapeDescription*>(object); }};
}

void add_unexpected(const Node& node, std::string_view expected, Mistakes& mistakes) {
  mistakes.add(node.source, fmt::format("expected {}, found {}", expected, describe(node)));
}

bool is_list(const Node& node, const std::string& what, std::size_t least, std::size_t most, Mistakes& mistakes) {
  if (node.kind != Node::Kind::kList) {
    add_unexpected(node, what, mistakes);
    return false;
  }
  const std::size_t count = node.items.size();
  if (count >= least && count <= most) return true;
  mistakes.add(node.source, fmt::format("{} entries; write {} {}", count, count < least ? "at least" : "at most",
                                        count < least ? least : most));
  return false;
}

Json json_list(std::vector<Json> items) {
  return Json(Json::array_t(std::move(items)));
}

Json list_schema(const Json& item, std::size_t least, std::size_t most) {
  Json schema = {{"type", "array"}, {"items", item}};
  if (most < std::numeric_limits<std::size_t>::max()) schema["maxItems"] = most;
  if (least > 0) schema["minItems"] = least;
  return schema;
}

Json schema_document(Json schema, const SchemaHead& head) {
  Json definitions = Json::object();
  hoist(schema, definitions);
  Json document = {
      {"$schema", "https://json-schema.org/draft/2020-12/schema"}, {"$id", head.id}, {"title", head.title}};
  document.update(schema);
  if (!definitions.empty()) document["$defs"] = std::move(definitions);
  return document;
}

}  // namespace chamber::document
