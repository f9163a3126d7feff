// Starts a program on a simulated machine: in namespaces of its own, with all of the real file system read-only, and with a filter
// that hands its system calls to a supervisor. It uses no library, so that it is small and runs on any Linux.
//
//   launch -s NUMBER -e NUMBER -f FILTER -h NAME -a ADDRESS … -p NUMBER -i 0|1 -R ROOT -b SOURCE TARGET … -r SOURCE TARGET … -d DIRECTORY -- PROGRAM ARGUMENTS
//
//   -s  the process of the supervisor, which starts this one: when it ends, everything here does
//   -e  the descriptor that becomes the standard output and error
//   -f  the seccomp filter: an array of struct sock_filter, in hexadecimal
//   -h  the name of the machine
//   -a  an address of the machine, in hexadecimal: its 4 or 16 bytes, and one for the length of the prefix. The first is of IPv4
//   -p  the process number after which the next ones are given
//   -i  0: the first process is the program itself, as in a container; by default it is an init that starts the program and reaps orphans
//   -j  a process of a running container, whose processes and network the program shares, as with `docker exec`
//   -R  the files of an image, which take the place of the real file system; the program is root there, with few capabilities
//   -W  the same, and the program can write them
//   -n  the process that holds the overlays (see below), in whose namespaces ROOT and the sources are
//   -b  shows SOURCE at TARGET, and lets the program write there; missing directories of TARGET are made where that is possible
//   -r  the same, but the program can only read there
//   -d  the directory in which the program starts
//
// When everything is ready, descriptor 3 of the first process is a socket of the machine's network, and 4 is the filter. The first process
// ends with the program's exit code, or with 128 and the number of the signal. What fails is written to the standard error, and ends it
// with 125. When the program ends, the init writes its exit code there at once, as one byte: its children may live on.
//
// Overlays outlive programs, and all programs of a machine need the same mount of one. Two more forms see to that:
//
//   launch -s NUMBER -e NUMBER -H DIRECTORY            holds a mount namespace, with a tmpfs at DIRECTORY; writes a zero byte when it is ready
//   launch -s NUMBER -e NUMBER -n NUMBER -O DIRECTORY  mounts `lower`, `upper` and `work` of DIRECTORY at `merged`, in that namespace
#include <stddef.h>
#include <stdint.h>

#include <linux/capability.h>
#include <linux/errno.h>
#include <linux/fcntl.h>
#include <linux/filter.h>
#include <linux/if_addr.h>
#include <linux/if_link.h>
#include <linux/mount.h>
#include <linux/net.h>
#include <linux/netlink.h>
#include <linux/personality.h>
#include <linux/poll.h>
#include <linux/prctl.h>
#include <linux/rtnetlink.h>
#include <linux/sched.h>
#include <linux/seccomp.h>
#include <linux/signal.h>
#include <linux/veth.h>
#include <linux/wait.h>
#include <asm/resource.h>
#include <asm/unistd.h>

#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif
#define MOUNTS 512
#define ADDRESSES 64

// --- The kernel ---

#ifdef __aarch64__
__asm__(".globl _start\n_start:\n  mov x0, sp\n  bl begin_process\n");

static long call6(long nr, long a, long b, long c, long d, long e, long f) {
  register long x8 __asm__("x8") = nr;
  register long x0 __asm__("x0") = a, x1 __asm__("x1") = b, x2 __asm__("x2") = c;
  register long x3 __asm__("x3") = d, x4 __asm__("x4") = e, x5 __asm__("x5") = f;
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5) : "memory");
  return x0;
}
#else
__asm__(".globl _start\n_start:\n  mov %rsp, %rdi\n  and $-16, %rsp\n  call begin_process\n");

static long call6(long nr, long a, long b, long c, long d, long e, long f) {
  long result;
  register long r10 __asm__("r10") = d;
  register long r8 __asm__("r8") = e;
  register long r9 __asm__("r9") = f;
  __asm__ volatile("syscall"
                   : "=a"(result)
                   : "a"(nr), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
                   : "rcx", "r11", "memory");
  return result;
}
#endif

