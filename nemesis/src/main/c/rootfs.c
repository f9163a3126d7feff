// Builds the file system that a node on an SSH host sees, and makes it the root of the caller's mount namespace.
//
// Each mount of the host appears through an overlay. So a node can read and even change the host's files, but its changes are
// stored in the run's directory, and end with the run. Sockets and named pipes behind an overlay lead nowhere. /dev is the node's own,
// and /sys is read-only.
#include <linux/mount.h>
#include <linux/stat.h>

#include "helper.h"

// In the run's directory. It has a directory for each root, with the upper layers of its overlays.
#define LAYERS "layers"
// Where the host's own files are between pivot_root and their unmounting.
#define OLD_ROOT "/.ordeal-host"
#define HARMLESS (MS_NOSUID | MS_NODEV | MS_NOEXEC)

// The C library defines this, not the kernel's headers.
enum { MNT_DETACH = 2 };

static void mount_or_fail(const char *source, const char *target, const char *type, long flags, const char *options) {
  if (failure[0]) return;
  long result = sys(mount, source, target, type, flags, options);
  checked(format("mounting %s", target), result);
}

// Returns 0 or a negative errno. A mount that exists without its flags, such as MS_RDONLY, is always a failure.
static long bind(const char *source, const char *target, long flags) {
  long result = sys(mount, source, target, 0, MS_BIND);
  return result < 0 ? result : checked("restricting a mount", sys(mount, 0, target, 0, MS_BIND | MS_REMOUNT | flags));
}

void bind_or_fail(const char *source, const char *target, long flags) {
  if (failure[0]) return;
  long result = bind(source, target, flags);
  checked(format("mounting %s", target), result);
}

static void make_directory(const char *path) { sys(mkdirat, AT_FDCWD, path, 0755); }

// Puts a new file in the place of a file or a link.
static void replace_file(const char *path, const char *text) {
  if (failure[0]) return;
  sys(unlinkat, AT_FDCWD, path, 0);
  long file = sys(openat, AT_FDCWD, path, O_WRONLY | O_CREAT | O_EXCL, 0644);
  if (checked(format("creating %s", path), file) >= 0) print(file, text), sys(close, file);
}

static int is_at_or_below(const char *path, const char *directory) {
  size_t size = strlen(directory);
  return !memcmp(path, directory, size) && (path[size] == 0 || path[size] == '/');
}

// --- The host's mounts ---

// Their mount points, with each parent before its children.
static const char *host_mounts[8192];
static long host_mount_count;

// Ends a field of /proc/self/mounts with a zero byte, and decodes its octal escapes. Returns the next field.
static char *cut_field(char *field) {
  char *from = field, *to = field;
  while (*from != ' ') {
    int is_escape = *from == '\\';
    *to++ = is_escape ? (char)((from[1] - '0') << 6 | (from[2] - '0') << 3 | (from[3] - '0')) : *from;
    from += is_escape ? 4 : 1;
  }
  *to = 0;
  return from + 1;
}

// Keeps the list sorted by length, which puts parents first.
static void add_host_mount(const char *path) {
  if (host_mount_count == COUNT(host_mounts)) return fail("the host has too many mounts");
  long at = host_mount_count++;
  for (; at > 0 && strlen(host_mounts[at - 1]) > strlen(path); at--) host_mounts[at] = host_mounts[at - 1];
  host_mounts[at] = path;
}

// Leaves out the mounts of autofs, since looking at one would mount something on the host.
static void read_host_mounts(void) {
  static char table[4 << 20];
  long file = checked("opening /proc/self/mounts", sys(openat, AT_FDCWD, "/proc/self/mounts", O_RDONLY)), size = 0;
  for (long count; (count = sys(read, file, table + size, COUNT(table) - 1 - size)) > 0;) size += count;
  sys(close, file);
  for (char *line = table, *next; (next = (char *)after(line, "\n")); line = next) {
    char *path = cut_field(line), *type = cut_field(path);
    cut_field(type);
    if (!equals(type, "autofs")) add_host_mount(path);
  }
}

// --- The overlays ---

// Shows a directory of the host at the same path below `layers/root`. The top of an overlay has the owner and mode of its upper layer.
static long mount_overlay(const char *layers, long number, const char *path, const struct statx *status) {
  const char *upper = format("%s/upper-%d", layers, number), *work = format("%s/work-%d", layers, number);
  make_directory(upper), make_directory(work);
  sys(fchownat, AT_FDCWD, upper, status->stx_uid, status->stx_gid), sys(fchmodat, AT_FDCWD, upper, status->stx_mode & 07777);
  // The descriptor saves escaping the path among the options.
  long lower = sys(openat, AT_FDCWD, path, O_PATH);
  const char *options = format("lowerdir=/proc/self/fd/%d,upperdir=%s,workdir=%s,index=off", lower, upper, work);
  const char *target = format("%s/root%s", layers, path);
  make_directory(target);
  long result = sys(mount, "overlay", target, "overlay", MS_NODEV, options);
  sys(close, lower);
  return result;
}

// Returns 0 or a negative errno. A mounted socket or device is not shown.
static long show_host_mount(const char *layers, long number, const char *path) {
  struct statx status;
  long result = sys(statx, AT_FDCWD, path, AT_NO_AUTOMOUNT, STATX_BASIC_STATS, &status);
  if (result < 0) return result;
  if (S_ISDIR(status.stx_mode)) return mount_overlay(layers, number, path, &status);
  return S_ISREG(status.stx_mode) ? bind(path, format("%s/root%s", layers, path), MS_RDONLY) : -EINVAL;
}

