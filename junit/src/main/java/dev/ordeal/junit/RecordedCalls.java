package dev.ordeal.junit;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.judge.HistoryChecks;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.progress.Progress;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.JudgedRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The history of a test's own clients, and what the test has said about it. With faults it is judged as the record of a run, and
/// otherwise as `ordeal check` judges a file.
record RecordedCalls(History history, Set<String> testChecks, Reply reply) {

    /// Judges the history with all checks of the test, and writes the report page.
    ///
    /// @param cluster on which its faults have struck, if it has any
    JudgedRun judge(ClusterKind cluster, Path page) {
        HistoryAssert recorded =
                new HistoryAssert(history).answers(reply.answers().toArray(String[]::new));
        // The report shows the operations in the words of the first check.
        History shown = history;
        List<Check> checks = new ArrayList<>();
        for (String check : testChecks) {
            History inWords = recorded.inWordsOf(check);
            shown = checks.isEmpty() ? inWords : shown;
            checks.addAll(createChecks(check, inWords));
        }
        List<String> names = new ArrayList<>(checks.stream().map(Check::name).distinct().toList());
        if (reply.hasNodes()) {
            names.addFirst(NodeFailures.NAME);
        }
        if (!reply.hasFaults()) {
            return JudgedRun.history(shown, names, checks, page, HistoryAssert.USUAL_BOUNDS);
        }
        names.add(Progress.NAME);
        RecordState mustHaveEnd = new RecordState(true, List.of(), List.of(), List.of());
        return JudgedRun.runWithoutFolder(
                new RunRecord(shown, List.of(), names, expect(cluster), mustHaveEnd, checks),
                page,
                HistoryAssert.USUAL_BOUNDS);
    }

    /// Creates a check and those that come with it. They read the history in the words of their model.
    private List<Check> createChecks(String check, History inWords) {
        List<String> names = HistoryChecks.DEFAULT.select(check, history);
        RunRecord calls = new RunRecord(inWords, List.of(), names, Expectations.none());
        return names.stream()
                .map(name ->
                        Check.of(name, (run, bounds) -> new Judge().check(name, calls, bounds)))
                .toList();
    }

    private Expectations expect(ClusterKind cluster) {
        Stream<RequestedFault> faults =
                Goal.in(history).stream().flatMap(goal -> goal.faults().stream());
        return new Expectations(
                faults.map(RequestedFault::kind).distinct().toList(),
                JudgedRun.MINIMUM_OPERATIONS,
                /* originNanos= */ 0,
                cluster.healing().toNanos());
    }
}
