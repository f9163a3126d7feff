// The same as clock-x86_64.S, for arm64. It begins with a branch to each function, for Arm64.java. It ends with 64 bytes for the first
// instructions of a process and with their data, for Vdso.java.
#include <asm/errno.h>
#include <asm/unistd.h>

// The clock
now = 0
wall_ahead = 16

LOOK_NANOS = 1100

// Moves the clock. The monotonic time is in x3 then, and the clock's address in x2. Makes the call in x8 if the turn is over.
.macro look
        ldr     x2, shared
        cbz     x2, call
        ldp     x3, x4, [x2, now]       // and the end of the turn
        add     x3, x3, LOOK_NANOS
        cmp     x3, x4
        b.hi    call
        str     x3, [x2, now]
.endm

        .text
        b       clock_gettime
        b       gettimeofday
        b       clock_getres
getrandom:
        mov     x0, -ENOSYS
        ret

clock_getres:
        mov     x8, __NR_clock_getres
call:   svc     0
        ret

clock_gettime:
        mov     x8, __NR_clock_gettime
        cmp     w0, 7
        b.hi    call
        mov     w5, 0xf3                // the clocks 0, 1, 4, 5, 6 and 7
        lsr     w5, w5, w0
        tbz     w5, 0, call
        look
        mov     x6, 1
        mov     w5, 0x21                // 0 and 5 are the wall clock
        lsr     w5, w5, w0
        tbz     w5, 0, store
        b       wall

gettimeofday:
        mov     x8, __NR_gettimeofday
        cbz     x0, done
        look
        mov     x1, x0
        mov     x6, 1000
wall:   ldr     x4, [x2, wall_ahead]
        add     x3, x3, x4
store:  ldr     x4, second              // Writes x3 to x1: the seconds, and the rest in units of x6.
        udiv    x5, x3, x4
        msub    x3, x5, x4, x3
        udiv    x3, x3, x6
        stp     x5, x3, [x1]
done:   mov     x0, 0
        ret

        .balign 8
second: .quad   1000000000

first:  mov     x0, 0
        ldr     x1, length
        ldr     x2, rights
        mov     x3, 1                   // MAP_SHARED
        ldr     x4, descriptor
        mov     x5, 0
        mov     x8, __NR_mmap
        svc     0
        mov     x1, x0                  // The supervisor sees where it is, as an argument of the next call.
        mov     x0, x4
        mov     x8, __NR_close
        svc     0
        mov     x0, 0
        ldr     x16, program
        ret     x16                     // An entry point need not be a target for indirect branches.

        .org    first + 64
descriptor: .quad 0
length:     .quad 0
rights:     .quad 0
program:    .quad 0
shared:     .quad 0
