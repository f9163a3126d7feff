// Runs a client program so that it reaches the nodes at the addresses that they advertise.
//
// A seccomp filter hands each connect(2) of the program to this process. If it is a TCP connection to a node, this process connects
// the program's own socket to that node's port on the loopback instead. Any other call goes on unchanged. So, unlike in a network
// namespace, the program keeps all else that this machine reaches, and a node that is down still refuses the connection.
#include "network.h"
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/mount.h>
#include <linux/poll.h>
#include <linux/prctl.h>
#include <linux/sched.h>
#include <linux/seccomp.h>
#include <linux/uio.h>

#ifdef __aarch64__
#define OWN_ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#define OWN_ARCHITECTURE AUDIT_ARCH_X86_64
#endif

#define NOT_STARTED 126

enum { NOT_A_NODE = -1, CLOSED_PORT = 0 };

static const char *address_file;

// --- The start ---

static void write_file(const char *path, const char *text) {
  long file = sys(openat, AT_FDCWD, path, O_WRONLY);
  checked("mapping the user into a namespace", file < 0 ? file : sys(write, file, text, strlen(text)));
  sys(close, file);
}

// An ordinary user needs a user namespace for that, and keeps the same ids in it.
static void replace_etc_hosts(const char *hosts_file) {
  long user = sys(geteuid, 0), group = sys(getegid, 0);
  if (sys(unshare, CLONE_NEWNS) < 0) {
    if (checked("creating a user namespace", sys(unshare, CLONE_NEWUSER | CLONE_NEWNS)) < 0) return;
    write_file("/proc/self/setgroups", "deny");
    write_file("/proc/self/uid_map", format("%d %d 1", user, user));
    write_file("/proc/self/gid_map", format("%d %d 1", group, group));
  }
  if (!failure[0]) checked("detaching the mounts", sys(mount, 0, "/", 0, MS_REC | MS_SLAVE));
  if (!failure[0]) checked("mounting /etc/hosts", sys(mount, hosts_file, "/etc/hosts", 0, MS_BIND));
}

