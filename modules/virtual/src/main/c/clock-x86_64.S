# What a program finds in place of the kernel's functions that tell the time without a system call. They read the clock in the memory that
# all programs share with the supervisor. Vdso.java puts this there, and SharedClock.java has the other side.
#
#   0    clock_gettime
#   80   gettimeofday
#   144  time
#   240  the first instructions of a process: they map the shared memory, and go on to the program
#   304  the data: the descriptor of that memory, its size, the rights to it, where the program begins, and where the memory is
        .intel_syntax noprefix
        .text
descriptor = 304
length = 312
rights = 320
program = 328
shared = 336

# The clock
now = 0
turn_end = 8
wall_ahead = 16
cycles = 24

LOOK_NANOS = 1100                       # .NET doubles its work until that has taken more than a microsecond.
SECOND = 1000000000

base:
clock_gettime:
        cmp     edi, 7
        ja      1f
        mov     eax, 0xf3               # the clocks 0, 1, 4, 5, 6 and 7
        bt      eax, edi
        jnc     1f
        call    look
        jc      1f
        mov     ecx, 0x21               # 0 and 5 are the wall clock
        bt      ecx, edi
        jnc     2f
        add     rax, [r8 + wall_ahead]
2:      xor     edx, edx
        mov     ecx, SECOND
        div     rcx
        mov     [rsi], rax
        mov     [rsi + 8], rdx
        xor     eax, eax
        ret
1:      mov     eax, 228
        syscall
        ret

        .org    80
gettimeofday:
        test    rdi, rdi
        jz      1f
        call    look
        jc      2f
        add     rax, [r8 + wall_ahead]
        xor     edx, edx
        mov     ecx, SECOND
        div     rcx
        mov     [rdi], rax
        mov     eax, edx
        xor     edx, edx
        mov     ecx, 1000
        div     ecx
        mov     [rdi + 8], rax
1:      xor     eax, eax
        ret
2:      mov     eax, 96
        syscall
        ret

        .org    144
time:
        call    look
        jc      2f
        add     rax, [r8 + wall_ahead]
        xor     edx, edx
        mov     ecx, SECOND
        div     rcx
        test    rdi, rdi
        jz      1f
        mov     [rdi], rax
1:      ret
2:      mov     eax, 201
        syscall
        ret

# Moves the clock. The monotonic time is in rax then, and the clock's address in r8. Sets the carry if the supervisor must be asked instead.
look:
        mov     r8, [rip + base + shared]
        cmp     r8, 1
        jc      1f
        mov     rax, [r8 + now]
        add     rax, LOOK_NANOS
        cmp     [r8 + turn_end], rax
        jc      1f
        mov     [r8 + now], rax
        add     qword ptr [r8 + cycles], LOOK_NANOS
1:      ret

        .org    240
first:
        xor     edi, edi
        mov     rsi, [rip + base + length]
        mov     rdx, [rip + base + rights]
        mov     r10d, 1                 # MAP_SHARED
        mov     r8, [rip + base + descriptor]
        xor     r9d, r9d
        mov     eax, 9                  # mmap
        syscall
        mov     rsi, rax                # The supervisor sees where it is, as an argument of the next call.
        mov     rdi, r8
        mov     eax, 3                  # close
        syscall
        xor     edx, edx
        jmp     [rip + base + program]

        .org    descriptor
        .org    shared + 8
