/// Decides histories of stores whose reads may lag, by reducing them to linearizability. Begin with `LaggingReads`.
@NullMarked
package dev.ordeal.checker.lag;

import org.jspecify.annotations.NullMarked;
