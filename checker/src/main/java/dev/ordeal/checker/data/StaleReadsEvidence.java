package dev.ordeal.checker.data;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.diagnosis.Diagnosis;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.lag.LaggingReads;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Describes the violations that [StaleReadsCheck] finds.
record StaleReadsEvidence(History history, LaggingReads lagging, FinalAnswers answers) {
    private static final String NO_CONVERGENCE = "no convergence";
    private static final int MAX_NAMED = 8;

    /// For operations that no order explains, however much the reads lag.
    Evidence ofCore(int[] core) {
        List<Integer> operations = Arrays.stream(core).sorted().boxed().toList();
        String sentence = "even if reads lag, no order of the writes explains " + named(operations);
        // The usual diagnoses compare the time of a read with those of other operations.
        return evidence(
                core.length > 1 && Arrays.stream(core).anyMatch(lagging::isRead)
                        ? new Diagnosis("impossible read", sentence)
                        : Diagnosis.of(history, core, sentence),
                operations);
    }

    /// For a key whose nodes ended with different values.
    Evidence ofDifference(int key) {
        List<Integer> reads = answers.reads(key);
        Optional<Integer> change = answers.lastChange(key);
        String since =
                change.map(last ->
                                ", %s after the last acknowledged change, %s"
                                        .formatted(gap(last, reads), named(List.of(last))))
                        .orElse("");
        return evidence(
                new Diagnosis(NO_CONVERGENCE, "at the end " + values(reads, " read ") + since),
                Stream.concat(change.stream(), reads.stream()).toList());
    }

    /// For a key whose nodes ended with the same outdated value. It is only lost if no silent node may still have it.
    Evidence ofLoss(int key, int[] core) {
        List<Integer> reads = answers.reads(key);
        List<Integer> earlier =
                IntStream.of(core)
                        .boxed()
                        .filter(operation -> !reads.contains(operation))
                        .sorted(Comparator.comparingInt(history::returnRank))
                        .toList();
        int finalValue = history.resultId(reads.getFirst());
        String since =
                earlier.reversed().stream()
                        .filter(operation -> !lagging.leavesOrReads(operation, finalValue))
                        .filter(operation -> history.returnRank(operation) != History.NEVER)
                        .findFirst()
                        .map(newer ->
                                ", %s after %s".formatted(gap(newer, reads), named(List.of(newer))))
                        .orElse(", which cannot be the latest value");
        return evidence(
                new Diagnosis(
                        answers.silentNodes(key).isEmpty() ? "lost write" : NO_CONVERGENCE,
                        "at the end " + values(reads, " still read ") + since),
                Stream.concat(earlier.stream(), reads.stream()).toList());
    }

    /// `n1, n2 read 5 and n3 read 4`.
    String values(List<Integer> reads, String verb) {
        Map<Integer, List<String>> readers = new LinkedHashMap<>();
        for (int read : reads) {
            readers.computeIfAbsent(history.resultId(read), first -> new ArrayList<>())
                    .add(answers.rounds.reader(read));
        }
        return readers.entrySet().stream()
                .map(value ->
                        String.join(", ", value.getValue())
                                + verb
                                + Descriptions.value(history.values().get(value.getKey())))
                .collect(Collectors.joining(" and "));
    }

    private String gap(int earlier, List<Integer> reads) {
        long began = reads.stream().mapToLong(history::invokedNanos).min().orElseThrow();
        return Descriptions.span(history, Math.max(0, began - history.returnedNanos(earlier)));
    }

    private String named(List<Integer> operations) {
        return Descriptions.firstOf(
                operations.stream().map(i -> Descriptions.operation(history, i)).toList(),
                MAX_NAMED,
                "; ");
    }

    private Evidence evidence(Diagnosis diagnosis, List<Integer> operations) {
        return new Evidence(
                diagnosis.kind(),
                diagnosis.sentence(history.key(operations.getFirst())),
                operations.stream().sorted().toList());
    }
}
