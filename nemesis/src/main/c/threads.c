// Traces the threads of processes whose clock is shifted; see ptrace(2). That has four purposes:
//
// - No thread may run while the code of the vDSO changes.
// - Some kernels let only the tracer of a process write to its code.
// - An exec replaces the vDSO, so the new program is patched before its first instruction.
// - The kernel compares absolute deadlines, such as that of pthread_cond_timedwait, with the real time. So we end a wait when the
//   node's clock reaches its deadline, and repeat a call that the kernel has ended too early.
//
// Tracing slows system calls down. A busy thread that uses no such deadline is released, until it is seen waiting for one.
#include <asm/ptrace.h>
#include <linux/elf.h>
#include <linux/futex.h>
#include <linux/ptrace.h>
#include <linux/uio.h>

#include "helper.h"

#define OPTIONS (PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEEXEC | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK)
#define DEADLINE_INTERVAL (4 * MILLI)
#define MAX_STOP_NANOS SECOND

// The kernel's results for an interrupted call that it will restart, from ERESTART_RESTARTBLOCK to ERESTARTSYS.
#define IS_RESTART(result) ((result) >= -516 && (result) <= -512)
#define ERESTARTNOHAND 514

static struct thread {
  long tid;
  long nr, first_argument;  // Of the current system call; nr is -1 if its entry was not seen.
  long deadline;            // Of the current system call, on the node's clock; 0 if it has none.
  long held_until;          // When a thread that repeats a call resumes; 0 if it is not held.
  int calls;
  char is_traced, is_leaving, is_interrupted, uses_deadlines, is_seen;
} threads[16384];
static long thread_count;

static struct thread *find_thread(long tid) {
  for (long i = 0; i < thread_count; i++) {
    if (threads[i].tid == tid) return &threads[i];
  }
  return 0;
}

static struct thread *add_thread(long tid) {
  struct thread *thread = find_thread(tid);
  if (thread) return thread;
  if (thread_count == COUNT(threads)) return fail("the node has too many threads"), (struct thread *)0;
  threads[thread_count] = (struct thread){.tid = tid, .nr = -1, .is_seen = 1};
  return &threads[thread_count++];
}

static void remove_thread(struct thread *thread) { *thread = threads[--thread_count]; }

// The letter that ps shows; X if the thread has ended.
char state_of(long tid) {
  char stat[512];
  long end = read_file(format("/proc/%d/stat", tid), stat, sizeof stat);
  while (end > 0 && stat[end] != ')') end--;
  return end > 0 && stat[end + 2] != 'Z' ? stat[end + 2] : 'X';
}

static void interrupt(struct thread *thread) {
  thread->is_interrupted = 1;
  sys(ptrace, PTRACE_INTERRUPT, thread->tid);
}

static long seize(struct thread *thread) {
  long result = sys(ptrace, PTRACE_SEIZE, thread->tid, 0, OPTIONS);
  // A new thread or process is traced already if its parent is.
  if (result == -EPERM && sys(ptrace, PTRACE_INTERRUPT, thread->tid) == 0) result = 0;
  if (result == 0) {
    *thread = (struct thread){.tid = thread->tid, .nr = -1, .is_traced = 1, .is_seen = 1};
    interrupt(thread);
  }
  return result;
}

// Makes the helper the tracer of a thread. One that was released keeps running at full speed, and leaves again at its next stop.
void become_tracer(long tid) {
  struct thread *thread = find_thread(tid);
  if (!thread) {
    if ((thread = add_thread(tid))) seize(thread);
  } else if (sys(ptrace, PTRACE_SEIZE, tid, 0, OPTIONS) == 0) {
    *thread = (struct thread){.tid = tid, .nr = -1, .is_traced = 1, .is_leaving = 1, .is_seen = 1};
  }
}

// --- Stopping ---

static int has_running_threads, has_unsafe_threads;

static void stop_thread(long tid, long vdso) {
  struct thread *thread = add_thread(tid);
  if (!thread) {
    has_unsafe_threads = 1;
    return;
  }
  if (!thread->is_traced) {
    long result = seize(thread);
    if (result < 0 && state_of(tid) == 'X') return;
    has_unsafe_threads |= checked(format("ptrace of thread %d", tid), result) < 0;
    has_running_threads = 1;  // It may have started another thread meanwhile.
    return;
  }
  interrupt(thread);
  // A thread that sleeps in the kernel, or is frozen, stops before it runs code of its own. The last number is where it resumes.
  char call[256];
  if (read_file(format("/proc/%d/syscall", tid), call, sizeof call) <= 0) return;
  if (after(call, "running")) {
    has_running_threads = 1;
    return;
  }
  long resumes_at = 0;
  for (const char *at = call; *at;) resumes_at = parse_number(&at);
  has_unsafe_threads |= is_in_patched_code(resumes_at - vdso);
}

