// Builds the namespaces in which one node lives on an SSH host. They last across the node's restarts, and end with this process.
// rootfs.c builds its file system.
#include "network.h"
#include <linux/sched.h>

// Where the node finds the run's directory; see also Machine.java.
#define RUN_DIRECTORY "/tmp/ordeal-run"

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
  if (!failure[0]) enter_new_root(arguments[1], arguments[2], RUN_DIRECTORY, arguments[3]);
  return !failure[0];
}

// Builds the namespaces in which Ordeal's own scripts copy and damage the nodes' files. They need no network, and see the run's
// directory at its real path. A link that a node has left there cannot lead them to change a file of the host.
int build_sandbox(const char *run_directory) {
  if (sys(getpid, 0) != 1) fail("a sandbox needs namespaces of its own");
  if (!failure[0]) enter_new_root("ordeal-sandbox", run_directory, run_directory, "");
  return !failure[0];
}
