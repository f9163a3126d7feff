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
import dev.ordeal.results.record.RelevantLogLines;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/// Adds to evidence the [lines of the nodes' logs that are about it][RelevantLogLines]. Simulated nodes log their messages, and show which
/// came last. It changes no verdict.
///
/// @param originNanos the beginning of the run, on the clock of the logs' times
record NodeLogs(RunDirectory directory, long originNanos, History history) {
    private static final int LINES = 3;
    private static final int MAX_LENGTH = 200;
    private static final int MAX_BYTES = 16 << 10;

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
                .filter(failed -> failed.hasEnded() && piece.sentence().contains(failed.sentence()))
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
                    && piece.sentence().contains(broken.sentence())) {
                return lastLines(broken.nodes(), 2 * LINES, broken.timeNanos());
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
        return visible.isEmpty()
                ? List.of()
                : lastLines(directory.nodeNames(), LINES, visible.getAsLong());
    }

    private List<NodeFact> lastLines(List<String> nodes, int most, long nanos) {
        List<NodeFact> lines = new ArrayList<>();
        for (String node : nodes) {
            Path log = directory.node(node).resolve("node.log");
            try {
                long length = length(log, originNanos + nanos + LATE_NANOS);
                lines(log, length, most).forEach(line -> lines.add(NodeFact.logLine(node, line)));
            } catch (IOException | NumberFormatException e) {
                // Old records have no such times, and a log is only an explanation.
            }
        }
        return lines;
    }

    /// How long the log was at this time.
    private static long length(Path log, long nanos) throws IOException {
        long length = 0;
        for (String line : Files.readAllLines(log.resolveSibling("node.log.times"))) {
            int space = line.indexOf(' ');
            if (Long.parseLong(line.substring(0, space)) > nanos) {
                break;
            }
            length = Long.parseLong(line.substring(space + 1));
        }
        return length;
    }

    private static List<String> lines(Path log, long length, int most) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(MAX_BYTES, Math.min(length, file.length()))];
            file.seek(Math.min(length, file.length()) - end.length);
            file.readFully(end);
            List<String> lines =
                    new String(end, StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.isBlank())
                            .map(line -> line.replace("\t", "    "))
                            .map(it ->
                                    it.length() > MAX_LENGTH
                                            ? it.substring(0, MAX_LENGTH) + "…"
                                            : it)
                            .toList();
            return lines.subList(Math.max(0, lines.size() - most), lines.size());
        }
    }
}
