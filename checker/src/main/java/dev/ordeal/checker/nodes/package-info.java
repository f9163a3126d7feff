/// The checks of what nodes and test commands did: applied entries, elections, crashes and broken invariants.
/// Start reading at [dev.ordeal.checker.nodes.NodeChecks].
@NullMarked
package dev.ordeal.checker.nodes;

import org.jspecify.annotations.NullMarked;
