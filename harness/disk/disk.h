// A disk that can lose its power: a file system (volume.h), mounted through FUSE, that forgets on demand
// whatever no program has synced. Two layers of cache would stand between a real program and a real disk; killing
// processes takes neither away, and this does.
//
// It lives in the process that made it, which is process 1 of a cell: when that dies, however it dies, the kernel ends
// the connection, and the mount goes with the cell's mount namespace. Reads are served from the kernel's page cache as
// on any disk; each write and each change of a name is one message to a thread of this process.
//
// sync(2) and syncfs(2) count only for the programs that this process starts after the mount (sync_calls.h).
// Extended attributes: there are none. Locks: the kernel's own.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/disk/power_loss.h"
#include "harness/disk/trouble.h"
#include "harness/disk/volume.h"

namespace chamber {

// Why this process can't mount one, with the command that mends it; success where it can.
[[nodiscard]] Result<void> disks_possible();

// The memory that this process's disks have taken, in bytes; what a file gives back is kept for the next. Any thread.
[[nodiscard]] std::uint64_t held_by_disks();

// Any thread, but not one that a program on the disk waits for.
class Disk {
 public:
  // Mounts an empty one at `place`, a folder, in the mount namespace of the calling thread. What doesn't fit into its
  // memory goes to the real disk of the folder `backing`, whose free space is its capacity.
  static Result<std::unique_ptr<Disk>> mount(const std::filesystem::path& place, const std::filesystem::path& backing,
                                             VolumeOptions options);
  virtual ~Disk() = default;

  // Everything that was written is durable: what the kernel's own write-back comes to in a while.
  virtual void settle() = 0;
  // It is in trouble from now on. kInput while it is already.
  virtual Result<void> trouble(const DiskTrouble& trouble) = 0;
  virtual void end_trouble() = 0;
  [[nodiscard]] virtual DiskTroubleSeen trouble_seen() = 0;
  // Writes a file of this size through the mount, and removes it. False when the write fails with ENOSPC.
  virtual Result<bool> has_room(std::uint64_t bytes, Deadline deadline) = 0;
  // To be called when no program that uses it lives any more. An error when what programs would see through the mount
  // afterwards is not what the disk has: every name, every length and every page that was not synced is compared.
  virtual Result<PowerLoss> lose_power(const Survival& survival) = 0;
};

// The disks of one node lose their power. Returns the sum of their losses.
Result<PowerLoss> lose_power_of(const std::vector<Disk*>& disks, const Survival& survival);

}  // namespace chamber
