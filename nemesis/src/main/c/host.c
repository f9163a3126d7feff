// Serves one SSH connection, as root: it runs processes and opens TCP connections for Ordeal, each on a channel of its own.
// When the connection ends or falls silent, it kills all that it has started, and deletes the run's directory.
//
// Both directions consist of frames: a struct header, and a payload. Numbers in payloads are text. See also Frame.java.
#include "network.h"
#include <linux/mman.h>
#include <linux/mount.h>
#include <linux/poll.h>
#include <linux/prctl.h>
#include <linux/resource.h>
#include <linux/sched.h>
#include <linux/signalfd.h>
#include <linux/stat.h>
#include <linux/tcp.h>

enum kind {
  HEARTBEAT,
  SPAWN,        // From Ordeal: starts a process; see `spawn`.
  CONNECT,      // From Ordeal: CHANNEL ADDRESS PORT. Connects in the network namespace of that channel's process.
  OPENED,       // To Ordeal: the channel is ready, with the id of its process. On channel 0: the variables of the login shell.
  DATA,         // Standard input, standard output, or bytes of the socket.
  ERRORS,       // To Ordeal: standard error.
  END_OF_DATA,
  CREDIT,       // So many bytes of DATA have been consumed.
  SIGNAL,       // From Ordeal: sends the process this signal.
  CLOSE,        // From Ordeal: kills the process and its group, or closes the socket.
  ENDED,        // To Ordeal: the exit code. It is the last frame of a channel.
};

struct header {
  uint32_t kind, channel, size;
};

// The flags of SPAWN. A process with MAY_FINISH ignores CLOSE, and gets time to end when the connection does.
enum { AS_ROOT = 1, NEW_PID_NAMESPACE = 2, ERRORS_TO_OUTPUT = 4, MAY_FINISH = 8 };

// The C library defines these, not the kernel's headers.
enum { SHUT_WR = 1, EXCLUSIVE_LOCK_AT_ONCE = 2 | 4 };

// Each side sends no more DATA on a channel than this beyond its CREDIT, so a slow reader does not block other channels.
#define WINDOW (1L << 20)
#define MAX_PAYLOAD (1L << 20)
#define CHUNK_BYTES (64L << 10)
#define MAX_SILENCE (15 * SECOND)
#define FINISH_TIME (60 * SECOND)
#define TERMINATION_TIME (10 * SECOND)
#define NOT_STARTED 126
#define DIRECTORY_PREFIX "ordeal-host-"
// A run's directory gets this file after the helper has locked the directory.
#define LOCK_MARKER "locked"

static struct channel {
  uint32_t id;                 // 0: this slot is free.
  long pid;                    // 0 for a socket.
  long input, output, errors;  // Our ends of the pipes, or two descriptors of the socket; -1 once they are closed.
  char *pending;               // Has the DATA for `input` from `begin` to `end`.
  long begin, end, consumed, credit;
  int is_connecting, has_all_input, may_finish;
} channels[2048];
static long slot_count;

static const char *run_directory;
static long last_heard;
static unsigned uid, groups[1024];  // Of the login user. The first group is the primary one.
static long group_count;

// --- The end ---

static void kill_if_child(long pid, long parent) {
  char status[1024];
  read_file(format("/proc/%d/status", pid), status, sizeof status);
  const char *its_parent = after(status, "\nPPid:\t");
  if (its_parent && number(its_parent) == parent) sys(kill, pid, SIGKILL);
}

// Returns whether the process has ended in time. Its output is discarded meanwhile, so that a full pipe cannot block it.
static int await_exit(const struct channel *channel, long duration) {
  static char discarded[CHUNK_BYTES];
  for (long limit = nanos(CLOCK_MONOTONIC) + duration; nanos(CLOCK_MONOTONIC) < limit; sleep_nanos(5 * MILLI)) {
    if (sys(wait4, channel->pid, 0, WNOHANG) != 0) return 1;
    sys(read, channel->output, discarded, sizeof discarded), sys(read, channel->errors, discarded, sizeof discarded);
  }
  return 0;
}

