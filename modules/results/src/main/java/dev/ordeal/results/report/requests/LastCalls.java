package dev.ordeal.results.report.requests;

import static dev.ordeal.results.report.words.Descriptions.at;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.words.Descriptions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// For work that is missing and for crashes: who touched the work last, and what a service did last.
public record LastCalls(RequestTrail trail) {
    private static final int MAX_QUOTE = 90;
    private static final int MAX_CALLS = 6;

    public Optional<String> lastTouch() {
        Damage damage = trail.damage();
        if (damage.isComplete() || damage.operations().size() != 1) {
            return Optional.empty();
        }
        return damage.touches().reversed().stream()
                .filter(call -> !trail.traffic().isPassedOn(call))
                .findFirst()
                .map(call ->
                        "The last call for #%s was %s, from %s.%s"
                                .formatted(
                                        damage.operations().getFirst().index(),
                                        inWords(call),
                                        call.from(),
                                        call.isGuess()
                                                ? " It was matched by its values and time."
                                                : ""));
    }

    public Optional<Silence> silence() {
        return trail.damage().isComplete() ? Optional.empty() : trail.silence();
    }

    /// The last calls of the service that crashed or went silent.
    Optional<RequestLane> ofStoppedService(ChosenViolation violation) {
        return trail.run().timeline.failures().stream()
                .filter(failure ->
                        Objects.equals(violation.evidence().atNanos(), failure.atNanos()))
                .findFirst()
                .flatMap(failure -> lane(failure.node(), failure.atNanos(), "it failed"))
                .or(() ->
                        silence()
                                .map(Silence::lastCall)
                                .flatMap(call -> lane(call.from(), call.sentNanos(), "then")));
    }

    /// Empty unless the run has one fault, of one node.
    Optional<RequestLane> beforeOnlyFault() {
        return Optional.of(trail.run().timeline.struck())
                .filter(strikes -> strikes.size() == 1)
                .map(List::getFirst)
                .filter(strike -> strike.nodes().size() == 1)
                .flatMap(
                        strike -> lane(strike.nodes().getFirst(), strike.fromNanos(), "the fault"));
    }

    private Optional<RequestLane> lane(String node, long untilNanos, String event) {
        List<ServiceCall> calls =
                trail.traffic().withPolls().reversed().stream()
                        .filter(call -> call.from().equals(node) || call.to().equals(node))
                        .filter(call ->
                                call.sentNanos() <= untilNanos
                                        && (!call.is(RecordedExchange::isNoise)
                                                || call.sentNanos() == untilNanos
                                                || call.reply() == null))
                        .limit(MAX_CALLS)
                        .toList();
        return calls.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new RequestLane(
                                "",
                                "The calls from and to %s until %s".formatted(node, event),
                                calls.getLast().sentNanos(),
                                calls.reversed()));
    }

    static String inWords(ServiceCall call) {
        return "%s to %s at %s%s"
                .formatted(
                        Descriptions.code(call.brief(MAX_QUOTE)),
                        call.to(),
                        at(call.sentNanos()),
                        call.answeredNanos() == Operation.NEVER ? ", which got no response" : "");
    }
}
