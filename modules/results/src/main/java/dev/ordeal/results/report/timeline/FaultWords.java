package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.reach.StrikeRecord;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Says what a fault does, in words that need no knowledge of our names for faults.
public record FaultWords(Timeline.Strike strike, boolean isPast) {
    /// A shorter outage is just a restart.
    private static final long OUTAGE_NANOS = 1_000_000_000;

    private static final int MAX_NAMED = 3;

    private static final Map<StrikeEffects, String> KINDS_BY_EFFECTS =
            Map.of(
                    StrikeEffects.of(StrikeEffect.KILLS), "kill",
                    StrikeEffects.of(StrikeEffect.KILLS, StrikeEffect.LOSES_UNSYNCED_DATA), "power",
                    StrikeEffects.of(StrikeEffect.STOPS), "stop",
                    StrikeEffects.of(StrikeEffect.PAUSES), "pause",
                    StrikeEffects.of(StrikeEffect.CUTS_LINKS), "partition");

    /// `web was killed`
    static String past(Timeline.Strike strike) {
        return new FaultWords(strike, true).event();
    }

    /// `web is killed (with a restart 45.0 s later)`, to follow "if".
    public static String condition(Timeline.Strike strike) {
        FaultWords words = new FaultWords(strike, false);
        return words.event()
                + (words.isOutage()
                        ? " (with a restart " + Descriptions.span(strike.lastedNanos()) + " later)"
                        : "");
    }

    /// A sentence with a leading space; empty unless the restart took some time. A node that is told to stop may work on meanwhile.
    public static String outage(Timeline.Strike strike) {
        FaultWords words = new FaultWords(strike, true);
        return words.isOutage()
                ? " The restart came " + Descriptions.span(strike.lastedNanos()) + " later."
                : "";
    }

    /// A sentence with a leading space; empty unless a measurement has failed to show the fault's effect.
    public static String doubt(Timeline.Strike strike) {
        return Boolean.FALSE.equals(strike.effective())
                ? " Its effect could not be confirmed."
                : "";
    }

    private boolean isOutage() {
        return strike.takesDown()
                && strike.steps().size() <= 1
                && strike.heal() != Timeline.Heal.NOT_LIFTED
                && strike.lastedNanos() >= OUTAGE_NANOS;
    }

    /// `web started again`
    public static String end(Timeline.Strike strike) {
        if (strike.heal() == Timeline.Heal.NOT_LIFTED) {
            return "the record ended with the fault \"" + strike.name() + "\" in force";
        }
        if (strike.takesDown()) {
            return strike.where() + " started again";
        }
        return switch (new FaultWords(strike, true).findKind()) {
            case "pause" -> strike.where() + " went on";
            case "starve", "preempt" -> "the thread went on";
            case "hold" -> "the message was let through";
            case "partition" -> "the partition ended";
            case "upgrade" -> "the upgrade ended";
            case "outside" -> "the outside service worked again";
            default -> "the fault \"" + strike.name() + "\" ended";
        };
    }

    /// A fault of the leader may hit another node, if it waits for a moment or its plan fixes the node. Then it is named
    /// like the variant that hits any one node.
    ///
    /// @param recordsAims whether the history says which strikes hit the leader
    static FaultRef nameAsStruck(
            FaultRef planned, @Nullable StrikeRecord record, boolean recordsAims) {
        if (record == null
                || record.hitLeader()
                || (record.leader() == null && !recordsAims)
                || !planned.variant().matches("leader(-.*)?")) {
            return planned;
        }
        String variant =
                planned.variant().equals("leader")
                        ? "one"
                        : planned.variant().replace("leader-", "");
        return new FaultRef(
                planned.id(),
                planned.kind(),
                planned.fault()
                        .replace(
                                planned.kind() + " " + planned.variant(),
                                planned.kind() + " " + variant),
                variant,
                planned.trigger(),
                planned.isForProbe());
    }

    /// Returns the kind whose sentence fits the strike. A fault that does just what a built-in one does gets that one's sentence.
    private String findKind() {
        return strike.steps().size() == 1
                ? KINDS_BY_EFFECTS.getOrDefault(strike.effects(), strike.kind())
                : strike.kind();
    }

    private String event() {
        String where = strike.where();
        String nodesAre = where + (strike.nodes().size() > 1 ? are() : is());
        return switch (findKind()) {
            case "power" ->
                    where
                            + (isPast ? " lost" : " loses")
                            + " power"
                            + (variant().equals("silent")
                                    ? " without closing its connections"
                                    : "");
            case "kill" -> nodesAre + "killed";
            case "stop" -> nodesAre + "told to stop";
            case "upgrade" ->
                    "the upgrade (" + variant() + ") of " + where + (isPast ? " began" : " begins");
            case "pause" -> nodesAre + "paused" + lasting();
            case "hold" -> "a message of " + where + is() + "held back" + lasting();
            case "starve" -> "a thread of " + where + is() + "stalled" + lasting();
            case "preempt" ->
                    "a thread of " + where + is() + "preempted" + lasting() + describePlace();
            case "fail" -> "a disk call of " + where + is() + "refused with an I/O error";
            case "partition" ->
                    "the network"
                            + is()
                            + "partitioned"
                            + lasting()
                            + " ("
                            + where
                            + ")"
                            + (variant().equals("no-route") ? ", with \"no route to host\"" : "");
            case "clock" ->
                    byName()
                            + (isPast && strike.clock() != null
                                    ? ": " + strike.clock().sentence()
                                    : "");
            case "outside" -> ofOutside();
            case "tcp" -> ofConnections();
            case "network" ->
                    variant().equals("late")
                            ? "some messages%slate during the next %s (%s)"
                                    .formatted(
                                            are(), Descriptions.span(strike.lastedNanos()), where)
                            : byName();
            default -> byName();
        };
    }

    /// Returns where a thread was preempted and what ran meanwhile, as its probe has told.
    private String describePlace() {
        return isPast && Boolean.TRUE.equals(strike.effective())
                ? " (" + String.join("; ", strike.evidence()) + ")"
                : "";
    }

    private String ofOutside() {
        return switch (variant()) {
            case "lost" -> "responses of an outside service" + are() + "lost" + lasting();
            case "late" -> "responses of an outside service" + are() + "late" + lasting();
            default ->
                    "requests to an outside service%srefused with %s%s"
                            .formatted(are(), variant(), lasting());
        };
    }

    private String ofConnections() {
        String nodes =
                strike.nodes().isEmpty() || strike.nodes().size() > MAX_NAMED
                        ? ""
                        : " of " + strike.where();
        return switch (variant()) {
            case "split" -> "messages" + nodes + are() + "split into several TCP segments";
            case "small-buffers" -> "the socket buffers" + nodes + are() + "small" + lasting();
            case "break" -> "connections" + nodes + are() + "cut in the middle of messages";
            case "forget" -> "idle connections" + nodes + are() + "dropped without a reset";
            default -> byName();
        };
    }

    private String byName() {
        return "the fault \"%s\" %s,%s%s"
                .formatted(
                        strike.name(),
                        isPast ? "began" : "strikes",
                        lasting(),
                        strike.where().isEmpty() ? "" : " (" + strike.where() + ")");
    }

    /// Without the service or route at which it is aimed.
    private String variant() {
        return strike.variant().split(":", 2)[0];
    }

    private String lasting() {
        return " for " + Descriptions.span(strike.lastedNanos());
    }

    private String is() {
        return isPast ? " was " : " is ";
    }

    private String are() {
        return isPast ? " were " : " are ";
    }
}
