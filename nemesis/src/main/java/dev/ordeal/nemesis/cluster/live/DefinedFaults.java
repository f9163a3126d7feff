package dev.ordeal.nemesis.cluster.live;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Wipe;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.DefinesFaults;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultDefinition.At;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Injects, probes and lifts the faults that consist of steps: those that the system defines, `wipe` and `replacement`. One is in force
/// at a time. Called on the scheduler's thread.
final class DefinedFaults {

    private static final FaultDefinition WIPE =
            FaultDefinition.of(Wipe.KIND, At.ONE, FaultStep.wipe());

    private static final FaultDefinition REPLACEMENT =
            FaultDefinition.of("replacement", At.ONE, FaultStep.of(Verb.LEAVE), FaultStep.wipe())
                    .undoneBy(FaultStep.of(Verb.JOIN));

    private static final FaultDefinition REJOIN =
            FaultDefinition.of(
                    "membership",
                    At.ONE,
                    FaultStep.of(Verb.LEAVE),
                    FaultStep.wipe(),
                    FaultStep.of(Verb.JOIN));

    /// Completes with a sentence that quotes the first step that has failed.
    final CompletableFuture<String> failure = new CompletableFuture<>();

    private final StepRun.Tools tools;
    private final StepTurns turns;
    private final Map<Injection, Strike> strikes = new HashMap<>();
    private final Map<Injection, ProbeResult> undoReports = new HashMap<>();

    /// The strike whose steps have begun and are not undone yet.
    private @Nullable StepRun current;

    /// @param injected completes when the steps that inject the fault have ended
    private record Strike(StepRun run, CompletableFuture<ProbeResult> injected) {}

    DefinedFaults(StepRun.Tools tools, StepTurns turns) {
        this.tools = tools;
        this.turns = turns;
    }

    /// The nodes and links that steps keep down, paused or cut at the moment.
    List<Injection> held() {
        return current == null ? List.of() : current.held();
    }

    /// The targets of the strike in force. Its steps decide whether they are members.
    Collection<NodeId> targets() {
        return current == null ? List.of() : current.targets();
    }

    /// Completes when the steps begin. The [#probe] waits for their end.
    CompletableFuture<Void> strike(Injection injection) {
        if (strikes.containsKey(injection)) {
            return completedFuture(null);
        }
        StepRun run =
                injection instanceof Injection.Steps steps
                        ? new StepRun(find(steps.fault()), steps.targets(), tools)
                        : new StepRun(REPLACEMENT, injection.nodes(), tools);
        CompletableFuture<Void> turn = turns.awaitTurnToInject(injection);
        strikes.put(injection, new Strike(run, turn.thenCompose(began -> inject(run))));
        return turn;
    }

    /// Makes sure that a node is removed, wipes it, and lets it join again, before the steps of any other strike.
    ///
    /// @param onTurn runs when the steps begin, from when on the node is among the [#targets]
    CompletableFuture<Void> rejoinEmpty(NodeId node, Runnable onTurn) {
        SortedSet<NodeId> nodes = new TreeSet<>(List.of(node));
        Injection injection = new Injection.Steps(REJOIN.name(), nodes, nodes);
        StepRun run = new StepRun(REJOIN, nodes, tools);
        CompletableFuture<Void> turn = turns.awaitNextTurn(injection).thenRun(onTurn);
        strikes.put(injection, new Strike(run, turn.thenCompose(began -> inject(run))));
        return heal(injection);
    }

    private FaultDefinition find(String name) {
        return Stream.concat(Stream.of(WIPE), DefinesFaults.of(tools.spec().system()).stream())
                .filter(definition -> definition.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new ClusterException(
                                tools.spec().system().name() + " defines no fault " + name));
    }

    private CompletableFuture<ProbeResult> inject(StepRun run) {
        return run.checkTargetRole()
                .thenCompose(whyNot -> {
                    if (whyNot.isPresent()) {
                        return completedFuture(new ProbeResult(false, whyNot.get()));
                    }
                    current = run;
                    return run.inject();
                })
                .exceptionallyCompose(
                        thrown -> undoIfAttached(run).thenApply(undone -> fail(thrown)))
                .whenComplete((probed, thrown) -> turns.endSteps());
    }

    /// Attached nodes outlive the run, so the steps that have succeeded should not stay in force.
    private CompletableFuture<?> undoIfAttached(StepRun run) {
        return tools.spec().system() instanceof Attached && current == run
                ? run.undo().handle((undone, thrown) -> null)
                : completedFuture(null);
    }

    private ProbeResult fail(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null
                        ? thrown.getCause()
                        : thrown;
        String sentence = String.valueOf(cause.getMessage());
        failure.complete(sentence);
        return new ProbeResult(false, sentence);
    }

    /// Fails with a [ClusterException] if a step of any strike has failed, because nobody knows the state of the cluster then.
    CompletableFuture<Void> heal(Injection injection) {
        Strike strike = strikes.remove(injection);
        if (strike == null) {
            return completedFuture(null);
        }
        return strike.injected
                .thenCompose(injected -> turns.awaitTurnToUndo())
                .thenCompose(turn ->
                        current == strike.run && !failure.isDone()
                                ? strike.run.undo().exceptionally(this::fail)
                                : completedFuture(new ProbeResult(true, "no step was run")))
                .thenAccept(report -> {
                    undoReports.put(injection, report);
                    current = null;
                    turns.endUndo();
                    if (failure.isDone()) {
                        throw new ClusterException(failure.join());
                    }
                });
    }

    CompletableFuture<ProbeResult> probe(Injection injection, boolean expectEffect) {
        ProbeResult none = new ProbeResult(!expectEffect, "no step was run");
        if (!expectEffect) {
            return completedFuture(undoReports.getOrDefault(injection, none));
        }
        Strike strike = strikes.get(injection);
        return strike == null ? completedFuture(none) : strike.injected;
    }
}
