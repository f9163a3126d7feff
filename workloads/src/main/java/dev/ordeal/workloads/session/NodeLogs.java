package dev.ordeal.workloads.session;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RecordedMessages;
import dev.ordeal.results.record.RelevantLogLines;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Adds to evidence the [lines of the nodes' logs that are about it][RelevantLogLines]. Simulated nodes log their messages, and show which
/// came last. It changes no verdict.
///
/// @param originNanos the beginning of the run, on the clock of the logs' times
record NodeLogs(RunDirectory directory, long originNanos, History history) {
    private static final int LINES = 3;
    private static final Pattern SECONDS = Pattern.compile("(\\d+\\.\\d+) s ");

    /// Of each simulated node, so many lines around the violation are read.
    private static final int LINES_READ = 100;

    /// An older message does not belong to the violation.
    private static final long RECENT_NANOS = 500_000_000L;

    /// Further pieces of evidence of a check are left as they are.
    private static final int MAX_EVIDENCE = 5;

    /// So many lines of a log are searched for the start that failed.
    private static final int LINES_SINCE_START = 200;

    /// A line is noticed this long after it was written.
    private static final long LATE_NANOS = 100_000_000L;

    Judgement explain(Judgement judgement) {
        return new Judgement(judgement.findings().stream().map(this::explain).toList());
    }

    private Finding explain(Finding finding) {
        if (!(finding.verdict() instanceof Verdict.Violated(String sentence, var evidence))) {
            return finding;
        }
        List<Evidence> explained = new ArrayList<>();
        for (Evidence piece : evidence) {
            explained.add(
                    explained.size() < MAX_EVIDENCE ? piece.withNodeFacts(facts(piece)) : piece);
        }
        Verdict.Violated violated = new Verdict.Violated(sentence, explained);
        return new Finding(finding.check(), violated, finding.rules(), finding.details());
    }

    private List<NodeFact> facts(Evidence piece) {
        if (piece.nodeFacts().isEmpty()) {
            return linesAbout(piece);
        }
        List<NodeFact> facts = new ArrayList<>();
        history.nemesis(NodeFailed.class)
                .filter(failed ->
                        failed.hasEnded() && Objects.equals(piece.atNanos(), failed.timeNanos()))
                .findFirst()
                .flatMap(this::lossOfPowerBefore)
                .ifPresent(facts::add);
        facts.addAll(piece.nodeFacts());
        return facts;
    }

    /// What a loss of power took from a node just before the start that failed. The evidence quotes only the log since that start.
    private Optional<NodeFact> lossOfPowerBefore(NodeFailed failed) {
        List<RecordedLogs.Line> lines =
                new RecordedLogs(directory, originNanos)
                                .nearest(
                                        new TreeSet<>(List.of(failed.timeNanos())),
                                        LINES_SINCE_START)
                                .lines()
                                .stream()
                                .filter(line -> line.node().equals(failed.node()))
                                .filter(line -> line.atNanos() <= failed.timeNanos() + LATE_NANOS)
                                .toList();
        List<String> texts = lines.stream().map(line -> line.text().replace("\t", "    ")).toList();
        int start = failed.log().isEmpty() ? -1 : texts.lastIndexOf(failed.log().getFirst());
        return start > 0 && lines.get(start - 1).powerLoss() != null
                ? Optional.of(NodeFact.logLine(failed.node(), texts.get(start - 1)))
                : Optional.empty();
    }

    /// The last lines of the nodes that an observer's finding names, otherwise those about the operations.
    private List<NodeFact> linesAbout(Evidence piece) {
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.RuleBroken broken
                    && piece.rule().equals(broken.rule())
                    && Objects.equals(piece.atNanos(), broken.timeNanos())) {
                return lastLines(broken.nodes(), 2 * LINES, broken.timeNanos(), text -> true);
            }
        }
        RunFacts facts = directory.facts();
        if (!facts.cluster().equals(ClusterKind.SIM.toString())) {
            return RelevantLogLines.of(
                            new RecordedLogs(directory, originNanos),
                            history,
                            piece.operations(),
                            facts.isInVirtualTime() ? 0 : LATE_NANOS,
                            !facts.isOfApplication(directory.nodeNames()))
                    .stream()
                    .map(line -> NodeFact.logLine(line.node(), line.text().replace("\t", "    ")))
                    .toList();
        }
        OptionalLong visible = piece.operations().stream().mapToLong(history::lastNanos).max();
        List<String> nodes =
                piece.operations().stream()
                        .sorted(Comparator.reverseOrder())
                        .map(history::node)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
        // The other lines explain the first broken rule, which is another violation.
        return visible.isEmpty()
                ? List.of()
                : lastLines(
                        nodes, LINES, visible.getAsLong(), RecordedMessages::isSimulatedMessage);
    }

    /// Of each node, the last lines shortly before a moment.
    private List<NodeFact> lastLines(
            List<String> nodes, int most, long nanos, Predicate<String> isWanted) {
        List<RecordedLogs.Line> recent =
                new RecordedLogs(directory, originNanos)
                        .nearest(new TreeSet<>(List.of(nanos)), LINES_READ).lines().stream()
                                .filter(line ->
                                        line.atNanos() <= nanos
                                                && line.atNanos() >= nanos - RECENT_NANOS)
                                .filter(line -> isWanted.test(line.text()))
                                .toList();
        Set<RecordedLogs.Line> chosen =
                nodes.stream()
                        .flatMap(node ->
                                recent.reversed().stream()
                                        .filter(line -> line.node().equals(node))
                                        .limit(most))
                        .collect(Collectors.toSet());
        return recent.stream()
                .filter(chosen::contains)
                .sorted(Comparator.comparingDouble(NodeLogs::statedSeconds))
                .map(line -> NodeFact.logLine(line.node(), line.text()))
                .toList();
    }

    /// An observer adds what it remembers at the end of the log, each line with its original time.
    private static double statedSeconds(RecordedLogs.Line line) {
        Matcher time = SECONDS.matcher(line.text());
        return time.lookingAt() ? Double.parseDouble(time.group(1)) : line.atNanos() / 1e9;
    }
}
