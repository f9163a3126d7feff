package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.reach.Gap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// How many operations of a run were tried, and how many succeeded. The reads of the user's checks do not count.
final class OperationCounts {
    /// So many operations of a kind may all be lost to the faults of their episodes.
    private static final int FEW_IN_EPISODES = 5;

    private final RunRecord run;
    private final History history;
    private final int[] succeededByKind;
    private final int[] triedByKind;
    private int refused;

    private OperationCounts(RunRecord run) {
        this.run = run;
        history = run.history();
        succeededByKind = new int[history.names().size()];
        triedByKind = new int[history.names().size()];
        for (int i = 0; i < history.size(); i++) {
            if (history.f(i).startsWith(Operation.OF_CHECK)) {
                continue;
            }
            triedByKind[history.fId(i)]++;
            if (history.outcome(i) == Outcome.OK) {
                succeededByKind[history.fId(i)]++;
            } else if (history.outcome(i) == Outcome.FAILED) {
                refused++;
            }
        }
    }

    static OperationCounts of(RunRecord run) {
        return new OperationCounts(run);
    }

    int succeeded() {
        return IntStream.of(succeededByKind).sum();
    }

    int refused() {
        return refused;
    }

    /// Finds the kinds of operation that never succeeded, and whether there are too few operations.
    List<Gap> findGaps() {
        boolean hasEpisodes = !EpisodeRecord.allIn(history).isEmpty();
        int expected = run.expectations().minimumOperations();
        int minimum = hasEpisodes ? Math.min(1, expected) : expected;
        List<Gap> gaps = new ArrayList<>();
        for (int f = 0; minimum > 0 && f < triedByKind.length; f++) {
            if (triedByKind[f] > (hasEpisodes ? FEW_IN_EPISODES : 0) && succeededByKind[f] == 0) {
                gaps.add(
                        new Gap.KindNeverSucceeded(
                                String.valueOf(history.names().get(f)),
                                triedByKind[f],
                                mayLackCas(f),
                                findFirstResponse(f)));
            }
        }
        if (succeeded() + refused < minimum) {
            gaps.add(new Gap.TooFewOperations(succeeded() + refused, minimum));
        }
        return gaps;
    }

    /// Whether these are compare-and-sets of which none was even refused, while most other operations succeeded.
    private boolean mayLackCas(int f) {
        return "cas".equals(history.names().get(f))
                && run.nodes().isEmpty()
                && 2 * succeeded() > IntStream.of(triedByKind).sum() - triedByKind[f]
                && IntStream.range(0, history.size())
                        .noneMatch(i ->
                                history.fId(i) == f
                                        && OperationProgress.isAnswered(
                                                history, history.operation(i)));
    }

    /// What a server said to a described operation of this kind. Mostly its path or statement is wrong.
    private String findFirstResponse(int f) {
        return IntStream.range(0, history.size())
                .filter(i -> history.fId(i) == f)
                .mapToObj(i -> String.valueOf(history.error(i)))
                .filter(error -> error.matches("(HTTP \\d+|SQLSTATE)( .*)?"))
                .findFirst()
                .orElse("");
    }
}
