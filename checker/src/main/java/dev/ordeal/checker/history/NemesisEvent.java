package dev.ordeal.checker.history;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.failure.FailureSite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An event that is not an operation: an injected fault, a new leader, a new phase of the run. Its time is comparable to those of
/// operations. [NemesisCodec] reads and writes these events as lines of a history.
public sealed interface NemesisEvent {
    /// The time since the start of the run.
    long timeNanos();

    /// The planned fault that it is about; null: none.
    default @Nullable FaultRef fault() {
        return null;
    }

    /// Identifies the planned fault of an event.
    ///
    /// @param id its number in the plan; [#NO_ID] if the line has none
    /// @param kind of fault, such as `partition`
    /// @param fault its kind, variant and trigger in words, such as `partition leader`
    /// @param variant such as `leader` or `one:api`; empty in the histories of other tools
    /// @param trigger the event for which it waited, such as `after "fsync wal"`; empty if it came at a time, or the variant is unknown
    /// @param isForProbe whether the strike is not in the plan, and Ordeal added it to make an opportunity for a mistake
    record FaultRef(
            int id, String kind, String fault, String variant, String trigger, boolean isForProbe) {
        public static final int NO_ID = -1;

        /// A strike of the plan.
        public FaultRef(int id, String kind, String fault, String variant, String trigger) {
            this(id, kind, fault, variant, trigger, false);
        }

        /// The same strike, as one that Ordeal added for a probe.
        public FaultRef forProbe() {
            return new FaultRef(id, kind, fault, variant, trigger, true);
        }

        /// Equal exactly for events of the same strike; without a number, kinds are compared.
        public Object strike() {
            return id == NO_ID ? kind : id;
        }
    }

    /// One direction of a connection between two nodes.
    record Direction(String from, String to) {}

    /// A fault was injected and is in force.
    ///
    /// @param nodes the nodes that it hits by name
    /// @param cut directions that are blocked. The steps of a user's fault list none, and name the nodes that they cut off instead
    /// @param impaired directions that work badly
    record FaultInjected(
            long timeNanos,
            FaultRef fault,
            StrikeEffects effects,
            List<String> nodes,
            List<Direction> cut,
            List<Direction> impaired)
            implements NemesisEvent {
        public FaultInjected {
            nodes = List.copyOf(nodes);
            cut = List.copyOf(cut);
            impaired = List.copyOf(impaired);
        }
    }

    /// A fault in force was probed for its effect.
    record FaultProbed(long timeNanos, FaultRef fault, boolean effective, String evidence)
            implements NemesisEvent {}

    /// A fault was lifted, and the nodes that it had hit have returned.
    record FaultLifted(long timeNanos, FaultRef fault, List<String> nodes) implements NemesisEvent {
        public FaultLifted {
            nodes = List.copyOf(nodes);
        }
    }

    /// A lifted fault was probed, to see whether its effect has ended.
    record LiftProbed(long timeNanos, FaultRef fault, boolean over, String evidence)
            implements NemesisEvent {}

    /// A planned fault was not injected.
    record FaultSkipped(long timeNanos, FaultRef fault, String reason) implements NemesisEvent {
        public static final String LOAD_OVER = "the load was over";
    }

    /// The leader has changed; it is null if none was found.
    record LeaderSeen(long timeNanos, @Nullable String leader, long term) implements NemesisEvent {}

    record PhaseEntered(long timeNanos, RunPhase phase) implements NemesisEvent {}

    /// The load has ended.
    ///
    /// @param arrivals the number of operations that were due
    /// @param missed the operations that never began because no client was free
    /// @param reason for the end: [#ON_TIME], [#LATE], or another one
    record LoadEnded(
            long timeNanos,
            long plannedNanos,
            long lastedNanos,
            int arrivals,
            int missed,
            String reason)
            implements NemesisEvent {
        public static final String ON_TIME = "on time";

        /// The load lasted longer than planned, because faults were late.
        public static final String LATE = "faults were late";

        /// The load has waited for its required faults for as long as it may.
        public static final String TOO_SLOW = "the required faults took too long";

        /// A signal such as Ctrl-C ended the load.
        public static final String INTERRUPTED = "interrupted";

        /// A check beside the load saw a violation.
        public static final String VIOLATION_SEEN = "a violation was seen";

        public boolean wasInterrupted() {
            return reason.equals(INTERRUPTED);
        }

        public boolean isEarly() {
            return !reason.equals(ON_TIME) && !reason.equals(LATE) && !reason.equals(TOO_SLOW);
        }

        /// The note about it for readers of the verdict; empty if there is none.
        public String sentence() {
            List<String> parts = new ArrayList<>();
            if (!reason.equals(ON_TIME)) {
                // A load of episodes has no planned length.
                String stopped =
                        plannedNanos == lastedNanos
                                ? "the load was stopped after %.1f s (%3$s)"
                                : "the load was stopped after %.1f of %.1f s (%s)";
                String lasted =
                        isEarly() ? stopped : "the load lasted %.1f s instead of %.1f s: %s";
                double planned = plannedNanos / 1e9;
                parts.add(String.format(Locale.ROOT, lasted, lastedNanos / 1e9, planned, reason));
            }
            if (missed > 0) {
                parts.add(
                        "%s of %s operations were skipped: all clients were busy"
                                .formatted(missed, arrivals));
            }
            return String.join("; ", parts);
        }
    }