static long install_filter(void) {
  struct sock_filter steps[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, OWN_ARCHITECTURE, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, __NR_connect, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {COUNT(steps), steps};
  // From Linux 5.19 on, a signal cannot restart a call that is being made for the program.
  long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER;
  long listener = sys(seccomp, SECCOMP_SET_MODE_FILTER, flags | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &filter);
  return listener == -EINVAL ? sys(seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter) : listener;
}

// The program ends with this helper, which is the only process that Ordeal's watchdog knows.
static void become_program(char **command) {
  sys(prctl, PR_SET_PDEATHSIG, SIGKILL);
  long result = checked("installing a seccomp filter", install_filter()) < 0 ? 0 : search_and_execute(command);
  checked(format("starting %s", command[0]), result);
  print(2, format("%s\n", failure));
  sys(exit_group, result == -ENOENT ? 127 : NOT_STARTED);
}

// --- The calls ---

// Returns the port of a node for which this port on the loopback stands, or 0 if it is none of those.
static long find_advertised_port(const char *lines, long local_port) {
  const char *suffix = format(" 127.0.0.1:%d\n", local_port), *line_end = after(lines, suffix);
  if (!line_end) return 0;
  const char *digits = line_end - strlen(suffix);
  while (digits[-1] != ':') digits--;
  return number(digits);
}

// Returns the port on the loopback that stands for this port of a node. The file is read each time, because nodes may join.
static long find_local_port(const unsigned char *ip, long port) {
  static char lines[1 << 16] = "\n";
  read_file(address_file, lines + 1, sizeof lines - 1);
  const char *host = format("\n%d.%d.%d.%d:", (long)ip[0], (long)ip[1], (long)ip[2], (long)ip[3]);
  const char *local = after(lines, format("%s%d 127.0.0.1:", host, port));
  // In the client's command, a placeholder gives a port's number on the loopback, which the program may combine with a node's name.
  if (!local) local = after(lines, format("%s%d 127.0.0.1:", host, find_advertised_port(lines, port)));
  if (local) return number(local);
  return after(lines, host) ? CLOSED_PORT : NOT_A_NODE;
}

// Returns the four bytes of an IPv4 address, also in the form that an IPv6 socket uses for it; null for any other address.
static unsigned char *find_ipv4_bytes(union socket_address *address) {
  static const unsigned char mapped_prefix[12] = {[10] = 0xff, [11] = 0xff};
  if (address->ipv4.sin_family == AF_INET) return (unsigned char *)&address->ipv4.sin_addr;
  unsigned char *bytes = (unsigned char *)&address->ipv6.sin6_addr;
  return address->ipv6.sin6_family == AF_INET6 && !memcmp(bytes, mapped_prefix, sizeof mapped_prefix) ? bytes + sizeof mapped_prefix : 0;
}

// Returns a descriptor of the same socket that a thread has, or a negative errno.
static long copy_descriptor(long thread, long descriptor) {
  char status[1024];
  read_file(format("/proc/%d/status", thread), status, sizeof status);
  const char *process_id = after(status, "\nTgid:\t");
  long process = sys(pidfd_open, process_id ? number(process_id) : thread);
  long copy = process < 0 ? process : sys(pidfd_getfd, process, descriptor);
  sys(close, process);
  return copy;
}

// A name server of the user's network may have the address of a node, so datagrams to the other ports of that address still go out.
static void answer_connect(const struct seccomp_notif *call, struct seccomp_notif_resp *response) {
  union socket_address to = {0};
  size_t size = (uint32_t)call->data.args[2] < sizeof to ? (uint32_t)call->data.args[2] : sizeof to;
  sys(process_vm_readv, call->pid, (&(struct iovec){&to, size}), 1, (&(struct iovec){(void *)call->data.args[1], size}), 1);
  unsigned char *ip = find_ipv4_bytes(&to);
  long port = ip ? find_local_port(ip, __builtin_bswap16(to.ipv4.sin_port)) : NOT_A_NODE;
  if (port == NOT_A_NODE) return;
  long socket = copy_descriptor(call->pid, (int)call->data.args[0]);
  int type = SOCK_STREAM;
  sys(getsockopt, socket, SOL_SOCKET, SO_TYPE, &type, &(int){sizeof type});
  if (type == SOCK_STREAM || port != CLOSED_PORT) {
    memcpy(ip, (unsigned char[]){127, 0, 0, 1}, 4);
    to.ipv4.sin_port = __builtin_bswap16((uint16_t)port);
    long result = socket < 0 ? socket : -ECONNREFUSED;
    if (socket >= 0 && type == SOCK_STREAM && port != CLOSED_PORT) result = sys(connect, socket, &to, size);
    *response = (struct seccomp_notif_resp){.id = call->id, .error = (int)result};
  }
  sys(close, socket);
}

// Answers calls until the process has ended, or nobody has the filter any more. -1 stands for no process.
static void answer_calls(long listener, long process) {
  while (1) {
    struct pollfd inputs[] = {{(int)listener, POLLIN, 0}, {(int)process, POLLIN, 0}};
    sys(ppoll, inputs, COUNT(inputs), 0);
    if (inputs[1].revents || inputs[0].revents & ~POLLIN) return;
    struct seccomp_notif call = {0};
    if (!inputs[0].revents || sys(ioctl, listener, SECCOMP_IOCTL_NOTIF_RECV, &call) < 0) continue;
    struct seccomp_notif_resp response = {.id = call.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    answer_connect(&call, &response);
    sys(ioctl, listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
  }
}

// ADDRESSES HOSTS WORD…: the file that maps the nodes' addresses, the file that the program sees as /etc/hosts, and its command.
// Returns the exit code of the program.
int run_client(char **arguments) {
  address_file = arguments[0];
  replace_etc_hosts(arguments[1]);
  // Only Linux 5.8 and later tell when a filter has no user left. faccessat2 came with the same release.
  if (sys(faccessat2, AT_FDCWD, "/", 0, 0) == -ENOSYS) fail("it needs Linux 5.8 or newer");
  // Docker's default profile forbids the call that gets us the program's sockets.
  long own = sys(pidfd_open, sys(getpid, 0));
  if (!failure[0]) sys(close, checked("pidfd_getfd", sys(pidfd_getfd, own, 2)));
  sys(close, own);
  if (failure[0]) return print(2, format("%s\n", failure)), NOT_STARTED;

  // The child shares our descriptors until it executes the program, so its listener gets our lowest free number.
  long listener = sys(dup, 2);
  sys(close, listener);
  long program = checked("fork", sys(clone, SIGCHLD | CLONE_VFORK | CLONE_FILES));
  if (program == 0) become_program(arguments + 2);
  if (program < 0) return print(2, format("%s\n", failure)), NOT_STARTED;
  int has_listener = sys(fcntl, listener, F_GETFD) >= 0, status = 0;
  // Ordeal must see the end of a stream that the program closes.
  for (long stream = 0; stream <= 2; stream++) sys(close, stream);
  long process = sys(pidfd_open, program);
  if (has_listener) answer_calls(listener, process);
  sys(wait4, program, &status, 0);

  // A daemon that the program leaves, such as that of a build tool, still has the filter. Without us it could not connect anywhere.
  if (has_listener && fork_process() == 0) answer_calls(listener, -1);
  return exit_code(status);
}
