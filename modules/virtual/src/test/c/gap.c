// Two threads add to a total, and release the lock between reading and writing it. Meanwhile a timer's signal interrupts them, and
// a child process runs the same code.
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int total;
static volatile int ticks;

__attribute__((noinline)) static void add(void) {
    pthread_mutex_lock(&lock);
    int before = total;
    pthread_mutex_unlock(&lock);
    pthread_mutex_lock(&lock);
    total = before + 1;
    pthread_mutex_unlock(&lock);
}

static void *work(void *unused) {
    for (int i = 0; i < 100; i++) {
        usleep(1000);
        add();
    }
    return unused;
}

static void tick(int signal) { ticks += signal == SIGALRM; }

int main(void) {
    signal(SIGALRM, tick);
    setitimer(ITIMER_REAL, &(struct itimerval){{0, 7000}, {0, 7000}}, NULL);
    pthread_t other;
    pthread_create(&other, NULL, work, NULL);
    usleep(1);
    if (fork() == 0) {
        pthread_mutex_init(&lock, NULL);
        add();
        _exit(0);
    }
    work(NULL);
    pthread_join(other, NULL);
    int status;
    wait(&status);
    printf("%s, the child ended with %d\n", total == 200 ? "complete" : "lost", status);
}
