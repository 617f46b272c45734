// Records which functions a program executes. A build with CHAMBER_COVERAGE=1 links it into every program, and
// ci/coverage reads the records.
//
// gcov writes its counters when a process exits, but the tests kill many of chamber's processes. This record is a file
// in shared memory instead, with one byte for every 16 bytes of code. An instrumented function is longer than that, so
// no two share a byte.
#define _GNU_SOURCE
#include <fcntl.h>
#include <link.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum { kCodeBytesPerMark = 16 };

// The linker defines these: the start of the program in memory, and the end of its code.
extern const ElfW(Ehdr) __ehdr_start;
extern const char etext;

static volatile char* marks;

// Appends the linker's build ID in hexadecimal, so that copies of a program share a record and a relinked program gets
// a new one.
static void append_build_id(char* path) {
  const char* start = (const char*)&__ehdr_start;
  const ElfW(Phdr)* segments = (const ElfW(Phdr)*)(start + __ehdr_start.e_phoff);
  for (int i = 0; i < __ehdr_start.e_phnum; ++i) {
    if (segments[i].p_type != PT_NOTE) continue;
    const char* next = start + segments[i].p_offset;
    for (const char* end = next + segments[i].p_filesz; next < end;) {
      const ElfW(Nhdr)* note = (const ElfW(Nhdr)*)next;
      const unsigned char* value = (const unsigned char*)(note + 1) + (note->n_namesz + 3) / 4 * 4;
      if (note->n_type == NT_GNU_BUILD_ID) {
        for (unsigned byte = 0; byte < note->n_descsz; ++byte) sprintf(path + strlen(path), "%02x", value[byte]);
        return;
      }
      next = (const char*)value + (note->n_descsz + 3) / 4 * 4;
    }
  }
}

// A process that cannot reach the directory, as in most containers, records nothing. Its functions then count as not
// executed.
__attribute__((constructor(101))) static void open_record(void) {
  char path[256] = "/var/tmp/chamber-coverage/";
  append_build_id(path);
  // Tests run programs as several users. In a sticky directory, O_CREAT is refused on another user's file.
  int file = open(path, O_RDWR | O_NOFOLLOW);
  if (file < 0) file = open(path, O_RDWR | O_CREAT | O_NOFOLLOW, 0666);
  if (file < 0) return;
  fchmod(file, 0666);
  const off_t size = (&etext - (const char*)&__ehdr_start) / kCodeBytesPerMark + 1;
  struct stat status;
  if (fstat(file, &status) == 0 && (status.st_size == size || ftruncate(file, size) == 0)) {
    char* mapped = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (mapped != MAP_FAILED) marks = mapped;
  }
  close(file);
}

void __cyg_profile_func_enter(void* address, void* caller) {
  (void)caller;
  const char* function = address;
  if (marks == NULL || function < (const char*)&__ehdr_start || function >= &etext) return;
  volatile char* mark = marks + (function - (const char*)&__ehdr_start) / kCodeBytesPerMark;
  if (*mark == 0) *mark = 1;  // reading first keeps the page clean, and its cache line shared between CPUs
}

void __cyg_profile_func_exit(void* address, void* caller) {
  (void)address;
  (void)caller;
}
