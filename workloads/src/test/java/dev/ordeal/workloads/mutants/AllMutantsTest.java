package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs every mutant with ten seeds and under awkward settings, and the correct store as often. `-Dmutants=REGEX` selects some.
@Tag("nightly")
final class AllMutantsTest {
    private static final List<String> FAULTS =
            List.of("partition", "pause", "kill", "power", "partition,kill,pause,power");

    /// Lists so many runs of each mutant, each with the next seed and the next of its workloads.
    private static List<MutantRun> listRuns(Setting setting, ToIntFunction<Mutant> count) {
        List<MutantRun> runs = new ArrayList<>();
        for (Mutant mutant : Mutant.values()) {
            List<String> workloads = mutant.workloads();
            if (!workloads.isEmpty()
                    && mutant.name().matches(System.getProperty("mutants", ".*"))) {
                IntStream.range(0, count.applyAsInt(mutant))
                        .map(turn -> turn + 2 * List.of(Setting.values()).indexOf(setting))
                        .forEach(turn ->
                                runs.add(
                                        new MutantRun(
                                                mutant,
                                                workloads.get(turn % workloads.size()),
                                                mutant.faults(),
                                                setting,
                                                turn + 1)));
            }
        }
        return runs;
    }

    /// Makes these runs, and describes those whose judgement is of interest.
    private static List<String> findRuns(
            List<MutantRun> runs, BiPredicate<MutantRun, Judgement> isOfInterest) {
        return runs.parallelStream()
                .filter(MutantRun::isPossible)
                .flatMap(run -> {
                    Judgement judgement = run.run();
                    Verdict verdict = judgement.verdict();
                    return isOfInterest.test(run, judgement)
                            ? Stream.of(run + " is " + verdict.label() + ": " + verdict.sentence())
                            : Stream.empty();
                })
                .toList();
    }

    @Test
    void withTheDefaultsEveryMutantIsViolatedWithEverySeed() {
        assertThat(
                        findRuns(
                                listRuns(
                                        Setting.DEFAULTS,
                                        mutant -> Math.max(10, mutant.workloads().size())),
                                (run, judgement) -> judgement.violated().isEmpty()))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DEFAULTS")
    void noMutantIsValidWhileTheVerdictClaimsToHaveTestedItsMistake(Setting setting) {
        List<MutantRun> runs = listRuns(setting, mutant -> Math.min(2, mutant.workloads().size()));
        runs.removeIf(run -> run.mutant().mistake() == null);

        assertThat(
                        findRuns(
                                runs,
                                (run, judgement) ->
                                        judgement.verdict() instanceof Verdict.Valid
                                                && run.claimsToHaveTestedMutant(judgement)))
                .isEmpty();
    }

    /// Each generated mutant of all nodes runs with each of its workloads, under the settings in turn.
    @Test
    void noGeneratedMutantIsValidWhileTheVerdictClaimsToHaveTestedItsMistake() {
        List<Setting> settings = List.of(Setting.values());
        List<MutantRun> runs = new ArrayList<>();
        for (Shortcut mutant : Shortcut.all()) {
            for (String workload : mutant.node() == 0 ? mutant.workloads() : List.<String>of()) {
                long seed = Long.getLong("mutants.seed", 1) + runs.size();
                Setting setting = settings.get(Math.floorMod(seed, settings.size()));
                runs.add(new MutantRun(mutant, workload, mutant.faults(), setting, seed));
            }
        }

        assertThat(
                        runs.parallelStream()
                                .filter(MutantRun::isPossible)
                                .filter(MutantRun::passesWithTick))
                .isEmpty();
    }

    @Test
    void probesOfOwnOperationsFindEachGeneratedMutantOfARegister() {
        assertThat(Shortcut.all())
                .filteredOn(mutant -> mutant.node() == 0 && mutant.workloads().contains("register"))
                .map(mutant ->
                        new MutantRun(
                                mutant, "register", mutant.faults(), Setting.OWN_OPERATIONS, 1))
                .filteredOn(run -> run.runOnlyProbes().violated().isEmpty())
                .isEmpty();
    }

    /// Makes 200 runs of the correct store under these settings in turn, and describes those that are not valid.
    private static List<String> findUnsuccessfulRuns(List<Setting> settings) {
        List<Workload> workloads = Workload.all();
        List<MutantRun> runs =
                IntStream.range(0, 200)
                        .mapToObj(seed ->
                                new MutantRun(
                                        Mutant.NONE,
                                        workloads.get(seed % workloads.size()).name(),
                                        FAULTS.get(seed % FAULTS.size()),
                                        settings.get(seed % settings.size()),
                                        seed))
                        .toList();
        return findRuns(runs, (run, judgement) -> !(judgement.verdict() instanceof Verdict.Valid));
    }

    @Test
    void withTheDefaultsTheCorrectStoreIsNeverViolatedAndHardlyEverUndecided() {
        assertThat(findUnsuccessfulRuns(List.of(Setting.DEFAULTS)))
                .noneMatch(line -> line.contains(" is violated"))
                .hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void underAwkwardSettingsTheCorrectStoreIsNeverViolatedAndHardlyEverUndecided() {
        // The search for a serial order of rw-register can run out of time after many unknown
        // outcomes, with or without probes.
        assertThat(findUnsuccessfulRuns(List.of(Setting.values())))
                .noneMatch(line -> line.contains(" is violated"))
                .filteredOn(
                        line -> !line.matches(".*=rw-register,.* took longer than the allowed .*"))
                .hasSizeLessThanOrEqualTo(2);
    }
}
