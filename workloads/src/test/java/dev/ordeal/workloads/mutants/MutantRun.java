package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.sufficiency.Sufficiency;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.workloads.execute.SimulatedExecutor;
import dev.ordeal.workloads.plan.Extension;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// One run of the [MutantStore], planned, extended and judged as by `ordeal run --cluster sim`.
record MutantRun(Flaw mutant, String workload, String faults, Setting setting, long seed) {
    /// Only the verdict matters here, and minimizing the evidence would take most of the time.
    private static final Bounds BOUNDS = Bounds.defaults().withExplainTime(Duration.ZERO);

    /// The defaults, and what an honest user may have in their place.
    enum Setting {
        DEFAULTS,
        SLOW_ELECTIONS,
        A_THOUSAND_KEYS,
        LONG_TIMEOUT,
        LOW_RATE,
        TWO_SECONDS,
        ONE_CLIENT,
        THREE_NODES,
        FOUR_NODES,
        UNKNOWN_LEADER,
        FOLLOWERS_REFUSE,
        FIXED_KEYS,
        /// The workload has its operations and checks, but Ordeal does not know them.
        OWN_OPERATIONS
    }

    /// The workloads that need no more than [OwnOperations] passes on.
    private static final List<String> AS_OWN_OPERATIONS =
            List.of("register", "append", "counter", "queue", "ids", "set");

    /// Whether the workload and the store can run with the setting.
    boolean isPossible() {
        // Followers that refuse forward nothing.
        return (setting != Setting.OWN_OPERATIONS || AS_OWN_OPERATIONS.contains(workload))
                && (setting != Setting.FOLLOWERS_REFUSE
                        || mutant != Mutant.FORWARDED_CAS_LOSES_CONDITION);
    }

    private String requestedFaults() {
        return setting == Setting.UNKNOWN_LEADER && !faults.contains(":")
                ? faults.replaceAll("\\b(partition|pause)\\b", "$1:one")
                        .replace("kill", "kill:all")
                        .replace("power", "power:all")
                : faults;
    }

    Scenario plan() {
        if (mutant instanceof Standstill standstill) {
            return plan(standstill.selectSystem(setting != Setting.UNKNOWN_LEADER));
        }
        if (mutant instanceof Amnesia) {
            return plan(PromisingStore.NAME);
        }
        return plan(
                setting == Setting.UNKNOWN_LEADER ? "mutant-store" : "mutant-store-with-leader");
    }

    /// Plans the run for this variant of the store.
    Scenario plan(String system) {
        Workload builtIn = Workload.named(workload).orElseThrow();
        Workload named = setting == Setting.OWN_OPERATIONS ? new OwnOperations(builtIn) : builtIn;
        String requested = requestedFaults();
        TestSpec spec =
                new TestSpec(system, RunSpec.ClusterKind.SIM)
                        .workload(named)
                        .faults(requested)
                        .seed(seed)
                        .nodes(countNodes())
                        .time(Duration.ofSeconds(setting == Setting.TWO_SECONDS ? 2 : 30))
                        .clients(
                                setting != Setting.ONE_CLIENT
                                        ? RunDefaults.CLIENTS
                                        : named.readsEveryNode() ? 5 : 1)
                        .rate(setting == Setting.LOW_RATE ? 2 : RunDefaults.RATE)
                        .keys(setting == Setting.A_THOUSAND_KEYS ? 1_000 : RunDefaults.KEYS);
        long electionNanos =
                setting == Setting.SLOW_ELECTIONS
                        ? 5_000_000_000L
                        : MutantStore.Variant.USUAL_ELECTION_NANOS;
        Duration timeout =
                Duration.ofSeconds(
                        setting == Setting.LONG_TIMEOUT ? 5 : RunDefaults.TIMEOUT_SECONDS);
        RunSpec planted =
                spec.spec()
                        .withClientPace(spec.spec().rate(), timeout)
                        .planting(
                                new MutantStore.Variant(
                                                mutant,
                                                electionNanos,
                                                setting == Setting.FOLLOWERS_REFUSE,
                                                timeout.toNanos())
                                        .toBug());
        Scenario scenario =
                Goals.requesting(requested, Scenario.of(planted, Simulation.calm(planted)));
        return new ProbePlanner(scenario).addProbes(FaultPace.USUAL, setting == Setting.FIXED_KEYS);
    }

    private int countNodes() {
        if (mutant.nodes() > 0) {
            return mutant.nodes();
        }
        return switch (setting) {
            case THREE_NODES -> 3;
            case FOUR_NODES -> 4;
            default -> 5;
        };
    }

    /// Makes the run with a load of two seconds and without the load's own operations, so that only probes can find a mutant.
    Judgement runOnlyProbes() {
        return run(this::keepOnlyProbes);
    }

    Scenario keepOnlyProbes(Scenario plan) {
        Scenario brief = plan.until(2_000_000_000L).withArrivals(List.of());
        return new ProbePlanner(
                        Goals.requesting(
                                requestedFaults(),
                                brief.withRules(brief.rules().with(ProbePlan.NONE))))
                .addProbes(FaultPace.USUAL, setting == Setting.FIXED_KEYS);
    }

    Judgement run() {
        return run(plan -> plan);
    }

    Judgement run(UnaryOperator<Scenario> change) {
        return runAndExtend(change.apply(plan()));
    }

    static Judgement runAndExtend(Scenario first) {
        Scenario plan = first;
        for (int attempt = 0; ; attempt++) {
            RunRecord record = record(plan);
            Judgement judgement = new Judge().judge(record, BOUNDS);
            Optional<Extension> extension =
                    judgement.verdict() instanceof Verdict.Undecided
                                    && plan.plan().requests().mayAddStrikes()
                            ? Extension.closing(
                                    Sufficiency.of(record).orElseThrow().gaps(), plan, attempt)
                            : Optional.empty();
            if (extension.isEmpty()) {
                return judgement;
            }
            plan = extension.get().appendedTo(plan);
        }
    }

    static Judgement judge(Scenario plan) {
        return new Judge().judge(record(plan), BOUNDS);
    }

    static RunRecord record(Scenario plan) {
        RunRecord simulated = SimulatedExecutor.simulate(plan);
        List<String> kinds = plan.spec().faults().stream().map(Fault::kind).distinct().toList();
        return new RunRecord(
                simulated.history(),
                List.of(),
                plan.checks(),
                new Expectations(kinds, 10, 0, simulated.expectations().progressNanos()));
    }

    /// Whether the probes alone leave the mutant valid, although the verdict has a tick for its mistake.
    boolean passesWithTick() {
        Judgement judgement = runOnlyProbes();
        return judgement.verdict() instanceof Verdict.Valid && claimsToHaveTestedMutant(judgement);
    }

    boolean claimsToHaveTestedMutant(Judgement judgement) {
        return judgement.mistakes().stream()
                .anyMatch(tested ->
                        tested.mistake() == mutant.mistake() && tested.opportunities() > 0);
    }
}
