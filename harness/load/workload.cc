#include "harness/load/workload.h"

namespace chamber::load {

std::string class_of_failed_connect(const Error& error, const char* otherwise) {
  // OpenSSL's text for X509_V_ERR_CERT_HAS_EXPIRED.
  return error.message().find("certificate has expired") == std::string::npos ? otherwise : kCertificateExpired;
}

Result<void> Workload::prepare(std::stop_token, Deadline) {
  return {};
}

Result<void> Workload::finish(Session&, std::stop_token, Deadline) {
  return {};
}

}  // namespace chamber::load