    /// An observer saw a broken rule of the algorithm inside the nodes.
    record RuleBroken(long timeNanos, String rule, String sentence, List<String> nodes)
            implements NemesisEvent {
        public RuleBroken {
            nodes = List.copyOf(nodes);
        }
    }

    /// A message with a planned delivery was sent; the sentence describes its delivery.
    record MessagePlanned(long timeNanos, String message, String sentence, List<String> nodes)
            implements NemesisEvent {
        public MessagePlanned {
            nodes = List.copyOf(nodes);
        }
    }

    /// A violation was seen during the load. This operation is the last one that shows it.
    record ViolationSeen(long timeNanos, int operation, String sentence) implements NemesisEvent {}

    /// The cluster failed, for example because a node does not start again, and the run ended early.
    record ClusterFailed(long timeNanos, String sentence) implements NemesisEvent {}

    /// A node ended, or wrote a failure to its log, and no fault of the run had caused that.
    ///
    /// @param exit how its process ended, such as `exit code 2`; empty if it still runs
    /// @param reason the line of its log that says why; empty if there is none
    /// @param log lines of its log around that line
    /// @param excuse why this is no finding; null: it is one
    /// @param isUnchecked whether this is no failure, but output that [could not be checked][#unchecked]
    /// @param site what failed, and where; null for a broken assertion, and in histories of earlier releases
    record NodeFailed(
            long timeNanos,
            String node,
            String exit,
            String reason,
            List<String> log,
            @Nullable Excuse excuse,
            boolean isUnchecked,
            @Nullable FailureSite site)
            implements NemesisEvent {
        private static final String ASSERTION = "broken assertion: ";
        private static final String NOT_DEPLOYED = "the deployment failed: ";

        public NodeFailed {
            log = List.copyOf(log);
        }

        /// A failure without an excuse.
        public NodeFailed(
                long timeNanos,
                String node,
                String exit,
                String reason,
                List<String> log,
                @Nullable FailureSite site) {
            this(timeNanos, node, exit, reason, log, null, /* isUnchecked= */ false, site);
        }

        /// An assertion in the program of a node does not hold.
        ///
        /// @param details what the program said about it; empty if nothing
        public static NodeFailed asserting(
                long timeNanos, String node, String assertion, String details) {
            List<String> log = details.isEmpty() ? List.of() : List.of(details);
            return new NodeFailed(timeNanos, node, "", ASSERTION + assertion, log, null);
        }

        /// Some output of a node could not be checked, or the cluster has weakened its test. That is no finding, but it may hide one.
        public static NodeFailed unchecked(long timeNanos, String node, String why) {
            return new NodeFailed(
                    timeNanos, node, "", why, List.of(), null, /* isUnchecked= */ true, null);
        }

        /// In an upgrade, a node does not start on the existing data, or a job fails.
        public static NodeFailed notDeployed(
                long timeNanos, String node, String service, String why) {
            return new NodeFailed(
                    timeNanos,
                    node,
                    "",
                    NOT_DEPLOYED + why,
                    List.of(),
                    new FailureSite(service, "failed deployment", "", ""));
        }

        public boolean isOfDeployment() {
            return reason.startsWith(NOT_DEPLOYED);
        }

        /// Whether it is a violation.
        public boolean isFinding() {
            return excuse == null && !isUnchecked;
        }

        public NodeFailed excusedBy(Excuse granted) {
            return new NodeFailed(timeNanos, node, exit, reason, log, granted, isUnchecked, site);
        }

        public NodeFailed withReason(String other) {
            return new NodeFailed(timeNanos, node, exit, other, log, excuse, isUnchecked, site);
        }

        public NodeFailed at(long nanos) {
            return new NodeFailed(nanos, node, exit, reason, log, excuse, isUnchecked, site);
        }

        /// Whether this is a normal exit of a container.
        public boolean isRoutine() {
            return excuse == Excuse.RESTART_POLICY || excuse == Excuse.ONE_SHOT;
        }

        public boolean hasEnded() {
            return !exit.isEmpty();
        }

        /// `n1 ended by itself: exit code 2, panic: …`.
        public String sentence() {
            if (isOfDeployment()) {
                return reason;
            }
            if (isUnchecked || (reason.startsWith(ASSERTION) && !hasEnded())) {
                return node + ": " + reason + (log.isEmpty() ? "" : " " + log.getFirst());
            }
            if (!hasEnded()) {
                return node + " wrote to its log: " + reason;
            }
            String silent = log.isEmpty() ? "" : ", and its log does not say why";
            return node + " ended by itself: " + exit + (reason.isEmpty() ? silent : ", " + reason);
        }
    }

    /// Something else that a run records about itself. [OwnEvent#at] creates it.
    record Own(long timeNanos, OwnEvent kind, Map<String, @Nullable Object> value)
            implements NemesisEvent {
        public Own {
            value = Collections.unmodifiableMap(value);
        }
    }

    /// An event of another tool's nemesis, such as Jepsen's. The caller must no longer change its details.
    record Foreign(long timeNanos, String f, Map<String, @Nullable Object> value)
            implements NemesisEvent {
        public Foreign {
            value = Collections.unmodifiableMap(value);
        }
    }
}
