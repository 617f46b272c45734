// What a Shape keeps its functions in. A program has thousands of them, and std::function makes the compiler generate
// about ten functions for each. This needs three, because copies share one constant function object.
#pragma once

#include <memory>
#include <type_traits>
#include <utility>

namespace chamber::document {

// Shares a constant object of any type. Its members are compiled once.
class SharedObject {
 public:
  using Destroy = void (*)(const void*);

  // It takes the object, which `destroy` deletes with the last copy.
  SharedObject(const void* object, Destroy destroy);
  SharedObject(const SharedObject& other) noexcept;
  SharedObject(SharedObject&& other) noexcept;
  SharedObject& operator=(const SharedObject& other) noexcept;
  SharedObject& operator=(SharedObject&& other) noexcept;
  ~SharedObject();

  [[nodiscard]] const void* get() const { return object_.get(); }

 private:
  std::shared_ptr<const void> object_;
};

template <typename Signature>
class Callable;

template <typename R, typename... Arguments>
class Callable<R(Arguments...)> {
 public:
  template <typename Function>
  requires(!std::is_same_v<Function, Callable>) Callable(Function function)
      : function_(static_cast<const void*>(new Function(std::move(function))),
                  [](const void* object) { delete static_cast<const Function*>(object); }),
        call_([](const void* object, Arguments... arguments) -> R {
          return (*static_cast<const Function*>(object))(static_cast<Arguments&&>(arguments)...);
        }) {}

  R operator()(Arguments... arguments) const { return call_(function_.get(), static_cast<Arguments&&>(arguments)...); }

 private:
  SharedObject function_;
  R (*call_)(const void*, Arguments...);
};

}  // namespace chamber::document
