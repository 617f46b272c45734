// What a component can be set to, each setting declared once: its name in a scenario, the member that keeps it (whose
// initial value is the default), what it may be and what it means. From that come the language, the schema, and the way
// of a stack into its cell.
//
//   struct Settings {
//     static constexpr const char* kComponent = "vault";
//     bool audited = true;
//     static const SettingsTable<Settings>& table();
//   };
//   SettingsTable<Settings>().flag("audited", &Settings::audited, "Requests are written to an audit log.");
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "harness/document/parameters.h"

namespace chamber {

template <typename T>
class SettingsTable {
 public:
  SettingsTable& flag(const char* name, bool T::*member, const char* doc) {
    return add<bool>({.name = name, .type = document::ParameterType::kFlag, .doc = doc}, member);
  }
  SettingsTable& whole(const char* name, int T::*member, document::Bounds<std::int64_t> bounds, const char* doc) {
    return add<std::int64_t>({.name = name, .type = document::ParameterType::kWhole, .doc = doc, .bounds = bounds},
                             member);
  }
  SettingsTable& choice(const char* name, std::string T::*member, std::vector<document::Named> choices,
                        const char* doc) {
    return add<std::string>(
        {.name = name, .type = document::ParameterType::kChoice, .doc = doc, .choices = std::move(choices)}, member);
  }
  SettingsTable& text(const char* name, std::string T::*member, const char* doc) {
    return add<std::string>({.name = name, .type = document::ParameterType::kText, .doc = doc}, member);
  }
  // Kept in units of its own, such as whole seconds.
  template <typename Unit>
  SettingsTable& duration(const char* name, Unit T::*member, document::Bounds<Duration> bounds, const char* doc) {
    return add<Duration>({.name = name,
                          .type = document::ParameterType::kDuration,
                          .doc = doc,
                          .bounds = {{bounds.least.count(), bounds.most.count()}}},
                         member);
  }

  [[nodiscard]] const std::vector<document::ParameterSpec>& specs() const { return specs_; }

  // A setting that is missing keeps its default. The values have the types of specs(): the language has checked them.
  [[nodiscard]] T read(const document::Parameters& written) const {
    T settings;
    for (const auto& take : take_) take(settings, written);
    return settings;
  }

  [[nodiscard]] document::Parameters write(const T& settings) const {
    document::Parameters written;
    for (const auto& give : give_) give(settings, written);
    return written;
  }

 private:
  template <typename Value, typename Member>
  SettingsTable& add(document::ParameterSpec spec, Member T::*member) {
    const auto value = [member](const T& settings) {
      if constexpr (std::is_same_v<Value, Duration>) {
        return std::chrono::duration_cast<Duration>(settings.*member);
      } else {
        return static_cast<Value>(settings.*member);
      }
    };
    spec.fallback = document::ParameterValue(value(T()));
    take_.push_back([member, name = spec.name](T& settings, const document::Parameters& written) {
      const auto* const there = written.find(name);
      if (there == nullptr) return;
      const Value& found = std::get<Value>(there->value);
      if constexpr (std::is_same_v<Value, Duration>) {
        settings.*member = std::chrono::duration_cast<Member>(found);
      } else {
        settings.*member = static_cast<Member>(found);
      }
    });
    give_.push_back([value, name = spec.name](const T& settings, document::Parameters& written) {
      written.set(name, {document::ParameterValue(value(settings)), {}});
    });
    specs_.push_back(std::move(spec));
    return *this;
  }

  std::vector<document::ParameterSpec> specs_;
  std::vector<std::function<void(T&, const document::Parameters&)>> take_;
  std::vector<std::function<void(const T&, document::Parameters&)>> give_;
};

}  // namespace chamber