#define call(nr, ...) PAD(nr, __VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define PAD(nr, a, b, c, d, e, f, ...) call6(nr, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))

void *memset(void *to, int byte, size_t size) {
  for (size_t i = 0; i < size; i++) ((char *)to)[i] = (char)byte;
  return to;
}

void *memcpy(void *to, const void *from, size_t size) {
  for (size_t i = 0; i < size; i++) ((char *)to)[i] = ((const char *)from)[i];
  return to;
}

static size_t length(const char *text) {
  size_t size = 0;
  while (text[size]) size++;
  return size;
}

static void say(const char *text) { call(__NR_write, 2, text, length(text)); }

static void say_number(long number) {
  char digits[24], *at = digits + sizeof digits;
  *--at = 0;
  do *--at = (char)('0' + number % 10); while (number /= 10);
  say(at);
}

#define ERRNO(name) [name] = #name
static const char *const errno_names[] = {ERRNO(EPERM), ERRNO(ENOENT), ERRNO(E2BIG), ERRNO(ENOEXEC), ERRNO(EACCES), ERRNO(ENOTDIR)};

// HostException.java reads this. The purpose may go on with a path.
static void fail(const char *purpose, const char *path, const char *call_name, long error) {
  const char *words[] = {"cannot ", purpose, path, ": ", call_name, " returned "};
  for (size_t i = 0; i < sizeof words / sizeof *words; i++) say(words[i]);
  if (-error <= ENOTDIR && errno_names[-error]) {
    say(errno_names[-error]);
  } else {
    say("errno ");
    say_number(-error);
  }
  say("\n");
  call(__NR_exit_group, 125);
}

static long checked(const char *purpose, const char *path, const char *call_name, long result) {
  if (result < 0) fail(purpose, path, call_name, result);
  return result;
}
#define must(purpose, name, ...) must_at(purpose, "", name, __VA_ARGS__)
#define must_at(purpose, path, name, ...) checked(purpose, path, #name, call(__NR_##name, __VA_ARGS__))

static void misuse(const char *what) {
  say(what);
  say("\n");
  call(__NR_exit_group, 125);
}

static long number(const char *text) {
  long value = 0;
  while (*text >= '0' && *text <= '9') value = value * 10 + *text++ - '0';
  return value;
}

static int hex_digit(char digit) { return digit <= '9' ? digit - '0' : digit - 'a' + 10; }

// Returns the number of bytes.
static size_t unhex(const char *hex, void *to, size_t room) {
  size_t size = length(hex) / 2;
  if (size > room) misuse("the filter or an address is too long");
  for (size_t i = 0; i < size; i++) ((char *)to)[i] = (char)(hex_digit(hex[2 * i]) << 4 | hex_digit(hex[2 * i + 1]));
  return size;
}

static long put(const char *file, const char *text) {
  long to = call(__NR_openat, AT_FDCWD, file, O_WRONLY);
  if (to < 0) return to;
  long written = call(__NR_write, to, text, length(text));
  must("close a file", close, to);
  return written;
}

static void must_put(const char *file, const char *text) { checked("write ", file, "write", put(file, text)); }

// Whether a step has worked that a machine can do without: the kernel may be built without its feature, or a container lack the
// capability. Any other failure ends the launcher.
static int optional(const char *purpose, const char *path, const char *call_name, long result) {
  if (result == -ENOENT || result == -EOPNOTSUPP || result == -EPERM || result == -EACCES) return 0;
  return checked(purpose, path, call_name, result) >= 0;
}

static int sysctl(const char *file, const char *value) { return optional("write ", file, "write", put(file, value)); }

