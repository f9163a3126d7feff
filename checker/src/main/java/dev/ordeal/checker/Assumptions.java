package dev.ordeal.checker;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Checks that a run tested anything: enough operations succeeded, also [during the load][LoadAnswers], and every requested kind of fault took effect.
final class Assumptions {
    static final String NAME = "assumptions";

    /// So many operations of a kind may all be lost to the faults of their episodes.
    private static final int FEW_IN_EPISODES = 5;

    private Assumptions() {}

    static Finding check(RunRecord run) {
        History history = run.history();
        Expectations expectations = run.expectations();
        int[] ok = new int[history.names().size()];
        int[] all = new int[history.names().size()];
        int succeeded = 0;
        int refused = 0;
        for (int i = 0; i < history.size(); i++) {
            if (history.f(i).startsWith(Operation.OF_CHECK)) {
                continue;
            }
            all[history.fId(i)]++;
            if (history.outcome(i) == Outcome.OK) {
                ok[history.fId(i)]++;
                succeeded++;
            } else if (history.outcome(i) == Outcome.FAILED) {
                refused++;
            }
        }
        int completed = succeeded + refused;
        FaultCounts faults = FaultCounts.of(history);
        List<String> broken = new ArrayList<>();
        // Each episode says whether its own fault came, and one with a few requests is a test.
        List<EpisodeRecord> episodes = EpisodeRecord.allIn(history);
        boolean hasStruckEpisode = episodes.stream().anyMatch(EpisodeRecord::reached);
        for (String kind : expectations.faults()) {
            // Without operations, nothing else matters.
            if (history.size() > 0 && !faults.isEffective(kind) && !hasStruckEpisode) {
                String why = faults.sentence(kind);
                broken.add("%s was requested, but never took effect (%s)".formatted(kind, why));
            }
        }
        int minimum =
                episodes.isEmpty()
                        ? expectations.minimumOperations()
                        : Math.min(1, expectations.minimumOperations());
        if (history.size() == 0) {
            broken.add("there is no operation in the history");
        } else if (completed < minimum) {
            broken.add(
                    "only %s operations completed, at least %s are needed: run longer or with a higher rate"
                            .formatted(completed, minimum));
        }
        for (int f = 0; minimum > 0 && f < all.length; f++) {
            if (all[f] > (episodes.isEmpty() ? 0 : FEW_IN_EPISODES) && ok[f] == 0) {
                Object name = history.names().get(f);
                boolean optional = "cas".equals(name);
                String lacking =
                        " (if your system has no compare-and-set, add  lacks: [cas]  to its ordeal.yaml)";
                String none = "none of %s %s operations succeeded".formatted(all[f], name);
                broken.add(optional ? none + lacking : none + firstAnswer(history, f));
            }
        }
        // The simulator checks each step inside the nodes, also while they answer nobody.
        if (broken.isEmpty() && !run.checks().contains(Invariants.NAME)) {
            new LoadAnswers(history, checksOnlyProgress(run)).shortcoming().ifPresent(broken::add);
        }
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("operations", history.size());
        details.put("completed", completed);
        details.put("succeeded", succeeded);
        details.put("refused", refused);
        details.put("planned", faults.planned());
        details.put("strikes", faults.struck());
        details.put("effective", faults.effective());
        Optional<LoadEnded> load = history.nemesis(LoadEnded.class).findFirst();
        load.ifPresent(it -> {
            details.put("arrivals", it.arrivals());
            details.put("missedArrivals", it.missed());
            details.put("stoppedEarly", it.isEarly());
        });
        if (!history.notes().isEmpty()) {
            details.put("notes", history.notes());
        }
        String tested =
                Descriptions.many(succeeded, "operation") + " succeeded, " + refused + " refused";
        if (!expectations.faults().isEmpty()) {
            tested +=
                    ", %s of %s planned strikes were effective"
                            .formatted(faults.effective(), faults.planned());
        }
        String ended = load.map(LoadEnded::sentence).orElse("");
        tested += ended.isEmpty() ? "" : "; " + ended;
        String why = String.join("; ", broken);
        Verdict verdict =
                broken.isEmpty()
                        ? new Verdict.Valid("the run tested something: " + tested)
                        : new Verdict.Undecided(
                                "the run proves nothing: %s (%s)".formatted(why, tested));
        return new Finding(NAME, verdict, details);
    }

    private static boolean checksOnlyProgress(RunRecord run) {
        return run.ownChecks().isEmpty()
                && run.checks().contains(OperationProgress.NAME)
                && Set.of(OperationProgress.NAME, NodeFailures.NAME).containsAll(run.checks());
    }

    /// What a server said to a described operation of this kind: mostly its path or statement is wrong.
    private static String firstAnswer(History history, int f) {
        return IntStream.range(0, history.size())
                .filter(i -> history.fId(i) == f)
                .mapToObj(i -> String.valueOf(history.error(i)))
                .filter(error -> error.matches("(HTTP \\d+|SQLSTATE)( .*)?"))
                .findFirst()
                .map(error -> ": " + error)
                .orElse("");
    }
}