// Returns whether the code of the vDSO may change now. The threads resume in `serve_threads`.
int stop_threads(long pid, long vdso) {
  long limit = nanos(CLOCK_MONOTONIC) + MAX_STOP_NANOS;
  for (int quiet_rounds = 0; quiet_rounds < 2;) {
    has_running_threads = has_unsafe_threads = 0;
    each_number(format("/proc/%d/task", pid), stop_thread, vdso);
    if (has_unsafe_threads || nanos(CLOCK_MONOTONIC) > limit) return fail(format("process %d could not be stopped for the patch", pid)), 0;
    quiet_rounds = has_running_threads ? 0 : quiet_rounds + 1;
    if (has_running_threads) sleep_nanos(MILLI / 5);
  }
  return 1;
}

// --- Deadlines ---

// The time of the wall clock until which a system call waits; 0 if there is none.
static long deadline_of(long tid, long nr, const long *arguments) {
  int operation = (int)arguments[1] & ~FUTEX_PRIVATE_FLAG;
  int is_wait = operation == (FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME);
  long address = 0;
  if (nr == __NR_futex && (is_wait || operation == FUTEX_LOCK_PI)) address = arguments[3];
  // A wait that was interrupted continues under this number, with the same registers.
  if (nr == __NR_restart_syscall && is_wait && (unsigned)arguments[5] == FUTEX_BITSET_MATCH_ANY) address = arguments[3];
  if (nr == __NR_clock_nanosleep && (int)arguments[0] == CLOCK_REALTIME && (int)arguments[1] == TIMER_ABSTIME) address = arguments[2];
  if (nr == __NR_mq_timedsend || nr == __NR_mq_timedreceive) address = arguments[4];
  struct __kernel_timespec time;
  struct iovec here = {&time, sizeof time}, there = {(void *)address, sizeof time};
  if (!address || sys(process_vm_readv, tid, &here, 1, &there, 1) != sizeof time) return 0;
  return time.tv_sec >= 0 && time.tv_sec < NEVER / SECOND - 1 ? time.tv_sec * SECOND + time.tv_nsec : 0;
}

static int waits_for_deadline(long tid) {
  char call[256];
  long numbers[7] = {0};
  if (read_file(format("/proc/%d/syscall", tid), call, sizeof call) <= 0 || after(call, "running")) return 0;
  const char *at = call;
  for (int i = 0; i < COUNT(numbers); i++) numbers[i] = parse_number(&at);
  return deadline_of(tid, numbers[0], numbers + 1) != 0;
}

static int is_due(const struct thread *thread) { return shifted(&node_shift, nanos(CLOCK_REALTIME)) >= thread->deadline; }

#ifdef __aarch64__
typedef struct user_pt_regs registers_t;
#define RESULT regs[0]
#else
typedef struct pt_regs registers_t;
#define RESULT rax
#endif

static int copy_registers(long request, long tid, registers_t *registers) {
  unsigned long all[34] = {0};  // The kernel may have more of them than the struct.
  struct iovec buffer = {all, request == PTRACE_GETREGSET ? sizeof all : sizeof *registers};
  memcpy(all, registers, sizeof *registers);
  long result = sys(ptrace, request, tid, NT_PRSTATUS, &buffer);
  memcpy(registers, all, sizeof *registers);
  return result == 0;
}

static void set_result(struct thread *thread, long result) {
  registers_t registers;
  if (!copy_registers(PTRACE_GETREGSET, thread->tid, &registers)) return;
  registers.RESULT = (unsigned long)result;
  copy_registers(PTRACE_SETREGSET, thread->tid, &registers);
}

static void repeat_call(struct thread *thread) {
  registers_t registers;
  if (!copy_registers(PTRACE_GETREGSET, thread->tid, &registers)) return;
#ifdef __aarch64__
  registers.pc -= 4;
  registers.regs[0] = (unsigned long)thread->first_argument;
  registers.regs[8] = (unsigned long)thread->nr;
#else
  registers.rip -= 2;
  registers.rax = (unsigned long)thread->nr;
#endif
  copy_registers(PTRACE_SETREGSET, thread->tid, &registers);
}

// Calls such as epoll_wait fail with EINTR when a thread is stopped. On x86 we can ask the kernel to restart them instead.
static void hide_interruption(struct thread *thread) {
#ifdef __aarch64__
  (void)thread;
#else
  registers_t registers;
  if (copy_registers(PTRACE_GETREGSET, thread->tid, &registers) && (long)registers.orig_rax >= 0 && (long)registers.rax == -EINTR) {
    set_result(thread, -ERESTARTNOHAND);
  }
#endif
}

