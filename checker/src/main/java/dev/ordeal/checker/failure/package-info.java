/// Reads from a program's output what failed, and where: its stack traces, and the names of failed tests. Start reading at [FailureSite]
/// and [StackTrace].
@NullMarked
package dev.ordeal.checker.failure;

import org.jspecify.annotations.NullMarked;
