// Finds out whether this machine lets the helper shift clocks, by doing what a run does. A child strikes at its parent, since some
// kernels let a process trace only its descendants, which the nodes are not. The parent is so busy that the child releases it.
#include <linux/mman.h>
#include <linux/resource.h>

#include "helper.h"

#define HOUR (3600 * SECOND)
#define PATIENCE (20 * SECOND)

// In memory that both processes share.
struct readings {
  long count, last_ahead;
};

static void strike(volatile struct readings *readings, long mark, long ahead) {
  set_clock(format("%d 0 %d", ahead, mark));
  long enough = readings->count + MAX_CALLS_WITHOUT_DEADLINE, limit = nanos(CLOCK_MONOTONIC) + PATIENCE;
  while (!failure[0] && readings->count < enough) {
    sys(rt_sigtimedwait, &(unsigned long){1UL << (SIGCHLD - 1)}, 0, (&(struct __kernel_timespec){0, MILLI}), 8);
    serve_clock();
    if (nanos(CLOCK_MONOTONIC) > limit) fail("a traced process does not resume");
  }
  if (distance(readings->last_ahead, ahead) > HOUR / 2) fail("a patch of the vDSO has no effect");
}

// Changes a shift while it is in force, heals it, and strikes again.
static void strike_at_parent(volatile struct readings *readings, long mark) {
  static const long shifts[] = {-HOUR, HOUR, 0, -HOUR, 0};
  sys(rt_sigprocmask, SIG_SETMASK, &(unsigned long){1UL << (SIGCHLD - 1)}, 0, 8);
  for (long i = 0; i < COUNT(shifts) && !failure[0]; i++) strike(readings, mark, shifts[i]);
}

// Returns whether the child has failed.
static int read_clock_until_child_ends(volatile struct readings *readings) {
  int status = 0;
  while (sys(wait4, -1, &status, WNOHANG) == 0) {
    readings->last_ahead = own_wall_nanos() - nanos(CLOCK_REALTIME);
    readings->count++;
  }
  return status != 0;
}

int try_clock(void) {
  long mark = (1L << 60) + nanos(CLOCK_MONOTONIC);
  struct rlimit64 unmarked;
  sys(prlimit64, 0, RLIMIT_LOCKS, 0, &unmarked);
  checked("setting RLIMIT_LOCKS", sys(prlimit64, 0, RLIMIT_LOCKS, (&(struct rlimit64){(unsigned long)mark, unmarked.rlim_max})));
  void *readings = (void *)checked("mmap", sys(mmap, 0, sizeof(struct readings), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1));
  long child = prepare_stub() && !failure[0] ? checked("fork", fork_process()) : -1;
  if (child > 0) return read_clock_until_child_ends(readings);
  if (child == 0) {
    sys(prlimit64, 0, RLIMIT_LOCKS, &unmarked);
    strike_at_parent(readings, mark);
  }
  print(1, failure[0] ? failure : "ok");
  return failure[0] != 0;
}
