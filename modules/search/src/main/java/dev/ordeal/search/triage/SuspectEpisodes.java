package dev.ordeal.search.triage;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The episodes to which the evidence of a violation points. That is a guess: only a run of one episode alone shows that it did the damage.
public final class SuspectEpisodes {
    /// Each costs a start of the system.
    private static final int MAX_SUSPECTS = 3;

    private final History history;
    private final List<Episode> episodes;
    private final List<EpisodeRecord> records;

    private SuspectEpisodes(Scenario plan, History history) {
        this.history = history;
        episodes = plan.plan().episodes();
        records = EpisodeRecord.allIn(history);
    }

    /// Their places in the plan, the most likely first; empty unless it has several episodes.
    public static List<Integer> of(Violation violation, History history) {
        return violation.plan().plan().episodes().size() < 2
                ? List.of()
                : new SuspectEpisodes(violation.plan(), history).of(violation);
    }

    /// For each of these places, the plan with only that episode.
    static List<Scenario> alone(Scenario plan, List<Integer> places) {
        return places.stream()
                .map(place -> plan.withEpisodes(List.of(plan.plan().episodes().get(place))))
                .toList();
    }

    private List<Integer> of(Violation violation) {
        List<Evidence> evidence = violation.evidence().stream().toList();
        List<Integer> operations =
                evidence.stream().flatMap(piece -> piece.operations().stream()).toList().reversed();
        String quoted =
                violation.sentence()
                        + evidence.stream()
                                .map(piece -> " " + piece.rows())
                                .collect(Collectors.joining());
        return Stream.of(
                        Symptoms.isOfNodes(violation.bug().check())
                                ? withFailedNode(violation)
                                : Stream.<Integer>empty(),
                        operations.stream()
                                .flatMap(operation -> runningAt(history.invokedNanos(operation))),
                        namedIn(quoted),
                        operations.stream()
                                .flatMap(operation ->
                                        withOwnKey(String.valueOf(history.key(operation))::equals)),
                        records.stream()
                                .filter(record ->
                                        record.ending() == EpisodeRecord.Ending.NOT_RECOVERED)
                                .map(EpisodeRecord::number))
                .flatMap(places -> places)
                .distinct()
                .limit(MAX_SUSPECTS)
                .toList();
    }

    private Stream<Integer> withFailedNode(Violation violation) {
        return history.nemesis(NemesisEvent.NodeFailed.class)
                .filter(NemesisEvent.NodeFailed::isFinding)
                .sorted(
                        Comparator.comparing(
                                failure -> !violation.sentence().contains(failure.reason())))
                .flatMap(failure -> runningAt(failure.timeNanos()));
    }

    private Stream<Integer> runningAt(long nanos) {
        return records.stream()
                .filter(record -> record.beginNanos() <= nanos && nanos < record.endNanos())
                .map(EpisodeRecord::number);
    }

    /// The episodes whose key or unique value is a word of this text.
    private Stream<Integer> namedIn(String text) {
        Set<String> words = new HashSet<>(List.of(text.split("[^\\p{Alnum}]+", -1)));
        Stream<Integer> byValue =
                records.stream()
                        .map(EpisodeRecord::number)
                        .filter(place ->
                                episodes.get(place).requests().stream()
                                        .map(request -> uniqueValue(request.operation().argument()))
                                        .anyMatch(words::contains));
        return Stream.concat(byValue, withOwnKey(words::contains));
    }

    private static @Nullable Object uniqueValue(@Nullable Object argument) {
        return argument instanceof Map<?, ?> fields ? fields.get(OwnLoad.VALUE) : argument;
    }

    /// A key that many episodes share points to none of them.
    private Stream<Integer> withOwnKey(Predicate<String> isWanted) {
        List<Integer> places =
                records.stream()
                        .filter(record -> isWanted.test(record.key()))
                        .map(EpisodeRecord::number)
                        .toList();
        return places.size() > MAX_SUSPECTS
                        && records.stream().map(EpisodeRecord::key).distinct().count()
                                < records.size()
                ? Stream.empty()
                : places.stream();
    }
}
