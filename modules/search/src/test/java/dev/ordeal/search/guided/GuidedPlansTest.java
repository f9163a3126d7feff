package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StateSummary;
import dev.ordeal.search.planning.TestMeasurements;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("landing")
final class GuidedPlansTest {
    private static final SearchBounds NO_BOUNDS =
            new SearchBounds(
                    0,
                    0,
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    0,
                    0,
                    null,
                    Account.EMPTY,
                    new StateSummary(0, 0, "", List.of(), List.of()),
                    "");

    @TempDir private Path directory;

    private static GuidedPlans search(RunSpec calm, Set<Space.Part> fixed) {
        return new GuidedPlans(
                new Space(
                        calm.with(Tolerance.faults(calm)),
                        RunRules.DEFAULT,
                        fixed,
                        null,
                        null,
                        null));
    }

    private static void learn(GuidedPlans search) {
        Map<Feature, Long> seen = new LinkedHashMap<>();
        seen.put(Feature.Kind.EVENT.of("fsync wal"), 5L);
        seen.put(Feature.Kind.EVENT.of("send " + search.tries() + " <8"), 2_100_000_000L);
        seen.put(Feature.Kind.START_EVENT.of("rename wal"), Features.NO_TIME);
        search.learn(
                search.delta(
                        new Observation(
                                ExitCode.VALID,
                                "",
                                "",
                                1,
                                1_000_000_000,
                                seen,
                                TestMeasurements.NONE)),
                /* syscalls= */ 0);
    }

    @Test
    void aTryIsTheSameWheneverInItsGenerationItIsDrawn() {
        GuidedPlans oneByOne = search(Specs.ofRegisters("etcd", 5), Set.of());
        GuidedPlans allAtOnce = search(Specs.ofRegisters("etcd", 5), Set.of());
        Set<String> kinds = new HashSet<>();
        while (oneByOne.tries() < 100) {
            for (Scenario plan :
                    LongStream.range(allAtOnce.tries(), allAtOnce.size())
                            .mapToObj(allAtOnce::plan)
                            .toList()) {
                assertThat(oneByOne.plan(oneByOne.tries()))
                        .isEqualTo(plan)
                        .isEqualTo(PlanJson.read(PlanJson.write(plan)));
                plan.plan().strikes().forEach(strike -> kinds.add(strike.fault().kind()));
                learn(oneByOne);
                learn(allAtOnce);
            }
        }
        assertThat(kinds)
                .contains(
                        "partition",
                        "swizzle",
                        "kill",
                        "pause",
                        "power",
                        "starve",
                        "network",
                        "chore")
                .doesNotContain("clock");
    }

    @Test
    void whatTheUserGivesIsNotDrawn() {
        RunSpec given = Specs.ofRegisters("etcd", 3);
        GuidedPlans search = search(given, EnumSet.allOf(Space.Part.class));
        for (; search.tries() < 30; learn(search)) {
            assertThat(search.plan(search.tries()).spec())
                    .usingRecursiveComparison()
                    .ignoringFields("seed", "faults", "target.options")
                    .isEqualTo(given);
        }
    }

    @Test
    void messagesWithRandomIdsLeaveRoomForOtherBehaviours() {
        Map<Feature, Integer> known = new HashMap<>();
        IntStream.range(0, 5_000).forEach(id -> known.put(Feature.Kind.EVENT.of("send " + id), id));
        Map<Feature, Long> seen =
                Map.of(
                        Feature.Kind.EVENT.of("send other"),
                        1L,
                        Feature.Kind.START_EVENT.of("answer other"),
                        1L,
                        Feature.Kind.EVENT.of("fsync wal"),
                        1L);

        CoverageDelta lesson =
                CoverageDelta.of(
                        new Observation(ExitCode.VALID, "", "", 1, 1, seen, TestMeasurements.NONE),
                        known,
                        (feature, nanos) -> false);

        assertThat(lesson.observation().behaviours())
                .containsOnlyKeys(Feature.Kind.EVENT.of("fsync wal"));
    }

    private List<String> borne(String tolerates) throws IOException {
        return Tolerance.faults(
                        Specs.ofRegisters(Specs.describeStore(directory, tolerates).toString(), 1))
                .stream()
                .map(Fault::text)
                .toList();
    }

