package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks an upgrade of an application without any rule of the user, by asking both versions what is correct. What was acknowledged must
/// still be there, queued jobs must finish, and a request that works on both versions must work in between, and on the
/// objects of the old version.
public final class VersionCheck {
    public static final String NAME = "compatible versions";

    /// The `f` of the operation that counts rows. Its result has a number for `rows/TABLE`, `rows/TABLE/COLUMN is not null` and
    /// `rows/TABLE/COLUMN = VALUE`.
    public static final String COUNT_ROWS = Operation.OF_CHECK + "versions/rows";

    /// Follows `rows/TABLE` in that result if row-level security may hide some of its rows.
    public static final String IS_HIDDEN = " is hidden";

    /// The number of batches on each version alone.
    public static final int REFERENCES = 3;

    private VersionCheck() {}

    /// Whether the batches so far say too little about the mixed state in which a history ends.
    public static boolean needsAnotherBatch(History soFar) {
        return new MixedRequests(new VersionHistory(soFar), new VersionFindings())
                .needsAnotherBatch();
    }

    /// Whether a request that works on the old version has failed in the last batch of a history.
    public static boolean lastBatchFails(History soFar) {
        return new FailingRequests(new VersionHistory(soFar), null, new VersionFindings())
                .lastBatchFails();
    }

    /// Whether the last reads of a history miss something, which may only be late.
    public static boolean missesData(History soFar) {
        VersionFindings findings = new VersionFindings();
        return compareData(new VersionHistory(soFar), null, findings) > 0 && findings.missesData;
    }

    /// The requests of each key of the warm-up that the old version did not complete, up to the one that failed. A clean start must
    /// stop at the same ones, so that it has the same batches.
    public static List<List<String>> refusedPaths(History history) {
        VersionHistory run = new VersionHistory(history);
        return run.of(Stage.WARM_UP).stream()
                .flatMap(batch -> batch.keys().stream())
                .map(run::changesOf)
                .filter(requests ->
                        !requests.isEmpty() && requests.getLast().outcome() != Outcome.OK)
                .map(requests -> requests.stream().map(Operation::f).toList())
                .distinct()
                .toList();
    }

    /// @return the number of fields and counts that were compared
    private static int compareData(
            VersionHistory run, @Nullable CleanStart cleanStart, VersionFindings findings) {
        int fields = new KeptData(run, cleanStart, findings).judge().size();
        return run.of(Stage.COUNTS).isEmpty()
                ? fields
                : fields + new KeptCounts(run, cleanStart, findings).judge(fields > 0).size();
    }

    /// Judges a history. If that needs a clean start, and there is none, it is undecided with [UndecidedReason#NEEDS_CLEAN_START].
    ///
    /// @param ofCleanStart the history of the same plan with the new version from the start; null if the record has none
    /// @param needsData false if the user's own checks look at the data
    public static Finding judge(
            History history, @Nullable History ofCleanStart, boolean needsData) {
        VersionHistory run = new VersionHistory(history);
        if (run.of(Stage.END).isEmpty()) {
            String why =
                    history.nemesis(NemesisEvent.FaultSkipped.class)
                            .map(NemesisEvent.FaultSkipped::reason)
                            .findFirst()
                            .orElse("the run ended early");
            return undecided(
                    UndecidedReason.OTHER, "the versions were not compared, because " + why);
        }
        CleanStart cleanStart = ofCleanStart == null ? null : new CleanStart(ofCleanStart, run);
        if (cleanStart != null && cleanStart.run.of(Stage.END).isEmpty()) {
            cleanStart = null;
        }
        VersionFindings findings = new VersionFindings();
        MixedRequests mixed = new MixedRequests(run, findings);
        Set<String> requests = mixed.judge();
        boolean usedOldObjects =
                run.hasOldObjects() && new FailingRequests(run, cleanStart, findings).judge();
        int fields = compareData(run, cleanStart, findings);
        Optional<Finding> notValid = violatedOrOpen(findings, ofCleanStart != null);
        if (notValid.isPresent()) {
            return notValid.get();
        }
        if (fields == 0) {
            findings.gaps.add(
                    "the data, which no read shows on both versions: add an operation with  at: end"
                            + (run.of(Stage.COUNTS).isEmpty()
                                    ? ", or use ordeal explore, which also counts rows and calls to stubs"
                                    : ", or  database"));
        }
        String gaps = notCompared(findings.gaps);
        int states = mixed.states().size();
        boolean usedOnlyFreshKeys = run.hasOldObjects() && !usedOldObjects && states == 0;
        if (requests.isEmpty() || (fields == 0 && (needsData || usedOnlyFreshKeys))) {
            return undecided(
                    run.of(Stage.COUNTS).isEmpty()
                            ? UndecidedReason.NOTHING_TO_CHECK
                            : UndecidedReason.OTHER,
                    gaps);
        }
        Compared compared = Compared.of(requests.size(), Unit.REQUEST);
        return new Finding(
                        NAME,
                        new Verdict.Valid(summary(requests.size(), states, usedOldObjects, fields)),
                        Map.of())
                .comparing(fields == 0 ? compared : compared.and(fields, Unit.FIELD))
                .withExcuses(findings.excuses)
                .withBounds(
                        findings.gaps.isEmpty()
                                ? List.of()
                                : List.of(new Bound(Bound.Kind.NOT_COMPARABLE, gaps)));
    }

    private static Optional<Finding> violatedOrOpen(
            VersionFindings findings, boolean hasTriedCleanStart) {
        List<Evidence> violations = findings.violations();
        if (!violations.isEmpty()) {
            return Optional.of(
                    new Finding(
                            NAME,
                            new Verdict.Violated(violations.getFirst().sentence(), violations),
                            violations.stream()
                                    .map(found -> new Rule(Rule.Kind.DATA, found.kind()))
                                    .distinct()
                                    .toList(),
                            Map.of()));
        }
        if (!findings.openQuestions.isEmpty()) {
            return Optional.of(
                    undecided(
                            hasTriedCleanStart
                                    ? UndecidedReason.OTHER
                                    : UndecidedReason.NEEDS_CLEAN_START,
                            "%s, and the run of the new version alone, which shows whether that is right, %s"
                                    .formatted(
                                            findings.openQuestions.iterator().next(),
                                            hasTriedCleanStart
                                                    ? "did not finish"
                                                    : "was not made")));
        }
        if (!findings.unreadable.isEmpty()) {
            return Optional.of(undecided(UndecidedReason.OTHER, notCompared(findings.unreadable)));
        }
        return findings.doubts.isEmpty()
                ? Optional.empty()
                : Optional.of(undecided(UndecidedReason.OTHER, String.join("; ", findings.doubts)));
    }

    private static Finding undecided(UndecidedReason reason, String why) {
        return Finding.undecided(NAME, reason, new Verdict.Undecided(why));
    }

    private static String summary(int requests, int states, boolean usedOldObjects, int fields) {
        List<String> places = new ArrayList<>();
        if (states > 0) {
            places.add("in " + Plural.plain(states, "mixed state"));
        }
        if (usedOldObjects) {
            places.add("on objects from before the deployment");
        }
        return "%s worked %s%s"
                .formatted(
                        Plural.plain(requests, "request"),
                        places.isEmpty() ? "on both versions" : String.join(" and ", places),
                        fields == 0
                                ? ""
                                : ", and %s ended as on each version alone"
                                        .formatted(Plural.plain(fields, "field")));
    }

    private static String notCompared(Set<String> gaps) {
        return NAME + " did not compare " + String.join("; nor ", gaps);
    }
}
