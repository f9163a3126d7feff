/// The door for any Linux program: its system calls are answered in virtual time. [LinuxProgram] starts one. Start reading at
/// [SystemCallTable], which names the handler of each call.
@NullMarked
package dev.ordeal.virtual.kernel;

import org.jspecify.annotations.NullMarked;
