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
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a tick covers the hardest cases of its mistake. The runs have no load of their own, so that only the probes can find a
/// mutant. `-Dmutants.seed=N` chooses other seeds, workloads and settings.
final class HardestCasesTest {
    private static final long SEED = Long.getLong("mutants.seed", 1);

    private static List<Flaw> listFlaws() {
        return Stream.of(Fallback.all(), HalfQuorum.all(), LateCopy.all(), SnapshotLoss.all())
                .<Flaw>flatMap(List::stream)
                .toList();
    }

    /// Lists a run of each mutant, with its workloads and these settings in turn.
    private static List<MutantRun> listRuns(List<Setting> settings) {
        List<MutantRun> runs = new ArrayList<>();
        for (Flaw flaw : listFlaws()) {
            long seed = SEED + runs.size();
            String workload = flaw.workloads().get(Math.floorMod(seed, flaw.workloads().size()));
            Setting setting = settings.get(Math.floorMod(seed, settings.size()));
            runs.add(new MutantRun(flaw, workload, flaw.faults(), setting, seed));
        }
        return runs;
    }

    private static List<MutantRun> select(List<MutantRun> runs, Predicate<MutantRun> test) {
        return runs.stream().filter(MutantRun::isPossible).filter(test).toList();
    }

    private static TestedMistake find(Mistake mistake, Judgement judgement) {
        return judgement.mistakes().stream()
                .filter(tested -> tested.mistake() == mistake)
                .findFirst()
                .orElseThrow();
    }

    @Tag("landing")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "fallback:UNREPLICATED_WRITE:5:1:AFTER_50_S",
                "late-copy:UNSYNCED_WRITE:followers:3",
                "snapshot-loss:UNCHANGED_KEY:disk"
            })
    void theProbesAloneFindAMutantOfEachKind(String name) {
        Flaw flaw = Flaw.named(name);
        MutantRun run = new MutantRun(flaw, "register", flaw.faults(), Setting.THREE_NODES, 1);

        assertThat(run.runOnlyProbes().violated()).isNotEmpty();
    }

    @Tag("nightly")
    @Test
    void theProbesAloneFindEachMutant() {
        assertThat(
                        select(
                                listRuns(List.of(Setting.LOW_RATE)),
                                run -> run.runOnlyProbes().violated().isEmpty()))
                .isEmpty();
    }

    /// With this seed, the key that the snapshot lacks has a delete of unknown outcome.
    @Tag("nightly")
    @Test
    void anOpenDeleteDoesNotHideALostKey() {
        Flaw flaw = new SnapshotLoss(SnapshotLoss.Part.LAST_KEY, /* isOnDisk= */ true);
        MutantRun run = new MutantRun(flaw, "kv", flaw.faults(), Setting.LOW_RATE, 92);

        assertThat(run.runOnlyProbes().violated()).isNotEmpty();
    }

    /// With fixed keys, no partition is long, and the lines say so.
    @Tag("nightly")
    @Test
    void noMutantIsValidWithATickUnderOtherSettings() {
        List<Setting> settings =
                List.of(
                        Setting.SLOW_ELECTIONS,
                        Setting.FOLLOWERS_REFUSE,
                        Setting.UNKNOWN_LEADER,
                        Setting.LONG_TIMEOUT,
                        Setting.OWN_OPERATIONS);

        assertThat(select(listRuns(settings), MutantRun::passesWithTick)).isEmpty();
    }

    @Tag("nightly")
    @Test
    void aPausedLeaderAnswersBeforeItHearsOfItsSuccessor() {
        MutantRun run =
                new MutantRun(
                        Mutant.PAUSED_LEADER_READS_LOCALLY,
                        "register",
                        "pause:leader",
                        Setting.THREE_NODES,
                        SEED);

        assertThat(run.runOnlyProbes().violated()).isNotEmpty();
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "pause, THREE_NODES, DEPOSED_READ, CUTS_LEADER",
        "pause, THREE_NODES, ISOLATED_READ, CUTS_FOLLOWER",
        "partition:leader, FOUR_NODES, DEPOSED_READ, CUTS_LEADER_WITH_FOLLOWERS",
        "partition:halves, LOW_RATE, UNREPLICATED_WRITE, CUTS_LEADER_ALONE",
        "kill, UNKNOWN_LEADER, UNWRITTEN_WRITE, KEEPS_OLD_LEADER_DOWN",
        "partition, THREE_NODES, WRONG_SNAPSHOT, RESTARTS_AFTER_SNAPSHOT",
        "kill, THREE_NODES, WRONG_SNAPSHOT, INSTALLS_OVER_OLD_STATE"
    })
    void aRunWithoutTheHardestCaseHasADash(
            String faults, Setting setting, Mistake mistake, Premise unmet) {
        Judgement judgement =
                new MutantRun(Mutant.NONE, "register", faults, setting, 1).runOnlyProbes();

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(find(mistake, judgement).opportunities()).isZero();
        assertThat(find(mistake, judgement).unmet()).isEqualTo(unmet);
    }

    @Tag("nightly")
    @Test
    void aTickSaysHowFarItsTestWent() {
        Judgement judgement =
                new MutantRun(Mutant.NONE, "register", "partition,power", Setting.LOW_RATE, 1)
                        .runOnlyProbes();

        assertThat(find(Mistake.ISOLATED_READ, judgement).extent()).isEqualTo("cut off for 60 s");
        assertThat(find(Mistake.UNREPLICATED_WRITE, judgement).extent())
                .isEqualTo("alone for 60 s, with 1 follower for 60 s");
        assertThat(find(Mistake.UNSYNCED_WRITE, judgement).extent())
                .isEqualTo("on the followers' copies, and on the leader's");
        assertThat(find(Mistake.WRONG_SNAPSHOT, judgement).extent())
                .matches("on all \\d+ keys, also after a restart");
        assertThat(judgement.longestIsolationNanos()).isBetween(60_000_000_000L, 63_000_000_000L);
    }

    @Tag("nightly")
    @Test
    void slowStoresAndOneWithLeasesAreValid() {
        List<String> faults = List.of("partition,kill,pause", "pause,power", "partition,power");
        List<Setting> settings =
                List.of(
                        Setting.LOW_RATE,
                        Setting.SLOW_ELECTIONS,
                        Setting.FOUR_NODES,
                        Setting.FOLLOWERS_REFUSE,
                        Setting.THREE_NODES);
        List<MutantRun> runs =
                IntStream.range(0, 50)
                        .mapToObj(turn ->
                                new MutantRun(
                                        turn % 2 == 0 ? Mutant.READS_BY_LEASE : Mutant.NONE,
                                        "register",
                                        faults.get(turn % faults.size()),
                                        settings.get(turn % settings.size()),
                                        SEED + turn))
                        .toList();

        assertThat(select(runs, run -> !(run.runOnlyProbes().verdict() instanceof Verdict.Valid)))
                .isEmpty();
    }
}
