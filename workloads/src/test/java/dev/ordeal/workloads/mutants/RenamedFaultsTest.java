package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.FaultRequests;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A fault that does what a built-in one does, under another name, must test as much.
@Tag("nightly")
final class RenamedFaultsTest {
    private record Twin(Fault original) implements Fault {
        @Override
        public String kind() {
            return "twin";
        }

        @Override
        public String variant() {
            return original.variant();
        }

        @Override
        public Set<Control> needs() {
            return original.needs();
        }

        @Override
        public Optional<Course> aim(
                List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
            return original.aim(nodes, leader, random);
        }

        @Override
        public boolean aimsAtTheLeader() {
            return original.aimsAtTheLeader();
        }

        @Override
        public Lasting lasting() {
            return original.lasting();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "pause", "power", "partition"})
    void aTwinTestsTheSameMistakes(String faults) {
        Judgement original = run(Mutant.NONE, faults, fault -> fault);
        Judgement twin = run(Mutant.NONE, faults, Twin::new);

        assertThat(twin.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(twin.mistakes())
                .isEqualTo(original.mistakes())
                .anyMatch(tested -> tested.mistake().needsStrike() && tested.opportunities() > 0);
    }

    @ParameterizedTest
    @CsvSource({
        "kill, WRITES_LATE",
        "kill, CATCH_UP_SKIPS_ENTRIES",
        "kill, hang:ALL_OPERATIONS-DECLINES-AFTER_A_FAILOVER",
        "power, NEVER_SYNCS",
        "pause, hang:CHANGES-DECLINES-FROM_THE_START",
        "partition, SNAPSHOT_ONLY_ADDS_KEYS",
        "partition, hang:CHANGES-STAYS_SILENT-FROM_THE_START"
    })
    void aTwinCatchesTheMutantsOfItsOriginal(String faults, String mutant) {
        assertThat(run(Flaw.named(mutant), faults, Twin::new).verdict())
                .isInstanceOf(Verdict.Violated.class);
    }

    /// Makes a short run, whose probes are planned after its faults have been replaced.
    private static Judgement run(Flaw flaw, String faults, UnaryOperator<Fault> replace) {
        return new MutantRun(flaw, "register", faults, Setting.TWO_SECONDS, 1)
                .run(usual -> {
                    List<Fault> replaced = usual.spec().faults().stream().map(replace).toList();
                    RequestedFault entry = Goals.requested(faults, replaced).orElseThrow();
                    Scenario plan =
                            usual.with(
                                    usual.spec().with(replaced),
                                    usual.plan()
                                            .withStrikes(
                                                    usual.strikes().stream()
                                                            .map(strike ->
                                                                    strike.withFault(
                                                                            replace.apply(
                                                                                    strike
                                                                                            .fault())))
                                                            .toList())
                                            .requesting(
                                                    new FaultRequests(
                                                            List.of(entry),
                                                            /* mayAddStrikes= */ true)));
                    return new ProbePlanner(plan.withRules(plan.rules().with(ProbePlan.NONE)))
                            .addProbes(FaultPace.USUAL, /* hasFixedKeys= */ false);
                });
    }
}