    @Test
    void faultsStayWithinWhatTheSystemBears() throws IOException {
        assertThat(borne(""))
                .contains("kill one", "power all", "fail call")
                .doesNotContain("disk full", "clock jump");
        assertThat(borne("tolerates: {kill: no, 'disk:full': true}"))
                .contains("disk full", "pause one")
                .doesNotContain("kill one", "power all", "fail call");
        assertThat(borne("tolerates: {'kill:all': false}"))
                .contains("power one")
                .doesNotContain("kill all", "power all");
    }

    @Test
    void whoeverDoesNotTolerateAPartitionGetsNoLateOrLostMessages() throws IOException {
        assertThat(borne(""))
                .contains("network late", "network lossy")
                .doesNotContain("network duplicate");
        assertThat(borne("tolerates: {partition: false, 'network:duplicate': true}"))
                .contains("network reorder", "network duplicate")
                .doesNotContain("network late", "network lossy");
    }

    private static GuidedPlans surveyed(ExitCode result, String event) {
        GuidedPlans search = search(Specs.ofRegisters("etcd", 3), Set.of(Space.Part.NODES));
        Map<Feature, Long> seen = new LinkedHashMap<>();
        seen.put(Feature.Kind.EVENT.of("send vote <8"), 5L);
        seen.put(Feature.Kind.EVENT.of(event), 5L);
        search.learn(
                search.delta(
                        new Observation(
                                result, "", "", 1, 1_000_000_000, seen, TestMeasurements.NONE)),
                /* syscalls= */ 0);
        return search;
    }

    private static boolean restartsAfter(String needs, String event) {
        GuidedPlans search = surveyed(ExitCode.VALID, event);
        search.learnFinding(Signature.of("etcd", "register", "lost write", needs, List.of()));
        return LongStream.range(1, search.size())
                .mapToObj(search::plan)
                .flatMap(plan -> plan.strikes().stream())
                .anyMatch(strike -> RestartBudget.restarts(strike.fault()));
    }

    @Test
    void restartsEndOnlyOnceTheyHaveBrokenAStoreThatWritesNothingToDisk() {
        assertThat(restartsAfter("needs a crash", "log leads")).isFalse();
        assertThat(restartsAfter("needs a crash", "write wal")).isTrue();
        assertThat(restartsAfter("needs a delay", "log leads")).isTrue();
        assertThat(restartsAfter(Signature.NOT_SHRUNK, "log leads")).isTrue();
    }

    @Test
    void aKindOfOperationMayFailInATryOnlyIfItHasSucceededInTheSurvey() {
        Observation valid =
                new Observation(ExitCode.VALID, "", "", 1, 1, Map.of(), TestMeasurements.NONE);
        Observation withoutCas = valid.excused(HarmlessCause.KIND_NEVER_SUCCEEDED);
        Observation tooHarsh = valid.excused(HarmlessCause.TOO_HARSH);

        assertThat(surveyed(ExitCode.VALID, "log leads").inViewOfSurvey(1, withoutCas))
                .isEqualTo(valid);
        assertThat(surveyed(ExitCode.VALID, "log leads").inViewOfSurvey(1, tooHarsh))
                .isEqualTo(tooHarsh);
        assertThat(surveyed(ExitCode.UNDECIDED, "log leads").inViewOfSurvey(1, withoutCas))
                .isEqualTo(withoutCas);
    }

    @Test
    void mistakesInTheDescriptionComeAllAtOnce() throws IOException {
        Path file =
                Specs.describeStore(
                        directory,
                        "tolerates: {fire: true}",
                        "invariants: {a: {one_value: 'term'}, b: {never_falls: '('}}",
                        "environment: {X: '{setting:Y}'}");

        assertThatThrownBy(() -> Systems.named(file.toString()))
                .isInstanceOfSatisfying(
                        InvalidSystemException.class,
                        invalid ->
                                assertThat(String.join("\n", invalid.problems()))
                                        .contains(
                                                "no fault \"fire\"",
                                                "needs a group",
                                                "Unclosed group",
                                                "no setting Y"));
    }

    private static ExitCode verdict(int valid, String causeOfOneMore, boolean isExpectedSeen) {
        return summary(valid, causeOfOneMore, isExpectedSeen, /* interrupted= */ false).exitCode();
    }

