// For tests: a temporary directory that stands for /proc or a cgroup hierarchy of another machine.
#pragma once

#include <stdlib.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <stdexcept>
#include <string>

namespace chamber {

class TestTree {
 public:
  explicit TestTree(const std::map<std::string, std::string>& files) {
    std::string pattern = std::filesystem::temp_directory_path() / "chamber-tree-XXXXXX";
    if (mkdtemp(pattern.data()) == nullptr) throw std::runtime_error("cannot create " + pattern);
    root_ = pattern;
    for (const auto& [name, text] : files) {
      std::filesystem::create_directories((root_ / name).parent_path());
      std::ofstream(root_ / name) << text << '\n';
    }
  }
  ~TestTree() {
    std::error_code ignored;
    std::filesystem::remove_all(root_, ignored);
  }
  TestTree(const TestTree&) = delete;
  TestTree& operator=(const TestTree&) = delete;

  [[nodiscard]] const std::filesystem::path& root() const { return root_; }
  [[nodiscard]] std::string first_word(const std::string& name) const {
    std::string word;
    std::ifstream(root_ / name) >> word;
    return word;
  }

 private:
  std::filesystem::path root_;
};

}  // namespace chamber
