package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.OneLine;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Explorable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// The chores that nodes are asked for. Called on the scheduler's thread.
final class Chores {
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private final Explorable system;
    private final NodeHost host;
    private final Workers workers;
    private final Map<Injection.Maintained, CompletableFuture<ProbeResult>> outcomes =
            new HashMap<>();

    Chores(Explorable system, NodeHost host, Workers workers) {
        this.system = system;
        this.host = host;
        this.workers = workers;
    }

    void begin(Injection.Maintained asked) {
        outcomes.put(
                asked,
                workers.ask(() -> {
                    try {
                        String output =
                                system.doChoreWithOutput(
                                        asked.chore(), host.outside(asked.node()), LONGEST);
                        return new ProbeResult(
                                true, output.isBlank() ? "done" : "done: " + OneLine.quote(output));
                    } catch (IOException e) {
                        return new ProbeResult(false, OneLine.quote(ClientConnection.said(e)));
                    }
                }));
    }

    /// A chore is effective if it succeeds, and leaves nothing to lift.
    CompletableFuture<ProbeResult> probe(Injection.Maintained asked, boolean expectEffect) {
        var over =
                CompletableFuture.completedFuture(
                        new ProbeResult(!expectEffect, "no chore is under way"));
        return expectEffect ? outcomes.getOrDefault(asked, over) : over;
    }
}