// Writes a number and a space, and returns their end.
static char *append_number(char *to, long number) {
  char digits[24], *at = digits + sizeof digits;
  *--at = ' ';
  do *--at = (char)('0' + number % 10); while (number /= 10);
  size_t size = (size_t)(digits + sizeof digits - at);
  return (char *)memcpy(to, at, size) + size;
}

static void map_id(const char *file, long inside, long outside) {
  char line[64];
  memcpy(append_number(append_number(line, inside), outside), "1", 2);
  must_put(file, line);
}

// --- The file system ---

struct bind { const char *source, *target; int readonly; long tree; };

// What follows fails if this has.
static void make_path(char *path, int is_directory) {
  for (char *at = path + 1; *at; at++)
    if (*at == '/') {
      *at = 0;
      call(__NR_mkdirat, AT_FDCWD, path, 0755);
      *at = '/';
    }
  call(is_directory ? __NR_mkdirat : __NR_mknodat, AT_FDCWD, path, 0755);
}

static void make_readonly(long tree, const char *path, int flags) {
  struct mount_attr readonly = {.attr_set = MOUNT_ATTR_RDONLY};
  must("make the file system read-only", mount_setattr, tree, path, AT_EMPTY_PATH | flags, &readonly, sizeof readonly);
}

static void mount_proc(const char *at) { must("mount /proc", mount, "proc", at, "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, 0); }

// A user namespace may mount /proc only while it still sees the real one.
static void enter_root(const char *root) {
  must_at("show ", root, mount, root, root, 0, MS_BIND, 0);
  must_at("enter ", root, chdir, root);
  mount_proc("proc");
  must_at("enter ", root, pivot_root, ".", ".");
  must("leave the real file system", umount2, ".", 2 /* MNT_DETACH */);
}

static void mounts(const char *root, int is_writable, const char *directory, struct bind *binds, int count) {
  must("separate the file system", mount, 0, "/", 0, MS_REC | MS_PRIVATE, 0);
  for (int i = 0; i < count; i++)
    binds[i].tree = must_at("show ", binds[i].source, open_tree, AT_FDCWD, binds[i].source, OPEN_TREE_CLONE | AT_RECURSIVE);
  if (root) {
    enter_root(root);
  } else {
    make_readonly(AT_FDCWD, "/", AT_RECURSIVE);
    mount_proc("/proc");
  }
  // The terminals there are the user's. A machine without that directory has none to hide.
  long terminals = call(__NR_mount, "devpts", "/dev/pts", "devpts", MS_NOSUID | MS_NOEXEC, "ptmxmode=0666");
  if (terminals != -ENOENT) checked("mount /dev/pts", "", "mount", terminals);
  for (int i = 0; i < count; i++) {
    struct bind *each = &binds[i];
    long moved = call(__NR_move_mount, each->tree, "", AT_FDCWD, each->target, MOVE_MOUNT_F_EMPTY_PATH);
    if (moved < 0) {
      make_path((char *)each->target, call(__NR_faccessat, each->tree, ".", 0) != -ENOTDIR);
      moved = call(__NR_move_mount, each->tree, "", AT_FDCWD, each->target, MOVE_MOUNT_F_EMPTY_PATH);
    }
    checked("mount ", each->target, "move_mount", moved);
    if (each->readonly && !root) make_readonly(each->tree, "", AT_RECURSIVE);
  }
  // In an image the sources are the run's own, so read-only ones may get mount points and the working directory first.
  if (root) make_path((char *)directory, 1);
  if (root && !is_writable) make_readonly(AT_FDCWD, "/", 0);
  for (int i = 0; i < count; i++) {
    if (binds[i].readonly && root) make_readonly(binds[i].tree, "", 0);
    must("close a mount", close, binds[i].tree);
  }
}

// --- The overlays ---

// Ends when the supervisor does: then nobody reads the standard error any more.
static int hold_overlays(const char *directory) {
  long user = call(__NR_geteuid, 0), group = call(__NR_getegid, 0);
  if (call(__NR_unshare, CLONE_NEWNS) < 0) {
    must("make namespaces", unshare, CLONE_NEWNS | CLONE_NEWUSER);
    must_put("/proc/self/setgroups", "deny");
    map_id("/proc/self/uid_map", 0, user);
    map_id("/proc/self/gid_map", 0, group);
  }
  must("separate the file system", mount, 0, "/", 0, MS_REC | MS_PRIVATE, 0);
  must("mount a tmpfs", mount, "tmpfs", directory, "tmpfs", MS_NOSUID | MS_NODEV, "mode=700");
  must_at("enter ", directory, chdir, directory);
  must("hold the overlays", setsid, 0); // After Ctrl-C the supervisor still needs the files.
  must("hold the overlays", write, 2, "", 1);
  struct pollfd unread = {2, 0, 0};
  must("hold the overlays", ppoll, &unread, 1, 0);
  return 0;
}

// Joins these namespaces of a process. An ordinary user may do that only together with the user namespace that owns them.
static void join_namespaces(const char *purpose, long pid, long namespaces) {
  long process = must(purpose, pidfd_open, pid);
  long joined = call(__NR_setns, process, namespaces);
  if (joined == -EPERM) joined = call(__NR_setns, process, namespaces | CLONE_NEWUSER);
  checked(purpose, "", "setns", joined);
  must(purpose, close, process);
}

static int mount_overlay(const char *directory) {
  must_at("enter ", directory, chdir, directory);
  must("mount an overlay", mount, "overlay", "merged", "overlay", MS_NOSUID | MS_NODEV,
       "lowerdir=lower,upperdir=upper,workdir=work,userxattr,index=off,volatile");
  return 0;
}

// --- The network: an interface with the machine's addresses, and nothing behind it ---

// The length of the prefix follows the `size` bytes of the address.
struct address { union { uint32_t ipv4; unsigned char bytes[17]; }; size_t size; };

struct request { struct nlmsghdr head; char rest[256]; };

static void *more(struct request *to, size_t size) {
  void *at = (char *)&to->head + to->head.nlmsg_len;
  to->head.nlmsg_len += NLMSG_ALIGN(size);
  return at;
}

static struct rtattr *attribute(struct request *to, int type, const void *value, size_t size) {
  struct rtattr *at = more(to, RTA_LENGTH(size));
  at->rta_type = (unsigned short)type;
  at->rta_len = (unsigned short)RTA_LENGTH(size);
  memcpy(RTA_DATA(at), value, size);
  return at;
}

static void begin(struct request *to, int type, int flags) {
  memset(to, 0, sizeof *to);
  to->head.nlmsg_len = NLMSG_LENGTH(0);
  to->head.nlmsg_type = (unsigned short)type;
  to->head.nlmsg_flags = (unsigned short)(NLM_F_REQUEST | NLM_F_ACK | flags);
}

static void exchange(long socket, struct request *question, struct request *answer) {
  must("set up the network", sendto, socket, question, question->head.nlmsg_len);
  must("set up the network", recvfrom, socket, answer, sizeof *answer);
}

// Programs run without these interfaces, too: only those that list them find fewer.
static int ask(long socket, struct request *what) {
  struct request answer;
  exchange(socket, what, &answer);
  int error;
  memcpy(&error, answer.rest, sizeof error);
  return error == -EEXIST || optional("set up the network", "", "netlink", error);
}

// The kernel completes an interface later, in threads of its own, and programs must not see how far those are. Asks until a byte of
// the answer has certain bits, for ten seconds at most.
static void await_answer(long socket, struct request *question, size_t at, unsigned char mask, unsigned char bits) {
  question->head.nlmsg_flags = NLM_F_REQUEST;
  for (int tries = 0; tries < 10000; tries++) {
    struct request answer;
    exchange(socket, question, &answer);
    if (answer.head.nlmsg_type != NLMSG_ERROR && (answer.rest[at] & mask) == bits) return;
    long millisecond[2] = {0, 1000000};
    must("sleep", nanosleep, millisecond);
  }
  fail("set up the network", "", "netlink", -ETIMEDOUT);
}

static void await_running(long socket, int index) {
  struct request question;
  begin(&question, RTM_GETLINK, 0);
  ((struct ifinfomsg *)more(&question, sizeof(struct ifinfomsg)))->ifi_index = index;
  await_answer(socket, &question, offsetof(struct ifinfomsg, ifi_flags), 0x40, 0x40 /* IFF_RUNNING */);
}

static void raise_interface(long socket, int index, uint32_t address, int bits) {
  struct request up, own;
  begin(&up, RTM_NEWLINK, 0);
  struct ifinfomsg *link = more(&up, sizeof *link);
  link->ifi_index = index;
  link->ifi_flags = link->ifi_change = 1; // IFF_UP
  ask(socket, &up);
  begin(&own, RTM_NEWADDR, NLM_F_CREATE);
  struct ifaddrmsg *at = more(&own, sizeof *at);
  at->ifa_family = 2; // AF_INET
  at->ifa_prefixlen = (unsigned char)bits;
  at->ifa_index = (unsigned)index;
  at->ifa_scope = bits == 8 && (address & 0xff) == 127 ? RT_SCOPE_HOST : 0;
  attribute(&own, IFA_LOCAL, &address, 4);
  attribute(&own, IFA_ADDRESS, &address, 4);
  ask(socket, &own);
}

// The interface sends nothing because of it (no ARP, no address of the link), so that its counters are the same in each run.
static void add_ipv6(long socket, int index, const struct address *address) {
  struct request silent, own;
  begin(&silent, RTM_NEWLINK, 0);
  struct ifinfomsg *link = more(&silent, sizeof *link);
  link->ifi_index = index;
  link->ifi_flags = link->ifi_change = 0x80; // IFF_NOARP
  ask(socket, &silent);
  sysctl("/proc/sys/net/ipv6/conf/eth0/addr_gen_mode", "1");
  sysctl("/proc/sys/net/ipv6/conf/eth0/disable_ipv6", "0");
  begin(&own, RTM_NEWADDR, NLM_F_CREATE);
  struct ifaddrmsg *at = more(&own, sizeof *at);
  at->ifa_family = 10; // AF_INET6
  at->ifa_prefixlen = address->bytes[16];
  at->ifa_index = (unsigned)index;
  attribute(&own, IFA_ADDRESS, address->bytes, 16);
  if (!ask(socket, &own)) return;
  own.head.nlmsg_type = RTM_GETADDR;
  await_answer(socket, &own, offsetof(struct ifaddrmsg, ifa_flags), IFA_F_TENTATIVE, 0);
  ask(socket, &silent); // Changes nothing, but waits for the lock under which the address gets its route.
}

// A pair of which both ends are here. Without addresses, or where the kernel has no such pairs, the machine has only its loopback interface.
static void network(const struct address *addresses) {
  // The loopback interface has `::1`, as on most machines, and the others get no addresses of IPv6 by themselves.
  sysctl("/proc/sys/net/ipv6/conf/default/disable_ipv6", "1");
  sysctl("/proc/sys/net/ipv6/conf/lo/disable_ipv6", "0");
  long socket = must("set up the network", socket, 16 /* AF_NETLINK */, 3 /* SOCK_RAW */ | O_CLOEXEC, NETLINK_ROUTE);
  uint32_t loopback = 127 | 1u << 24, wire = addresses->ipv4;
  raise_interface(socket, 1, loopback, 8);
  unsigned char mac[6] = {2, 0, (unsigned char)wire, (unsigned char)(wire >> 8), (unsigned char)(wire >> 16), (unsigned char)(wire >> 24)};
  unsigned char other[6] = {6, 0, mac[2], mac[3], mac[4], mac[5]};
  struct request pair;
  begin(&pair, RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL);
  struct ifinfomsg *link = more(&pair, sizeof *link);
  link->ifi_index = 2;
  attribute(&pair, IFLA_IFNAME, "eth0", 5);
  attribute(&pair, IFLA_ADDRESS, mac, 6);
  struct rtattr *info = attribute(&pair, IFLA_LINKINFO, "", 0);
  attribute(&pair, IFLA_INFO_KIND, "veth", 5);
  struct rtattr *data = attribute(&pair, IFLA_INFO_DATA, "", 0);
  struct ifinfomsg none = {.ifi_index = 3};
  struct rtattr *peer = attribute(&pair, VETH_INFO_PEER, &none, sizeof none);
  attribute(&pair, IFLA_IFNAME, "wire0", 6);
  attribute(&pair, IFLA_ADDRESS, other, 6);
  char *end = (char *)&pair.head + pair.head.nlmsg_len;
  peer->rta_len = (unsigned short)(end - (char *)peer);
  data->rta_len = (unsigned short)(end - (char *)data);
  info->rta_len = (unsigned short)(end - (char *)info);
  if (addresses->size && ask(socket, &pair)) {
    raise_interface(socket, 3, 0, 0);
    for (const struct address *each = addresses; each->size; each++)
      if (each->size == 4) raise_interface(socket, 2, each->ipv4, each->bytes[4]);
    await_running(socket, 2);
    await_running(socket, 3);
    for (const struct address *each = addresses; each->size; each++)
      if (each->size == 16) add_ipv6(socket, 2, each);
  }
  must("close a socket", close, socket);
}

// --- The filter ---

static void install_filter(const char *hex) {
  static struct sock_filter code[512];  size_t size = unhex(hex, code, sizeof code);
  struct sock_fprog program = {(unsigned short)(size / sizeof *code), code};
  must("keep the program from more rights", prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  must("intercept system calls", seccomp, SECCOMP_SET_MODE_FILTER,
       SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &program);
}

// --- The processes ---

static int exit_code(int status) { return (status & 0x7f) == 0 ? status >> 8 & 0xff : 128 + (status & 0x7f); }

static long fork_with(long flags) { return call(__NR_clone, flags | CLONE_FILES | SIGCHLD, 0, 0, 0, 0); }

// What the program may take, and sees as its limits: the same on each real machine, where that allows as much.
static void limit(int resource, uint64_t soft, uint64_t hard) {
  uint64_t most[2];
  must("read a limit", prlimit64, 0, resource, 0, most);
  if (hard < most[1]) most[1] = hard;
  most[0] = soft < most[1] ? soft : most[1];
  must("set a limit", prlimit64, 0, resource, most, 0);
}

static void limits(void) {
  limit(RLIMIT_STACK, 8 << 20, ~0ULL);
  limit(RLIMIT_CORE, 0, 0);
  limit(RLIMIT_NOFILE, 1024, 1 << 20);
}

// Those that entry points need to become another user. Whoever starts the launcher, the program gets no others.
static void limit_capabilities(void) {
  const uint64_t kept = 1 << CAP_CHOWN | 1 << CAP_DAC_OVERRIDE | 1 << CAP_FOWNER | 1 << CAP_FSETID | 1 << CAP_KILL | 1 << CAP_SETGID |
                        1 << CAP_SETUID | 1 << CAP_SETPCAP | 1 << CAP_NET_BIND_SERVICE | 1 << CAP_SYS_CHROOT;
  for (int each = 0; each < 64 && call(__NR_prctl, PR_CAPBSET_READ, each) >= 0; each++)
    if (!(kept >> each & 1)) must("drop a capability", prctl, PR_CAPBSET_DROP, each);
}

// Nothing of the supervisor's surroundings is inherited: descriptors, signals that it ignores or blocks, its mask for new files.
static void begin_afresh(long output) {
  const char *purpose = "begin afresh";
  for (int fd = 1; fd <= 2; fd++)
    if (output != fd) must(purpose, dup3, output, fd);
  long null = must(purpose, openat, AT_FDCWD, "/dev/null", O_RDONLY);
  if (null != 0) must(purpose, dup3, null, 0);
  must(purpose, close_range, 3, ~0U);
  uint64_t usual_action[4] = {0}, no_signals = 0;
  for (int signal = 1; signal <= 64; signal++)
    if (signal != SIGKILL && signal != SIGSTOP) must(purpose, rt_sigaction, signal, usual_action, 0, sizeof no_signals);
  must(purpose, rt_sigprocmask, SIG_SETMASK, &no_signals, 0, sizeof no_signals);
  must(purpose, umask, 022);
}

static const uint64_t child_signal = 1 << (SIGCHLD - 1);

// Waits for the first process of the machine, and ends it with the supervisor. The signal at a parent's end comes whenever the thread
// ends that Linux takes for the parent, so it is only a reason to look.
static int await_machine(long first, long supervisor) {
  const char *purpose = "wait for the machine";
  must(purpose, rt_sigprocmask, SIG_BLOCK, &child_signal, 0, sizeof child_signal);
  must(purpose, prctl, PR_SET_PDEATHSIG, SIGCHLD);
  int status = 0;
  while (must(purpose, wait4, first, &status, WNOHANG) != first) {
    if (must(purpose, getppid, 0) != supervisor) must(purpose, kill, first, SIGKILL);
    long signal = call(__NR_rt_sigtimedwait, &child_signal, 0, 0, sizeof child_signal);
    if (signal != -EINTR) checked(purpose, "", "rt_sigtimedwait", signal);
  }
  return exit_code(status);
}

// The launcher may have been killed before the signal was asked for.
static void end_with(long launcher) {
  must("watch the launcher", prctl, PR_SET_PDEATHSIG, SIGKILL);
  struct pollfd ended = {(int)launcher, POLLIN, 0};
  long no_time[2] = {0, 0};
  if (must("watch the launcher", ppoll, &ended, 1, no_time)) call(__NR_exit_group, 125);
  must("watch the launcher", close, launcher);
}

// The work of the namespace's first process: it reaps the program and all orphans, and ends last.
static int init(long program) {
  unsigned char code = 0;
  siginfo_t ended;
  while (call(__NR_waitid, P_ALL, 0, &ended, WEXITED | WNOWAIT | __WALL) == 0) {
    if (ended.si_pid == program) { // Before it is gone, which is what the supervisor waits for.
      code = (unsigned char)(ended.si_status + (ended.si_code == CLD_EXITED ? 0 : 128));
      must("tell the exit code", write, 2, &code, 1);
    }
    must("reap a process", wait4, ended.si_pid, 0, __WALL);
  }
  return code;
}

static void run(char **program, char **environment) {
  char candidate[4096];
  for (const char *at = program[0]; *at; at++)
    if (*at == '/') fail("start ", program[0], "execve", call(__NR_execve, program[0], program, environment));
  const char *path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  for (char **each = environment; *each; each++)
    if ((*each)[0] == 'P' && (*each)[1] == 'A' && (*each)[2] == 'T' && (*each)[3] == 'H' && (*each)[4] == '=') path = *each + 5;
  size_t name = length(program[0]);
  long last = -ENOENT;
  while (*path) {
    size_t size = 0;
    while (path[size] && path[size] != ':') size++;
    if (size + name + 2 < sizeof candidate) {
      memcpy(candidate, path, size);
      candidate[size] = '/';
      memcpy(candidate + size + 1, program[0], name + 1);
      long result = call(__NR_execve, candidate, program, environment);
      if (result != -ENOENT) last = result;
    }
    path += size + (path[size] == ':');
  }
  fail("start ", program[0], "execve", last);
}

static int start(int count, char **arguments) {
  char **environment = arguments + count + 1;
  const char *host = "node", *directory = "/", *last_process = 0, *filter = "", *root = 0;
  static struct address addresses[ADDRESSES + 1]; // The list ends with an empty one.
  struct address *address = addresses;
  long supervisor = 0, output = 2, has_init = 1, container = 0;
  const char *overlays = 0, *overlay = 0;
  long holder = 0, is_writable = 0;
  static struct bind binds[MOUNTS];
  int bound = 0, at = 1;
  for (; at < count && arguments[at][0] == '-' && arguments[at][1] != '-'; at += 2) {
    char *value = arguments[at + 1];
    switch (arguments[at][1]) {
      case 's': supervisor = number(value); break;
      case 'e': output = number(value); break;
      case 'f': filter = value; break;
      case 'h': host = value; break;
      case 'a':
        if (address == addresses + ADDRESSES) misuse("a machine cannot have so many addresses");
        address->size = unhex(value, address->bytes, sizeof address->bytes) - 1;
        address++;
        break;
      case 'p': last_process = value; break;
      case 'i': has_init = number(value); break;
      case 'j': container = number(value); break;
      case 'd': directory = value; break;
      case 'R': root = value; break;
      case 'W': root = value; is_writable = 1; break;
      case 'n': holder = number(value); break;
      case 'H': overlays = value; break;
      case 'O': overlay = value; break;
      case 'b':
      case 'r':
        if (bound == MOUNTS) misuse("a machine cannot show so many directories");
        binds[bound++] = (struct bind){value, arguments[at + 2], arguments[at][1] == 'r', -1};
        at++;
        break;
      default: misuse("an option is unknown");
    }
  }
  char **program = arguments + at + 1;
  begin_afresh(output);
  if (overlays) return hold_overlays(overlays);
  if (holder) join_namespaces("join the namespace of the overlays", holder, CLONE_NEWNS);
  if (overlay) return mount_overlay(overlay);
  if (at + 1 >= count) misuse("there is no program to start");

  must("turn off address randomization", personality, ADDR_NO_RANDOMIZE); // It holds from the next execve on.
  long launcher = must("watch the launcher", pidfd_open, call(__NR_getpid, 0));

  long own = CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWIPC | CLONE_NEWUTS | CLONE_NEWNET;
  if (container) {
    join_namespaces("join the container", container, own & ~CLONE_NEWNS);
    own = CLONE_NEWNS;
  }
  long user = call(__NR_geteuid, 0), group = call(__NR_getegid, 0);
  int mapped = 0;
  long first = fork_with(own);
  if (first < 0) {
    mapped = 1;
    first = fork_with(own | CLONE_NEWUSER);
  }
  checked("make namespaces", "", "clone", first);
  if (first > 0) return await_machine(first, supervisor);
  end_with(launcher);
  if (mapped) {
    must_put("/proc/self/setgroups", "deny");
    map_id("/proc/self/uid_map", user, user);
    map_id("/proc/self/gid_map", group, group);
  }
  mounts(root, is_writable, directory, binds, bound);
  if (!container) {
    must("name the machine", sethostname, host, length(host));
    network(addresses);
  }
  // What programs ask sockets about their machine's interfaces, the kernel answers for the network in which a socket was made.
  must("make a socket", socket, 2 /* AF_INET */, 2 /* SOCK_DGRAM */ | O_CLOEXEC, 0);
  must_at("enter ", directory, chdir, directory);
  if (last_process) sysctl("/proc/sys/kernel/ns_last_pid", last_process);

  if (root) must("name the first process", prctl, PR_SET_NAME, "init");
  if (root) must("start a session", setsid, 0);
  if (has_init) {
    long child = checked("start a process", "", "clone", fork_with(0));
    if (child > 0) return init(child);
    if (root) must("start a process group", setpgid, 0, 0);
  }
  limits();
  if (root) limit_capabilities();
  install_filter(filter);
  run(program, environment);
  return 127;
}

__attribute__((used)) static void begin_process(long *stack) {
  call(__NR_exit_group, start((int)stack[0], (char **)(stack + 1)));
}
