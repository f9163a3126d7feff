package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.outside.Outage;
import dev.ordeal.nemesis.outside.OutsideServices;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The injections in force on outside services. Called on the scheduler's thread.
final class Outages {
    private final OutsideServices services;
    private final Map<Injection.AtOutside, Outage> inForce = new HashMap<>();

    Outages(OutsideServices services) {
        this.services = services;
    }

    CompletableFuture<Void> strike(Injection.AtOutside injection) {
        inForce.computeIfAbsent(
                injection,
                first -> services.beginOutage(first.failure(), first.target(), first.strength()));
        return CompletableFuture.completedFuture(null);
    }

    CompletableFuture<Void> heal(Injection.AtOutside injection) {
        Optional.ofNullable(inForce.remove(injection)).ifPresent(Outage::end);
        return CompletableFuture.completedFuture(null);
    }

    /// An outage is effective only if it has hit a request.
    CompletableFuture<ProbeResult> probe(Injection.AtOutside injection, boolean expectEffect) {
        Outage outage = inForce.get(injection);
        return CompletableFuture.completedFuture(
                outage == null
                        ? new ProbeResult(!expectEffect, "the stubs answer again")
                        : new ProbeResult(
                                expectEffect && outage.hits() > 0,
                                "it hit "
                                        + outage.hits()
                                        + (outage.hits() == 1 ? " request" : " requests")));
    }
}
