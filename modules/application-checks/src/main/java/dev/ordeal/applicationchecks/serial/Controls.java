package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import dev.ordeal.applicationchecks.serial.KeyHistory.Answer;
import dev.ordeal.applicationchecks.serial.KeyHistory.Sent;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The episodes that have the requests of a pair without any overlap. What they show too is not the fault of a test.
///
/// @param plain with the same hold or the same waits as the tests
/// @param jobOrders see [Purpose#JOB_ORDER]
record Controls(
        Pair pair, References references, List<KeyHistory> plain, List<KeyHistory> jobOrders) {
    Controls {
        plain =
                plain.stream()
                        .filter(control -> references.whyNotComparable(control).isEmpty())
                        .toList();
        jobOrders =
                jobOrders.stream()
                        .filter(order ->
                                references.whyNotComparable(order).isEmpty()
                                        && (order.wasStruck() || order.fault().isEmpty()))
                        .toList();
    }

    boolean areEnough() {
        return plain.size() >= SerialCheck.CONFIRMING_CONTROLS;
    }

    /// The fields that are wrong although nothing has overlapped.
    List<String> varying(List<String> excused) {
        return plain.stream()
                .filter(control -> !pair.countsOnce() || control.first().isDone())
                .flatMap(control ->
                        new Mismatch(pair, references, control, control.rounds().getLast(), excused)
                                .anomaly().stream())
                .flatMap(anomaly -> anomaly.rows().stream())
                .map(Anomaly.Row::field)
                .distinct()
                .toList();
    }

    /// Whether a hold alone gives a request this error, usually through a timeout.
    boolean haveError(Sent failed) {
        return plain.stream()
                .flatMap(control -> Stream.of(control.first(), control.second()))
                .anyMatch(sent ->
                        sent.actor().equals(failed.actor()) && sent.answer() == Answer.ERROR);
    }

    /// Whether a test has ended as if its job had run as a whole at another time. Nothing promises that a job is done before the next
    /// request comes, so a customer may still cancel an order that its job would have confirmed.
    boolean explainByOrderOfJob(KeyHistory test, List<String> excused) {
        State state = references.stateOf(test);
        return jobOrders.stream()
                .filter(order -> succeeded(order).equals(succeeded(test)) && !isDamaged(order))
                .anyMatch(order ->
                        state.differences(references.stateOf(order)).stream()
                                .allMatch(field -> field.isExcusedBy(excused)));
    }

    /// How often each request has succeeded: the two may be exact copies.
    private static Map<Actor, Long> succeeded(KeyHistory episode) {
        return Stream.of(episode.first(), episode.second())
                .filter(Sent::isDone)
                .map(Sent::actor)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    /// A late job may see newer data, or merge with the next job. But it must not duplicate a row, or put back a value that the later
    /// request has replaced.
    private boolean isDamaged(KeyHistory order) {
        Actor first = order.first().actor();
        Actor second = order.second().actor();
        if (!order.second().isDone() || !(pair.isRace() || order.wasStruck())) {
            return false;
        }
        State state = references.stateOf(order);
        State withoutSecond = references.after(pair.isRace() ? pair.then(first) : pair.then());
        State serial =
                references.after(pair.isRace() ? pair.then(first, second) : pair.then(second));
        boolean mayMerge = pair.isRace() && first.equals(second);
        return state.differences(serial).stream()
                .anyMatch(field ->
                        switch (field.aspect()) {
                            case VALUE ->
                                    !mayMerge
                                            && !state.at(field).isEmpty()
                                            && state.at(field).equals(withoutSecond.at(field));
                            case LENGTH ->
                                    state.length(field) > serial.length(field)
                                            && state.repetitions(
                                                            new Field(
                                                                    field.path(),
                                                                    Field.Aspect.ROWS))
                                                    > serial.repetitions(
                                                            new Field(
                                                                    field.path(),
                                                                    Field.Aspect.ROWS));
                            case STATUS, ROWS, DISTINCTNESS, LINK, CHANGE -> false;
                        });
    }
}
