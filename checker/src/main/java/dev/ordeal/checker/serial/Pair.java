package dev.ordeal.checker.serial;

import dev.ordeal.checker.serial.KeyHistory.Actor;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Two requests that overlap after the same preparation, in either order; or one that is interrupted, and its retry.
record Pair(List<Actor> preparation, Actor a, Actor b, boolean isRetry, Variant variant) {
    private static final Comparator<Actor> ORDER =
            Comparator.comparing(Actor::name).thenComparing(Actor::argument);

    static Pair of(KeyHistory episode) {
        List<Actor> actors =
                Stream.of(episode.first().actor(), episode.second().actor()).sorted(ORDER).toList();
        return new Pair(
                episode.preparation(),
                actors.getFirst(),
                actors.getLast(),
                episode.purpose() == Purpose.RETRY,
                variantOf(episode));
    }

    private static Variant variantOf(KeyHistory episode) {
        String request = episode.first().actor().name();
        if (episode.purpose() == Purpose.RETRY
                || !request.equals(episode.second().actor().name())) {
            return Variant.NONE;
        }
        return Variant.of(
                episode.preparation().stream().map(Actor::name).anyMatch(request::equals),
                episode.first().operation().argument(),
                episode.second().operation().argument());
    }

    boolean hasRequestsOf(KeyHistory episode) {
        Pair other = of(episode);
        return equals(new Pair(other.preparation, other.a, other.b, isRetry, variant));
    }

    String name() {
        return isRetry ? SerialCheck.retryName(a.name()) : SerialCheck.pairName(a.name(), b.name());
    }

    /// The fields in which it may differ from its references.
    List<String> acceptedBy(SerialCheck check) {
        return Stream.of(name(), name() + variant.suffix())
                .flatMap(name -> check.accepted().getOrDefault(name, List.of()).stream())
                .toList();
    }

    /// The preparation, followed by some requests.
    List<Actor> then(Actor... actors) {
        return Stream.concat(preparation.stream(), Stream.of(actors)).toList();
    }

    /// The two serial executions that a report shows.
    List<List<Actor>> shown() {
        return isRetry ? List.of(then(a), then(a, a)) : List.of(then(a, b), then(b, a));
    }

    /// All that need references.
    List<List<Actor>> sequences() {
        return Stream.of(then(), then(a), then(b), then(a, b), then(b, a)).distinct().toList();
    }

    List<String> headings() {
        if (isRetry) {
            return List.of(a.name() + " once", a.name() + " twice", "what happened");
        }
        String first = a.name().equals(b.name()) ? a.name() + " A" : a.name();
        String second = a.name().equals(b.name()) ? b.name() + " B" : b.name();
        return List.of(first + ", then " + second, second + ", then " + first, "what happened");
    }
}