static void at_system_call(struct thread *thread) {
  struct ptrace_syscall_info call;
  long size = sys(ptrace, PTRACE_GET_SYSCALL_INFO, thread->tid, sizeof call, &call);
  if (size == -EIO) fail("the kernel is older than Linux 5.3");
  if (size <= 0) return;
  if (call.op == PTRACE_SYSCALL_INFO_ENTRY) {
    thread->deadline = deadline_of(thread->tid, (long)call.entry.nr, (const long *)call.entry.args);
    thread->nr = thread->deadline && call.entry.nr == __NR_restart_syscall ? __NR_futex : (long)call.entry.nr;
    thread->first_argument = (long)call.entry.args[0];
    thread->uses_deadlines |= thread->deadline != 0;
    thread->is_leaving |= !thread->uses_deadlines && ++thread->calls > MAX_CALLS_WITHOUT_DEADLINE;
    return;
  }
  long result = call.exit.rval, timed_out = thread->nr == __NR_clock_nanosleep ? 0 : -ETIMEDOUT;
  if (thread->deadline && result == timed_out && !is_due(thread)) {
    repeat_call(thread);
    thread->held_until = nanos(CLOCK_MONOTONIC) + DEADLINE_INTERVAL;
  } else if (thread->deadline && thread->is_interrupted && IS_RESTART(result) && is_due(thread)) {
    set_result(thread, timed_out);
  } else if (thread->is_interrupted && result == -EINTR && thread->nr >= 0 && thread->nr != __NR_rt_sigreturn) {
    repeat_call(thread);
  }
  thread->deadline = 0;
  thread->nr = -1;
}

// --- Tracing ---

static void resume(struct thread *thread, long signal) {
  thread->held_until = 0;
  sys(ptrace, thread->is_leaving ? PTRACE_DETACH : PTRACE_SYSCALL, thread->tid, 0, signal);
  if (thread->is_leaving) thread->is_traced = 0;
}

static void at_stop(struct thread *thread, int signal, int event) {
  int is_call = signal == (SIGTRAP | 0x80), was_interrupted = thread->is_interrupted;
  thread->is_traced = 1;
  thread->is_leaving |= !node_shift.ahead && !node_shift.drift;
  if (is_call) at_system_call(thread);
  thread->is_interrupted = 0;
  if (event == PTRACE_EVENT_EXEC) note_exec(thread->tid);
  if (event == PTRACE_EVENT_STOP && signal == SIGTRAP && was_interrupted) hide_interruption(thread);
  if (event == PTRACE_EVENT_STOP && signal != SIGTRAP) {
    // The process is paused. It stays so without us, and is traced again when it continues.
    sys(ptrace, PTRACE_DETACH, thread->tid);
    remove_thread(thread);
  } else if (!thread->held_until) {
    resume(thread, is_call || event ? 0 : signal);
  }
}

// Handles the threads that have stopped or are due. Returns when it must be called again, on the monotonic clock.
long serve_threads(void) {
  int status, stops = 0;
  for (long tid; stops < 256 && (tid = sys(wait4, -1, &status, __WALL | WNOHANG)) > 0; stops++) {
    struct thread *thread = add_thread(tid);
    if (!thread) {
      sys(ptrace, PTRACE_DETACH, tid);
    } else if ((status & 0xff) == 0x7f) {
      at_stop(thread, status >> 8 & 0xff, status >> 16);
    } else {
      remove_thread(thread);
    }
  }
  long now = nanos(CLOCK_MONOTONIC), next = NEVER;
  for (struct thread *thread = threads; thread < threads + thread_count; thread++) {
    if (!thread->is_traced) continue;
    if (thread->held_until && now >= thread->held_until) resume(thread, 0);
    if (thread->deadline && !thread->is_interrupted && is_due(thread)) interrupt(thread);
    if (thread->deadline || thread->held_until) next = now + DEADLINE_INTERVAL;
  }
  return stops == 256 ? now : next;
}

static void trace_thread(long tid, long unused) {
  (void)unused;
  struct thread *thread = find_thread(tid);
  if (thread) thread->is_seen = 1;
  if (thread && ((thread->is_traced && !thread->is_leaving) || !waits_for_deadline(tid))) return;
  if (state_of(tid) != 'T' && (thread = add_thread(tid))) seize(thread);
}

void trace_threads(long pid) { each_number(format("/proc/%d/task", pid), trace_thread, 0); }

// Forgets the released threads that `trace_threads` has not seen since the last call.
void forget_unseen_threads(void) {
  for (long i = thread_count - 1; i >= 0; i--) {
    if (!threads[i].is_traced && !threads[i].is_seen) {
      remove_thread(&threads[i]);
    } else {
      threads[i].is_seen = 0;
    }
  }
}

// Makes all threads stop once more. They are released then, because the clock is right.
void release_threads(void) {
  for (long i = 0; i < thread_count; i++) {
    if (threads[i].is_traced) interrupt(&threads[i]);
  }
}
