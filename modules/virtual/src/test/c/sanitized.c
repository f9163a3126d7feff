// Small programs for SanitizersIT, which builds them with a sanitizer. The argument chooses one.
#define _GNU_SOURCE
#include <pthread.h>
#include <sanitizer/lsan_interface.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static int count;

static void *increment(void *unused) {
  count++;
  return unused;
}

static void race(void) {
  pthread_t other;
  pthread_create(&other, NULL, increment, NULL);
  usleep(1000);
  increment(NULL);
  pthread_join(other, NULL);
}

__attribute__((noinline)) static void lose(void) {
  for (int i = 0; i < 10; i++) {
    char *volatile block = malloc(40);
    block = NULL;
    (void)block;
  }
}

// Only the stack or a register of this thread points to its block.
static void *sleep_with_block(void *unused) {
  char *block = malloc(40);
  struct timespec begun, ended;
  clock_gettime(CLOCK_MONOTONIC, &begun);
  sleep(2);
  clock_gettime(CLOCK_MONOTONIC, &ended);
  long millis = (ended.tv_sec - begun.tv_sec) * 1000 + (ended.tv_nsec - begun.tv_nsec) / 1000000;
  snprintf(block, 40, "slept %ld s", (millis + 500) / 1000);
  puts(block);
  free(block);
  return unused;
}

static void check_while_others_wait(void) {
  pthread_t other;
  pthread_create(&other, NULL, sleep_with_block, NULL);
  sleep(1);
  printf("leaks: %d\n", __lsan_do_recoverable_leak_check());
  pthread_join(other, NULL);
}

static void exit_while_others_wait(void) {
  pthread_t other;
  pthread_create(&other, NULL, sleep_with_block, NULL);
  sleep(1);
}

static int greet(void *unused) {
  return write(1, "child\n", 6) < 0 || unused;
}

static void start_untraced_child(void) {
  static char stack[1 << 16];
  waitpid(clone(greet, stack + sizeof stack, CLONE_UNTRACED, NULL), NULL, __WALL);
}

#pragma weak __lsan_do_recoverable_leak_check

int main(int argc, char **argv) {
  const char *way = argv[argc - 1];
  struct stat status;
  if (!strcmp(way, "race")) race();
  if (!strcmp(way, "leak")) lose();
  if (!strcmp(way, "check_while_others_wait")) check_while_others_wait();
  if (!strcmp(way, "exit_while_others_wait")) exit_while_others_wait();
  if (!strcmp(way, "untraced_child")) start_untraced_child();
  while (!strcmp(way, "yield_for_ever")) sched_yield();
  while (!strcmp(way, "await_file_for_ever") && stat("missing", &status)) {}
  puts("done");
  return 0;
}
