// Serves a directory: a volume that Ordeal cannot see, one of its own with files of other users, or a node's directory on another host.
#include <asm/statfs.h>
#include <linux/stat.h>

#include "helper.h"

#define CHUNK_BYTES (128 << 10)

static char result[2 * CHUNK_BYTES + 1];
static long result_size;

static const char *append(const char *text) {
  long size = (long)strlen(text);
  if (result_size + size < COUNT(result)) {
    memcpy(result + result_size, text, (size_t)size + 1);
    result_size += size;
  } else {
    fail("the directory has too many files");
  }
  return result;
}

static const char *append_hex(const char *bytes, long size) {
  static const char digits[] = "0123456789abcdef";
  for (long i = 0; i < size; i++) append((char[]){digits[bytes[i] >> 4 & 15], digits[bytes[i] & 15], 0});
  return result;
}

static long status_of(long directory, const char *name, struct statx *status) {
  return sys(statx, directory, name, AT_SYMLINK_NOFOLLOW, STATX_BASIC_STATS, status);
}

static void list_file(long directory, const char *name, void *unused) {
  (void)unused;
  struct statx status;
  if (status_of(directory, name, &status) < 0 || !S_ISREG(status.stx_mode)) return;
  append_hex(name, (long)strlen(name));
  append(format(":%d:%d ", (long)status.stx_size, (long)(status.stx_mtime.tv_sec * SECOND + status.stx_mtime.tv_nsec)));
}

static void read_chunk(const char *arguments) {
  static char chunk[CHUNK_BYTES];
  long offset = parse_number(&arguments), fd = sys(openat, AT_FDCWD, arguments, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
  if (fd == -ENOENT || checked("open", fd) < 0) return;
  append_hex(chunk, checked("read", sys(pread64, fd, chunk, sizeof chunk, offset)));
  sys(close, fd);
}

// Gives a tree to the owner of the root. It follows no link, and enters no other file system.
static void give_back(long directory, const char *name, void *root_status) {
  struct statx status, *root = root_status;
  if (status_of(directory, name, &status) < 0) return;
  if (S_ISDIR(status.stx_mode) && (status.stx_dev_major != root->stx_dev_major || status.stx_dev_minor != root->stx_dev_minor)) return;
  checked("chown", sys(fchownat, directory, name, root->stx_uid, root->stx_gid, AT_SYMLINK_NOFOLLOW));
  if (!S_ISDIR(status.stx_mode)) return;
  sys(fchmodat, directory, name, (status.stx_mode & 07777) | S_IRWXU);
  each_entry(directory, name, give_back, root);
}

struct usage {
  long bytes, inodes;
};

// Adds up what a tree takes on its disk. It follows no link.
static void add_usage(long directory, const char *name, void *context) {
  struct usage *usage = context;
  struct statx status;
  if (status_of(directory, name, &status) < 0) return;
  usage->bytes += (long)status.stx_blocks * 512, usage->inodes++;
  if (S_ISDIR(status.stx_mode)) each_entry(directory, name, add_usage, usage);
}

// A file system that does not count its blocks or inodes has as many as a long can hold.
static void append_free_space(void) {
  struct statfs disk;
  if (checked("statfs", sys(statfs, ".", &disk)) < 0) return;
  append(format("%d %d", disk.f_blocks ? disk.f_bavail * disk.f_bsize : INT64_MAX, disk.f_files ? disk.f_ffree : INT64_MAX));
}

struct removal {
  struct statx top;
  long files;
};

// Deletes a tree. It follows no link, and leaves a mount as it is, with the directories that lead to it.
static void remove_tree(long directory, const char *name, void *context) {
  struct removal *removal = context;
  struct statx status;
  if (status_of(directory, name, &status) < 0 || status.stx_attributes & STATX_ATTR_MOUNT_ROOT) return;
  if (!S_ISDIR(status.stx_mode)) {
    if (checked("unlink", sys(unlinkat, directory, name, 0)) == 0) removal->files++;
  } else if (status.stx_dev_major == removal->top.stx_dev_major && status.stx_dev_minor == removal->top.stx_dev_minor) {
    each_entry(directory, name, remove_tree, removal);
    sys(unlinkat, directory, name, AT_REMOVEDIR);
  }
}

static long empty_directory(const char *path) {
  struct removal removal = {.files = 0};
  if (checked("statx", status_of(AT_FDCWD, path, &removal.top)) < 0) return 0;
  if (!S_ISDIR(removal.top.stx_mode)) return fail("it is no directory of the run"), 0;
  // A file system may skip entries if others are deleted while it lists them.
  for (long before = -1; before < removal.files && !failure[0];) {
    before = removal.files;
    each_entry(AT_FDCWD, path, remove_tree, &removal);
  }
  return removal.files;
}

void delete_directory(const char *path) {
  char kept[4096];  // The argument may be a result of `format`.
  memcpy(kept, path, strlen(path) + 1);
  empty_directory(kept);
  checked("rmdir", sys(unlinkat, AT_FDCWD, kept, AT_REMOVEDIR));
}

// Paths are relative to the root, and are the rest of the line.
//
//   list DIRECTORY     its regular files, each as NAME:SIZE:MODIFIED with the name in hexadecimal
//   read OFFSET FILE   the next bytes in hexadecimal; none at its end, or if it is missing
//   exists PATH        1 or 0
//   remove FILE
//   empty DIRECTORY    deletes everything in it; the number of files
//   open               lets every user write to the root
//   give-back          gives all files to the owner of the root
//   free               BYTES INODES: what is left on its disk
//   usage              BYTES INODES: what all of its files take there
//   monotonic          this machine's CLOCK_MONOTONIC
const char *serve_files(const char *root, const char *verb, const char *arguments) {
  struct statx status;
  result[result_size = 0] = 0;
  if (checked(format("entering %s", root), sys(chdir, root)) < 0) return result;
  if (equals(verb, "list")) {
    each_entry(AT_FDCWD, arguments, list_file, 0);
  } else if (equals(verb, "read")) {
    read_chunk(arguments);
  } else if (equals(verb, "exists")) {
    append(status_of(AT_FDCWD, arguments, &status) == 0 ? "1" : "0");
  } else if (equals(verb, "remove")) {
    long removed = sys(unlinkat, AT_FDCWD, arguments, 0);
    if (removed != -ENOENT) checked("unlink", removed);
  } else if (equals(verb, "empty")) {
    append(format("%d", empty_directory(arguments)));
  } else if (equals(verb, "open")) {
    checked("chmod", sys(fchmodat, AT_FDCWD, ".", 0777));
  } else if (equals(verb, "give-back")) {
    if (checked("statx", status_of(AT_FDCWD, ".", &status)) == 0) each_entry(AT_FDCWD, ".", give_back, &status);
  } else if (equals(verb, "free")) {
    append_free_space();
  } else if (equals(verb, "usage")) {
    struct usage usage = {0, 0};
    add_usage(AT_FDCWD, ".", &usage);
    append(format("%d %d", usage.bytes, usage.inodes));
  } else if (equals(verb, "monotonic")) {
    append(format("%d", nanos(CLOCK_MONOTONIC)));
  } else {
    fail("unknown request");
  }
  return result;
}
