package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a run has to reach. The runner records it when the load begins.
///
/// @param faults empty if the plan does not come straight from the user's options, as in a search or after shrinking
/// @param timeoutNanos how long a client waits for an answer
/// @param needsFinalReads false if the workload has none, or shrinking may have removed them
/// @param service null if the system promises nothing while a fault is in force, and in the records of earlier releases
public record Goal(
        List<RequestedFault> faults,
        Answers answers,
        long timeoutNanos,
        boolean needsFinalReads,
        Probing probing,
        @Nullable ServicePromise service) {
    /// Which answers would show the damage of a strike.
    public enum Answers {
        /// Those to the reads and the writes of a built-in workload.
        READS_AND_WRITES,

        /// Those to each of the user's operations, of which Ordeal does not know whether they write.
        EACH_OPERATION,

        /// Only those while no fault is in force. The load of an upgrade ends with the rollout, before the last node has answered
        /// again. Test commands and the tries of an application are not spread evenly over the nodes and the time.
        WHILE_HEALTHY,

        /// Some answers to each kind of request. Episodes and comparisons of versions send their own requests, and check each of them.
        TO_OWN_REQUESTS;

        public boolean areNeededAroundStrikes() {
            return this == READS_AND_WRITES || this == EACH_OPERATION;
        }
    }

    public Goal {
        faults = List.copyOf(faults);
    }

    /// The goal of a system that promises nothing while a fault is in force.
    public Goal(
            List<RequestedFault> faults,
            Answers answers,
            long timeoutNanos,
            boolean needsFinalReads,
            Probing probing) {
        this(faults, answers, timeoutNanos, needsFinalReads, probing, null);
    }

    public NemesisEvent toEvent(long timeNanos) {
        List<Map<String, Object>> requested = new ArrayList<>();
        for (RequestedFault fault : faults) {
            requested.add(
                    new TreeMap<>(
                            Map.of(
                                    "name",
                                    fault.name(),
                                    "kind",
                                    fault.kind(),
                                    "variants",
                                    fault.variants(),
                                    "atLeader",
                                    fault.atLeader())));
        }
        Map<String, @Nullable Object> fields = new TreeMap<>();
        fields.put("faults", requested);
        fields.put("answers", answers.name());
        fields.put("timeoutNanos", timeoutNanos);
        fields.put("needsFinalReads", needsFinalReads);
        if (!probing.mistakes().isEmpty()) {
            fields.put("probing", probing.toFields());
        }
        if (service != null) {
            fields.put("service", service.toFields());
        }
        return OwnEvent.GOAL.at(timeNanos, fields);
    }

    public static Optional<Goal> in(History history) {
        return OwnEvent.GOAL.streamIn(history).findFirst().flatMap(event -> read(event.value()));
    }

    private static Optional<Goal> read(Map<String, @Nullable Object> fields) {
        if (!(fields.get("faults") instanceof List<?> entries
                && fields.get("timeoutNanos") instanceof Number timeout)) {
            return Optional.empty();
        }
        List<RequestedFault> faults = new ArrayList<>();
        for (Object entry : entries) {
            if (entry instanceof Map<?, ?> fault
                    && fault.get("variants") instanceof List<?> variants) {
                faults.add(
                        new RequestedFault(
                                String.valueOf(fault.get("name")),
                                String.valueOf(fault.get("kind")),
                                variants.stream().map(String::valueOf).toList(),
                                Boolean.TRUE.equals(fault.get("atLeader"))));
            }
        }
        return Stream.of(Answers.values())
                .filter(answers -> answers.name().equals(fields.get("answers")))
                .findFirst()
                .map(answers ->
                        new Goal(
                                faults,
                                answers,
                                timeout.longValue(),
                                Boolean.TRUE.equals(fields.get("needsFinalReads")),
                                Probing.read(fields.get("probing")),
                                ServicePromise.read(fields.get("service"))));
    }
}
