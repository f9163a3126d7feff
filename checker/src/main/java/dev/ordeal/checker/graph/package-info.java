/// Orders the writes of registers so that every read sees its value. Transactions and sequential consistency both pose this problem.
/// Start reading at `Polygraph`.
@NullMarked
package dev.ordeal.checker.graph;

import org.jspecify.annotations.NullMarked;
