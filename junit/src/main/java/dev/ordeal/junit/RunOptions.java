package dev.ordeal.junit;

import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.plan.ChecksTurnedOff;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunChoices;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunFootprint;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SpareClients;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.RunLimit;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings of a [SystemOrdeal] that a plan can store, and the plans that they give. A setting is null unless the test has
/// chosen it: a run then takes its default, and a search draws it.
final class RunOptions {
    private static final Duration DEFAULT_TIME = Duration.ofSeconds(10);
    private static final int CLIENTS_PER_STATE = 5;

    /// With ten keys, a user's model is still decided quickly when all these clients time out at once, several times in a run.
    private static final int MAX_CLIENTS_OF_OWN_MODEL = 30;

    @Nullable ClusterKind cluster;
    @Nullable String faults;
    @Nullable Duration time;
    @Nullable Duration timeout;
    @Nullable FaultPace pace;
    @Nullable Integer nodes;
    @Nullable Integer clients;
    @Nullable Integer keys;
    @Nullable Double rate;
    @Nullable String bug;
    boolean hasFixedKeys;

    /// The names of the faults that the test has defined.
    final List<String> ownFaults = new ArrayList<>();

    final List<String> allowed = new ArrayList<>();

    ClusterKind clusterFor(TestedSystem system) {
        return Objects.requireNonNullElse(
                cluster, system instanceof Attached ? ClusterKind.ATTACH : RunDefaults.CLUSTER);
    }

    /// The options that the test has set. The faults include its own, but are null if it has only those.
    RunChoices choices() {
        return new RunChoices(
                faults == null ? null : requestedFaults(),
                pace,
                nodes,
                time,
                clients,
                rate,
                keys,
                timeout);
    }

    /// The faults and the time that a Java test has by default, which differ from the defaults of `ordeal run`.
    RunChoices defaultsOfRun() {
        return new RunChoices(requestedFaults(), null, null, DEFAULT_TIME, null, null, null, null);
    }

    /// Sets the options that the user has left open so that the model can check the run.
    void fitTo(Model<?> model, TestedSystem system) {
        // Retiring a key needs to know what an empty one answers, which only the model does.
        hasFixedKeys = true;
        RunChoices fitted = fit(choices(), model, system);
        keys = fitted.keys();
        clients = fitted.clients();
    }

    /// Adds numbers of keys and clients that a user's model can check, unless they are chosen. Without the shortcuts of the built-in
    /// models, the check takes time exponential in the number of concurrent calls on one state, and a search would draw fifty clients
    /// for one key.
    static RunChoices fit(RunChoices chosen, Model<?> model, TestedSystem system) {
        if (Models.isBuiltIn(model)) {
            return chosen;
        }
        int keyCount = Objects.requireNonNullElse(chosen.keys(), RunDefaults.KEYS);
        int nodeCount = Objects.requireNonNullElse(chosen.nodes(), system.usualNodes());
        int states = model.byKey() ? keyCount : 1;
        int clientCount =
                Math.max(
                        2 * nodeCount,
                        Math.min(MAX_CLIENTS_OF_OWN_MODEL, CLIENTS_PER_STATE * states));
        return chosen.orElse(
                new RunChoices(null, null, null, null, clientCount, null, keyCount, null));
    }

    private String requestedFaults() {
        List<String> entries = new ArrayList<>();
        if (faults != null && !faults.strip().equals("none")) {
            Stream.of(faults.split(",", -1)).map(String::strip).forEach(entries::add);
        }
        ownFaults.stream().filter(name -> !entries.contains(name)).forEach(entries::add);
        return entries.isEmpty() ? "none" : String.join(",", entries);
    }

    private RunSpec createSpec(
            String name,
            TestedSystem system,
            ClusterKind kind,
            Workload workload,
            int defaultClients,
            long seed) {
        return new RunSpec(
                new SystemSpec(
                                name,
                                kind,
                                Objects.requireNonNullElse(
                                        nodes, kind.running(system).usualNodes()))
                        .planting(bug),
                new LoadSpec(
                        workload,
                        Objects.requireNonNullElse(time, DEFAULT_TIME),
                        Objects.requireNonNullElse(clients, defaultClients),
                        Objects.requireNonNullElse(rate, (double) RunDefaults.RATE),
                        Objects.requireNonNullElse(keys, RunDefaults.KEYS),
                        Objects.requireNonNullElse(
                                timeout, Duration.ofSeconds(RunDefaults.TIMEOUT_SECONDS))),
                List.of(),
                seed);
    }

