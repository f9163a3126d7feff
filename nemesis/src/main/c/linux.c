// The few things of a C library that the helper needs. Without one it is small, and runs in any image.
#include <stdarg.h>

#include <linux/auxvec.h>

#include "helper.h"

char **environment;
const char *own_vdso;
char failure[256];

int main(int count, char **arguments);

#ifdef __aarch64__
__asm__(".text\n.globl _start\n_start:\n  mov x0, sp\n  bl enter_main\n");
#else
__asm__(".text\n.globl _start\n_start:\n  mov %rsp, %rdi\n  and $-16, %rsp\n  call enter_main\n");
#endif

// The stack has the number of arguments, the arguments, the environment, and the auxiliary vector.
void enter_main(long *stack) {
  char **arguments = (char **)(stack + 1);
  environment = arguments + stack[0] + 1;
  long *auxv = (long *)environment;
  while (*auxv++) {}
  for (; auxv[0] != AT_NULL; auxv += 2) {
    if (auxv[0] == AT_SYSINFO_EHDR) own_vdso = (const char *)auxv[1];
  }
  int code = main((int)stack[0], arguments);
  sys(exit_group, code);
}

void *memcpy(void *to, const void *from, size_t size) {
  for (size_t i = 0; i < size; i++) ((char *)to)[i] = ((const char *)from)[i];
  return to;
}

void *memset(void *to, int byte, size_t size) {
  while (size) ((char *)to)[--size] = (char)byte;
  return to;
}

int memcmp(const void *one, const void *other, size_t size) {
  for (const unsigned char *a = one, *b = other; size; size--, a++, b++) {
    if (*a != *b) return *a - *b;
  }
  return 0;
}

size_t strlen(const char *text) {
  const char *end = text;
  while (*end) end++;
  return (size_t)(end - text);
}

int equals(const char *one, const char *other) { return !memcmp(one, other, strlen(one) + 1); }

const char *after(const char *text, const char *prefix) {
  for (size_t size = strlen(prefix); *text; text++) {
    if (!memcmp(text, prefix, size)) return text + size;
  }
  return 0;
}

long parse_number(const char **text) {
  const char *at = *text;
  int is_negative = *at == '-';
  at += is_negative;
  unsigned long value = 0, base = at[0] == '0' && at[1] == 'x' ? 16 : 10;
  for (at += base == 16 ? 2 : 0; *at > ' '; at++) value = value * base + (unsigned long)(*at <= '9' ? *at - '0' : *at - 'a' + 10);
  while (*at == ' ' || *at == '\n') at++;
  *text = at;
  return (long)(is_negative ? -value : value);
}

long number(const char *text) { return parse_number(&text); }

const char *format(const char *pattern, ...) {
  static char results[4][4096];
  static unsigned turn;
  char *result = results[turn++ % 4], *to = result, *end = result + sizeof *results - 1;
  va_list values;
  va_start(values, pattern);
  for (; *pattern && to < end; pattern++) {
    if (*pattern != '%') {
      *to++ = *pattern;
      continue;
    }
    char digits[24] = {0}, *text = digits + sizeof digits - 1;
    if (*++pattern == 's') {
      text = va_arg(values, char *);
    } else {
      long value = va_arg(values, long), rest = value < 0 ? -value : value;
      do *--text = (char)('0' + rest % 10); while (rest /= 10);
      if (value < 0) *--text = '-';
    }
    while (*text && to < end) *to++ = *text++;
  }
  va_end(values);
  *to = 0;
  return result;
}

void print(long fd, const char *text) { sys(write, fd, text, strlen(text)); }

long read_file(const char *path, char *to, long size) {
  long fd = sys(openat, AT_FDCWD, path, O_RDONLY);
  long count = fd < 0 ? fd : sys(read, fd, to, size - 1);
  if (fd >= 0) sys(close, fd);
  to[count < 0 ? 0 : count] = 0;
  return count;
}

long nanos(long clock) {
  struct __kernel_timespec time;
  sys(clock_gettime, clock, &time);
  return time.tv_sec * SECOND + time.tv_nsec;
}

void sleep_nanos(long duration) {
  struct __kernel_timespec time = {duration / SECOND, duration % SECOND};
  sys(nanosleep, &time);
}

long fork_process(void) { return sys(clone, SIGCHLD); }

void each_entry(long parent, const char *path, void (*visit)(long directory, const char *name, void *context), void *context) {
  struct linux_dirent64 {
    uint64_t inode, offset;
    uint16_t size;
    char type, name[];
  };
  _Alignas(8) char entries[8192];
  long fd = sys(openat, parent, path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
  if (fd < 0) return;
  for (long size; (size = sys(getdents64, fd, entries, sizeof entries)) > 0;) {
    for (long at = 0; at < size;) {
      struct linux_dirent64 *entry = (void *)(entries + at);
      if (!equals(entry->name, ".") && !equals(entry->name, "..")) visit(fd, entry->name, context);
      at += entry->size;
    }
  }
  sys(close, fd);
}

struct number_visitor {
  void (*visit)(long entry, long context);
  long context;
};

static void visit_number(long directory, const char *name, void *context) {
  (void)directory;
  struct number_visitor *visitor = context;
  if (name[0] >= '0' && name[0] <= '9') visitor->visit(number(name), visitor->context);
}

void each_number(const char *directory, void (*visit)(long entry, long context), long context) {
  each_entry(AT_FDCWD, directory, visit_number, &(struct number_visitor){visit, context});
}

void fail(const char *reason) {
  size_t size = strlen(reason);
  if (size >= sizeof failure) size = sizeof failure - 1;
  if (failure[0]) return;
  memcpy(failure, reason, size);
  failure[size] = 0;
}

long checked(const char *what, long result) {
#define ERRNO(name) [name] = #name
  static const char *const names[] = {ERRNO(EPERM), ERRNO(ENOENT), ERRNO(EIO), ERRNO(ENOEXEC), ERRNO(EACCES), ERRNO(EEXIST), ERRNO(ENODEV),
                                      ERRNO(EINVAL), ERRNO(ENOSPC), ERRNO(EADDRINUSE)};
  if (result >= 0) return result;
  const char *name = -result < COUNT(names) ? names[-result] : 0;
  fail(name ? format("%s returned %s", what, name) : format("%s returned errno %d", what, -result));
  return result;
}
