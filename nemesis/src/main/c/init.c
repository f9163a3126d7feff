// Runs programs in a container, so that its image needs neither a shell nor `timeout`.
#include "helper.h"

#define ALL_SIGNALS (&(unsigned long){~0UL})
#define NO_SIGNALS (&(unsigned long){0})

// Like execvp(3). The word before the command is overwritten.
static long execute(char **command, const char *file) {
  long result = sys(execve, file, command, environment);
  if (result != -ENOEXEC) return result;
  command[-1] = "/bin/sh";  // It may be a script without #!.
  command[0] = (char *)file;
  sys(execve, command[-1], command - 1, environment);
  return result;
}

long search_and_execute(char **command) {
  if (after(command[0], "/")) return execute(command, command[0]);
  const char *path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  for (char **variable = environment; *variable; variable++) {
    if (!memcmp(*variable, "PATH=", 5)) path = *variable + 5;
  }
  long result = -ENOENT;
  while (*path && (result == -ENOENT || result == -ENOTDIR || result == -EACCES)) {
    char directory[1024] = {0};
    for (long i = 0; *path && *path != ':' && i < COUNT(directory) - 1; i++) directory[i] = *path++;
    path += *path == ':';
    result = execute(command, format("%s/%s", directory[0] ? directory : ".", command[0]));
  }
  return result;
}

// Starts a command in a process group of its own. Its output is appended to the log, if there is one.
static long spawn(char **command, const char *log) {
  long pid = fork_process();
  if (pid) return pid;
  sys(setpgid, 0, 0);
  sys(rt_sigprocmask, SIG_SETMASK, NO_SIGNALS, 0, 8);
  long fd = log ? checked(format("opening %s", log), sys(openat, AT_FDCWD, log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666)) : -1;
  if (fd >= 0) sys(dup3, fd, 1), sys(dup3, fd, 2);
  long result = failure[0] ? 0 : search_and_execute(command);
  if (result == -ENOENT) fail(format("%s: not found in the image", command[0]));
  checked(format("starting %s", command[0]), result);
  print(2, format("%s\n", failure));
  return sys(exit_group, result == -ENOENT ? 127 : 126);
}

int exit_code(int status) { return status & 0x7f ? 128 + (status & 0x7f) : status >> 8 & 0xff; }

static long companions[64], companion_count;
static int has_daemon;

static void look_for_daemon(long pid, long unused) {
  (void)unused;
  for (long i = 0; i < companion_count; i++) {
    if (companions[i] == pid) return;
  }
  siginfo_t details;
  has_daemon |= sys(waitid, P_PID, pid, &details, WEXITED | WNOHANG | WNOWAIT) == 0;
}

// GATE SIGNAL (LOG COUNT WORD…)…: the first process of a node's container. When the file GATE does not exist any more, it starts the
// commands, of which the last is the node's program. It ends with that program or, if that succeeds, with the daemon that it leaves.
// SIGTERM becomes SIGNAL for the program.
int run_node(char **arguments) {
  sys(rt_sigprocmask, SIG_SETMASK, ALL_SIGNALS, 0, 8);
  while (sys(faccessat, AT_FDCWD, arguments[0], 0) == 0) sleep_nanos(5 * MILLI);
  long stop_signal = number(arguments[1]), program = 0;
  for (char **next = arguments + 2; *next;) {
    char *log = next[0], **command = next + 2;
    next = command + number(next[1]);
    char *following = *next;
    *next = 0;
    if (program && companion_count < COUNT(companions)) companions[companion_count++] = program;
    program = spawn(command, log);
    *next = following;
  }
  if (program <= 0) return 126;
  for (int is_stopping = 0;;) {
    if (sys(rt_sigtimedwait, &(unsigned long){SIGNAL_BIT(SIGCHLD) | SIGNAL_BIT(SIGTERM)}, 0, 0, 8) == SIGTERM) {
      is_stopping = program != 0;
      sys(kill, program ? program : -1, stop_signal);
    }
    int status;
    for (long pid; (pid = sys(wait4, -1, &status, WNOHANG)) > 0;) {
      if (pid != program) continue;
      if (status || is_stopping) return exit_code(status);
      program = 0;
    }
    has_daemon = 0;
    if (!program) each_number("/proc", look_for_daemon, 0);
    if (!program && !has_daemon) return 0;
  }
}

// MILLISECONDS WORD…: runs a command, and kills it with its children when the time is over.
int run_with_timeout(char **arguments) {
  sys(rt_sigprocmask, SIG_SETMASK, &(unsigned long){SIGNAL_BIT(SIGCHLD)}, 0, 8);
  long end = nanos(CLOCK_MONOTONIC) + number(arguments[0]) * MILLI, pid = spawn(arguments + 1, 0);
  if (pid < 0) return 126;
  int status;
  while (sys(wait4, pid, &status, WNOHANG) == 0) {
    long left = end - nanos(CLOCK_MONOTONIC);
    if (left <= 0) {
      sys(kill, -pid, SIGKILL);
      left = 10 * MILLI;
    }
    sys(rt_sigtimedwait, &(unsigned long){SIGNAL_BIT(SIGCHLD)}, 0, (&(struct __kernel_timespec){left / SECOND, left % SECOND}), 8);
  }
  return exit_code(status);
}
