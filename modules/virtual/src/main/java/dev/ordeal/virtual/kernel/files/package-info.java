/// The system calls on files and file descriptors, and `/proc`. Start at [OpenCalls] and [DiskAccess].
@NullMarked
package dev.ordeal.virtual.kernel.files;

import org.jspecify.annotations.NullMarked;
