/// The checks of what clients saw: linearizability, transactions, sets, queues, locks, logs and session guarantees. Each turns the result
/// of an engine, or of its own rules, into a finding.
/// Start reading at [dev.ordeal.checker.data.LinearizableCheck].
@NullMarked
package dev.ordeal.checker.data;

import org.jspecify.annotations.NullMarked;
