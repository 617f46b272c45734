// The address of a results store in PostgreSQL. It may contain a password, so messages use only what comes from here.
#pragma once

#include <string>
#include <string_view>

#include "harness/base/result.h"

namespace chamber::results {

// False for a folder. True also for a mistyped address: a folder of that name would publish the password.
[[nodiscard]] bool is_database_address(const std::string& place);

class Address {
 public:
  // A URL or libpq's key=value form. kInput if libpq refuses it, or would take a part of the password for something
  // else. The error quotes nothing of `text`.
  [[nodiscard]] static Result<Address> parse(const std::string& text);

  // For libpq, with our defaults. Contains the password.
  [[nodiscard]] const std::string& connection_string() const { return connection_string_; }
  // User, host, port and database; kUnnamed if one of them could be a part of the password.
  [[nodiscard]] const std::string& shown() const { return shown_; }
  // A message of libpq about connecting, which may quote any setting but the password, as it may be shown.
  [[nodiscard]] std::string safe_message(std::string_view message) const;

  static constexpr const char* kUnnamed = "a PostgreSQL database";

 private:
  Address() = default;

  std::string connection_string_;
  std::string shown_;
  bool ambiguous_ = false;  // the text does not show for certain where the password ends
};

}  // namespace chamber::results
