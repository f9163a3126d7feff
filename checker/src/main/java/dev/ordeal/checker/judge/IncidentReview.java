package dev.ordeal.checker.judge;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Reviews the findings of a run in the light of its [incidents][Incident]. A violation that an incident explains becomes undecided,
/// and any other violation stands. A run that an incident has ended is never valid.
///
/// | incident | explains |
/// |---|---|
/// | one that may crash nodes | whatever was observed after it began |
/// | a suspension of Ordeal, or a lost link between hosts | a lock that went wrong after it began, since its lease may have expired; missing progress, if it lasted beyond the load |
/// | a link that was interrupted for a few seconds | such a lock; missing progress, if such interruptions add up to 10 s after the load |
public final class IncidentReview {
    /// The figures of the assumptions that [Judgement][dev.ordeal.checker.Judgement] reads.
    public static final String INCIDENTS = "incidents";

    public static final String SLOWDOWN = "slowdown";

    private static final Set<String> LEASED_OPERATIONS = Set.of("acquire", "release");

    /// Interruptions that add up to this explain as much as a lost link, which has been silent for the same time.
    private static final long LONG_INTERRUPTION_NANOS = Duration.ofSeconds(10).toNanos();

    private final History history;
    private final List<Incident> incidents;

    public IncidentReview(History history) {
        this.history = history;
        this.incidents = Incident.allIn(history);
    }

    /// Returns the finding without the evidence that an incident explains.
    public Finding review(Finding finding) {
        if (!finding.isAboutAPromise()) {
            return noteEnvironment(finding);
        }
        if (incidents.isEmpty()
                || !(finding.verdict()
                        instanceof Verdict.Violated(String sentence, var evidence))) {
            return finding;
        }
        List<Evidence> unexplained =
                evidence.stream().filter(piece -> findCause(finding, piece).isEmpty()).toList();
        Optional<Incident> cause = findCause(finding, evidence.getFirst());
        if (unexplained.isEmpty()) {
            Incident incident = cause.orElseThrow();
            Excuse excuse = incident.kind().mayCrashNodes() ? Excuse.INCIDENT : Excuse.SUSPENSION;
            String why = "%s, %s: %s".formatted(incident.sentence(), excuse.words(), sentence);
            return new Finding(
                    finding.check(),
                    new Verdict.Undecided(why, evidence),
                    List.of(),
                    finding.details());
        }
        String headline = cause.isEmpty() ? sentence : unexplained.getFirst().sentence();
        return finding.with(new Verdict.Violated(headline, unexplained));
    }

    private Optional<Incident> findCause(Finding finding, Evidence evidence) {
        return incidents.stream()
                .filter(incident -> explains(incident, finding, evidence))
                .findFirst();
    }

    private boolean explains(Incident incident, Finding finding, Evidence evidence) {
        boolean isOfProgress = CheckRole.ofBuiltIn(finding.check()) == CheckRole.PROGRESS;
        boolean isLater = observedNanos(evidence) >= incident.fromNanos();
        if (incident.kind().mayCrashNodes()) {
            return isOfProgress || isLater;
        }
        boolean mayHaveLostLease =
                !isOfProgress
                        && isLater
                        && evidence.operations().stream()
                                .map(history::f)
                                .anyMatch(LEASED_OPERATIONS::contains);
        boolean mayHaveDelayedProgress =
                isOfProgress && incident.toNanos() >= history.enteredNanos(RunPhase.HEAL);
        return switch (incident.kind()) {
            case SUSPENDED, LINK_LOST -> mayHaveLostLease || mayHaveDelayedProgress;
            case LINK_INTERRUPTED ->
                    mayHaveLostLease
                            || (mayHaveDelayedProgress
                                    && sumInterruptedNanosAfterLoad() >= LONG_INTERRUPTION_NANOS);
            default -> false;
        };
    }

    /// Returns for how long any link was interrupted after the load. Interruptions that overlap count once.
    private long sumInterruptedNanosAfterLoad() {
        List<Incident> interruptions =
                incidents.stream()
                        .filter(incident -> incident.kind() == Incident.Kind.LINK_INTERRUPTED)
                        .sorted(Comparator.comparingLong(Incident::fromNanos))
                        .toList();
        long totalNanos = 0;
        long countedUntilNanos = history.enteredNanos(RunPhase.HEAL);
        for (Incident interruption : interruptions) {
            if (interruption.toNanos() > countedUntilNanos) {
                totalNanos +=
                        interruption.toNanos()
                                - Math.max(interruption.fromNanos(), countedUntilNanos);
                countedUntilNanos = interruption.toNanos();
            }
        }
        return totalNanos;
    }

    /// Returns the time from which the record shows the violation. Evidence without any time counts as the earliest, so that it stands.
    private long observedNanos(Evidence evidence) {
        long latest = Objects.requireNonNullElse(evidence.atNanos(), Long.MIN_VALUE);
        for (int operation : evidence.operations()) {
            boolean isOpen = history.outcome(operation) == Outcome.UNKNOWN;
            latest =
                    Math.max(
                            latest,
                            isOpen
                                    ? history.invokedNanos(operation)
                                    : history.returnedNanos(operation));
        }
        return latest;
    }

    /// Adds the incidents, and an overload that has slowed the run down, to the finding of the check `assumptions`.
    private Finding noteEnvironment(Finding assumptions) {
        Finding noted =
                findSlowdown()
                        .map(why ->
                                assumptions
                                        .withFigure(SLOWDOWN, why)
                                        .withBound(Bound.Kind.SLOW_MACHINE, why))
                        .orElse(assumptions);
        if (incidents.isEmpty()) {
            return noted;
        }
        List<String> sentences = incidents.stream().map(Incident::sentence).distinct().toList();
        noted =
                noted.withFigure(INCIDENTS, sentences)
                        .withBounds(sentences.stream().map(Bound.Kind.INCIDENT::saying).toList());
        Optional<Incident> fatal =
                incidents.stream().filter(incident -> incident.kind().endsRun()).findFirst();
        // A record without an end is undecided anyway, and says why.
        return fatal.isPresent() && history.hasEnded()
                ? noted.with(new Verdict.Undecided(fatal.get().sentence()))
                : noted;
    }

    private Optional<String> findSlowdown() {
        boolean wasSlow =
                history.nemesis(LoadEnded.class)
                        .anyMatch(
                                load -> load.missed() > 0 || load.reason().equals(LoadEnded.LATE));
        return Overload.in(history).filter(overload -> wasSlow).map(Overload::sentence);
    }
}
