#include "harness/process/skewed_clocks.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <fstream>
#include <optional>
#include <string>
#include <utility>

#include "harness/base/eventually.h"
#include "harness/base/fd.h"
#include "harness/base/log.h"
#include "harness/base/proc.h"
#include "harness/process/start_diagnosis.h"

#ifdef __x86_64__
// Copied as it is into the processes, so that it refers to nothing outside of itself. System calls: clock_gettime 228,
// gettimeofday 96. The offset, in nanoseconds, is added to the wall clocks alone: CLOCK_REALTIME 0, its coarse form 5
// and CLOCK_TAI 11.
asm(R"(
.pushsection .rodata.chamber_clock, "a", @progbits
.balign 16
chamber_clock_begin:
chamber_clock_gettime:
    movl $228, %eax
    syscall
    testl %eax, %eax
    jnz 2f
    testl %edi, %edi
    jz 1f
    cmpl $5, %edi
    jz 1f
    cmpl $11, %edi
    jnz 2f
1:  imulq $1000000000, (%rsi), %rax
    addq 8(%rsi), %rax
    addq chamber_clock_offset(%rip), %rax
    xorl %edx, %edx
    movl $1000000000, %ecx
    divq %rcx
    movq %rax, (%rsi)
    movq %rdx, 8(%rsi)
    xorl %eax, %eax
2:  ret
.balign 16
chamber_clock_gettimeofday:
    movl $96, %eax
    syscall
    testl %eax, %eax
    jnz 2f
    testq %rdi, %rdi
    jz 2f
    imulq $1000000000, (%rdi), %rax
    imulq $1000, 8(%rdi), %rcx
    addq %rcx, %rax
    addq chamber_clock_offset(%rip), %rax
    xorl %edx, %edx
    movl $1000000000, %ecx
    divq %rcx
    movq %rax, (%rdi)
    movq %rdx, %rax
    xorl %edx, %edx
    movl $1000, %ecx
    divq %rcx
    movq %rax, 8(%rdi)
    xorl %eax, %eax
2:  ret
.balign 16
chamber_clock_time:
    pushq %rdi
    subq $16, %rsp
    movq %rsp, %rsi
    xorl %edi, %edi
    movl $228, %eax
    syscall
    imulq $1000000000, (%rsp), %rax
    addq 8(%rsp), %rax
    addq $16, %rsp
    popq %rdi
    addq chamber_clock_offset(%rip), %rax
    xorl %edx, %edx
    movl $1000000000, %ecx
    divq %rcx
    testq %rdi, %rdi
    jz 1f
    movq %rax, (%rdi)
1:  ret
.balign 8
chamber_clock_offset:
    .quad 0
chamber_clock_end:
.popsection
)");

extern "C" {
extern const char chamber_clock_begin[] __attribute__((visibility("hidden")));
extern const char chamber_clock_gettime[] __attribute__((visibility("hidden")));
extern const char chamber_clock_gettimeofday[] __attribute__((visibility("hidden")));
extern const char chamber_clock_time[] __attribute__((visibility("hidden")));
extern const char chamber_clock_offset[] __attribute__((visibility("hidden")));
extern const char chamber_clock_end[] __attribute__((visibility("hidden")));
}
#endif