// The user's install command may be running dpkg, which leaves packages half configured if any signal ends it.
static void let_finish(const struct channel *channel) {
  if (await_exit(channel, FINISH_TIME)) return;
  sys(kill, -channel->pid, SIGTERM);
  await_exit(channel, TERMINATION_TIME);
}

// Orphans become our children, so this reaches daemons too. The kernel removes the namespaces with their last processes.
static void clean_up_and_exit(void) {
  for (long i = 0; i < slot_count; i++) {
    if (channels[i].id && channels[i].may_finish) let_finish(&channels[i]);
  }
  for (long limit = nanos(CLOCK_MONOTONIC) + 10 * SECOND, pid = 0; pid >= 0 && nanos(CLOCK_MONOTONIC) < limit;) {
    each_number("/proc", kill_if_child, sys(getpid, 0));
    sleep_nanos(5 * MILLI);
    while ((pid = sys(wait4, -1, 0, WNOHANG)) > 0) {}
  }
  failure[0] = 0;
  delete_directory(run_directory);
  if (failure[0]) print(2, format("%s was not deleted: %s\n", run_directory, failure));
  sys(exit_group, failure[0] != 0);
}

// A directory that is marked but not locked belongs to a run whose host has crashed.
static void delete_if_abandoned(long parent, const char *name, void *parent_path) {
  if (memcmp(name, DIRECTORY_PREFIX, strlen(DIRECTORY_PREFIX))) return;
  struct statx status;
  long directory = sys(openat, parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
  if (directory < 0) return;
  if (sys(statx, directory, "", AT_EMPTY_PATH, STATX_UID, &status) == 0 && status.stx_uid == uid &&
      sys(faccessat, directory, LOCK_MARKER, 0) == 0 && sys(flock, directory, EXCLUSIVE_LOCK_AT_ONCE) == 0) {
    delete_directory(format("%s/%s", parent_path, name));
  }
  sys(close, directory);
}

static void lock_directory_and_delete_abandoned_ones(void) {
  static char parent[4096];
  long directory = sys(openat, AT_FDCWD, run_directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (sys(flock, directory, EXCLUSIVE_LOCK_AT_ONCE) < 0) return;
  sys(close, sys(openat, directory, LOCK_MARKER, O_WRONLY | O_CREAT, 0600));
  long end = (long)strlen(run_directory);
  while (end > 1 && run_directory[end] != '/') end--;
  memcpy(parent, run_directory, (size_t)end);
  each_entry(AT_FDCWD, parent, delete_if_abandoned, parent);
}

// --- Frames to Ordeal ---

static long poll_until(struct pollfd *descriptors, long count, long deadline) {
  long left = deadline - nanos(CLOCK_MONOTONIC);
  return sys(ppoll, descriptors, count, (&(struct __kernel_timespec){left < 0 ? 0 : left / SECOND, left < 0 ? 0 : left % SECOND}));
}

// A full pipe that drains shows that Ordeal is still there, as its frames do.
static void write_to_ordeal(const char *bytes, long size) {
  while (size > 0) {
    long written = sys(write, 1, bytes, size);
    if (written == -EAGAIN && poll_until(&(struct pollfd){1, POLLOUT, 0}, 1, last_heard + MAX_SILENCE) > 0) {
      last_heard = nanos(CLOCK_MONOTONIC);
      continue;
    }
    if (written < 0) clean_up_and_exit();
    bytes += written, size -= written;
  }
}

static struct {
  struct header header;
  char payload[CHUNK_BYTES];
} outgoing;

static void send_payload(enum kind kind, uint32_t id, long size) {
  outgoing.header = (struct header){kind, id, (uint32_t)size};
  write_to_ordeal((const char *)&outgoing, (long)sizeof outgoing.header + size);
}

static void send_text(enum kind kind, uint32_t id, const char *text) {
  memcpy(outgoing.payload, text, strlen(text));
  send_payload(kind, id, (long)strlen(text));
}

// --- Channels ---

static struct channel *find_channel(uint32_t id) {
  for (long i = 0; i < slot_count; i++) {
    if (channels[i].id == id) return &channels[i];
  }
  return 0;
}

static struct channel *add_channel(uint32_t id) {
  struct channel *channel = find_channel(0);
  if (!channel && slot_count < COUNT(channels)) channel = &channels[slot_count++];
  long pending = checked("mmap", channel ? sys(mmap, 0, WINDOW, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1) : -EMFILE);
  if (pending < 0) return 0;
  *channel = (struct channel){.id = id, .input = -1, .output = -1, .errors = -1, .pending = (char *)pending, .credit = WINDOW};
  return channel;
}

static void close_descriptor(long *descriptor) {
  if (*descriptor >= 0) sys(close, *descriptor);
  *descriptor = -1;
}

static void remove_channel(struct channel *channel) {
  close_descriptor(&channel->input), close_descriptor(&channel->output), close_descriptor(&channel->errors);
  sys(munmap, channel->pending, WINDOW);
  channel->id = 0;
}

static void end_channel(struct channel *channel, long code) {
  send_text(ENDED, channel->id, format("%d", code));
  remove_channel(channel);
}

// Passes on one chunk of the output or the errors, and returns whether there was one.
static int forward(struct channel *channel, long *source, enum kind kind) {
  long size = *source < 0 ? -EAGAIN : sys(read, *source, outgoing.payload, CHUNK_BYTES);
  if (size > 0) {
    send_payload(kind, channel->id, size);
    if (kind == DATA) channel->credit -= size;
  } else if (size == 0) {
    close_descriptor(source);
    if (kind == DATA) send_text(END_OF_DATA, channel->id, "");
  } else if (size != -EAGAIN && !channel->pid) {
    end_channel(channel, -size);
  }
  return size > 0;
}

// Input that nobody reads any more is dropped, and counts as consumed.
static void write_pending(struct channel *channel) {
  long size = channel->end - channel->begin;
  long written = size && channel->input >= 0 ? sys(write, channel->input, channel->pending + channel->begin, size) : size;
  if (written == -EAGAIN) return;
  if (written < 0) close_descriptor(&channel->input), written = size;
  channel->begin += written, channel->consumed += written;
  if (channel->consumed >= WINDOW / 4) {
    send_text(CREDIT, channel->id, format("%d", channel->consumed));
    channel->consumed = 0;
  }
  if (channel->begin < channel->end) return;
  channel->begin = channel->end = 0;
  if (!channel->has_all_input) return;
  if (!channel->pid && channel->input >= 0) sys(shutdown, channel->input, SHUT_WR);
  close_descriptor(&channel->input);
}

static void add_pending(struct channel *channel, const char *bytes, long size) {
  if (channel->end + size > WINDOW) {
    memcpy(channel->pending, channel->pending + channel->begin, (size_t)(channel->end -= channel->begin));
    channel->begin = 0;
  }
  if (channel->end + size > WINDOW) clean_up_and_exit();
  memcpy(channel->pending + channel->end, bytes, (size_t)size);
  channel->end += size;
  write_pending(channel);
}

// --- Processes and sockets ---

// Opens an entry of /proc/PID; 0 stands for this process.
static long open_in_proc(long pid, const char *entry) {
  const char *path = pid ? format("/proc/%d/%s", pid, entry) : format("/proc/self/%s", entry);
  return checked(format("opening %s", path), sys(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC));
}

static long own_pid_namespace, own_network_namespace;

static void enter_namespace(long pid, const char *entry) {
  long namespace = open_in_proc(pid, entry);
  checked("setns", sys(setns, namespace, 0));
  close_descriptor(&namespace);
}

// Returns the process of the channel whose id begins the text, and moves past that id. 0 stands for no channel.
static long parse_process(const char **text) {
  uint32_t id = (uint32_t)parse_number(text);
  struct channel *channel = id ? find_channel(id) : 0;
  if (id && !channel) fail("the node is not running");
  return channel ? channel->pid : 0;
}

// The mount namespace comes last, because it has another /proc.
static void join(long pid) {
  enter_namespace(pid, "ns/net"), enter_namespace(pid, "ns/uts"), enter_namespace(pid, "ns/ipc"), enter_namespace(pid, "ns/mnt");
}

// Mounts of the new namespace must never reach the host's. A namespace that was joined already guarantees that.
static void mount_own_proc(int has_joined) {
  checked("creating a mount namespace", sys(unshare, CLONE_NEWNS));
  if (!failure[0] && !has_joined) checked("detaching the mounts", sys(mount, 0, "/", 0, MS_REC | MS_SLAVE));
  if (!failure[0]) checked("mounting /proc", sys(mount, "proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC));
}

static void become_login_user(void) {
  checked("setgroups", sys(setgroups, group_count, groups));
  checked("setgid", sys(setgid, groups[0]));
  checked("setuid", sys(setuid, uid));
}

static void become_command(long flags, long joined, const char *directory, char **command) {
  sys(setsid, 0);
  if (joined) join(joined);
  int is_confined = joined && !(flags & AS_ROOT);
  if ((flags & NEW_PID_NAMESPACE || is_confined) && !failure[0]) mount_own_proc(joined != 0);
  if (is_confined && !failure[0]) confine_process();
  if (!(flags & AS_ROOT)) become_login_user();
  sys(prctl, PR_SET_PDEATHSIG, SIGKILL);
  checked(format("entering %s", directory), sys(chdir, directory));
  sys(rt_sigprocmask, SIG_SETMASK, &(unsigned long){0}, 0, 8);
  long result = failure[0] ? 0 : search_and_execute(command);
  checked(format("starting %s", command[0]), result);
  print(2, format("%s\n", failure));
  sys(exit_group, result == -ENOENT ? 127 : NOT_STARTED);
}

// Keeps one end of a new pipe in `ours`, and returns the other. The pipe belongs to the user, who may open it again as /dev/stdout.
static long open_pipe(long *ours, int our_end) {
  int ends[2];
  if (checked("creating a pipe", sys(pipe2, ends, O_CLOEXEC)) < 0) return -1;
  sys(fchown, ends[0], uid, groups[0]);
  sys(fcntl, *ours = ends[our_end], F_SETFL, O_NONBLOCK);
  return ends[!our_end];
}

// The payload consists of words that end with a zero byte: `FLAGS CHANNEL`, the working directory, the variables, an empty word, and
// the command. The process joins the namespaces of that channel's process, unless CHANNEL is 0.
static void spawn(struct channel *channel, char *payload, long size) {
  static char *words[16384];
  long count = 0, command = 0;
  for (char *word = payload; word < payload + size; word += strlen(word) + 1) {
    if (count == COUNT(words) - 1) return fail("the command has too many words");
    if (!command && count > 1 && !*word) command = count + 1;
    words[count++] = word;
  }
  words[count] = 0;
  const char *numbers = words[0];
  long flags = parse_number(&numbers), joined = parse_process(&numbers);
  long streams[] = {open_pipe(&channel->input, 1), open_pipe(&channel->output, 0), open_pipe(&channel->errors, 0)};
  int joins_pids = joined && !(flags & NEW_PID_NAMESPACE);
  if (joins_pids) enter_namespace(joined, "ns/pid");
  // CLONE_VFORK waits for the exec, so the namespaces are complete before another process can join them.
  long how = SIGCHLD | CLONE_VFORK | (flags & NEW_PID_NAMESPACE ? CLONE_NEWPID : 0);
  long pid = failure[0] ? -1 : checked(how & CLONE_NEWPID ? "creating a PID namespace" : "fork", sys(clone, how));
  if (pid == 0) {
    sys(dup3, streams[0], 0), sys(dup3, streams[1], 1), sys(dup3, streams[flags & ERRORS_TO_OUTPUT ? 1 : 2], 2);
    // The empty word ends the variables, but `search_and_execute` may overwrite it, so they move one place down.
    const char *directory = words[1];
    memcpy(words + 1, words + 2, (size_t)(command - 3) * sizeof *words);
    words[command - 2] = 0;
    environment = words + 1;
    become_command(flags, joined, directory, words + command);
  }
  if (joins_pids) sys(setns, own_pid_namespace, 0);
  for (long i = 0; i < COUNT(streams); i++) close_descriptor(&streams[i]);
  channel->may_finish = pid > 0 && flags & MAY_FINISH;
  if (pid > 0) send_text(OPENED, channel->id, format("%d", channel->pid = pid));
}

static void begin_connection(struct channel *channel, const char *arguments) {
  long joined = parse_process(&arguments);
  struct address address = parse_address(&arguments);
  union socket_address to = socket_address_of(&address, parse_number(&arguments));
  if (!failure[0]) enter_namespace(joined, "ns/net");
  if (!failure[0]) channel->input = checked("opening a socket", sys(socket, AF_INET, SOCK_STREAM | SOCK_NONBLOCK | O_CLOEXEC));
  sys(setns, own_network_namespace, 0);
  if (failure[0]) return;
  channel->output = checked("dup", sys(fcntl, channel->input, F_DUPFD_CLOEXEC, 0));
  sys(setsockopt, channel->input, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  long result = sys(connect, channel->input, &to, sizeof to.ipv4);
  if (result != -EINPROGRESS) checked("connect", result);
  channel->is_connecting = 1;
}

static void finish_connection(struct channel *channel) {
  int error = 0;
  sys(getsockopt, channel->input, SOL_SOCKET, SO_ERROR, &error, &(int){sizeof error});
  channel->is_connecting = 0;
  if (error) {
    end_channel(channel, error);
  } else {
    send_text(OPENED, channel->id, "0");
  }
}

// A daemon that the process has left may keep the pipes open and full, so this reads only as much as a pipe can hold.
static void report_exit(struct channel *channel, int status) {
  for (long left = WINDOW / CHUNK_BYTES; left > 0 && forward(channel, &channel->errors, ERRORS); left--) {}
  for (long left = WINDOW / CHUNK_BYTES; left > 0 && forward(channel, &channel->output, DATA); left--) {}
  if (channel->output >= 0) send_text(END_OF_DATA, channel->id, "");
  end_channel(channel, exit_code(status));
}

static void reap_children(void) {
  int status;
  for (long pid; (pid = sys(wait4, -1, &status, WNOHANG)) > 0;) {
    for (long i = 0; i < slot_count; i++) {
      if (channels[i].id && channels[i].pid == pid) report_exit(&channels[i], status);
    }
  }
}

// --- Frames from Ordeal ---

static void open_channel(struct header header, char *payload) {
  failure[0] = 0;
  struct channel *channel = add_channel(header.channel);
  if (channel && header.kind == SPAWN) spawn(channel, payload, header.size);
  if (channel && header.kind == CONNECT) begin_connection(channel, payload);
  if (!failure[0]) return;
  if (channel) remove_channel(channel);
  send_text(ERRORS, header.channel, failure);
  send_text(ENDED, header.channel, format("%d", (long)NOT_STARTED));
}

// A frame for a channel that has just ended is ignored.
static void handle_frame(struct header header, char *payload) {
  if (header.kind == SPAWN || header.kind == CONNECT) return open_channel(header, payload);
  struct channel *channel = header.channel ? find_channel(header.channel) : 0;
  if (!channel) return;
  if (header.kind == DATA) {
    add_pending(channel, payload, header.size);
  } else if (header.kind == END_OF_DATA) {
    channel->has_all_input = 1;
    write_pending(channel);
  } else if (header.kind == CREDIT) {
    channel->credit += number(payload);
  } else if (header.kind == SIGNAL && channel->pid) {
    sys(kill, channel->pid, number(payload));
  } else if (header.kind == CLOSE && channel->pid) {
    if (!channel->may_finish) sys(kill, -channel->pid, SIGKILL);
  } else if (header.kind == CLOSE) {
    end_channel(channel, 0);
  }
}

static void read_frames(void) {
  static char input[sizeof(struct header) + MAX_PAYLOAD];
  static long size;
  long count = sys(read, 0, input + size, (long)sizeof input - size), begin = 0;
  if (count == -EAGAIN) return;
  if (count <= 0) clean_up_and_exit();
  last_heard = nanos(CLOCK_MONOTONIC);
  size += count;
  for (struct header header; size - begin >= (long)sizeof header; begin += (long)sizeof header + header.size) {
    memcpy(&header, input + begin, sizeof header);
    if (size - begin < (long)sizeof header + header.size) break;
    handle_frame(header, input + begin + sizeof header);
  }
  if (begin) memcpy(input, input + begin, (size_t)(size -= begin));
}

// --- The loop ---

enum { INPUT, OUTPUT, ERROR_OUTPUT, STREAM_COUNT };

static void list_descriptors(const struct channel *channel, struct pollfd *streams) {
  int writes = channel->id && (channel->is_connecting || channel->end);
  int reads = channel->id && !channel->is_connecting && channel->credit > 0;
  streams[INPUT] = (struct pollfd){writes ? (int)channel->input : -1, POLLOUT, 0};
  streams[OUTPUT] = (struct pollfd){reads ? (int)channel->output : -1, POLLIN, 0};
  streams[ERROR_OUTPUT] = (struct pollfd){channel->id ? (int)channel->errors : -1, POLLIN, 0};
}

static void serve_channel(struct channel *channel, const struct pollfd *streams) {
  if (streams[INPUT].revents && channel->is_connecting) return finish_connection(channel);
  if (streams[INPUT].revents) write_pending(channel);
  if (streams[ERROR_OUTPUT].revents) forward(channel, &channel->errors, ERRORS);
  if (streams[OUTPUT].revents) forward(channel, &channel->output, DATA);
}

// A host that shuts down signals its nodes too. We exit first, so that Ordeal does not take their ends for crashes.
static void exit_if_signalled(long signals) {
  for (struct signalfd_siginfo details; sys(read, signals, &details, sizeof details) > 0;) {
    if (details.ssi_signo != SIGCHLD) clean_up_and_exit();
  }
}

static void serve_connection(long signals) {
  static struct pollfd descriptors[2 + STREAM_COUNT * COUNT(channels)];
  for (long next_heartbeat = 0;;) {
    long polled_slots = slot_count;
    descriptors[0] = (struct pollfd){0, POLLIN, 0};
    descriptors[1] = (struct pollfd){(int)signals, POLLIN, 0};
    for (long i = 0; i < polled_slots; i++) list_descriptors(&channels[i], descriptors + 2 + STREAM_COUNT * i);
    if (poll_until(descriptors, 2 + STREAM_COUNT * polled_slots, next_heartbeat) < 0) clean_up_and_exit();
    if (descriptors[1].revents) exit_if_signalled(signals);
    for (long i = 0; i < polled_slots; i++) serve_channel(&channels[i], descriptors + 2 + STREAM_COUNT * i);
    if (descriptors[1].revents) reap_children();
    if (descriptors[0].revents) read_frames();
    long now = nanos(CLOCK_MONOTONIC);
    if (now - last_heard > MAX_SILENCE) clean_up_and_exit();
    if (now >= next_heartbeat) send_text(HEARTBEAT, 0, ""), next_heartbeat = now + SECOND;
  }
}

// DIRECTORY SHELL UID GROUP…: the run's directory, the process id of the login shell, and its user.
int serve_host(char **arguments) {
  run_directory = arguments[0];
  uid = (unsigned)number(arguments[2]);
  for (char **group = arguments + 3; *group && group_count < COUNT(groups); group++) groups[group_count++] = (unsigned)number(*group);
  sys(rt_sigprocmask, SIG_SETMASK, &(unsigned long){~0UL}, 0, 8);
  unsigned long handled = SIGNAL_BIT(SIGCHLD) | SIGNAL_BIT(SIGTERM) | SIGNAL_BIT(SIGHUP) | SIGNAL_BIT(SIGINT);
  long signals = sys(signalfd4, -1, &handled, 8, SFD_NONBLOCK | SFD_CLOEXEC);
  struct rlimit64 files;
  sys(prlimit64, 0, RLIMIT_NOFILE, 0, &files);
  sys(prlimit64, 0, RLIMIT_NOFILE, (&(struct rlimit64){files.rlim_max, files.rlim_max}));
  sys(prctl, PR_SET_CHILD_SUBREAPER, 1);
  own_pid_namespace = open_in_proc(0, "ns/pid"), own_network_namespace = open_in_proc(0, "ns/net");
  lock_directory_and_delete_abandoned_ones();

  print(1, "\nordeal-host: ready\n");
  sys(fcntl, 1, F_SETFL, O_NONBLOCK);
  last_heard = nanos(CLOCK_MONOTONIC);
  long size = read_file(format("/proc/%s/environ", arguments[1]), outgoing.payload, sizeof outgoing.payload);
  send_payload(OPENED, 0, size < 0 ? 0 : size);
  serve_connection(signals);
  return 0;
}
