/// The door for any Linux program: its system calls are answered in virtual time. [LinuxProgram] starts one. Start reading at
/// [SystemCallTable], which names the handler of each call.
///
/// It implements `--cluster virtual`. A program and its children run as real processes in their own namespaces (`launch.c`). A seccomp
/// filter hands their system calls to `LinuxProgram`. `SystemCallTable` maps each call to a handler class, which has a method of the
/// same name. Each package depends only on those listed after it:
///
/// - `files`: calls on files and descriptors, which notify the disk before each change. Writes to a mapped file are invisible, so the
///   disk copies it when it becomes writable and after each sync. `ProcFs` hides the host's `/proc`.
/// - `sockets`, `time`: calls on the simulated network and clocks.
/// - `process`: scheduling, one thread at a time. `TimeSlice` grants a thread some calls, `Handover` waits for each, `ProcessLifecycle`
///   creates and ends threads and processes, and `Interruption` handles signals during a blocking call.
/// - `fd`: the objects behind file descriptors: pipes, eventfd, epoll.
/// - `places`: the places in a program's machine code at which `Preemptions` can hold a thread.
/// - `patch`: replacements for inputs that bypass system calls: the vDSO, the random bytes passed at startup, the cycle counter.
/// - `host`: access to the real kernel: ptrace, seccomp, process memory.
/// - `abi`: Linux's constants and struct layouts.
@NullMarked
package dev.ordeal.virtual.kernel;

import org.jspecify.annotations.NullMarked;
