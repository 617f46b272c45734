// Histories as Jepsen writes them (store/…/history.edn) and Knossos, Elle and elle-cli read them, in EDN or as JSON:
// {:type :invoke, :f :read, :value nil, :process 0, :time 1000, :index 0}, see forms.h for how they may stand.
//
//   :type      :invoke; then :ok, :fail or :info (unknown)
//   :process   a number; operations of others (:nemesis) become notes. Who has none is one client
//   :f, :value :read (:get), :write (:put), :cas [old new] · :add, :remove, :read [e …] · :enqueue, :dequeue ·
//              :transfer {:from :to :amount}, :read {account balance} · :acquire, :release: a register that holds 1 or
//              nothing · :txn [[:r k v] [:w k v] [:append k v] …], which is known without its :f, too
//              Where all values are [key value] (jepsen.independent), each key is by itself; so it is where a :key
//              stands.
//   :error     its class: a keyword, or what a list or a map begins with
//   :final?    true: made after the load, see Operation::final
//
// The order of the maps counts, not :time, which Jepsen takes outside of it: times are moved up where they contradict.
// A read that was ok and shows nil knows nothing (of a transaction: there was nothing). A register may begin with a
// value: that is assumed, and said, where one was read that nobody can have written by then.
#pragma once

#include <string_view>

#include "harness/base/result.h"
#include "harness/history/text/forms.h"
#include "harness/history/text/imported.h"

namespace chamber {

// Errors are of kind kInput: "file:line:column: what is wrong, what would be right". `text` is UTF-8.
[[nodiscard]] Result<Imported> import_jepsen(std::string_view text, forms::Syntax syntax, std::string_view file);

}  // namespace chamber
