// Pauses and resumes all processes of a node whose PID namespace the helper shares.
#include "helper.h"

// A process in an uninterruptible sleep stops only when that ends.
#define MAX_ROUNDS 1000

static long running_count, stopped_count;

static void count_and_signal(long pid, long signal) {
  if (!belongs_to_node(pid)) return;
  char state = state_of(pid);
  stopped_count += state == 'T';
  running_count += state != 'T' && state != 'X';
  if (signal) sys(kill, pid, signal);
}

// In any other PID namespace than a node's, this would reach the processes of the host.
static void visit_processes(long signal) {
  char first[32];
  running_count = stopped_count = 0;
  read_file("/proc/1/comm", first, sizeof first);
  if (!equals(first, "ordeal-helper\n")) return fail("the helper is not in the PID namespace of a node");
  each_number("/proc", count_and_signal, signal);
}

// It repeats the signal until all have stopped, because a process may fork meanwhile.
void pause_node(void) {
  visit_processes(SIGSTOP);
  for (long round = 0; running_count && round < MAX_ROUNDS; round++) {
    sleep_nanos(MILLI);
    serve_threads();
    visit_processes(SIGSTOP);
  }
}

void resume_node(void) { visit_processes(SIGCONT); }

long count_stopped_processes(void) {
  visit_processes(0);
  return stopped_count;
}
