package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import dev.ordeal.applicationchecks.serial.KeyHistory.Answer;
import dev.ordeal.applicationchecks.serial.KeyHistory.Sent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The references in which two raced steps run as parts of whole flows, one flow after the other. A shop may check its stock at the
/// checkout, and take the item at the payment. Two payments then succeed in either order, and only whole flows show the limit.
///
/// @param references by the sequences of the pair that they stand for. Their last two requests are the pair, and the second has the
///     answer with which its flow was refused
/// @param refusedStep the name of the step that checks the limit
record WholeFlows(Map<List<Actor>, List<KeyHistory>> references, String refusedStep) {
    /// Empty unless the history has such references, and the second flow is refused in all of them.
    static Optional<WholeFlows> of(
            Pair pair, KeyHistory test, Map<List<Actor>, List<KeyHistory>> all) {
        if (!pair.isRace()
                || !pair.sequel().isEmpty()
                || test.first().flow() == test.second().flow()) {
            return Optional.empty();
        }
        Map<List<Actor>, List<KeyHistory>> references = new LinkedHashMap<>();
        String refusedStep = "";
        for (List<Sent> order :
                List.of(
                        List.of(test.first(), test.second()),
                        List.of(test.second(), test.first()))) {
            List<Actor> whole =
                    SerialCheck.asWholeFlows(
                                    preparationOf(test),
                                    order.getFirst(),
                                    order.getLast(),
                                    Sent::flow)
                            .stream()
                            .map(Sent::actor)
                            .toList();
            List<KeyHistory> equal = all.getOrDefault(whole, List.of());
            if (References.whyUnusable(Map.of(whole, equal)).isPresent()) {
                return Optional.empty();
            }
            Sent refusal = firstFailure(equal.getFirst());
            if (refusal.answer() != Answer.REFUSED || refusal.flow() != order.getLast().flow()) {
                return Optional.empty();
            }
            refusedStep = refusal.actor().name();
            references.put(
                    pair.then(order.getFirst().actor(), order.getLast().actor()),
                    equal.stream().map(episode -> asPair(episode, test, order)).toList());
        }
        return Optional.of(new WholeFlows(references, refusedStep));
    }

    private static List<Sent> preparationOf(KeyHistory test) {
        return test.requests().subList(0, test.preparation().size());
    }

    /// The last request if all have succeeded.
    private static Sent firstFailure(KeyHistory episode) {
        return episode.requests().stream()
                .filter(sent -> !sent.isDone())
                .findFirst()
                .orElse(episode.second());
    }

    private static KeyHistory asPair(KeyHistory episode, KeyHistory test, List<Sent> order) {
        Sent refusal = firstFailure(episode);
        List<Sent> requests = new ArrayList<>(preparationOf(test));
        requests.add(
                episode.requests().stream()
                        .filter(sent -> sent.actor().equals(order.getFirst().actor()))
                        .findFirst()
                        .orElseThrow());
        requests.add(
                new Sent(
                        order.getLast().actor(),
                        refusal.answer(),
                        refusal.status(),
                        refusal.operation(),
                        refusal.endedNanos()));
        return episode.with(requests);
    }

    /// Whether the raced steps ignore the limit: in either order, the second one succeeds and has an effect of its own.
    static boolean areUnchecked(Pair pair, References ofSteps) {
        return Stream.of(List.of(pair.a(), pair.b()), List.of(pair.b(), pair.a()))
                .allMatch(order -> {
                    List<Actor> both = pair.then(order.getFirst(), order.getLast());
                    return ofSteps.of(both).getFirst().second().isDone()
                            && !ofSteps.after(both)
                                    .equals(ofSteps.after(pair.then(order.getFirst())));
                });
    }

    /// The serial orders of a pair whose steps are [unchecked][#areUnchecked], for the races in which both succeed.
    ///
    /// @param references with the whole flows in place of the two orders of the steps
    record Limit(Pair pair, References references, String refusedStep) {
        /// @param excused the fields that may differ
        Optional<Anomaly> anomalyIn(KeyHistory race, List<String> excused) {
            return race.first().isDone() && race.second().isDone()
                    ? new Mismatch(pair, references, race, race.rounds().getLast(), excused)
                            .anomaly()
                            .map(this::explained)
                    : Optional.empty();
        }

        /// The same anomaly in words that speak of the flows.
        private Anomaly explained(Anomaly anomaly) {
            String flow = pair.a().request().operation();
            Anomaly.Contradiction ofSteps = Objects.requireNonNull(anomaly.contradiction());
            return anomaly.explainedBy(
                    List.of(
                            "%1$s A, then %1$s B".formatted(flow),
                            "%1$s B, then %1$s A".formatted(flow),
                            anomaly.headings().getLast()),
                    new Anomaly.Contradiction(
                            "%s. Only %s checks that limit, and both had passed it"
                                    .formatted(ofSteps.words(), refusedStep),
                            ofSteps.elements(),
                            /* isShownByBothOrders= */ false));
        }
    }
}
