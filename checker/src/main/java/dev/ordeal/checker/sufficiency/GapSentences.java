package dev.ordeal.checker.sufficiency;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Obstacle;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.RequestedFault;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Puts a [Gap] into words: what is missing, and then the one option or line that supplies it.
final class GapSentences {
    /// With the word UNDECIDED before it, a sentence has at most 200 characters.
    static final int MAX_LENGTH = 200 - "UNDECIDED: ".length();

    private static final String HIDDEN_LOSS = ", so a lost write could be hidden";

    private static final Set<Mistake> REFUSED_CONDITIONS =
            EnumSet.of(
                    Mistake.CAS_IGNORES_VALUE,
                    Mistake.CAS_IGNORES_ABSENT,
                    Mistake.SECOND_DECLARATION,
                    Mistake.OVERDRAFT,
                    Mistake.LOCK_GRANTED_TWICE);

    private GapSentences() {}

    /// Describes a gap, with the advice that its circumstances call for. An overload of the machine is the first thing to change.
    static String describe(Gap gap, Circumstances circumstances) {
        Optional<String> unfinished =
                nameUnfinishedWork(gap).filter(work -> circumstances.isLoadCut());
        if (unfinished.isPresent()) {
            return blameEndOfLoad(unfinished.get(), circumstances.loadEnd());
        }
        Overload overload = circumstances.overload();
        return switch (gap) {
            case Gap.NoOperations() -> "there is no operation in the history";
            case Gap.LoadFailed(String problem) -> join(problem, "");
            case Gap.TooFewOperations(int completed, int minimum) ->
                    join(
                            describeShortfall(completed, minimum),
                            adviseOnFewOperations(circumstances));
            case Gap.KindNeverSucceeded kind -> describe(kind);
            case Gap.Unanswered(Obstacle obstacle) -> describe("", obstacle, overload);
            case Gap.FaultsMissed missed ->
                    describe(introduce(missed), missed.obstacle(), overload);
            case Gap.StrikesStoppedWorking(var fault, int duds, String probe) ->
                    join(
                            "%s stopped working: its last %s injections had no effect (%s)"
                                    .formatted(fault.name(), duds, probe),
                            "");
            case Gap.KindWithoutEffect(String kind, String counts) ->
                    join(
                            "%s was requested, but never took effect (%s)".formatted(kind, counts),
                            "");
            case Gap.UpgradeUnfinished() -> "the upgrade was not completed";
            case Gap.FinalReadsMissing(int keys) ->
                    keys == 0
                            ? "the run has no final reads" + HIDDEN_LOSS
                            : "the final reads of %s got no answer%s"
                                    .formatted(Plural.plain(keys, "key"), HIDDEN_LOSS);
            case Gap.RetiredKeysUnread(long read, long retired) ->
                    "only %s of %s retired keys were read back at the end, so it is unknown whether old data is still there"
                            .formatted(read, retired);
            case Gap.NoOpportunity lack -> describe(lack, circumstances);
        };
    }

    /// Names what the run lacks if the rest of its load could have supplied that; empty for other gaps.
    private static Optional<String> nameUnfinishedWork(Gap gap) {
        if (gap instanceof Gap.TooFewOperations(int completed, int minimum)) {
            return Optional.of(describeShortfall(completed, minimum));
        }
        if (gap instanceof Gap.FaultsMissed missed
                && missed.obstacle().cause() == Obstacle.Cause.NOT_FELT) {
            return Optional.of(joinNames(missed) + " never took effect");
        }
        if (gap instanceof Gap.NoOpportunity lack
                && lack.mistake().needsStrike()
                && (lack.reason() == Gap.NoOpportunity.Reason.PROBE_FAILED
                        || lack.reason() == Gap.NoOpportunity.Reason.FAULTS_TOO_SHORT)) {
            return Optional.of("not tested whether " + lack.mistake().words());
        }
        return Optional.empty();
    }

    private static String blameEndOfLoad(String problem, Circumstances.LoadEnd end) {
        return switch (end) {
            case ABORTED ->
                    join(problem + ", and the run was cut short", "run it again, to its end");
            case STOPPED -> join(problem + ", and the load was stopped early", "");
            case TOO_SLOW ->
                    join(
                            problem + ", and the faults took too long",
                            "a longer --start-timeout gives them more time");
            case COMPLETE -> join(problem, "");
        };
    }