namespace chamber {
namespace {

constexpr Duration kLook = std::chrono::milliseconds(50);

struct Mapping {
  std::uintptr_t begin = 0;
  std::uintptr_t end = 0;
  [[nodiscard]] std::size_t size() const { return end - begin; }
};

// Where the kernel's functions are in a process; nothing when it has gone.
std::optional<Mapping> kernel_functions(pid_t process) {
  const std::string maps = process_text(process, "maps");
  const std::size_t name = maps.find("[vdso]");
  if (name == std::string::npos) return std::nullopt;
  const std::size_t newline = maps.rfind('\n', name);
  const char* const line = maps.data() + (newline == std::string::npos ? 0 : newline + 1);
  const char* const last = maps.data() + maps.size();
  Mapping found;
  const auto begin = std::from_chars(line, last, found.begin, 16);
  if (begin.ec != std::errc() || begin.ptr == last || *begin.ptr != '-') return std::nullopt;
  if (std::from_chars(begin.ptr + 1, last, found.end, 16).ec != std::errc()) return std::nullopt;
  return found;
}

// The beginning of a function of the kernel, as it is and as it leads to ours. As long as one write of the processor.
using Head = std::array<char, 8>;

struct Led {
  std::size_t at;  // in the mapping
  Head as_it_was;
  Head leading;
};

// What is written where: the same in all processes, as the kernel has one such mapping for all of a kind.
struct Patch {
  std::size_t size = 0;       // of the mapping
  std::string code;           // ours
  std::size_t code_at = 0;    //
  std::size_t offset_at = 0;  //
  std::vector<Led> led = {};
};

#ifdef __x86_64__
Head leading_to(const Head& head, std::size_t from, std::size_t to) {
  constexpr char kJump = '\xe9';  // followed by how far, from its end
  constexpr std::size_t kLength = 5;
  Head leading = head;
  const auto distance = static_cast<std::int32_t>(static_cast<std::int64_t>(to) - static_cast<std::int64_t>(from) -
                                                  static_cast<std::int64_t>(kLength));
  leading.front() = kJump;
  std::memcpy(leading.data() + 1, &distance, sizeof distance);
  return leading;
}

Result<Patch> make_patch() {
  const std::optional<Mapping> own = kernel_functions(getpid());
  void* const library = dlopen("linux-vdso.so.1", RTLD_LAZY | RTLD_NOLOAD);
  if (!own || library == nullptr) return fail(ErrorKind::kHarness, "this kernel gives processes no functions");
  Patch patch{.size = own->size(), .code = {chamber_clock_begin, chamber_clock_end}};
  // Behind them the last page is empty.
  patch.code_at = (own->size() - patch.code.size()) / 16 * 16;
  patch.offset_at = patch.code_at + static_cast<std::size_t>(chamber_clock_offset - chamber_clock_begin);
  const char* const image = reinterpret_cast<const char*>(own->begin);  // NOLINT(performance-no-int-to-ptr)
  const bool empty = std::all_of(image + patch.code_at, image + own->size(), [](char byte) { return byte == 0; });
  if (!empty) return fail(ErrorKind::kHarness, "this kernel leaves no room behind its functions");
  for (const auto& [name, ours] : {std::pair("__vdso_clock_gettime", chamber_clock_gettime),
                                   {"__vdso_gettimeofday", chamber_clock_gettimeofday},
                                   {"__vdso_time", chamber_clock_time}}) {
    const void* const function = dlsym(library, name);
    if (function == nullptr) return fail(ErrorKind::kHarness, "this kernel has no {}", name);
    const std::size_t at = reinterpret_cast<std::uintptr_t>(function) - own->begin;
    const std::size_t to = patch.code_at + static_cast<std::size_t>(ours - chamber_clock_begin);
    Head head{};
    std::memcpy(head.data(), function, head.size());
    patch.led.push_back({at, head, leading_to(head, at, to)});
  }
  return patch;
}
#else
Result<Patch> make_patch() {
  return fail(ErrorKind::kHarness, "clocks can be skewed only on x86-64");
}
#endif

const Result<Patch>& patch() {
  static const Result<Patch> made = make_patch();
  return made;
}

// The memory of a process. What is asked of one that has gone is no error of ours.
class Memory {
 public:
  explicit Memory(pid_t process) : fd_(open(fmt::format("/proc/{}/mem", process).c_str(), O_RDWR | O_CLOEXEC)) {}
  [[nodiscard]] bool valid() const { return fd_.valid(); }
  [[nodiscard]] bool holds(std::uintptr_t at, const Head& head) const {
    Head found{};
    return pread(fd_.get(), found.data(), found.size(), static_cast<off_t>(at)) == ssize_t{sizeof found} &&
           found == head;
  }
  [[nodiscard]] bool write(std::uintptr_t at, std::string_view bytes) const {
    return pwrite(fd_.get(), bytes.data(), bytes.size(), static_cast<off_t>(at)) == static_cast<ssize_t>(bytes.size());
  }

