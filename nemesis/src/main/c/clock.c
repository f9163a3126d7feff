// Gives all processes of a node the same shift of the wall clock, also those that start while it lasts.
#include <linux/resource.h>

#include "helper.h"

#define SCAN_INTERVAL (50 * MILLI)

// A process may be in the middle of an exec, or of the code that is to be patched.
#define ATTEMPTS 20

struct shift node_shift;

// In a container, the node has all processes. Elsewhere it has those whose RLIMIT_LOCKS is one of its marks; see ProcessMark.java.
int owns_all_processes;
static long marks[64], mark_count;

static long next_scan = NEVER;
static int was_shifted;

static int is_shifted(void) { return node_shift.ahead || node_shift.drift; }

int belongs_to_node(long pid) {
  if (owns_all_processes) {
    char name[32];
    return read_file(format("/proc/%d/comm", pid), name, sizeof name) > 0 && !equals(name, "ordeal-helper\n");
  }
  struct rlimit64 limit;
  if (sys(prlimit64, pid, RLIMIT_LOCKS, 0, &limit) < 0) return 0;
  for (long i = 0; i < mark_count; i++) {
    if ((long)limit.rlim_cur == marks[i]) return 1;
  }
  return 0;
}

static void shift_process(long pid, long patching) {
  if (belongs_to_node(pid) && write_shift(pid, &node_shift, patching) && is_shifted()) trace_threads(pid);
}

static void scan(void) {
  each_number("/proc", shift_process, is_shifted() ? PATCH_CODE : KEEP_CODE);
  forget_unseen_threads();
  next_scan = is_shifted() ? nanos(CLOCK_MONOTONIC) + SCAN_INTERVAL : NEVER;
}

void note_exec(long pid) {
  if (is_shifted()) shift_process(pid, PATCH_CODE);
}

// Such a timer would expire by the real time, as it would under no real clock fault. Timers that only watch for changes of the clock
// have another flag.
static void refuse_absolute_timer(long fd, long pid) {
  char details[256];
  read_file(format("/proc/%d/fdinfo/%d", pid, fd), details, sizeof details);
  if (after(details, "clockid: 0\n") && after(details, "settime flags: 01\n")) {
    fail(format("process %d has a timerfd with an absolute time of the wall clock, which the kernel measures by the real time", pid));
  }
}

static void refuse_absolute_timers(long pid, long unused) {
  (void)unused;
  if (belongs_to_node(pid)) each_number(format("/proc/%d/fdinfo", pid), refuse_absolute_timer, pid);
}

static void set_right(void) {
  node_shift = (struct shift){0};
  scan();
  scan();  // For a child that has inherited the shift during the first one.
  release_threads();
}

// AHEAD DRIFT MARK…
void set_clock(const char *arguments) {
  struct shift wanted = {.since = nanos(CLOCK_REALTIME)};
  wanted.ahead = parse_number(&arguments);
  wanted.drift = parse_number(&arguments);
  for (mark_count = 0; *arguments && mark_count < COUNT(marks);) marks[mark_count++] = parse_number(&arguments);
  if (!prepare_stub()) return;
  if (!wanted.ahead && !wanted.drift) {
    set_right();
    return;
  }
  if (!is_shifted()) each_number("/proc", refuse_absolute_timers, 0);
  if (failure[0]) return;
  node_shift = wanted;
  was_shifted = 1;
  for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
    failure[0] = 0;
    scan();
    if (!failure[0]) return;
    serve_threads();
    sleep_nanos(5 * MILLI);
  }
  set_right();  // Processes of one machine never disagree about the time.
}

static long process_count, worst_ahead;

static void read_process(long pid, long wanted_ahead) {
  long ahead;
  if (!belongs_to_node(pid)) return;
  note_exec(pid);
  if (!read_ahead(pid, &ahead)) return;
  if (!process_count++ || distance(ahead, wanted_ahead) > distance(worst_ahead, wanted_ahead)) worst_ahead = ahead;
}

// Returns the number of processes, and how far ahead the clock of the one is that differs most from the node's.
const char *read_clock(void) {
  long real = nanos(CLOCK_REALTIME);
  process_count = worst_ahead = 0;
  if (prepare_stub()) each_number("/proc", read_process, shifted(&node_shift, real) - real);
  return format("%d %d", process_count, worst_ahead);
}

// Returns when it must be called again, on the monotonic clock.
long serve_clock(void) {
  if (nanos(CLOCK_MONOTONIC) >= next_scan) scan();
  long next = serve_threads();
  return next < next_scan ? next : next_scan;
}

// Leaves processes that outlive the helper as they were.
void restore_clock(void) {
  node_shift = (struct shift){0};
  if (!was_shifted) return;
  each_number("/proc", shift_process, RESTORE_CODE);
  release_threads();
  sleep_nanos(10 * MILLI);
  serve_threads();
}
