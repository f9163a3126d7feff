// Answers calls of a program in its own process, from what the supervisor has offered, and lists them for the supervisor. It lies in the
// second page of the memory that both share. Batch.java has the other side, and Detours.java leads the program to its first byte in place
// of a system call; rcx is the address of that instruction.

#include <asm/errno.h>
#include <asm/unistd.h>

enum { OFFERS = 24, CALLS = 32, BYTES = 48 << 10, NO_ANSWER = -4096, CALL_NANOS = 400 };

// A connection that never lets the program wait.
struct offer {
  int descriptor;
  int from, to; // All that has arrived, in `bytes`. A negative `from`: it cannot be read here.
  int can_write;
};

struct call {
  int number, answer;
  int offer;
  int from; // What was written, in `bytes`.
    long nanos;
};

struct batch {
  int calls_left;
  int quiet_poll; // An epoll descriptor with nothing to tell; negative if there is none.
  int offers_made, calls_made, bytes_used, padding;
  struct offer offers[OFFERS];
  struct call calls[CALLS];
  char bytes[BYTES];
};

// The fourth page. The third one is the stack: that of the program may have no room.
extern struct batch batch __attribute__((visibility("hidden")));

// Of the clock; see clock-x86_64.S.
extern long now __attribute__((visibility("hidden")));
extern long cycles __attribute__((visibility("hidden")));

static void copy(char *to, const char *from, unsigned long size) {
  __asm__ volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(size) : : "memory");
}

static long listed(int number, int answer, int offer, int from) {
  batch.calls[batch.calls_made++] = (struct call){number, answer, offer, from, now += CALL_NANOS};
  cycles += CALL_NANOS;
  batch.calls_left--;
  return answer;
}

static long read_offer(int index, char *to, unsigned long most) {
  struct offer *offer = &batch.offers[index];
  if (offer->from < 0 || most == 0) return NO_ANSWER;
  unsigned long size = offer->to - offer->from;
  if (size == 0) return listed(__NR_read, -EAGAIN, index, 0);
  if (size > most) size = most;
  copy(to, batch.bytes + offer->from, size);
  offer->from += size;
  return listed(__NR_read, size, index, 0);
}

static long write_offer(int index, const char *from, unsigned long size) {
  int at = batch.bytes_used;
  if (!batch.offers[index].can_write || size == 0 || size > (unsigned long)(BYTES - at)) return NO_ANSWER;
  copy(batch.bytes + at, from, size);
  batch.bytes_used += size;
  return listed(__NR_write, size, index, at);
}

__attribute__((used)) static long answer(int descriptor, char *memory, unsigned long size, int millis, int number) {
  if (number == __NR_epoll_pwait) {
    int is_quiet = descriptor >= 0 && descriptor == batch.quiet_poll && (int)size > 0 && millis == 0;
    return is_quiet ? listed(number, 0, 0, 0) : NO_ANSWER;
  }
  for (int i = 0; i < batch.offers_made; i++) {
    if (batch.offers[i].descriptor != descriptor) continue;
    if (number == __NR_read) return read_offer(i, memory, size);
    if (number == __NR_write) return write_offer(i, memory, size);
  }
  return NO_ANSWER;
}

__asm__(
    "        .intel_syntax noprefix\n"
    "        .section .text.first, \"ax\"\n"
    // Like a system call, it changes only rax, rcx and r11.
    "        cmp     dword ptr [rip + batch], 0\n"
    "        jle     2f\n"
    "        mov     r11, rsp\n"
    "        lea     rsp, [rip + batch]\n"
    "        .irp    register, r11, rax, rcx, rdi, rsi, rdx, r8, r9, r10\n"
    "        push    \\register\n"
    "        .endr\n"
    "        mov     rcx, r10\n"
    "        mov     r8, rax\n"
    "        call    answer\n"
    "        mov     r11, rax\n"
    "        .irp    register, r10, r9, r8, rdx, rsi, rdi, rcx, rax, rsp\n"
    "        pop     \\register\n"
    "        .endr\n"
    "        cmp     r11, -4096\n"
    "        je      2f\n"
    "        mov     rax, r11\n"
    "        add     rcx, 2\n"
    "2:      jmp     rcx\n"
    "        .att_syntax\n");
