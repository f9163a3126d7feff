package dev.ordeal.workloads.mutants;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.StrikeRecord;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the probes of retries and members with the [PromisingStore]. [MutantsTest] has one mutant for each of their mistakes.
final class PromisesTest {
    private static final List<Setting> SETTINGS =
            List.of(
                    Setting.TWO_SECONDS,
                    Setting.THREE_NODES,
                    Setting.FOLLOWERS_REFUSE,
                    Setting.SLOW_ELECTIONS,
                    Setting.ONE_CLIENT,
                    Setting.FIXED_KEYS,
                    Setting.LONG_TIMEOUT);

    private static Judgement probe(Flaw flaw, String workload, String faults) {
        return new MutantRun(flaw, workload, faults, Setting.TWO_SECONDS, 1).runOnlyProbes();
    }

    private static List<TestedMistake> listPromises(Judgement judgement) {
        return judgement.mistakes().stream()
                .filter(tested ->
                        Mistake.OF_RETRIES.contains(tested.mistake())
                                || Mistake.OF_MEMBERS.contains(tested.mistake()))
                .toList();
    }

    @Tag("landing")
    @Test
    void aCorrectStoreGetsATickForEachPromise() {
        Judgement judgement = probe(Amnesia.NONE, "register", "partition,kill,membership");

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(listPromises(judgement))
                .hasSize(7)
                .allMatch(tested -> tested.opportunities() > 0);
    }

    /// With one of three voters removed, a held cut would leave no majority to answer its probe.
    @Tag("landing")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noRandomChangeOfTheMembersOverlapsAHeldStrike(long seed) {
        Scenario plan =
                new MutantRun(
                                Amnesia.NONE,
                                "register",
                                "partition,membership",
                                Setting.THREE_NODES,
                                seed)
                        .plan()
                        .withArrivals(List.of());
        Map<Integer, StrikeRecord> records =
                StrikeRecord.allIn(MutantRun.record(plan).history().nemesis()).stream()
                        .collect(toMap(strike -> strike.fault().id(), identity()));
        Map<Boolean, List<StrikeRecord>> byIsHeld =
                plan.strikes().stream()
                        .filter(strike -> records.containsKey(strike.id()))
                        .collect(
                                partitioningBy(
                                        plan.rules().probes()::holds,
                                        mapping(strike -> records.get(strike.id()), toList())));

        assertThat(byIsHeld.get(false))
                .anyMatch(strike -> strike.fault().kind().equals("membership"));
        assertThat(byIsHeld.get(true))
                .isNotEmpty()
                .allSatisfy(held ->
                        assertThat(byIsHeld.get(false))
                                .noneMatch(other ->
                                        other.beganNanos() < held.endedNanos()
                                                && held.beganNanos() < other.endedNanos()));
    }

    @Tag("landing")
    @ParameterizedTest
    @ValueSource(strings = {"FAILS_REPETITIONS", "REFUSES_REPETITIONS", "IGNORES_REPETITIONS"})
    void aStoreNeedNotAnswerARepetitionWithItsResult(Amnesia.Loss answer) {
        Judgement judgement = probe(new Amnesia(answer, ""), "kv", "none");

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(listPromises(judgement).getFirst().opportunities()).isEqualTo(5);
    }

    @Tag("landing")
    @Test
    void aWorkloadThatCannotShowASecondEffectSaysSo() {
        assertThat(listPromises(probe(Amnesia.NONE, "set", "none")))
                .extracting(TestedMistake::unmet)
                .containsExactly(Premise.SHOWS_SECOND_EFFECT);
    }

