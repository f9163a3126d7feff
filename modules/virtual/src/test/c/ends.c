// Ways in which threads and processes end, or are interrupted. The argument names one.
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static sem_t event;
static pthread_t first_thread;
static pthread_mutex_t lock;

static void post(int signal) { sem_post(&event); }

static void await_event(void) {
  while (sem_wait(&event) != 0) {}
}

static void print_end(void) {
  int status;
  wait(&status);
  printf("signal %d, code %d\n", WTERMSIG(status), WEXITSTATUS(status));
}

static void start(void *(*work)(void *)) {
  pthread_t thread;
  pthread_create(&thread, 0, work, 0);
}

static int waiting_child(void) {
  int child = fork();
  while (child == 0) pause();
  return child;
}

static void core_signal(void) {
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  kill(waiting_child(), SIGABRT);
  print_end();
}

static void queued_signal(void) {
  sigqueue(waiting_child(), SIGTERM, (union sigval){0});
  print_end();
}

static void timer(void) {
  if (fork() == 0) {
    timer_t made;
    timer_create(CLOCK_MONOTONIC, 0, &made);
    timer_settime(made, 0, &(struct itimerspec){.it_value.tv_nsec = 1000000}, 0);
    pause();
  }
  print_end();
}

static void with_parent(void) {
  int alive[2], asked[2];
  char byte = 0;
  pipe(alive);
  pipe(asked);
  if (fork() == 0) {
    if (fork() == 0) {
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      write(asked[1], &byte, 1);
      pause();
    }
    _exit(read(asked[0], &byte, 1));
  }
  close(alive[1]);
  printf("read %zd\n", read(alive[0], &byte, 1));
}

static void borrowed_memory(void) {
  signal(SIGCHLD, post);
  if (vfork() == 0) _exit(3);
  await_event();
  print_end();
}

static void *joins_first(void *unused) {
  printf("joined %d\n", pthread_join(first_thread, 0));
  return 0;
}

static void first_thread_first(void) {
  first_thread = pthread_self();
  start(joins_first);
  pthread_exit(0);
}

static void *ends_with_lock(void *unused) {
  pthread_mutex_lock(&lock);
  sem_post(&event);
  usleep(5000);
  return 0;
}

static void robust_lock(void) {
  pthread_mutexattr_t robust;
  pthread_mutexattr_init(&robust);
  pthread_mutexattr_setrobust(&robust, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(&lock, &robust);
  start(ends_with_lock);
  await_event();
  puts(strerror(pthread_mutex_lock(&lock)));
}

static void *pauses(void *unused) {
  while (pause() && errno == EINTR) {}
  perror("pause");
  exit(1);
}

static void any_thread(void) {
  signal(SIGUSR1, post);
  for (int i = 0; i < 3; i++) start(pauses);
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_BLOCK, &all, 0);
  for (int i = 0; i < 20; i++) {
    kill(getpid(), SIGUSR1);
    await_event();
  }
  puts("all handled");
}

static volatile int begun;

static void *begins(void *nothing) {
  begun++;
  return 0;
}

// As InnoDB starts its threads.
static void awaited_in_a_loop(void) {
  for (int i = 0; i < 5; i++) {
    start(begins);
    while (begun == i) __builtin_ia32_pause();
  }
  puts("all begun");
}

static void *begins_later(void *nothing) {
  usleep(10000);
  return begins(nothing);
}

// As MongoDB waits for the end of an election.
static void awaited_in_a_loop_that_counts(void) {
  start(begins_later);
  for (volatile long rounds = 0; !begun; rounds++) {}
  puts("begun");
}

// Forty workers with 128 MiB each are more than a simulated machine has, unless they share the pages.
static void fork_workers(int write_pages) {
  size_t size = 128 << 20;
  char *memory = memset(malloc(size), 1, size);
  for (int i = 0; i < 40; i++)
    if (fork() == 0) {
      if (write_pages) memset(memory, 2, size);
      _exit(sleep(10));
    }
  sleep(1);
  for (int i = 0; i < 6000; i++) close(-1);
  puts("survived");
}

static void shared_pages(void) { fork_workers(0); }

static void copied_pages(void) { fork_workers(1); }

int main(int count, char **arguments) {
  sem_init(&event, 0, 0);
#define WAY(name) if (strcmp(arguments[1], #name) == 0) name()
  WAY(core_signal);
  WAY(queued_signal);
  WAY(timer);
  WAY(with_parent);
  WAY(borrowed_memory);
  WAY(first_thread_first);
  WAY(robust_lock);
  WAY(any_thread);
  WAY(awaited_in_a_loop);
  WAY(awaited_in_a_loop_that_counts);
  WAY(shared_pages);
  WAY(copied_pages);
}
