// Shapes of maps with known keys, and of maps of which one key says what the others are.
#pragma once

#include <string>
#include <vector>

#include "harness/document/shape.h"

namespace chamber::document {

namespace internal {

// How a member of any of these types takes a value that was read at a place, and gives it back for writing.
template <typename M>
void assign(M& member, M value, const Source&) {
  member = std::move(value);
}
template <typename M>
void assign(Located<M>& member, M value, const Source& source) {
  member = {std::move(value), source};
}
template <typename M>
void assign(std::optional<M>& member, M value, const Source&) {
  member = std::move(value);
}
template <typename M>
void assign(std::optional<Located<M>>& member, M value, const Source& source) {
  member = Located<M>{std::move(value), source};
}
template <typename M>
const M* held(const M& member) {
  return &member;
}
template <typename M>
const M* held(const Located<M>& member) {
  return &member.value;
}
template <typename M>
const M* held(const std::optional<M>& member) {
  return member ? &*member : nullptr;
}
template <typename M>
const M* held(const std::optional<Located<M>>& member) {
  return member ? &member->value : nullptr;
}

template <typename Member, typename M>
bool read_into(Member& member, const Shape<M>& shape, const Node& node, Mistakes& mistakes) {
  std::optional<M> value = shape.read(node, mistakes);
  if (!value) return false;
  assign(member, *std::move(value), node.source);
  return true;
}
template <typename Member, typename M>
std::optional<Json> written(const Member& member, const Shape<M>& shape) {
  const M* const value = held(member);
  if (value == nullptr) return std::nullopt;
  return shape.write(*value);
}
void add_default(Json& schema, std::optional<Json> value);

}  // namespace internal

// The keys of a map, as far as they don't depend on the type that it is read into: compiled once.
class Fields {
 public:
  using Set = Callable<bool(void* object, const Node&, Mistakes&)>;
  using Get = Callable<std::optional<Json>(const void* object)>;
  using Rule = Callable<void(const void* object, const Node&, Mistakes&)>;

  Fields(std::string what, std::string doc);
  Fields(const Fields& other);
  Fields(Fields&& other) noexcept;
  Fields& operator=(const Fields& other);
  Fields& operator=(Fields&& other) noexcept;
  ~Fields();

  void add(std::string key, std::string doc, bool is_required, Json schema, Set set, Get get);
  void add_rule(Rule rule);
  void at_least_one_of(std::vector<std::string> keys) { alternatives_ = std::move(keys); }

  [[nodiscard]] const std::string& what() const { return what_; }
  // False after a mistake.
  [[nodiscard]] bool read(void* object, const Node& node, Mistakes& mistakes) const;
  [[nodiscard]] Json write(const void* object) const;
  [[nodiscard]] Json schema() const;

 private:
  struct Field {
    std::string key;
    std::string doc;
    bool required;
    Json schema;
    Set set;
    Get get;
  };

  std::string what_;
  std::string doc_;
  std::vector<Field> fields_;
  std::vector<Rule> rules_;
  std::vector<std::string> alternatives_;  // at least one of these; none asked for when empty
};

template <typename T>
class Object {
 public:
  using Rule = Callable<void(const T&, const Node&, Mistakes&)>;
  using Set = Callable<bool(T&, const Node&, Mistakes&)>;
  using Get = Callable<std::optional<Json>(const T&)>;

  // `what` with its article: "a load entry". Reading begins with `initial`, whose members are the defaults.
  explicit Object(std::string what, std::string doc = {}, T initial = {})
      : fields_(std::move(what), std::move(doc)), initial_(std::move(initial)) {}

  // Members may be of the shape's type M, or Located<M>, std::optional<M>, std::optional<Located<M>>.
  template <typename Member, typename M>
  Object& required(std::string key, Member T::*member, const Shape<M>& shape, std::string doc) {
    return add(std::move(key), member, shape, std::move(doc), true);
  }
  // When the key is missing the member keeps what it has in `initial`, which the schema shows as the default.
  template <typename Member, typename M>
  Object& optional(std::string key, Member T::*member, const Shape<M>& shape, std::string doc) {
    return add(std::move(key), member, shape, std::move(doc), false);
  }
  // A key that is no member, such as one out of a map of parameters. `set` adds a mistake when it returns false.
  Object& field(std::string key, std::string doc, bool is_required, Json schema, Set set, Get get) {
    fields_.add(
        std::move(key), std::move(doc), is_required, std::move(schema),
        [set = std::move(set)](void* object, const Node& node, Mistakes& mistakes) {
          return set(*static_cast<T*>(object), node, mistakes);
        },
        [get = std::move(get)](const void* object) { return get(*static_cast<const T*>(object)); });
    return *this;
  }
  Object& at_least_one_of(std::vector<std::string> keys) {
    fields_.at_least_one_of(std::move(keys));
    return *this;
  }
  // What must hold for the whole; run when every field could be read.
  Object& rule(Rule rule) {
    fields_.add_rule([rule = std::move(rule)](const void* object, const Node& node, Mistakes& mistakes) {
      rule(*static_cast<const T*>(object), node, mistakes);
    });
    return *this;
  }

