/// Facts about the entries, roles and votes of nodes, from their own records or their logs, and the rules that these
/// must satisfy. Start reading at [ClusterFacts] and [NodeRule].
@NullMarked
package dev.ordeal.checker.commit;

import org.jspecify.annotations.NullMarked;
