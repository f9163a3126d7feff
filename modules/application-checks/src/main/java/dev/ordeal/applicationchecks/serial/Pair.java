package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// What some episodes test after the same preparation: two requests that overlap, in either order; a request and its second copy; or a
/// single request, which is then both `a` and `b`.
///
/// @param sequel the requests that follow the pair, because only they may reveal its damage
/// @param purpose [Purpose#RACE] for all races
record Pair(
        String name,
        List<Actor> preparation,
        Actor a,
        Actor b,
        List<Actor> sequel,
        Purpose purpose,
        Variant variant) {
    private static final Comparator<Actor> ORDER =
            Comparator.comparing(Actor::name).thenComparing(Actor::argument);

    static Pair of(KeyHistory episode) {
        List<Actor> actors =
                Stream.of(episode.first().actor(), episode.second().actor()).sorted(ORDER).toList();
        boolean isRace = episode.purpose().isRace();
        return new Pair(
                SerialCheck.testName(
                        episode.purpose(),
                        actors.getFirst().name(),
                        actors.getLast().name(),
                        episode.fault()),
                episode.preparation(),
                actors.getFirst(),
                actors.getLast(),
                episode.sequel(),
                isRace ? Purpose.RACE : episode.purpose(),
                isRace
                        ? Variant.ofRace(
                                episode.requests().stream()
                                        .map(sent ->
                                                new Variant.Sent(
                                                        sent.operation().f(),
                                                        sent.operation().argument()))
                                        .toList())
                        : Variant.NONE);
    }

    boolean isRace() {
        return purpose == Purpose.RACE;
    }

    boolean isRetry() {
        return purpose == Purpose.RETRY;
    }

    /// Whether the only correct result is that of one undisturbed request.
    boolean countsOnce() {
        return !isRace() && !isRetry();
    }

    /// Whether its preparation has more than the earlier steps of its own flows.
    boolean isOnUsedKey() {
        return preparation.stream()
                .anyMatch(sent -> !isEarlierStep(sent, a) && !isEarlierStep(sent, b));
    }

    private static boolean isEarlierStep(Actor step, Actor later) {
        return step.request().operation().equals(later.request().operation())
                && step.request().step() < later.request().step();
    }

    /// The fields in which it may differ from its references.
    List<String> acceptedBy(SerialCheck check) {
        return Stream.of(SerialCheck.ALL_PAIRS, name, name + variant.suffix())
                .flatMap(line -> check.accepted().getOrDefault(line, List.of()).stream())
                .toList();
    }

    /// Some requests between the preparation and the sequel.
    List<Actor> then(Actor... actors) {
        return Stream.of(preparation, List.of(actors), sequel).flatMap(List::stream).toList();
    }

    /// The serial executions that a report shows.
    List<List<Actor>> shown() {
        if (countsOnce()) {
            return List.of(then(a));
        }
        return isRetry() ? List.of(then(a), then(a, a)) : List.of(then(a, b), then(b, a));
    }

    /// All that need references.
    List<List<Actor>> sequences() {
        return countsOnce()
                ? List.of(then(), then(a))
                : Stream.of(then(), then(a), then(b), then(a, b), then(b, a)).distinct().toList();
    }

    List<String> headings() {
        if (countsOnce()) {
            return List.of(
                    a.name()
                            + switch (purpose) {
                                case REPEAT -> " once";
                                case ALL_WORKERS -> " with one worker";
                                default -> " undisturbed";
                            },
                    "what happened");
        }
        if (isRetry()) {
            return List.of(a.name() + " once", a.name() + " twice", "what happened");
        }
        String first = a.name().equals(b.name()) ? a.name() + " A" : a.name();
        String second = a.name().equals(b.name()) ? b.name() + " B" : b.name();
        String later = sequel.isEmpty() ? "" : ", then " + sequel.getLast().name();
        return List.of(
                first + ", then " + second + later,
                second + ", then " + first + later,
                "what happened" + later);
    }
}
