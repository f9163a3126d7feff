// Functions that C libraries build from system calls in different ways. The argument names a group of them.
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define THREADS 3

static pthread_t threads[THREADS];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static pthread_barrier_t barrier;
static sem_t event;
static int go;

static void start_all(void *(*work)(void *)) {
  for (int i = 0; i < THREADS; i++) pthread_create(&threads[i], 0, work, 0);
  usleep(10000);
}

static void join_all(void) {
  for (int i = 0; i < THREADS; i++) {
    void *result;
    pthread_join(threads[i], &result);
    puts(result == PTHREAD_CANCELED ? "canceled" : "joined");
  }
}

static void *await_go(void *unused) {
  pthread_mutex_lock(&lock);
  while (!go) pthread_cond_wait(&changed, &lock);
  pthread_mutex_unlock(&lock);
  return 0;
}

static void broadcast(void) {
  usleep(10000);
  pthread_mutex_lock(&lock);
  go = 1;
  pthread_cond_broadcast(&changed);
  pthread_mutex_unlock(&lock);
  join_all();
}

static void ignore(int signal) {}

// musl moves the waiters to the mutex one by one, with FUTEX_REQUEUE.
static void broadcast_after_signals(void) {
  signal(SIGUSR1, ignore);
  start_all(await_go);
  for (int i = 0; i < THREADS; i++) pthread_kill(threads[i], SIGUSR1);
  broadcast();
}

// Each thread makes the call in a signal handler.
static void setuid_with_threads(void) {
  start_all(await_go);
  printf("setuid %d\n", setuid(getuid()));
  broadcast();
}

static void *await_event(void *unused) {
  while (sem_wait(&event) != 0) {}
  return 0;
}

static void cancellation(void) {
  start_all(await_event);
  for (int i = 0; i < THREADS; i++) pthread_cancel(threads[i]);
  join_all();
}

static void *meet(void *unused) {
  pthread_detach(pthread_self());
  pthread_barrier_wait(&barrier);
  sem_post(&event);
  return 0;
}

// A detached thread unmaps its own stack before it exits.
static void detached_threads(void) {
  pthread_barrier_init(&barrier, 0, THREADS);
  for (int round = 0; round < 3; round++) {
    start_all(meet);
    for (int i = 0; i < THREADS; i++) await_event(0);
    puts("met");
  }
}

static void post(union sigval unused) { sem_post(&event); }

static void timers(void) {
  timer_t timer;
  struct timespec before, after;
  clock_gettime(CLOCK_REALTIME, &before);
  timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_notify = SIGEV_THREAD, .sigev_notify_function = post}, &timer);
  timer_settime(timer, 0, &(struct itimerspec){.it_value.tv_nsec = 50000000}, 0);
  await_event(0);
  clock_gettime(CLOCK_REALTIME, &after);
  printf("waited %d\n", (after.tv_sec - before.tv_sec) * 1000000000 + after.tv_nsec - before.tv_nsec >= 50000000);
  printf("deleted %d\n", timer_delete(timer));
  pthread_mutex_lock(&lock);
  puts(strerror(pthread_cond_timedwait(&changed, &lock, &after)));
}

static void children(void) {
  char line[16];
  int child;
  FILE *output = popen("echo child; exit 3", "r");
  fputs(fgets(line, sizeof line, output), stdout);
  printf("code %d\n", WEXITSTATUS(pclose(output)));
  printf("signal %d\n", WTERMSIG(system("kill $$")));
  puts(strerror(posix_spawn(&child, "/nonexistent", 0, 0, (char *[]){"none", 0}, environ)));
}

static void files(void) {
  char directory[] = "filesXXXXXX", line[16];
  chdir(mkdtemp(directory));
  FILE *file = fopen("first", "a+");
  fputs("written\n", file);
  rewind(file);
  fputs(fgets(line, sizeof line, file), stdout);
  printf("allocated %d\n", posix_fallocate(fileno(file), 0, 100));
  rename("first", "second");
  symlink("second", "link");
  puts(strrchr(realpath("link", 0), '/'));
  struct stat status;
  stat("link", &status);
  printf("size %ld, terminal %d\n", (long)status.st_size, isatty(1));
  struct dirent **names;
  for (int i = 0, count = scandir(".", &names, 0, alphasort); i < count; i++) puts(names[i]->d_name);
}

static void sockets(void) {
  struct addrinfo *at;
  struct ifaddrs *interfaces;
  char text[8] = "";
  getaddrinfo("localhost", "0", &(struct addrinfo){.ai_family = AF_INET, .ai_flags = AI_ADDRCONFIG}, &at);
  int server = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);
  bind(server, at->ai_addr, at->ai_addrlen);
  listen(server, 1);
  getsockname(server, at->ai_addr, &at->ai_addrlen);
  connect(client, at->ai_addr, at->ai_addrlen);
  dprintf(client, "hello");
  int accepted = accept4(server, 0, 0, SOCK_NONBLOCK);
  poll(&(struct pollfd){accepted, POLLIN}, 1, -1);
  recv(accepted, text, sizeof text - 1, 0);
  getifaddrs(&interfaces);
  printf("%s at %s\n", text, interfaces->ifa_name);
}

int main(int count, char **arguments) {
  sem_init(&event, 0, 0);
#define GROUP(name) if (strcmp(arguments[1], #name) == 0) name()
  GROUP(broadcast_after_signals);
  GROUP(setuid_with_threads);
  GROUP(cancellation);
  GROUP(detached_threads);
  GROUP(timers);
  GROUP(children);
  GROUP(files);
  GROUP(sockets);
}
