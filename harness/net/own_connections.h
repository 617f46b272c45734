// The connections of a client that must share nothing with the load: the final reader, or a probe. An open connection
// can outlive a failover, a certificate or a listener, and then says nothing about what a new client gets.
//
// Every pool of connections asks of_this_thread(). It is tied to the thread, not passed down, so that no workload can
// forget to pass it on.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "harness/base/clock.h"

namespace chamber {

// One thread at a time.
class OwnConnections {
 public:
  enum class Of : std::uint8_t {
    kProbe,
    kFinalReader,  // the load is over, so a pool closes its idle connections
  };

  // While it lives, pools give this thread only those connections, or new ones.
  class Use {
   public:
    explicit Use(OwnConnections& own);
    ~Use();
    Use(const Use&) = delete;
    Use& operator=(const Use&) = delete;

   private:
    OwnConnections* before_;
  };

  explicit OwnConnections(Of whom, std::optional<Duration> request_timeout = {})
      : whom_(whom), request_timeout_(request_timeout) {}

  // Null for a thread that uses the shared connections.
  [[nodiscard]] static OwnConnections* of_this_thread();
  // Identifies a pool. Its address would not, because a later pool can have the same.
  [[nodiscard]] static std::uint64_t new_pool_id();

  [[nodiscard]] bool is_load_over() const { return whom_ == Of::kFinalReader; }
  // For a request that is sent now, on a connection that is open.
  [[nodiscard]] Deadline request_deadline(Deadline overall) const {
    return request_timeout_ ? overall.within(*request_timeout_) : overall;
  }
  void close() { kept_.clear(); }

  // A pool must use the same type in both.
  template <typename Connection>
  void keep(std::uint64_t pool, Connection connection) {
    kept_[pool] = std::make_shared<Connection>(std::move(connection));
  }
  template <typename Connection>
  [[nodiscard]] std::optional<Connection> take(std::uint64_t pool) {
    const auto kept = kept_.extract(pool);
    if (!kept) return std::nullopt;
    return std::move(*static_cast<Connection*>(kept.mapped().get()));
  }

 private:
  Of whom_;
  std::optional<Duration> request_timeout_;
  std::map<std::uint64_t, std::shared_ptr<void>> kept_;
};

}  // namespace chamber
