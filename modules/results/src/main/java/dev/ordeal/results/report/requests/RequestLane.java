package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A column of [RequestLanes]: the calls that were made for one operation, on one connection or by one node.
///
/// @param name short, for a terminal; empty if the calls are those of a service
/// @param sinceNanos when its operation began, or else its first call
/// @param calls in the order in which they were sent
record RequestLane(String name, String heading, long sinceNanos, List<ServiceCall> calls) {
    private static final int MAX_LANES = 3;
    private static final int MAX_HEADING = 70;

    /// The calls of a pipeline have one time.
    static final Comparator<ServiceCall> AS_SENT =
            Comparator.comparingLong(ServiceCall::sentNanos)
                    .thenComparingInt(call -> call.decoded().map(RecordedExchange::id).orElse(0));

    /// The earliest first. The statements of a transaction stay with its write, even if they were guessed to belong to another operation.
    static List<RequestLane> allOf(RequestTrail trail) {
        Damage damage = trail.damage();
        List<Operation> operations = trail.suspects();
        Map<Object, List<ServiceCall>> byOwner = new LinkedHashMap<>();
        operations.forEach(operation -> byOwner.put(operation.index(), new ArrayList<>()));
        Set<ServiceCall> placed = new HashSet<>();
        // A job that takes a connection from a pool for each write would fill all lanes.
        boolean hasFewConnections =
                damage.writes().stream()
                                .filter(write -> write.operation() < 0)
                                .map(ServiceCall::connection)
                                .distinct()
                                .count()
                        < MAX_LANES;
        for (ServiceCall write : damage.writes()) {
            Object writer = hasFewConnections ? write.connection() : write.from();
            Object owner = write.operation() < 0 ? writer : write.operation();
            write.transactionAmong(trail.traffic().calls()).stream()
                    .filter(placed::add)
                    .forEach(byOwner.computeIfAbsent(owner, first -> new ArrayList<>())::add);
        }
        Set<ServiceCall> touches = new HashSet<>(damage.touches());
        for (ServiceCall call : trail.listAllCalls()) {
            List<ServiceCall> lane =
                    byOwner.get(
                            call.operation() < 0
                                    ? ownerOfJob(trail, call, touches.contains(call))
                                    : call.operation());
            if (lane != null && placed.add(call)) {
                lane.add(call);
            }
        }
        trail.serialEpisode().stream()
                .filter(SerialEpisode::racesJob)
                .flatMap(episode -> EpisodeJobs.of(trail.traffic(), episode).stream())
                .filter(placed::add)
                .forEach(call ->
                        byOwner.computeIfAbsent(call.from(), first -> new ArrayList<>()).add(call));
        return byOwner.entrySet().stream()
                .filter(owned -> !owned.getValue().isEmpty())
                .limit(MAX_LANES)
                .map(owned -> of(trail, owned.getKey(), owned.getValue()))
                .sorted(Comparator.comparingLong(RequestLane::sinceNanos))
                .toList();
    }

    /// For a call that no trace leads to; negative if nothing tells. What a fault strikes in a tested episode works for its first request.
    private static int ownerOfJob(RequestTrail trail, ServiceCall call, boolean touchesDamage) {
        List<Operation> operations = trail.suspects();
        return operations.stream()
                .filter(operation ->
                        touchesDamage
                                && (operations.size() == 1
                                        || Mentions.identifies(call.text(), operation)))
                .findFirst()
                .or(() ->
                        trail.proof()
                                .filter(proof -> proof.mayServeFirstRequest(call))
                                .map(proof -> proof.operations.getFirst()))
                .map(Operation::index)
                .orElse(-1);
    }

    private static RequestLane of(RequestTrail trail, Object owner, List<ServiceCall> calls) {
        calls.sort(AS_SENT);
        if (owner instanceof Integer index) {
            Operation operation = trail.run().history().operation(index);
            String what = Descriptions.what(operation);
            // The client's request below has the response.
            String heading =
                    "#%s %s (%s)"
                            .formatted(
                                    index,
                                    what.length() > MAX_HEADING ? what.split(" → ", 2)[0] : what,
                                    Descriptions.outcome(operation));
            return new RequestLane("#" + index, heading, operation.invokedNanos(), calls);
        }
        if (owner instanceof String node) {
            return new RequestLane(
                    node, node + " in the background", calls.getFirst().sentNanos(), calls);
        }
        ServiceCall.Connection connection = calls.getFirst().connection();
        String name = connection.from() + ":" + connection.fromPort();
        return new RequestLane(
                name,
                "the connection from " + name + " to " + connection.to(),
                calls.getFirst().sentNanos(),
                calls);
    }
}
