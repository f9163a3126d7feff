// Reads the clock, or waits for it, in the way that each line of its input names, and prints a number of milliseconds.
#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>

#define WAIT_MILLIS 300

static long millis(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static struct timespec deadline(void) {
  long end = millis(CLOCK_REALTIME) + WAIT_MILLIS;
  return (struct timespec){end / 1000, end % 1000 * 1000000};
}

static void *spin(void *unused) {
  while (1) millis(CLOCK_REALTIME);
  return unused;
}

// Ends the program if its wait is interrupted, as a careless server would.
static void *poll_forever(void *unused) {
  struct epoll_event event;
  epoll_wait(epoll_create1(0), &event, 1, -1);
  exit(3);
  return unused;
}

static long respond(const char *request) {
  long began = millis(CLOCK_MONOTONIC);
  struct timespec end = deadline();
  struct timeval now;
  pthread_t thread;
  sem_t never;
  if (!strcmp(request, "clock_gettime")) return millis(CLOCK_REALTIME);
  if (!strcmp(request, "coarse")) return millis(CLOCK_REALTIME_COARSE);
  if (!strcmp(request, "monotonic")) return began;
  if (!strcmp(request, "time")) return time(NULL) * 1000;
  if (!strcmp(request, "gettimeofday")) return gettimeofday(&now, NULL) + now.tv_sec * 1000 + now.tv_usec / 1000;
  if (!strcmp(request, "exec")) {
    FILE *date = popen("date +%s000", "r");
    return fscanf(date, "%ld", &began) == 1 && !pclose(date) ? began : -1;
  }
  if (!strcmp(request, "spin")) return pthread_create(&thread, NULL, spin, NULL);
  if (!strcmp(request, "epoll_wait")) return pthread_create(&thread, NULL, poll_forever, NULL);
  if (!strcmp(request, "timerfd")) {
    end.tv_sec += 3600;
    return timerfd_settime(timerfd_create(CLOCK_REALTIME, 0), TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = end}, NULL);
  }
  if (!strcmp(request, "clock_nanosleep") && clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &end, NULL)) return -1;
  if (!strcmp(request, "sem_timedwait") && (sem_init(&never, 0, 0) || !sem_timedwait(&never, &end) || errno != ETIMEDOUT)) return -1;
  return millis(CLOCK_MONOTONIC) - began;
}

int main(void) {
  for (char request[32]; scanf("%31s", request) == 1; fflush(stdout)) printf("%ld\n", respond(request));
}
