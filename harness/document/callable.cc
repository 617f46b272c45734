#include "harness/document/callable.h"

namespace chamber::document {

SharedObject::SharedObject(const void* object, Destroy destroy) : object_(object, destroy) {}
SharedObject::SharedObject(const SharedObject& other) noexcept = default;
SharedObject::SharedObject(SharedObject&& other) noexcept = default;
SharedObject& SharedObject::operator=(const SharedObject& other) noexcept = default;
SharedObject& SharedObject::operator=(SharedObject&& other) noexcept = default;
SharedObject::~SharedObject() = default;

}  // namespace chamber::document