    /// Draws the plan of one run.
    ///
    /// @param name by which the plan refers to the system
    /// @param results the directory that must have room for the record
    Scenario drawPlan(
            String name, TestedSystem system, Workload workload, long seed, Path results) {
        ClusterKind kind = clusterFor(system);
        RunSpec spec =
                createSpec(name, system, kind, workload, RunDefaults.CLIENTS, seed)
                        .with(Faults.parse(requestedFaults(), kind.running(system)));
        RunLimit.of(results)
                .findRefusal(
                        new RunFootprint(spec, "", hasFixedKeys, /* hasLongValues= */ false),
                        RunLimit.Origin.JUNIT)
                .ifPresent(refusal -> {
                    throw new IllegalArgumentException(refusal);
                });
        Scenario plan = drawPlan(spec, Conditions.calm(SimulatedSystems.tuning(name)));
        return plan.withRules(plan.rules().allowing(allowed).withDateOf(spec));
    }

    private Scenario drawPlan(RunSpec spec, Conditions conditions) {
        Scenario plan =
                Scenario.of(spec, conditions)
                        .with(
                                RunPlan.of(
                                        spec,
                                        OperationMix.NONE,
                                        Objects.requireNonNullElse(pace, FaultPace.USUAL)));
        if (clients == null) {
            plan = SpareClients.addedTo(plan);
        }
        ChecksTurnedOff.requirePossibleQuorum(plan.spec());
        plan = Goals.requesting(requestedFaults(), hasFixedKeys ? plan : plan.retiringKeysIfLong());
        return new ProbePlanner(plan)
                .addProbes(Objects.requireNonNullElse(pace, FaultPace.USUAL), hasFixedKeys);
    }

    /// Returns the plan with the faults that the cluster can inject: a kind is short for all its variants that are possible there.
    ///
    /// @throws ClusterException if the cluster can inject no variant of a requested fault
    Scenario fitFaults(Scenario plan, TestedSystem system, Cluster nodesOfRun) {
        RunSpec spec = clients == null ? SpareClients.removedFrom(plan) : plan.spec();
        TestedSystem running = spec.cluster().running(system);
        List<Fault> possible =
                Faults.parse(
                        requestedFaults(),
                        fault -> nodesOfRun.whyUnsupported(fault).isEmpty(),
                        running.services(running.usualNodes()),
                        Faults.ownOf(running));
        for (Fault fault : possible) {
            nodesOfRun
                    .whyUnsupported(fault)
                    .ifPresent(why -> {
                        throw new ClusterException(
                                "%s is not possible: %s".formatted(fault.text(), why));
                    });
        }
        if (possible.equals(spec.faults())) {
            return plan;
        }
        Scenario fitted = drawPlan(spec.with(possible), plan.conditions());
        return fitted.withRules(plan.rules().with(fitted.rules().probes()));
    }

    /// Returns what a search in simulation may draw: all that the test has left open.
    Space createSpace(String name, TestedSystem system, Workload workload, long seed) {
        RunSpec calm =
                createSpec(name, system, ClusterKind.VIRTUAL, workload, Services.MOST_NODES, seed);
        RunSpec base =
                calm.with(
                        faults == null
                                ? Space.defaultFaults(calm)
                                : Tolerance.parse(requestedFaults(), calm));
        LiveClusters.requireFaults(base);
        RunRules rules = RunRules.DEFAULT.allowing(allowed).withDateOf(base);
        Space space =
                new Space(
                        base,
                        hasFixedKeys ? rules : rules.retiringKeysIfReadsLag(base),
                        findFixedParts(),
                        pace,
                        null,
                        null);
        return faults == null ? space : space.requesting(requestedFaults());
    }

    private Set<Space.Part> findFixedParts() {
        Set<Space.Part> fixed = EnumSet.allOf(Space.Part.class);
        fixed.removeIf(part ->
                switch (part) {
                    case NODES -> nodes == null;
                    case CLIENTS -> clients == null;
                    case RATE -> rate == null;
                    case KEYS -> keys == null;
                    case TIME -> time == null;
                    case TIMEOUT -> timeout == null;
                });
        return fixed;
    }
}