// A mount that overlayfs does not accept, such as one of FAT, is left out.
static void show_host_files(const char *layers) {
  if (show_host_mount(layers, 0, "/") < 0) {
    // The run's own file system may be unable to hold an upper layer, as NFS and overlayfs are.
    mount_or_fail("tmpfs", layers, "tmpfs", 0, "mode=755");
    checked("mounting an overlay of / (nodes need overlayfs)", show_host_mount(layers, 0, "/"));
  }
  for (long i = 0; i < host_mount_count && !failure[0]; i++) {
    const char *path = host_mounts[i];
    int is_replaced = is_at_or_below(path, "/dev") || is_at_or_below(path, "/proc") || is_at_or_below(path, "/sys");
    // `write_names` replaces these files, which a mount would prevent.
    int names_hosts = equals(path, "/etc/hosts") || equals(path, "/etc/hostname") || equals(path, "/etc/resolv.conf");
    if (!equals(path, "/") && !is_replaced && !names_hosts) show_host_mount(layers, i + 1, path);
  }
}

// --- What every root gets. These run after pivot_root, so that no link can lead them to the host's files. ---

// The devices are bound read-only, which lets a node use them, but not change their owner or mode on the host.
static void mount_dev(void) {
  static const char *const devices[] = {"null", "zero", "full", "random", "urandom", "tty", "net/tun"};
  static const char *const links[][2] = {{"/proc/self/fd", "/dev/fd"}, {"fd/0", "/dev/stdin"}, {"fd/1", "/dev/stdout"},
                                         {"fd/2", "/dev/stderr"}, {"pts/ptmx", "/dev/ptmx"}};
  mount_or_fail("tmpfs", "/dev", "tmpfs", MS_NOSUID | MS_NODEV, "mode=755");
  if (failure[0]) return;
  make_directory("/dev/net"), make_directory("/dev/pts"), make_directory("/dev/shm");
  for (long i = 0; i < COUNT(devices); i++) {
    replace_file(format("/dev/%s", devices[i]), "");
    bind_or_fail(format(OLD_ROOT "/dev/%s", devices[i]), format("/dev/%s", devices[i]), MS_RDONLY);
  }
  for (long i = 0; i < COUNT(links); i++) sys(symlinkat, links[i][0], AT_FDCWD, links[i][1]);
  mount_or_fail("devpts", "/dev/pts", "devpts", MS_NOSUID | MS_NOEXEC, "newinstance,ptmxmode=0666");
  mount_or_fail("tmpfs", "/dev/shm", "tmpfs", MS_NOSUID | MS_NODEV, 0);
}

// Runtimes read their limits of memory and CPU from the cgroups.
static void mount_sys(void) {
  mount_or_fail("sysfs", "/sys", "sysfs", MS_RDONLY | HARMLESS, 0);
  for (long i = 0; i < host_mount_count; i++) {
    const char *path = host_mounts[i];
    if (is_at_or_below(path, "/sys/fs/cgroup")) bind(format(OLD_ROOT "%s", path), path, MS_RDONLY | HARMLESS);
  }
}

// The working directory is the run's. Nobody may replace the helper, which is later started as root, or change a layer.
static void mount_run_directory(const char *target) {
  make_directory(target);
  bind_or_fail(".", target, MS_NODEV);
  bind_or_fail("ordeal-helper", format("%s/ordeal-helper", target), MS_RDONLY);
  mount_or_fail("tmpfs", format("%s/" LAYERS, target), "tmpfs", MS_RDONLY, "mode=755");
}

// With an empty resolv.conf, the lookup of an unknown name fails at once.
static void write_names(const char *name) {
  replace_file("/etc/hostname", format("%s\n", name));
  replace_file("/etc/resolv.conf", "");
  replace_file("/etc/hosts", "");
  bind_or_fail("hosts", "/etc/hosts", MS_NODEV);
}

void enter_new_root(const char *name, const char *run_directory, const char *run_target, const char *image) {
  static char layers[256];
  memcpy(layers, format(LAYERS "/%s", name), sizeof layers - 1);
  if (checked("entering the run's directory", sys(chdir, run_directory)) < 0) return;
  sys(umask, 0);
  make_directory(LAYERS), make_directory(layers);
  read_host_mounts();
  if (*image) {
    bind_or_fail(image, image, MS_NODEV);
  } else {
    show_host_files(layers);
  }
  if (failure[0]) return;
  const char *root = *image ? image : format("%s/root", layers), *old_root = format("%s" OLD_ROOT, root);
  make_directory(old_root);
  if (checked("pivot_root", sys(pivot_root, root, old_root)) < 0) return;
  // An image may lack these.
  make_directory("/dev"), make_directory("/etc"), make_directory("/proc"), make_directory("/sys"), make_directory("/tmp");
  sys(fchmodat, AT_FDCWD, "/tmp", 01777);
  mount_or_fail("proc", "/proc", "proc", HARMLESS, 0);
  mount_dev();
  mount_sys();
  mount_run_directory(run_target);
  write_names(name);
  checked("unmounting the host's files", sys(umount2, OLD_ROOT, MNT_DETACH));
  sys(chdir, "/"), sys(unlinkat, AT_FDCWD, OLD_ROOT, AT_REMOVEDIR);
}
