// Limits a process of a node on an SSH host to what a Docker container may do to the host's kernel.
#include <linux/capability.h>
#include <linux/mount.h>
#include <linux/prctl.h>

#include "helper.h"

// Docker's default capabilities, without CAP_MKNOD: Docker limits the use of devices with a cgroup, and we have none.
static const uint64_t kept_capabilities =
    1 << CAP_CHOWN | 1 << CAP_DAC_OVERRIDE | 1 << CAP_FOWNER | 1 << CAP_FSETID | 1 << CAP_KILL | 1 << CAP_SETGID | 1 << CAP_SETUID |
    1 << CAP_SETPCAP | 1 << CAP_NET_BIND_SERVICE | 1 << CAP_NET_RAW | 1 << CAP_SYS_CHROOT | 1 << CAP_AUDIT_WRITE | 1UL << CAP_SETFCAP;

// Leaves the entries of processes writable, and the links that lead there, such as /proc/self.
static void make_read_only_unless_of_process(long proc, const char *name, void *unused) {
  (void)unused;
  char target[1];
  if ((name[0] >= '0' && name[0] <= '9') || sys(readlinkat, proc, name, target, sizeof target) >= 0) return;
  const char *path = format("/proc/%s", name);
  bind_or_fail(path, path, MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC);
}

// A program gets no capability outside the bounding set and the inheritable set, not even as root or through sudo.
static void limit_capabilities(void) {
  for (long each = 0; sys(prctl, PR_CAPBSET_READ, each) >= 0; each++) {
    if (!(kept_capabilities >> each & 1)) checked("dropping a capability", sys(prctl, PR_CAPBSET_DROP, each));
  }
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3];
  if (checked("capget", sys(capget, &header, sets)) < 0) return;
  sets[0].inheritable = sets[1].inheritable = 0;
  checked("capset", sys(capset, &header, sets));
}

void confine_process(void) {
  each_entry(AT_FDCWD, "/proc", make_read_only_unless_of_process, 0);
  limit_capabilities();
}
