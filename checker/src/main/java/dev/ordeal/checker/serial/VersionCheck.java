package dev.ordeal.checker.serial;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.api.Internal;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.serial.VersionBatch.Stage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks an upgrade of an application without any rule of the user, by asking both versions what is correct. What was acknowledged must
/// still be there, queued jobs must finish, and a request that works on both versions must work in between.
@Internal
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
        return new MixedRequests(new VersionHistory(soFar)).needsAnotherBatch();
    }

    /// Whether the last reads of a history miss something, which may only be late.
    public static boolean missesData(History soFar) {
        VersionHistory run = new VersionHistory(soFar);
        return compareData(run) > 0 && !run.violations.isEmpty();
    }

    /// @return the number of fields and counts that were compared
    private static int compareData(VersionHistory run) {
        return new KeptData(run).judge().size() + new KeptCounts(run).judge().size();
    }

    /// Judges a history.
    ///
    /// @param needsData false if the user's own checks look at the data
    public static Finding judge(History history, boolean needsData) {
        VersionHistory run = new VersionHistory(history);
        if (run.of(Stage.END).isEmpty()) {
            String why =
                    history.nemesis(NemesisEvent.FaultSkipped.class)
                            .map(NemesisEvent.FaultSkipped::reason)
                            .findFirst()
                            .orElse("the run ended early");
            return new Finding(
                    NAME,
                    new Verdict.Undecided("the versions were not compared, because " + why),
                    Map.of());
        }
        MixedRequests mixed = new MixedRequests(run);
        Set<String> requests = mixed.judge();
        int fields = compareData(run);
        if (!run.violations.isEmpty()) {
            return new Finding(
                    NAME,
                    new Verdict.Violated(run.violations.getFirst().sentence(), run.violations),
                    run.violations.stream()
                            .map(found -> new Rule(Rule.Kind.DATA, found.kind()))
                            .distinct()
                            .toList(),
                    Map.of());
        }
        if (!run.unreadable.isEmpty()) {
            return Finding.undecided(
                    NAME,
                    UndecidedReason.OTHER,
                    new Verdict.Undecided(notCompared(run.unreadable)));
        }
        if (fields == 0) {
            run.gaps.add(
                    "the data, which no read shows on both versions: add an operation with  at: end"
                            + (run.of(Stage.COUNTS).isEmpty()
                                    ? ", or use ordeal explore, which also counts rows and calls to stubs"
                                    : ", or  database"));
        }
        String gaps = notCompared(run.gaps);
        if (requests.isEmpty() || (fields == 0 && needsData)) {
            return Finding.undecided(
                    NAME,
                    run.of(Stage.COUNTS).isEmpty()
                            ? UndecidedReason.NOTHING_TO_CHECK
                            : UndecidedReason.OTHER,
                    new Verdict.Undecided(gaps));
        }
        Compared compared = Compared.of(requests.size(), Unit.REQUEST);
        return new Finding(
                        NAME,
                        new Verdict.Valid(
                                "%s worked in %s, and %s ended as on each version alone"
                                        .formatted(
                                                Plural.plain(requests.size(), "request"),
                                                Plural.plain(mixed.states().size(), "mixed state"),
                                                Plural.plain(fields, "field"))),
                        Map.of())
                .comparing(fields == 0 ? compared : compared.and(fields, Unit.FIELD))
                .withWarnings(run.gaps.isEmpty() ? List.of() : List.of(gaps));
    }

    private static String notCompared(Set<String> gaps) {
        return NAME + " did not compare " + String.join("; nor ", gaps);
    }
}
