package dev.ordeal.nemesis.system;

import dev.ordeal.checker.api.Internal;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A switch that restores one behaviour of an earlier release. The reader of plans turns these on for an old plan, so that it keeps
/// running as it did when it was made. A new plan has none.
///
/// Plans store the names of the constants. Never rename or remove one.
@Internal
public enum ReplaySetting {
    /// The first final read comes only after the whole pause of `settle`, instead of soon after healing.
    FINAL_READS_WAIT_FOR_SETTLE,

    /// The final read of a key asks any one node, instead of asking all nodes until they agree.
    FINAL_READS_ASK_ONE_NODE,

    /// After healing, the run does not wait for followers to apply what the leader has applied.
    HEALING_IGNORES_FOLLOWERS,

    /// Declared checks send only the reads that they require, and ignore a `Retry-After` header.
    CHECKS_SEND_ONLY_REQUIRED_READS,

    /// While work is missing, every declared check reads again, and the history keeps only the last round of reads.
    CHECKS_REPEAT_ALL_READS,

    /// If a check program does not say whether its violation may be late work, the wording of the violation decides.
    WORDING_DECIDES_LATENESS,

    /// The history has no `flow` event that only tells how far an interrupted flow got.
    HISTORY_OMITS_INTERRUPTED_FLOWS,

    /// A fault in real time waits only briefly for the cluster to answer, instead of waiting for a slow failover.
    FAULTS_WAIT_BRIEFLY,

    /// Triggers do not count datagrams as events.
    TRIGGERS_IGNORE_DATAGRAMS,

    /// All clients are regular ones, even if the plan gives some of them no operations.
    NO_SPARE_CLIENTS,

    /// A client whose node refuses its operations does not move to another node.
    CLIENTS_STAY_ON_THEIR_NODE,

    /// The run goes on although its clients cannot read the answers of the system.
    CLIENTS_TOLERATE_UNREADABLE_ANSWERS,

    /// Clients do not treat nodes as replicas when they are redirected, and do not follow a redirect to an address that a node
    /// advertises for itself.
    REDIRECTS_IGNORE_REPLICAS,

    /// The lines that nodes log do not tell who leads.
    NO_LEADER_FROM_LOGS,

    /// Every answer to the leader query that is neither a no nor the name of another node means that the node leads.
    UNCLEAR_LEADER_ANSWER_MEANS_YES,

    /// The version check never sends an operation twice to a key, and ends a path with a read only if that is the last operation.
    VERSION_CHECK_REPEATS_NOTHING,

    /// The version check uses no objects that were created before the deployment began.
    VERSION_CHECK_USES_ONLY_FRESH_KEYS,

    /// Tables are read with a plain `select *`: each partition counts as a table, hidden rows and columns go unnoticed, and row
    /// counts include ignored tables.
    TABLES_ARE_READ_PLAINLY,

    /// The run does not read its keys before its first operation to look for data from before it.
    KEYS_ARE_ASSUMED_EMPTY,

    /// A compare-and-set by version is sent only if its key has the expected value, and so never with an old version.
    CAS_SENDS_ONLY_CURRENT_VERSION;

    /// Finds a setting by its name in plans.
    public static Optional<ReplaySetting> named(String name) {
        return Stream.of(values()).filter(setting -> setting.toString().equals(name)).findFirst();
    }

    /// Its name in plans, such as `final-reads-ask-one-node`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
