/// The judge. It reads the history of a run of any system, and decides with evidence whether the system kept its promises. It knows
/// nothing else of the system.
///
/// The checker reads only files:
///
/// - `history.jsonl`: client operations and fault events. A response may carry a `version`, which for our service is the log index, and
///   the `Responses` of an application.
/// - `nodes/N/applied.jsonl`: the entries that a node applied, with index, term, command and a digest of the state. After a restart, a
///   node applies the entries since its snapshot again. Those that equal their earlier lines in every field share one line: that of the
///   last, with the index of the first as `replayedFrom`. The checker still sees a record for each (`AppliedRecords`). An entry that
///   differs in a replay gets a line of its own.
/// - `nodes/N/events.jsonl`: each change of a node's role, term, vote, leader or configuration, what it recovered at each start, and
///   what it had acknowledged to an outgoing leader. This reveals bugs that clients cannot see, such as a forgotten vote.
/// - `nodes/N/logged.jsonl`, for a system without those two files: the same facts, which `LoggedFacts` took from the node's log.
///   `NodeRule` lists the facts that each rule needs.
///
/// Nodes timestamp these lines with the monotonic clock, which all processes and containers on a machine share. For an engine in a
/// virtual machine, `nodes/N/monotonic-ahead` has the offset of its clock. From a record to a verdict (docs/inside/checking.md)
/// describes the checks.
///
/// The readers of other tools' files hand every field of a request that they do not use to `RequestFields`. Those that may matter stay
/// with the history as its `Doubts`, and `UnreadRequests` makes a verdict undecided if it may depend on one.
@NullMarked
package dev.ordeal.checker;

import org.jspecify.annotations.NullMarked;
