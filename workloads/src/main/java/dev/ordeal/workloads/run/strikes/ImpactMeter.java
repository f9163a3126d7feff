package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.StrikeImpact;
import dev.ordeal.checker.reach.StrikeImpact.Traffic;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Measures the [StrikeImpact] of one injection. On simulated clusters, that takes no time and does not change the run.
final class ImpactMeter {
    private final Cluster cluster;
    private final Injection injection;
    private Map<Link, Long> trafficBefore = Map.of();
    private long inForceNanos;

    ImpactMeter(Cluster cluster, Injection injection) {
        this.cluster = cluster;
        this.injection = injection;
    }

    /// Call it before the injection: a node may send a single request into a cut, and then wait.
    CompletableFuture<Void> begin() {
        return readTraffic()
                .thenAccept(counters -> {
                    trafficBefore = counters;
                    noteInForce();
                });
    }

    void noteInForce() {
        inForceNanos = cluster.scheduler().nanos();
    }

    /// Call it before the injection is lifted.
    CompletableFuture<StrikeImpact> end() {
        StrikeImpact.ClockError clock =
                injection instanceof Injection.ClockSkew skew
                        ? new StrikeImpact.ClockError(
                                skew.rate(),
                                skew.aheadNanos(cluster.scheduler().nanos() - inForceNanos))
                        : null;
        return readTraffic()
                .thenApply(after -> new StrikeImpact(compare(after), strength(), clock));
    }

    private CompletableFuture<Map<Link, Long>> readTraffic() {
        return links().isEmpty() ? completedFuture(Map.of()) : cluster.traffic();
    }

    private Traffic compare(Map<Link, Long> trafficAfter) {
        Traffic traffic = links().isEmpty() ? Traffic.NO_LINKS : Traffic.IDLE;
        for (Link link : links()) {
            Long before = trafficBefore.get(link);
            Long after = trafficAfter.get(link);
            if (before == null || after == null) {
                traffic = Traffic.UNKNOWN;
            } else if (!before.equals(after)) {
                return Traffic.MET;
            }
        }
        return traffic;
    }

    /// Resets and duplicates also hit the requests of clients, and their probes wait for one.
    private Set<Link> links() {
        return switch (injection) {
            case Injection.Cut cut -> cut.links();
            case Injection.Impaired(var impairment, int strength, var links)
                    when impairment == Impairment.RESET || impairment == Impairment.DUPLICATE ->
                    Set.of();
            default -> injection.impairedLinks();
        };
    }

    private @Nullable Integer strength() {
        return switch (injection) {
            case Injection.Impaired impaired -> impaired.strength();
            case Injection.AtConnections tcp -> tcp.strength();
            case Injection.DiskFailed disk -> disk.strength();
            case Injection.ClockSkew skew -> skew.strength();
            case Injection.AtOutside outside -> outside.strength();
            default -> null;
        };
    }
}