  [[nodiscard]] Shape<T> shape() const {
    const auto read = [self = *this](const Node& node, Mistakes& mistakes) { return self.read(node, mistakes); };
    return {fields_.what(), fields_.schema(), read,
            [fields = fields_](const T& value) { return fields.write(&value); }};
  }
  operator Shape<T>() const { return shape(); }

 private:
  template <typename Member, typename M>
  Object& add(std::string key, Member T::*member, const Shape<M>& shape, std::string doc, bool is_required) {
    Json schema = shape.schema();
    if (!is_required) internal::add_default(schema, internal::written(initial_.*member, shape));
    fields_.add(
        std::move(key), std::move(doc), is_required, std::move(schema),
        [member, shape](void* object, const Node& node, Mistakes& mistakes) {
          return internal::read_into(static_cast<T*>(object)->*member, shape, node, mistakes);
        },
        [member, shape](const void* object) {
          return internal::written(static_cast<const T*>(object)->*member, shape);
        });
    return *this;
  }

  [[nodiscard]] std::optional<T> read(const Node& node, Mistakes& mistakes) const {
    T value = initial_;
    if (!fields_.read(&value, node, mistakes)) return std::nullopt;
    return value;
  }

  Fields fields_;
  T initial_;
};

// One of several kinds of map.
template <typename T>
struct Case {
  std::string name;
  Shape<T> shape;
};

// The value under `key` names the case: {do: kill, target: …}. Each case's shape has `key` among its keys (see
// exactly() in scalars.h). `name_of` gives the case of a value that is to be written.
template <typename T>
[[nodiscard]] Shape<T> case_by_value(std::string what, std::string key, std::vector<Case<T>> cases,
                                     Callable<std::string(const T&)> name_of);

// The key itself names the case: {linearizable: vault.register}. A map may hold one such key.
template <typename T>
[[nodiscard]] Shape<T> case_by_key(std::string what, std::vector<Case<T>> cases,
                                   Callable<std::string(const T&)> name_of);

namespace internal {

[[nodiscard]] Json one_of_schema(const std::vector<Json>& schemas);

template <typename T>
std::vector<std::string> case_names(const std::vector<Case<T>>& cases) {
  std::vector<std::string> names;
  for (const Case<T>& one : cases) names.push_back(one.name);
  return names;
}

// The name of the case that a map is of; empty after a mistake.
[[nodiscard]] std::string case_from_value(const Node& node, const std::string& what, const std::string& key,
                                          const std::vector<std::string>& names, Mistakes& mistakes);
[[nodiscard]] std::string case_from_key(const Node& node, const std::string& what,
                                        const std::vector<std::string>& names, Mistakes& mistakes);

template <typename T>
Shape<T> by_case(std::string what, std::vector<Case<T>> cases, Callable<std::string(const T&)> name_of,
                 Callable<std::string(const Node&, Mistakes&)> case_of) {
  std::vector<Json> schemas;
  for (const Case<T>& one : cases) schemas.push_back(one.shape.schema());
  const auto shape_of = [cases = std::move(cases)](const std::string& name) -> const Shape<T>* {
    for (const Case<T>& one : cases) {
      if (one.name == name) return &one.shape;
    }
    return nullptr;
  };
  const auto read = [shape_of, case_of](const Node& node, Mistakes& mistakes) -> std::optional<T> {
    const Shape<T>* const shape = shape_of(case_of(node, mistakes));
    if (shape == nullptr) return std::nullopt;
    return shape->read(node, mistakes);
  };
  const auto write = [shape_of, name_of](const T& value) {
    const Shape<T>* const shape = shape_of(name_of(value));
    return shape == nullptr ? Json() : shape->write(value);
  };
  return {std::move(what), one_of_schema(schemas), read, write};
}

}  // namespace internal

template <typename T>
Shape<T> case_by_value(std::string what, std::string key, std::vector<Case<T>> cases,
                       Callable<std::string(const T&)> name_of) {
  const auto case_of = [what, key, names = internal::case_names(cases)](const Node& node, Mistakes& mistakes) {
    return internal::case_from_value(node, what, key, names, mistakes);
  };
  return internal::by_case<T>(std::move(what), std::move(cases), std::move(name_of), case_of);
}

template <typename T>
Shape<T> case_by_key(std::string what, std::vector<Case<T>> cases, Callable<std::string(const T&)> name_of) {
  const auto case_of = [what, names = internal::case_names(cases)](const Node& node, Mistakes& mistakes) {
    return internal::case_from_key(node, what, names, mistakes);
  };
  return internal::by_case<T>(std::move(what), std::move(cases), std::move(name_of), case_of);
}

}  // namespace chamber::document