    private static SearchSummary summary(
            int valid, String causeOfOneMore, boolean isExpectedSeen, boolean interrupted) {
        Reach reach =
                new Reach(
                        List.of(1),
                        1,
                        new TreeMap<>(),
                        new TreeMap<>(Map.of("kill", true)),
                        new TreeMap<>(Map.of("a snapshot", isExpectedSeen)),
                        new TreeMap<>());
        return new SearchSummary(
                Map.of(ExitCode.VALID, valid, ExitCode.UNDECIDED, 1),
                1,
                List.of(1),
                reach,
                List.of(new SearchSummary.Doubt(causeOfOneMore, "", 1, "")),
                List.of(),
                List.of(),
                NO_BOUNDS,
                List.of(),
                SyscallCounter.Counts.NONE,
                interrupted);
    }

    @Test
    void theMostSeriousFindingsComeFirstAlsoInTheFileOfAShard() {
        List<Discovery> found =
                Stream.of(Anomaly.Kind.WRONG_STATE, Anomaly.Kind.LOST_UPDATE, null)
                        .map(kind -> new Discovery(1, "", "", "", 0, false, null, kind, false, ""))
                        .toList();
        Reach reach = summary(1, "", true, /* interrupted= */ false).reach();
        SearchSummary summary =
                new SearchSummary(
                        Map.of(),
                        1,
                        List.of(1),
                        reach,
                        List.of(),
                        found,
                        List.of(),
                        NO_BOUNDS,
                        List.of(),
                        SyscallCounter.Counts.NONE,
                        false);

        assertThat(
                        ShardFile.of("explore", new Shard(1, 2), "", summary)
                                .results(SearchSummary.class)
                                .discoveries())
                .isEqualTo(found.reversed());
    }

    @Test
    void aShardFileWithoutAVersionIsReadAndANewerOneRefused(@TempDir Path folder)
            throws IOException {
        ShardFile shard = ShardFile.of("explore", new Shard(1, 2), "work", "results");
        Path file = shard.write(folder, "search");
        String json = Files.readString(file);

        assertThat(
                        ShardFile.read(
                                Files.writeString(file, json.replace("\"formatVersion\":4,", ""))))
                .isEqualTo(shard);
        Files.writeString(file, json.replace("\"formatVersion\":4", "\"formatVersion\":5"));
        assertThatThrownBy(() -> ShardFile.read(file)).hasMessageContaining("a newer Ordeal");
    }

    @Test
    void anInterruptedSearchIsUndecidedAlsoInTheFileOfItsShard() {
        SearchSummary interrupted =
                summary(100, HarmlessCause.TOO_HARSH.stored, true, /* interrupted= */ true);
        SearchSummary read =
                ShardFile.of("explore", new Shard(1, 2), "", interrupted)
                        .results(SearchSummary.class);

        assertThat(read.exitCode()).isEqualTo(ExitCode.UNDECIDED);
        assertThat(read.sentence()).startsWith("interrupted after 101 tries");
    }

    @Test
    void greenMustBeEarned() {
        assertThat(verdict(100, HarmlessCause.TOO_HARSH.stored, true)).isEqualTo(ExitCode.VALID);
        assertThat(
                        List.of(
                                verdict(2, HarmlessCause.TOO_HARSH.stored, true),
                                verdict(100, HarmlessCause.TOO_HARSH.stored, false),
                                verdict(100, "n1 does not serve", true),
                                verdict(100, "the JVM of the simulation ended", true)))
                .containsOnly(ExitCode.UNDECIDED);
    }

    @Test
    void eachNamedFaultHasToCountInSomeTry() {
        String faults = "kill,partition:one-way";
        RunSpec calm = Specs.ofRegisters("etcd", 5);
        Space space =
                new Space(
                                calm.with(Tolerance.parse(faults, calm)),
                                RunRules.DEFAULT,
                                Set.of(),
                                null,
                                null,
                                null)
                        .requesting(faults);
        GuidedPlans search = new GuidedPlans(space);
        Measurements measured = TestMeasurements.withCounted("kill all", "partition one");
        search.learn(
                search.delta(new Observation(ExitCode.VALID, "", "", 1, 0, Map.of(), measured)),
                /* syscalls= */ 0);

        assertThat(Reach.of(space, search).expected())
                .containsEntry(
                        "a strike of kill that the system felt and the clients observed", true)
                .containsEntry(
                        "a strike of partition:one-way that the system felt and the clients observed",
                        false);
    }
}
