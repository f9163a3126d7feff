package dev.ordeal.cli.night;

import dev.ordeal.checker.Bound;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.Failure;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// What a night has done so far. It is saved every few seconds and after each violation, so that an interrupted night can go on.
/// It is also published whenever its bugs change, so that a night which is never resumed loses none.
final class Ledger {
    private static final long SAVE_NANOS = 2_000_000_000L;
    private static final long PUBLISH_NANOS = 60_000_000_000L;

    private final Cancellation stop;
    private final Consumer<Progress> publisher;
    private final Progress begun;
    private final Violations violations;
    private final Path results;

    private final Map<String, Night.Campaign> counts = new LinkedHashMap<>();
    private final Map<String, Long> finishedRuns;
    private final Set<String> ended;
    private final Set<String> warnings;
    private final Set<Bound> bounds;
    private final Set<String> notes;

    private long savedNanos = System.nanoTime();
    private long savedSightings;
    private Progress saved;
    private long publishedNanos = System.nanoTime();
    private List<?> publishedEvidence = List.of();
    private boolean isClosed;

    /// Whether the last save has failed.
    private boolean isUnwritable;

    Ledger(
            Progress begun,
            Violations violations,
            Path results,
            Cancellation stop,
            Consumer<Progress> publisher) {
        this.stop = stop;
        this.publisher = publisher;
        this.saved = begun;
        this.begun = begun;
        this.violations = violations;
        this.results = results;
        this.finishedRuns = new HashMap<>(begun.done());
        this.ended = new LinkedHashSet<>(begun.ended());
        this.warnings = new CopyOnWriteArraySet<>(begun.night().warnings());
        this.bounds = new CopyOnWriteArraySet<>(begun.night().bounds());
        this.notes = new CopyOnWriteArraySet<>(begun.night().notes());
        begun.night().campaigns().forEach(campaign -> counts.put(campaign.name(), campaign));
    }

    /// What was last saved of a campaign; empty if it has not begun.
    Optional<Night.Campaign> counts(Campaign campaign) {
        return Optional.ofNullable(counts.get(campaign.name()));
    }

    TestedLog tested(Campaign campaign) {
        return new TestedLog(
                counts(campaign).map(Night.Campaign::tested).orElse(Night.Tested.UNKNOWN), results);
    }

    long finishedRuns(Campaign campaign) {
        return finishedRuns.getOrDefault(campaign.name(), 0L);
    }

    void finishRun(Campaign campaign) {
        finishedRuns.merge(campaign.name(), 1L, Long::sum);
    }

    boolean hasEnded(Campaign campaign) {
        return ended.contains(campaign.name());
    }

    Map<String, Double> secondsOfEnded() {
        return counts.values().stream()
                .filter(campaign -> ended.contains(campaign.name()))
                .collect(Collectors.toMap(Night.Campaign::name, Night.Campaign::seconds));
    }

    void begin(Night.Campaign initialCounts) {
        publishedNanos = System.nanoTime() - PUBLISH_NANOS;
        save(initialCounts);
    }

    void end(Night.Campaign finalCounts) {
        ended.add(finalCounts.name());
        save(finalCounts);
    }

    /// Says why something got no verdict. Any thread may call it.
    void warn(String warning) {
        warnings.add(Secrets.KNOWN.masked(warning));
    }

    /// Any thread may call it.
    void addBound(Bound bound) {
        bounds.add(new Bound(bound.kind(), Secrets.KNOWN.masked(bound.sentence())));
    }

    /// Any thread may call it.
    void note(String note) {
        notes.add(Secrets.KNOWN.masked(note));
    }

    boolean isSaveDue() {
        return violations.sightings() > savedSightings
                || System.nanoTime() - savedNanos > SAVE_NANOS;
    }

    /// @param current the counts of the campaign whose turn it is
    void save(Night.Campaign current) {
        counts.put(current.name(), current);
        savedNanos = System.nanoTime();
        savedSightings = violations.sightings();
        if (stop.isCancelled()) {
            // The last runs were cut short, so a resumed night must repeat them.
            saveBugs();
        } else {
            write(progress());
        }
    }

    /// Saves the bugs of a run that is not finished yet, without its counts.
    void saveBugs() {
        write(saved.withPending(violations.missingIn(saved.found())));
    }

    private synchronized void write(Progress progress) {
        if (isClosed) {
            return;
        }
        saved = progress;
        try {
            store(progress);
            isUnwritable = false;
        } catch (RuntimeException e) {
            if (!EnvironmentFailures.isTemporary(e)) {
                throw e;
            }
            // Nothing is lost as long as the night runs, because the next save has all of it.
            if (!isUnwritable) {
                addBound(
                        NightEnvironment.describeIncident(
                                "the night could not be saved: " + Failure.inOneLine(e)));
            }
            isUnwritable = true;
        }
    }

    private void store(Progress progress) {
        progress.write(results);
        List<?> evidence =
                progress.bugs().stream()
                        .map(bug -> List.of(bug.signature(), bug.quotedRecords().toList()))
                        .toList();
        if (!evidence.equals(publishedEvidence)
                || System.nanoTime() - publishedNanos >= PUBLISH_NANOS) {
            publisher.accept(progress);
            publishedEvidence = evidence;
            publishedNanos = System.nanoTime();
        }
    }

    /// Returns what was saved last, and saves nothing more. Any thread may call it.
    synchronized Progress close() {
        isClosed = true;
        return saved;
    }

    Progress progress() {
        Night night = begun.night();
        Night soFar =
                new Night(
                        night.night(),
                        night.suite(),
                        night.revision(),
                        night.startedAt(),
                        night.endedAt(),
                        night.exitCode(),
                        night.sentence(),
                        List.copyOf(counts.values()),
                        List.of(),
                        List.copyOf(warnings),
                        List.copyOf(bounds),
                        List.copyOf(notes));
        return new Progress(
                begun.input(),
                begun.before(),
                soFar,
                finishedRuns,
                List.copyOf(ended),
                violations.ofTonight(),
                violations.repetitions().results(),
                violations.missingIn(violations.ofTonight()));
    }
}
