#include "harness/process/start_diagnosis.h"

#include <gmock/gmock.h>

#include <cerrno>

#include "harness/process/test_tree.h"

namespace chamber {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

NamespaceFacts user_on(const std::map<std::string, std::string>& files) {
  NamespaceFacts facts = NamespaceFacts::read(TestTree(files).root());
  facts.is_root = false;
  facts.program = "/home/me/.local/libexec/chamber/chamber";
  return facts;
}

NamespaceFacts user_on_ubuntu(const std::string& label) {
  return user_on({{"proc/sys/kernel/apparmor_restrict_unprivileged_userns", "1"},
                  {"proc/sys/kernel/unprivileged_userns_clone", "1"},
                  {"proc/self/attr/apparmor/current", label}});
}

std::string start_message(StartStep step, int error_number, const NamespaceFacts& facts) {
  const auto remedy = diagnose_start(step, error_number, facts);
  return remedy ? fail_with(*remedy).error().message() : "";
}

TEST(StartDiagnosis, TheFixStaysApartFromTheProblem) {
  const Error error = fail_with({"it is off", "turn it on"}).error().context("starting");
  EXPECT_EQ(error.message(), "starting: it is off; to fix it: turn it on");
  ASSERT_NE(error.cause<Remedy>(), nullptr);
  EXPECT_EQ(error.cause<Remedy>()->fix, "turn it on");
}

TEST(StartDiagnosis, GivesAnAppArmorProfileForThisProgramOnStockUbuntu) {
  for (const StartStep step : {StartStep::kCreateNamespaces, StartStep::kMapUser, StartStep::kFirstMount}) {
    EXPECT_THAT(start_message(step, EACCES, user_on_ubuntu("unconfined")),
                AllOf(HasSubstr("AppArmor restricts"),
                      HasSubstr("\"/home/me/.local/libexec/chamber/chamber\" flags=(unconfined) { userns, }"),
                      HasSubstr("sudo apparmor_parser --replace"), Not(HasSubstr("sysctl"))));
  }
}

TEST(StartDiagnosis, DoesNotBlameAppArmorWhenItAllowedTheNamespace) {
  EXPECT_EQ(start_message(StartStep::kFirstMount, EACCES, user_on_ubuntu("chamber-harness (unconfined)")), "");
  EXPECT_EQ(start_message(StartStep::kOtherPrivileged, EACCES, user_on_ubuntu("vscode (unconfined)")), "");
  EXPECT_EQ(start_message(StartStep::kFirstMount, ENOMEM, user_on_ubuntu("unconfined")), "");
}

TEST(StartDiagnosis, NamesWhatAContainerForbids) {
  const NamespaceFacts facts = user_on({{".dockerenv", ""},
                                        {"proc/self/status", "Name:\tchamber\nSeccomp:\t2\nSeccomp_filters:\t1"},
                                        {"proc/self/attr/apparmor/current", "docker-default (enforce)"}});
  EXPECT_THAT(start_message(StartStep::kCreateNamespaces, EPERM, facts), HasSubstr("seccomp=unconfined"));
  EXPECT_THAT(start_message(StartStep::kFirstMount, EACCES, facts), HasSubstr("apparmor=unconfined"));
  EXPECT_THAT(start_message(StartStep::kPivotRoot, ENOSYS, facts), HasSubstr("seccomp=unconfined"));
}

TEST(StartDiagnosis, NamesTheSysctlThatDisablesUserNamespaces) {
  EXPECT_THAT(
      start_message(StartStep::kCreateNamespaces, EPERM, user_on({{"proc/sys/kernel/unprivileged_userns_clone", "0"}})),
      HasSubstr("sudo sysctl kernel.unprivileged_userns_clone=1"));
}

TEST(StartDiagnosis, RecognisesAChroot) {
  EXPECT_THAT(start_message(StartStep::kCreateNamespaces, EPERM, user_on({})), HasSubstr("chroot"));
  EXPECT_THAT(start_message(StartStep::kFirstMount, EINVAL, {.is_root = true}), HasSubstr("chroot"));
}

TEST(StartDiagnosis, GivesEachCopyItsOwnProfileAndQuotesNothing) {
  const std::string odd = apparmor_commands("/it's \"a\" {b}*c/chamber");
  EXPECT_THAT(odd, HasSubstr("\"/it?s ?a? ?b??c/chamber\""));
  const std::string other = apparmor_commands("/opt/chamber");
  EXPECT_NE(odd.substr(odd.rfind('/')), other.substr(other.rfind('/')));
}

TEST(StartDiagnosis, TellsWhyADeviceCannotBeOpened) {
  EXPECT_EQ(device_fix("/dev/fuse", "fuse", EACCES, false), "sudo chmod 0666 /dev/fuse");
  EXPECT_EQ(device_fix("/dev/fuse", "fuse", ENOENT, false), "sudo modprobe fuse");
  EXPECT_THAT(device_fix("/dev/fuse", "fuse", ENOENT, true), HasSubstr("--device /dev/fuse"));
  EXPECT_THAT(device_fix("/dev/fuse", "fuse", EPERM, false), HasSubstr("--device /dev/fuse"));
}

}  // namespace
}  // namespace chamber
