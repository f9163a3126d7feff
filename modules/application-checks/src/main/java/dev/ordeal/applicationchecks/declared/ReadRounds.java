package dev.ordeal.applicationchecks.declared;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges all rounds in which a check has read. Any round can show what is wrong. What is missing is decided by the last round if the
/// check waits, and by the first one if it does not.
final class ReadRounds {
    private final DeclaredCheck check;
    private final History history;
    private final EarlierResult earlier;

    /// At least one, in the order of their times.
    private final List<Inspection> rounds = new ArrayList<>();

    ReadRounds(DeclaredCheck check, History history, EarlierResult earlier) {
        this.check = check;
        this.history = history;
        this.earlier = earlier;
        List<Long> waits = LateWork.endsOfWaits(history);
        Map<Long, List<Operation>> readsByRound =
                Inspection.named(history, DeclaredCheck.READ_PREFIX + check.name()).stream()
                        .collect(
                                Collectors.groupingBy(
                                        read ->
                                                waits.stream()
                                                        .filter(end -> end < read.invokedNanos())
                                                        .count(),
                                        TreeMap::new,
                                        Collectors.toList()));
        if (readsByRound.isEmpty()) {
            readsByRound.put(0L, List.of());
        }
        for (List<Operation> reads : readsByRound.values()) {
            rounds.add(Inspection.of(check, history, reads, List.copyOf(rounds), earlier));
        }
    }

    /// @param patience how long after healing work may be late, if the check waits
    Finding finding(Duration patience) {
        List<Evidence> missing = missing();
        List<Evidence> evidence =
                Stream.concat(firstOf(round -> round.wrong).stream(), missing.stream()).toList();
        LateWork late =
                new LateWork(
                        history,
                        rounds.getLast().firstReadNanos,
                        check.waits() ? patience : Duration.ZERO);
        if (!evidence.isEmpty()) {
            return late.finding(check.name(), evidence, missing::contains);
        }
        List<Evidence> unclear = deciding().map(round -> round.unclear).orElse(List.of());
        if (unclear.isEmpty() || !doubts().isEmpty()) {
            return withoutEvidence();
        }
        return late.isOverdue()
                ? new Finding(
                        check.name(),
                        new Verdict.Undecided(unclear.getFirst().sentence(), unclear),
                        Map.of())
                : LateWork.pending(check.name(), UndecidedReason.WORK_PENDING, unclear);
    }

    List<String> comparisons() {
        return rounds.getLast().comparisons.stream().map(Supplier::get).toList();
    }

    /// The round that decides what is missing; empty if a read of an earlier run did.
    private Optional<Inspection> deciding() {
        return check.waits()
                ? Optional.of(rounds.getLast())
                : Optional.of(rounds.getFirst()).filter(first -> !earlier.hasPassed());
    }

    private List<Evidence> missing() {
        if (!check.waits() && check.promise() instanceof NoRows) {
            return firstOf(round -> round.missing); // Its rows cannot come from expiry.
        }
        return deciding().map(round -> round.missing).orElse(List.of());
    }

    /// The last round may have missed a duplicate, even if it decides nothing else.
    private List<String> doubts() {
        return deciding()
                .map(round -> round.doubts)
                .filter(doubts -> !doubts.isEmpty())
                .orElse(rounds.getLast().unread);
    }

    private <T> List<T> firstOf(Function<Inspection, List<T>> found) {
        return rounds.stream()
                .map(found)
                .filter(list -> !list.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Finding withoutEvidence() {
        String name = check.name();
        if (!doubts().isEmpty()) {
            return new Finding(
                    name, new Verdict.Undecided(name + ": " + doubts().getFirst()), Map.of());
        }
        Optional<Inspection> tested =
                (check.waits() ? rounds.reversed() : rounds)
                        .stream().filter(round -> round.whyEmpty == null).findFirst();
        if (tested.isEmpty() && !earlier.hasPassed()) {
            return Finding.undecided(
                    name,
                    UndecidedReason.NOTHING_TO_CHECK,
                    new Verdict.Undecided(
                            name + " had nothing to check: " + rounds.getLast().whyEmpty));
        }
        Verdict valid = new Verdict.Valid(tested.orElse(rounds.getLast()).valid);
        Finding finding = reviewWaiting(new Finding(name, valid, Map.of()));
        // Otherwise an earlier run of the same plan has made the comparison.
        return tested.map(round -> finding.comparing(round.compared())).orElse(finding);
    }

    /// Limits the finding of a check without `wait` that passed only after waiting. What was missing and has appeared was late work.
    /// But nothing tells whether a row that has disappeared was unfinished work, or a violation whose evidence has expired.
    private Finding reviewWaiting(Finding finding) {
        List<Evidence> excused = firstOf(round -> round.missing);
        if (!check.waits() || check.statesWait() || excused.isEmpty()) {
            String doubt = earlier.suspicion();
            return doubt == null ? finding.withBounds(earlier.bounds()) : finding.withDoubt(doubt);
        }
        String sentence =
                "a check passed only after waiting. At first, %s. Add  wait: true  to it if that is unfinished work, or  wait: false  if it must never happen"
                        .formatted(excused.getFirst().sentence());
        return check.promise() instanceof NoRows
                ? finding.withDoubt(sentence)
                : finding.withBound(Bound.Kind.LATE_WORK, sentence);
    }
}
