package dev.ordeal.applicationchecks.declared;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.history.RunPhase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Late is not lost: work that a read misses is a violation only if the system had its whole time for it. Until then the finding is
/// [pending][#pending], which is undecided, and tells whoever runs the plan to wait longer.
///
/// @param readNanos when the reads began
/// @param patience how long after healing work may be late; zero: it may not
public record LateWork(History history, long readNanos, Duration patience) {
    private static final String PENDING =
            "this may only be late, and the run did not wait for it: ";

    /// The finding for some evidence, which is not empty.
    public Finding finding(
            String check, List<Evidence> evidence, Predicate<Evidence> isMissingWork) {
        List<Evidence> proven =
                isOverdue() ? evidence : evidence.stream().filter(isMissingWork.negate()).toList();
        if (proven.isEmpty()) {
            return pending(check, UndecidedReason.WORK_PENDING, evidence);
        }
        String sentence = proven.getFirst().sentence();
        if (!patience.isZero() && isMissingWork.test(proven.getFirst())) {
            sentence += " (after waiting " + inWords(patience) + ")";
        }
        List<Rule> rules =
                proven.stream()
                        .map(piece -> new Rule(Rule.Kind.DATA, piece.kind()))
                        .distinct()
                        .toList();
        return new Finding(check, new Verdict.Violated(sentence, proven), rules, Map.of());
    }

    boolean isOverdue() {
        return patience.isZero() || readNanos - quietSinceNanos() >= patience.toNanos();
    }

    /// The finding that asks for a longer wait.
    public static Finding pending(String check, UndecidedReason reason, List<Evidence> missing) {
        return Finding.undecided(
                check,
                reason,
                new Verdict.Undecided(PENDING + missing.getFirst().sentence(), missing));
    }

    /// The last operation before the final phase is one of those that found the system healed.
    private long quietSinceNanos() {
        long finalPhase = history.enteredNanos(RunPhase.FINAL);
        return IntStream.range(0, history.size())
                .filter(index -> !history.f(index).startsWith(DeclaredCheck.READ_PREFIX))
                .mapToLong(history::invokedNanos)
                .filter(nanos -> nanos < finalPhase)
                .reduce(history.enteredNanos(RunPhase.HEAL), Math::max);
    }

    /// What is missing, if waiting can help. Empty if nothing is missing, or if something else is violated: waiting might hide that.
    public static Optional<String> pending(List<Finding> findings) {
        if (!new Judgement(findings).violated().isEmpty()) {
            return Optional.empty();
        }
        return findings.stream()
                .filter(finding ->
                        finding.isUndecidedBecause(UndecidedReason.WORK_PENDING)
                                || finding.isUndecidedBecause(UndecidedReason.UNCLEAR_IF_LATE))
                .map(LateWork::awaited)
                .findFirst();
    }

    /// What a [pending][#pending] finding waits for.
    static String awaited(Finding finding) {
        return ((Verdict.Undecided) finding.verdict()).progress().getFirst().sentence();
    }

    /// Says how late work was.
    public static String note(Duration waited, Duration missedAfter, String missing) {
        return "waited %s after healing, because work was still missing after %s (%s)"
                .formatted(inWords(waited), inWords(missedAfter), missing);
    }

    /// Says why a run read again although nothing was missing.
    public static String noteOfLateRead(Duration waited) {
        return "read again %s after healing, because a duplicate may come late"
                .formatted(inWords(waited));
    }

    /// The event that keeps such a note in the history. It also separates two rounds of reads.
    public static NemesisEvent event(long timeNanos, String note) {
        return OwnEvent.WAITED.at(timeNanos, Map.of("sentence", note));
    }

    static List<Long> endsOfWaits(History history) {
        return waits(history).map(NemesisEvent::timeNanos).toList();
    }

    private static Stream<NemesisEvent.Own> waits(History history) {
        return OwnEvent.WAITED.streamIn(history);
    }

    /// The note about the last wait of a run.
    public static Optional<String> noteIn(History history) {
        return waits(history)
                .map(event -> Printable.line(String.valueOf(event.value().get("sentence"))))
                .reduce((earlier, later) -> later);
    }

    private static String inWords(Duration time) {
        return time.toMinutes() < 2 ? time.toSeconds() + " s" : time.toMinutes() + " min";
    }
}