 private:
  Fd fd_;
};

Result<void> outcome_of(pid_t process, bool done) {
  const int error = errno;
  if (done || !process_stat(process).runs()) return {};
  return fail_errno(error, "writing into the memory of {} ({})", program_name(process), process);
}

Result<void> skew(pid_t process, const Patch& patch, Duration offset) {
  const std::optional<Mapping> there = kernel_functions(process);
  // Of 32 bits it is another.
  if (!there || there->size() != patch.size) return {};
  const Memory memory(process);
  if (!memory.valid()) return outcome_of(process, false);
  const std::int64_t nanoseconds = offset.count();
  const std::string_view number(reinterpret_cast<const char*>(&nanoseconds), sizeof nanoseconds);
  const auto is_led = [&](const Led& led) { return memory.holds(there->begin + led.at, led.leading); };
  if (std::ranges::all_of(patch.led, is_led)) {
    return outcome_of(process, memory.write(there->begin + patch.offset_at, number));
  }
  std::string code = patch.code;
  code.replace(patch.offset_at - patch.code_at, number.size(), number);
  bool done = memory.write(there->begin + patch.code_at, code);
  for (const Led& led : patch.led) {
    if (!memory.holds(there->begin + led.at, led.as_it_was)) continue;
    done = done && memory.write(there->begin + led.at, {led.leading.data(), led.leading.size()});
  }
  return outcome_of(process, done);
}

// Whether there was something to set right. Our code stays: somebody may be in it.
Result<bool> unskew(pid_t process, const Patch& patch) {
  const std::optional<Mapping> there = kernel_functions(process);
  if (!there || there->size() != patch.size) return false;
  const Memory memory(process);
  bool was_led = false;
  bool done = memory.valid();
  for (const Led& led : patch.led) {
    if (!memory.valid() || !memory.holds(there->begin + led.at, led.leading)) continue;
    was_led = true;
    done = done && memory.write(there->begin + led.at, {led.as_it_was.data(), led.as_it_was.size()});
  }
  CHAMBER_CHECK(outcome_of(process, done));
  return was_led;
}

}  // namespace

Result<void> clocks_can_be_skewed() {
  if (!patch()) return std::unexpected(patch().error());
  // Root runs the servers as another user.
  if (geteuid() == 0 && !has_capability(CAP_SYS_PTRACE)) {
    return fail_with(
        {"skewing a clock needs the capability SYS_PTRACE", "start the container with --cap-add SYS_PTRACE"});
  }
  int scope = 0;
  if (std::ifstream yama("/proc/sys/kernel/yama/ptrace_scope"); yama >> scope && scope == 3) {
    return fail_with({"kernel.yama.ptrace_scope = 3 forbids writing into a process", "boot with a lower value"});
  }
  // Writes a zero over a zero, in the unused end of this process's own vDSO.
  const std::optional<Mapping> own = kernel_functions(getpid());
  if (!own || !Memory(getpid()).write(own->begin + patch()->code_at, std::string_view("\0", 1))) {
    return fail_with({"the kernel forbids writing into a process's code", "boot with proc_mem.force_override=always"});
  }
  return {};
}

Result<std::unique_ptr<SkewedClocks>> SkewedClocks::start(Processes processes, Offset offset, Duration time_to_live) {
  if (!patch()) return std::unexpected(patch().error());
  std::unique_ptr<SkewedClocks> made(new SkewedClocks(std::move(processes), std::move(offset)));
  for (const pid_t process : made->processes_()) CHAMBER_CHECK(skew(process, *patch(), made->offset_()));
  made->keeper_ = std::jthread(
      [one = made.get(), until = now() + time_to_live](const std::stop_token& stop) { one->keep_up(until, stop); });
  return made;
}

SkewedClocks::~SkewedClocks() {
  if (const auto ended = end(); !ended) log::warn("{}", ended.error());
}

Result<void> SkewedClocks::end() {
  keeper_ = {};  // asks it to stop, and waits for it
  return set_right();
}

void SkewedClocks::keep_up(Instant until, const std::stop_token& stop) {
  while (now() < until) {
    if (!sleep_until(std::min(until, now() + kLook), stop)) return;
    for (const pid_t process : processes_()) {
      if (const auto done = skew(process, *patch(), offset_()); !done) log::warn("{}", done.error());
    }
  }
  if (const auto right = set_right(); !right) log::warn("{}", right.error());
}

// A process that forks meanwhile hands on what it has: until none is found.
Result<void> SkewedClocks::set_right() {
  for (bool found = true; found;) {
    found = false;
    for (const pid_t process : processes_()) found = CHAMBER_TRY(unskew(process, *patch())) || found;
  }
  return {};
}

}  // namespace chamber
