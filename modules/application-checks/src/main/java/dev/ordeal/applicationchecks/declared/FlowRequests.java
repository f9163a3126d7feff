package dev.ordeal.applicationchecks.declared;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.OwnEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The requests of an operation that was interrupted or sent twice, as its `flow` event lists them.
public final class FlowRequests {
    /// For an operation without such an event.
    static final FlowRequests NONE = new FlowRequests(List.of());

    private enum Outcome {
        OK,
        REFUSED,
        FAIL,
        EXPIRED,
        UNKNOWN;

        static Outcome named(Object word) {
            return Stream.of(values())
                    .filter(outcome -> outcome.name().equalsIgnoreCase(String.valueOf(word)))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    /// @param status 0 without a response
    private record Request(
            int step, int copy, Outcome outcome, int status, Map<String, Object> kept) {
        static Request of(Map<?, ?> fields) {
            Map<String, Object> kept = new TreeMap<>();
            if (fields.get("kept") instanceof Map<?, ?> values) {
                values.forEach((name, value) -> {
                    if (value != null) {
                        kept.put(String.valueOf(name), value);
                    }
                });
            }
            return new Request(
                    number(fields, "step"),
                    number(fields, "copy"),
                    Outcome.named(String.valueOf(fields.get("outcome"))),
                    number(fields, "status"),
                    kept);
        }

        private static int number(Map<?, ?> fields, String name) {
            return fields.get(name) instanceof Number number ? number.intValue() : 0;
        }
    }

    /// @param values those that differ from the first copy's
    record SecondCopy(int step, Map<String, Object> values) {}

    private final List<Request> requests;

    private FlowRequests(List<Request> requests) {
        this.requests = requests;
    }

    /// Reads the value of an event.
    public static FlowRequests of(Map<String, ?> event) {
        List<Request> requests = new ArrayList<>();
        if (event.get("requests") instanceof List<?> listed) {
            for (Object request : listed) {
                if (request instanceof Map<?, ?> fields) {
                    requests.add(Request.of(fields));
                }
            }
        }
        return new FlowRequests(requests);
    }

    /// By the index of the operation. An event belongs to the latest operation of its process.
    static Map<Integer, FlowRequests> of(History history, List<Operation> operations) {
        Map<String, List<Operation>> byProcess =
                operations.stream().collect(Collectors.groupingBy(Operation::process));
        Map<Integer, FlowRequests> flows = new HashMap<>();
        OwnEvent.FLOW
                .streamIn(history)
                .forEach(event ->
                        byProcess
                                .getOrDefault(
                                        String.valueOf(event.value().get("process")), List.of())
                                .reversed()
                                .stream()
                                .filter(call -> call.invokedNanos() < event.timeNanos())
                                .findFirst()
                                .filter(call -> call.f().equals(event.value().get("operation")))
                                .ifPresent(call -> flows.put(call.index(), of(event.value()))));
        return flows;
    }

    /// The last step that was acknowledged, from 1; 0 if none was.
    int acknowledgedSteps() {
        return acknowledged().mapToInt(Request::step).max().orElse(0);
    }

    private Stream<Request> acknowledged() {
        return requests.stream().filter(request -> request.outcome == Outcome.OK);
    }

    /// What the acknowledged steps have kept. Of two successful copies, the first one counts.
    Map<String, Object> kept() {
        Map<String, Object> kept = new TreeMap<>();
        for (int i = 0; i < requests.size(); i++) {
            if (!isSecondSuccess(i)) {
                kept.putAll(
                        requests.get(i).outcome == Outcome.OK ? requests.get(i).kept : Map.of());
            }
        }
        return kept;
    }

    /// The second copies that succeeded like the first, but kept other values.
    List<SecondCopy> differentCopies() {
        List<SecondCopy> others = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            if (isSecondSuccess(i)) {
                Map<String, Object> different = new TreeMap<>(requests.get(i).kept);
                different.entrySet().removeAll(requests.get(i - 1).kept.entrySet());
                if (!different.isEmpty()) {
                    others.add(new SecondCopy(requests.get(i).step, different));
                }
            }
        }
        return others;
    }

    private boolean isSecondSuccess(int index) {
        return index > 0
                && requests.get(index).copy == 2
                && requests.get(index).outcome == Outcome.OK
                && requests.get(index - 1).outcome == Outcome.OK;
    }

    /// The requests of the step at which the flow stopped.
    private Stream<Request> unacknowledged() {
        int acknowledged = acknowledgedSteps();
        return requests.stream().filter(request -> request.step > acknowledged);
    }

    /// Whether the server did not know what the step after the acknowledged ones referred to.
    boolean stoppedAtNotFound() {
        return unacknowledged().anyMatch(request -> request.status == 404 || request.status == 410);
    }

    /// Whether the step after the acknowledged ones certainly had no effect.
    boolean stoppedWithoutEffect() {
        return unacknowledged().noneMatch(request -> request.outcome == Outcome.UNKNOWN);
    }

    boolean wasRefused() {
        return unacknowledged().anyMatch(request -> request.outcome == Outcome.REFUSED);
    }
}
