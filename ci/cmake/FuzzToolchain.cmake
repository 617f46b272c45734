# The compiler and the instrumentation of the preset "fuzz".
find_program(CMAKE_C_COMPILER NAMES clang-22 clang REQUIRED)
find_program(CMAKE_CXX_COMPILER NAMES clang++-22 clang++ REQUIRED)

# Clang would take the system's standard library, which may be older than GCC's.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc)

set(ignored "${CMAKE_CURRENT_LIST_DIR}/fuzz_ignorelist.txt")
string(JOIN " " CMAKE_CXX_FLAGS_INIT "\"--gcc-install-dir=${gcc}\""
  -fsanitize=address,undefined,fuzzer-no-link -fno-sanitize-recover=all
  # An index past the end of a string_view often stays inside an allocation, where ASan does not see it.
  -D_GLIBCXX_ASSERTIONS
  # These make the code less than half as large, and so save compile time.
  "\"-fsanitize-ignorelist=${ignored}\"" "\"-fsanitize-coverage-ignorelist=${ignored}\""
  -fsanitize-address-outline-instrumentation -fsanitize-address-use-after-return=never
  # libFuzzer scans every counter of the program after each input, so the linker must be able to drop unused code.
  -ffunction-sections -fdata-sections -fsanitize-address-globals-dead-stripping
  # ccache can reuse a precompiled header only if it has no time stamp.
  -Xclang -fno-pch-timestamp)
set(CMAKE_EXE_LINKER_FLAGS_INIT "-fuse-ld=lld -Wl,--gc-sections")
