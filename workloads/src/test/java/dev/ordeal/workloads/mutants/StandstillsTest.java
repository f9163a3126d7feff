package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the lines and probes of availability with whole runs of the [MutantStore].
final class StandstillsTest {
    @Test
    @Tag("landing")
    void aLeaderThatHearsNobodyIsFoundInAShortRun() {
        Standstill mutant = new Standstill(Standstill.Cause.DEAF_LEADER_STAYS, "partition:one-way");

        assertThat(runBriefly(mutant).verdict().sentence())
                .startsWith("unavailable majority")
                .contains("partly cut off");
    }

    @Test
    @Tag("landing")
    void eachPromiseHasATickWithItsSecondsOrADashWithItsRemedy() {
        Judgement judgement =
                runBriefly(new Standstill(Standstill.Cause.NONE, "partition:one-way,kill:one"));

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(find(Mistake.STALLS_WITHOUT_NODE, judgement).extent())
                .matches("checked for [\\d.]+ s of [\\d.]+ s");
        assertThat(find(Mistake.STALLS_UNDER_ONE_WAY_CUT, judgement).opportunities())
                .isGreaterThanOrEqualTo(2);
        assertThat(find(Mistake.STALLS_UNDER_BRIDGE, judgement).unmet())
                .isEqualTo(Premise.LEAVES_BRIDGE);
    }

    @Test
    @Tag("nightly")
    void aRemovalEarnsItsTickOnlyIfItHasLastedForSeconds() {
        Judgement held = runBesideRemovedNodes("membership:remove-one,kill");
        Judgement brief = runBesideRemovedNodes("membership:remove-one");

        assertThat(held.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(find(Mistake.STALLS_BESIDE_REMOVED_NODE, held).extent())
                .matches("checked for [2-9]\\d(\\.\\d+)? s");
        assertThat(brief.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(find(Mistake.STALLS_BESIDE_REMOVED_NODE, brief).unmet())
                .isEqualTo(Premise.OUTLASTS_REMOVAL);
    }

    private static Judgement runBesideRemovedNodes(String faults) {
        MutantRun run = new MutantRun(Amnesia.NONE, "register", faults, Setting.TWO_SECONDS, 1);
        return run.run(usual -> run.plan(PromisingStore.BesideRemovedNodes.NAME));
    }

    @ParameterizedTest
    @Tag("nightly")
    @CsvSource({
        "LOYAL_FOLLOWER_REFUSES_VOTES, FOUR_NODES",
        "LOYAL_FOLLOWER_REFUSES_VOTES, LOW_RATE",
        "CONTEST_BLOCKS_FOLLOWER, SLOW_ELECTIONS"
    })
    void theProbeAloneFindsWhatStopsTheServiceUnderABridge(
            Standstill.Cause cause, Setting setting) {
        Standstill mutant = new Standstill(cause, "partition:bridge");

        assertThat(List.of(1, 2, 3, 4))
                .map(seed -> new MutantRun(mutant, "register", mutant.faults(), setting, seed))
                .filteredOn(run -> run.runOnlyProbes().violated().isEmpty())
                .isEmpty();
    }

    @Test
    @Tag("nightly")
    void aBridgeBetweenThreeNodesEarnsNoTick() {
        Standstill mutant =
                new Standstill(Standstill.Cause.LOYAL_FOLLOWER_REFUSES_VOTES, "partition:bridge");

        Judgement judgement =
                new MutantRun(mutant, "register", mutant.faults(), Setting.THREE_NODES, 1)
                        .runOnlyProbes();

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(find(Mistake.STALLS_UNDER_BRIDGE, judgement))
                .returns(0L, TestedMistake::opportunities)
                .returns(Premise.LEAVES_LEADER_IN_MINORITY, TestedMistake::unmet);
    }

    @Test
    @Tag("nightly")
    void everyMutantIsViolated() {
        assertThat(listRuns()).filteredOn(run -> !isCaught(run)).isEmpty();
    }

    /// A request for a lock may rightly wait for ever, so a run in which only those get no answer is undecided.
    private static boolean isCaught(MutantRun run) {
        Verdict verdict = run.run().verdict();
        return verdict.sentence().startsWith("unavailable majority")
                || (run.workload().equals("lock") && verdict instanceof Verdict.Undecided);
    }

    @Test
    @Tag("nightly")
    void theCorrectStoreIsValidAndHasTheTickOfEachMutant() {
        List<String> failures = new ArrayList<>();
        for (MutantRun ofMutant : listRuns()) {
            Standstill correct = new Standstill(Standstill.Cause.NONE, ofMutant.faults());
            Judgement judgement =
                    new MutantRun(
                                    correct,
                                    ofMutant.workload(),
                                    ofMutant.faults(),
                                    ofMutant.setting(),
                                    ofMutant.seed())
                            .run();
            if (!(judgement.verdict() instanceof Verdict.Valid)
                    || !ofMutant.claimsToHaveTestedMutant(judgement)) {
                failures.add(ofMutant + ": " + judgement.verdict().sentence());
            }
        }
        assertThat(failures).isEmpty();
    }

    /// Lists a run for each setting, and at least two for each mutant. The mutants and their workloads take turns.
    private static List<MutantRun> listRuns() {
        List<Standstill> mutants = Standstill.all();
        List<MutantRun> runs = new ArrayList<>();
        for (int i = 0; i < Math.max(2 * mutants.size(), Setting.values().length); i++) {
            int seed = Integer.getInteger("mutants.seed", 1) + i;
            Standstill mutant = mutants.get(i % mutants.size());
            Setting setting = List.of(Setting.values()).get(seed % Setting.values().length);
            String workload =
                    setting == Setting.OWN_OPERATIONS
                            ? "register"
                            : mutant.workloads().get(seed % mutant.workloads().size());
            runs.add(new MutantRun(mutant, workload, mutant.faults(), setting, seed));
        }
        // A bridge earns no tick with three nodes, nor with five whose leader is unknown.
        runs.replaceAll(run ->
                List.of(Setting.THREE_NODES, Setting.UNKNOWN_LEADER).contains(run.setting())
                                && run.mutant().mistake() == Mistake.STALLS_UNDER_BRIDGE
                        ? new MutantRun(
                                run.mutant(),
                                run.workload(),
                                run.faults(),
                                Setting.FOUR_NODES,
                                run.seed())
                        : run);
        return runs;
    }

    private static Judgement runBriefly(Standstill mutant) {
        return new MutantRun(mutant, "register", mutant.faults(), Setting.TWO_SECONDS, 1).run();
    }

    private static TestedMistake find(Mistake mistake, Judgement judgement) {
        return judgement.mistakes().stream()
                .filter(tested -> tested.mistake() == mistake)
                .findFirst()
                .orElseThrow();
    }
}
