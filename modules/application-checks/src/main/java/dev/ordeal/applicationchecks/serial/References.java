package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What some sequences of requests leave when they run one after the other, and the noise in that. Noise is learned only from these
/// sequences, so a field that one operation fills at random is still compared for the others.
final class References {
    /// One reference cannot show noise.
    private static final int MIN_EPISODES = 2;

    final Noise noise;

    private final Map<List<Actor>, List<KeyHistory>> episodes;
    private final StateReader reader;
    private final Relations relations;
    private final Function<KeyHistory, KeyHistory.Reads> round;
    private final Map<List<Actor>, State> states = new LinkedHashMap<>();

    /// @param episodes by their sequence, beginning with the shortest. [#whyUnusable] has nothing to say about them
    /// @param round selects the reads that count
    /// @param comparesCounters false after a crash, whose recovery may change a shared number in a later episode
    References(
            Map<List<Actor>, List<KeyHistory>> episodes,
            StateReader reader,
            Function<KeyHistory, KeyHistory.Reads> round,
            boolean comparesCounters) {
        this.episodes = episodes;
        this.reader = reader;
        this.round = round;
        Noise ofValues = Noise.of(groups(Noise.none()));
        noise = ofValues.withRows(groups(ofValues));
        relations =
                new Relations(
                        episodes.values(),
                        round,
                        comparesCounters ? episodes.values().iterator().next() : List.of(),
                        reader,
                        noise);
        episodes.forEach((sequence, equal) -> states.put(sequence, stateOf(equal.getFirst())));
    }

    /// @param episodes by their sequence, with those that have a flaw
    static Optional<String> whyUnusable(Map<List<Actor>, List<KeyHistory>> episodes) {
        for (var group : episodes.entrySet()) {
            List<KeyHistory> equal = group.getValue();
            Optional<String> flaw =
                    equal.stream().map(KeyHistory::flaw).filter(why -> !why.isEmpty()).findFirst();
            if (flaw.isPresent()) {
                return flaw.map(why -> "without any fault, " + why);
            }
            if (equal.size() < MIN_EPISODES) {
                return Optional.of("the run has too few references");
            }
            if (equal.stream().map(KeyHistory::answers).distinct().count() > 1) {
                return Optional.of(
                        "on two fresh keys, %s got different answers: make it depend on {key} alone"
                                .formatted(
                                        group.getKey().stream()
                                                .map(Actor::name)
                                                .distinct()
                                                .collect(Collectors.joining(" or "))));
            }
        }
        return Optional.empty();
    }

    private Collection<List<State>> groups(Noise known) {
        return episodes.values().stream()
                .map(equal ->
                        equal.stream()
                                .map(episode ->
                                        reader.read(episode.key(), round.apply(episode), known))
                                .toList())
                .toList();
    }

    State stateOf(KeyHistory episode) {
        return stateOf(episode, round.apply(episode));
    }

    State stateOf(KeyHistory episode, KeyHistory.Reads reads) {
        return relations.addTo(reader.read(episode.key(), reads, noise), episode, reads);
    }

    State after(List<Actor> sequence) {
        return Objects.requireNonNull(states.get(sequence));
    }

    /// The references of a sequence. They all got the same answers.
    List<KeyHistory> of(List<Actor> sequence) {
        return Objects.requireNonNull(episodes.get(sequence));
    }

    /// Empty if a test or a control has all its reads, and was prepared like the references.
    Optional<String> whyNotComparable(KeyHistory episode) {
        if (!episode.flaw().isEmpty()) {
            return Optional.of(episode.flaw());
        }
        List<KeyHistory.Answer> usual = episodes.values().iterator().next().getFirst().answers();
        return episode.answers().subList(0, usual.size()).equals(usual)
                ? Optional.empty()
                : Optional.of("the requests that prepare it got different answers on two keys");
    }

    /// Why a match with these references proves too little.
    Optional<String> doubt() {
        Optional<String> unstable =
                noise.unstable()
                        .findFirst()
                        .map(field ->
                                "the %s of %s differs between equal serial runs: read only the data of {key}, or add  ignore: [%s]  under serial"
                                        .formatted(
                                                field.aspect() == Field.Aspect.STATUS
                                                        ? "status"
                                                        : "length",
                                                field.path(),
                                                field.path()));
        return unstable.or(this::brokenRead);
    }

    /// Why the reads may not show an effect although they return it: a text, such as a page, is one field.
    Optional<String> randomRead() {
        return noise.random().stream()
                .filter(field -> field.path().equals(field.read()))
                .findFirst()
                .map(field ->
                        "the read %s returns one value, which differs between equal serial runs: read JSON, or select what matters with  result: {pattern: …}"
                                .formatted(field.path()));
    }

    /// 404 is the usual answer for what another operation would create.
    private Optional<String> brokenRead() {
        return states.values().iterator().next().values().entrySet().stream()
                .filter(entry -> entry.getKey().aspect() == Field.Aspect.STATUS)
                .filter(entry -> entry.getValue().getFirst().matches("HTTP (?!404|410).*"))
                .filter(entry ->
                        states.values().stream()
                                .allMatch(
                                        state -> state.at(entry.getKey()).equals(entry.getValue())))
                .findFirst()
                .map(entry ->
                        "the read %s always gets %s: see  ordeal try"
                                .formatted(entry.getKey().path(), entry.getValue().getFirst()));
    }
}
