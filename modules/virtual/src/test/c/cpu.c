// Prints what reaches a program from the processor itself, after it has waited for another thread without a system call.
#include <pthread.h>
#include <stdio.h>
#include <sys/auxv.h>
#include <unistd.h>

#ifdef __aarch64__
#pragma GCC target("+rng")
#include <arm_acle.h>
#define PAUSE "yield"

static unsigned long counter(void) {
  unsigned long value;
  __asm__ volatile("mrs %0, cntvct_el0" : "=r"(value));
  return value;
}

static unsigned long copied_counter(void) { return counter(); }

static int has_random_numbers(void) {
  unsigned long value;
  return (getauxval(AT_HWCAP2) & HWCAP2_RNG) || __rndr(&value) == 0;
}
#else
#define PAUSE "pause"

static unsigned long counter(void) { return __builtin_ia32_rdtsc(); }

// As GCC reads it when it needs rdx for something else.
static unsigned long copied_counter(void) {
  unsigned long value;
  __asm__ volatile("rdtsc; mov %%rdx, %0; shl $32, %0; or %%rax, %0" : "=c"(value) : : "rax", "rdx");
  return value;
}

static int has_random_numbers(void) {
  int rdrand;
  __asm__ volatile("mov $1, %%eax; cpuid; and $0x40000000, %%ecx" : "=c"(rdrand) : : "eax", "ebx", "edx");
  return rdrand != 0;
}
#endif

static volatile int is_done;

static void *finish_later(void *unused) {
  usleep(10000);
  is_done = 1;
  return unused;
}

int main(void) {
  pthread_t other;
  pthread_create(&other, 0, finish_later, 0);
  while (!is_done) __asm__ volatile(PAUSE);
  printf("random numbers %d\n", has_random_numbers());
  printf("copied counter %lu\n", copied_counter());
  unsigned long first = counter();
  printf("counter %lu\n", first);
  if (first == 0) return 0;
  while (counter() - first < 1000000) continue;
  usleep(500000);
  printf("%lu ms\n", (counter() - first) / 1000000);
}
