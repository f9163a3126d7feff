package dev.ordeal.workloads.run.recording;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.NodeNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the node that is the [Primary] now: the one to which the latest acknowledged request wrote.
public final class Roles {
    private record Request(long sentNanos, long answeredNanos) {}

    private final Map<String, Request> latestByKind = new HashMap<>();

    /// The times are those of the scheduler.
    public void noteAcknowledged(String kind, long sentNanos, long answeredNanos) {
        latestByKind.put(kind, new Request(sentNanos, answeredNanos));
    }

    /// The strike for the nodes' roles of this moment; empty if no request has shown them.
    public Optional<Strike> aim(Strike strike, Primary planned, Cluster cluster) {
        return planned.operations().stream()
                .flatMap(kind -> Stream.ofNullable(latestByKind.get(kind)))
                .sorted(Comparator.comparingLong(Request::answeredNanos).reversed())
                .map(request -> cluster.writesBetween(request.sentNanos, request.answeredNanos))
                .flatMap(writes -> planned.holderIn(writes).stream())
                .findFirst()
                .map(holder ->
                        holder.equals(planned.node())
                                ? strike
                                : NodeNames.swapped(strike, planned.node(), holder));
    }
}