    private static String describeShortfall(int completed, int minimum) {
        return "only %s operations completed, at least %s are needed".formatted(completed, minimum);
    }

    /// More operations do not help if they fail like the others.
    private static String adviseOnFewOperations(Circumstances circumstances) {
        if (circumstances.hasMostlyFailures()) {
            return "most operations failed, so read their errors in the report";
        }
        return circumstances.overload() == null
                ? "use a longer --time or a higher --rate"
                : "use a longer --time";
    }

    private static String joinNames(Gap.FaultsMissed missed) {
        return missed.faults().stream().map(RequestedFault::name).collect(joining(", "));
    }

    private static String introduce(Gap.FaultsMissed missed) {
        String names = joinNames(missed);
        boolean isOne = missed.faults().size() == 1;
        if (missed.obstacle().cause() == Obstacle.Cause.NOT_FELT) {
            return names + (isOne ? " was" : " were") + " requested, but never took effect: ";
        }
        return (isOne ? names + " was" : "the faults were") + " not observed: ";
    }

    private static String describe(Gap.KindNeverSucceeded kind) {
        String problem = "none of %s %s operations succeeded".formatted(kind.tried(), kind.f());
        if (kind.mayBeUnsupported()) {
            return join(
                    problem,
                    "if your system has no compare-and-set, add  lacks: [cas]  to its ordeal.yaml; in Java, leave cas out of the client");
        }
        return join(kind.firstError().isEmpty() ? problem : problem + ": " + kind.firstError(), "");
    }

    private static String describe(String prefix, Obstacle obstacle, @Nullable Overload overload) {
        boolean mayBeDueToLoad = obstacle.cause() != Obstacle.Cause.NOT_FELT;
        return join(
                prefix + obstacle.problem(),
                overload != null && mayBeDueToLoad ? overload.advice() : obstacle.advice());
    }

    private static String describe(Gap.NoOpportunity lack, Circumstances circumstances) {
        Overload overload = circumstances.overload();
        String untested = "not tested whether " + lack.mistake().words();
        return switch (lack.reason()) {
            case FAULTS_TOO_SHORT ->
                    join(untested + ", because the faults were too short", "leave out --pace");
            case NO_FAILOVER ->
                    join(
                            "%s, because there was no failover within %s s"
                                    .formatted(untested, Reach.FAILOVER_NANOS / 1_000_000_000L),
                            "for a fixed leader, add  failover: false; in Java, failover(false)");
            case NO_SERVICE ->
                    join(
                            untested
                                    + ", because the other nodes served no write while one was isolated",
                            overload == null ? "read their logs" : overload.advice());
            case LEAKY_CUTS ->
                    join(
                            untested + ", because the nodes seem to bypass the proxies",
                            "use --cluster netns or virtual");
            case PROBE_FAILED ->
                    join(
                            untested + explainProbe(lack.mistake()),
                            overload == null
                                    ? advise(lack.mistake(), circumstances)
                                    : overload.advice());
        };
    }

    private static String explainProbe(Mistake mistake) {
        if (mistake.needsStrike()) {
            return ", because no request that tests it was answered during its fault";
        }
        return REFUSED_CONDITIONS.contains(mistake)
                ? ", because the system refused no such request"
                : ", because the request that tests it got no answer";
    }

    private static String advise(Mistake mistake, Circumstances circumstances) {
        if (REFUSED_CONDITIONS.contains(mistake)) {
            return "if it did, list its answer under  refused:";
        }
        // The run has repeated the probe by itself, so a longer load cannot help.
        return mistake.needsStrike() && !circumstances.hasSlowAnswers()
                ? "read the nodes' logs"
                : "use a longer --timeout";
    }

    /// Joins a problem and its advice. If they are too long, the problem is cut, because it ends with a quoted error.
    private static String join(String problem, String advice) {
        String end = advice.isEmpty() ? "" : ": " + advice;
        int room = MAX_LENGTH - end.length();
        return (problem.length() <= room
                        ? problem
                        : problem.substring(0, room - 1).stripTrailing() + "…")
                + end;
    }
}
