/// A replicated system's side of a violation: the states, logs and messages of its nodes.
/// Start reading at [dev.ordeal.results.report.nodes.NodeReport].
@NullMarked
package dev.ordeal.results.report.nodes;

import org.jspecify.annotations.NullMarked;