    @Tag("nightly")
    @Test
    void theProbesAloneFindEachMutantWithEachOfItsWorkloads() {
        List<MutantRun> runs = new ArrayList<>();
        for (Amnesia mutant : Amnesia.all()) {
            for (String workload : mutant.workloads()) {
                runs.add(
                        new MutantRun(
                                mutant,
                                workload,
                                mutant.faults(),
                                Setting.TWO_SECONDS,
                                runs.size()));
            }
        }
        assertThat(runs).filteredOn(run -> run.runOnlyProbes().violated().isEmpty()).isEmpty();
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "RESTART_LOSES_RECENT_CHANGES, THREE_NODES",
        "RESTART_LOSES_RECENT_CHANGES, TWO_SECONDS",
        "RESTART_LOSES_COMPACTED_CHANGES, THREE_NODES",
        "RESTART_LOSES_COMPACTED_CHANGES, TWO_SECONDS"
    })
    void membersRestartBothBeforeAndAfterACompaction(Amnesia.Loss loss, Setting setting) {
        Amnesia mutant = new Amnesia(loss, "");
        MutantRun run = new MutantRun(mutant, "register", mutant.faults(), setting, 1);

        assertThat(run.runOnlyProbes().violated())
                .extracting(Finding::check)
                .contains(MemberChanges.NAME);
    }

    @Tag("nightly")
    @Test
    void underOtherSettingsAndFaultsNoMutantIsValidWithATickForItsMistake() {
        List<String> faults =
                List.of(
                        "membership,kill",
                        "membership:remove-leader,kill:one",
                        "membership,power,pause",
                        "membership:several,kill:leader,partition");
        List<Amnesia> mutants = Amnesia.all();
        List<MutantRun> runs = new ArrayList<>();
        for (Amnesia mutant : mutants) {
            for (int turn = 0; turn < (mutant.operation().isEmpty() ? 8 : 1); turn++) {
                int seed = runs.size();
                runs.add(
                        new MutantRun(
                                mutant,
                                mutant.workloads().get(seed % mutant.workloads().size()),
                                faults.get(seed % faults.size()),
                                SETTINGS.get(seed % SETTINGS.size()),
                                seed));
            }
        }
        // Followers that refuse forward nothing.
        runs.removeIf(run ->
                run.setting() == Setting.FOLLOWERS_REFUSE
                        && run.mutant()
                                .name()
                                .contains(Amnesia.Loss.FORWARDS_WITHOUT_NUMBER.name()));
        assertThat(runs).filteredOn(MutantRun::passesWithTick).isEmpty();
    }

    /// Only the new leader applies the copy, so its queue must be emptied before another node leads.
    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "NEW_LEADER_DROPS_SESSIONS, enqueue, 'membership:several,kill:leader,partition', LONG_TIMEOUT, 27",
        "SNAPSHOT_DROPS_SESSIONS, dequeue, 'membership,kill', FOLLOWERS_REFUSE, 44",
        "SNAPSHOT_DROPS_SESSIONS, enqueue, 'membership:remove-leader,kill:one', SLOW_ELECTIONS, 45",
        "SNAPSHOT_KEEPS_OLD_SESSIONS, dequeue, 'membership:remove-leader,kill:one', ONE_CLIENT, 53"
    })
    void aSecondEffectInTheQueueOfOneNodeShows(
            Amnesia.Loss loss, String operation, String faults, Setting setting, long seed) {
        MutantRun run = new MutantRun(new Amnesia(loss, operation), "queue", faults, setting, seed);

        assertThat(run.runOnlyProbes().violated()).isNotEmpty();
    }

    @Tag("nightly")
    @Test
    void aShortRunWithManyProbesIsNotTakenForEndlessWork() {
        String faults = "membership,partition,power";
        MutantRun run =
                new MutantRun(Amnesia.NONE, "list-append", faults, Setting.SLOW_ELECTIONS, 52);

        assertThat(run.runOnlyProbes().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Tag("nightly")
    @Test
    void correctStoresAreNeverViolatedAndHardlyEverUndecided() {
        List<String> workloads =
                List.of(
                        "register",
                        "kv",
                        "counter",
                        "bank",
                        "queue",
                        "append",
                        "watch",
                        "list-append",
                        "lock");
        List<String> faults =
                List.of(
                        "membership,kill",
                        "partition,kill,pause",
                        "membership,partition,power",
                        "membership:several,kill:leader",
                        "membership,pause,clock");
        List<Amnesia> stores = Amnesia.listCorrect();
        List<String> notValid =
                IntStream.range(0, 100)
                        .mapToObj(seed ->
                                new MutantRun(
                                        stores.get(seed % stores.size()),
                                        workloads.get(seed % workloads.size()),
                                        faults.get(seed % faults.size()),
                                        SETTINGS.get(seed % SETTINGS.size()),
                                        seed))
                        .map(run -> {
                            Verdict verdict = run.runOnlyProbes().verdict();
                            return run + " is " + verdict.label() + ": " + verdict.sentence();
                        })
                        .filter(line -> !line.contains(" is valid"))
                        .toList();

        assertThat(notValid).noneMatch(line -> line.contains(" is violated")).hasSizeLessThan(3);
    }
}
