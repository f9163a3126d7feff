// Builds the namespaces in which one node lives on an SSH host. They last across the node's restarts, and end with this process.
// The node sees the host's files, or those of an image, but what it writes to /tmp and /dev/shm disappears with it.
#include "network.h"
#include <linux/mount.h>
#include <linux/sched.h>

// Where the node finds the run's directory; see also Machine.java.
#define RUN_DIRECTORY "/tmp/ordeal-run"

static void mount_at(const char *root, const char *target, const char *source, const char *type, long flags) {
  if (!failure[0]) checked(format("mounting %s", target), sys(mount, source, format("%s%s", root, target), type, flags, 0));
}

// An overlay keeps the files of the old /tmp readable. A kernel without overlayfs gives the node an empty /tmp.
static void mount_private_tmp(void) {
  checked("entering /tmp", sys(chdir, "/tmp"));
  mount_at("", "/tmp", "tmpfs", "tmpfs", 0);
  if (failure[0]) return;
  sys(mkdirat, AT_FDCWD, "/tmp/upper", 0), sys(mkdirat, AT_FDCWD, "/tmp/work", 0700);
  sys(fchmodat, AT_FDCWD, "/tmp/upper", 01777);
  sys(mount, "overlay", "/tmp", "overlay", 0, "lowerdir=.,upperdir=/tmp/upper,workdir=/tmp/work");
}

// The run's directory may be below /tmp, so it is opened before that is covered.
static void mount_files(const char *directory, const char *root) {
  long run = checked("opening the run's directory", sys(openat, AT_FDCWD, directory, O_PATH | O_CLOEXEC));
  if (*root) {
    mount_at(root, "/dev", "/dev", 0, MS_BIND | MS_REC);
    mount_at(root, "/sys", "/sys", 0, MS_BIND | MS_REC);
    mount_at(root, "/proc", "/proc", 0, MS_BIND);
  }
  mount_at(root, "/etc/hosts", format("%s/hosts", directory), 0, MS_BIND);
  mount_at(root, "/dev/shm", "tmpfs", "tmpfs", 0);
  if (*root && !failure[0]) checked("entering the image", sys(chdir, root)), checked("chroot", sys(chroot, "."));
  mount_private_tmp();
  if (!failure[0]) sys(mkdirat, AT_FDCWD, RUN_DIRECTORY, 0700);
  mount_at("", RUN_DIRECTORY, format("/proc/self/fd/%d", run), 0, MS_BIND);
  sys(close, run), sys(chdir, "/");
}

// ADDRESS NAME DIRECTORY ROOT: the node's address and host name, the run's directory, and the files of an image or an empty word.
// The caller provides new PID and mount namespaces. Returns whether it has succeeded.
int build_machine(char **arguments) {
  const char *address = arguments[0];
  if (sys(getpid, 0) != 1) fail("a machine needs namespaces of its own");
  open_tunnel_socket();
  if (!failure[0]) checked("creating a network namespace", sys(unshare, CLONE_NEWNET | CLONE_NEWUTS | CLONE_NEWIPC));
  if (failure[0]) return 0;
  checked("setting the host name", sys(sethostname, arguments[1], strlen(arguments[1])));
  open_tunnel_device(parse_address(&address));
  // As in a container, the node may listen on any port.
  long setting = sys(openat, AT_FDCWD, "/proc/sys/net/ipv4/ip_unprivileged_port_start", O_WRONLY);
  if (setting >= 0) print(setting, "0"), sys(close, setting);
  mount_files(arguments[2], arguments[3]);
  return !failure[0];
}
