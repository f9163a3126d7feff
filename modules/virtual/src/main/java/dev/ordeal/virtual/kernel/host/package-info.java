/// What talks to the real kernel: the supervisor's own system calls, ptrace, seccomp, and the memory of processes. Start at [Linux].
@NullMarked
package dev.ordeal.virtual.kernel.host;

import org.jspecify.annotations.NullMarked;
