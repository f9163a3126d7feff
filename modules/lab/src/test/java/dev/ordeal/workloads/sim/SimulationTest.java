package dev.ordeal.workloads.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.Append;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nightly")
final class SimulationTest {
    private static final int SEEDS = Integer.getInteger("ordeal.sim.seeds", 100);

    @TempDir Path folder;

    private static Draw draw(Workload workload, long seed, @Nullable String bug) {
        return Draw.of(workload, seed, Duration.ofSeconds(2), bug);
    }

    /// The digest of all files that the run of each seed writes.
    private static List<String> digests(Path folder) throws IOException {
        List<String> digests = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            Path own = Files.createDirectory(folder.resolve(Long.toString(seed)));
            Path nodes = Files.createDirectory(own.resolve("nodes"));
            WrittenRun.write(
                    draw(new Register(), seed, null).scenario(),
                    own.resolve("history.jsonl"),
                    nodes);
            digests.add(digest(own));
        }
        return digests;
    }

    private static String digest(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                digest.update(folder.relativize(file).toString().getBytes(UTF_8));
                digest.update(Files.readAllBytes(file));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The program that the other JVM runs. It prints the digests.
    static final class Other {
        private Other() {}

        public static void main(String[] args) throws IOException {
            digests(Path.of(args[0])).forEach(System.out::println);
        }
    }

    @Test
    void sameSeedGivesTheSameRecordInAnotherJvm() throws IOException {
        Path there = Files.createDirectory(folder.resolve("there"));
        Process other =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Dordeal.sim.seeds=" + SEEDS,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Other.class.getName(),
                                there.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        List<String> here = digests(Files.createDirectory(folder.resolve("here")));
        assertThat(here).hasSize(SEEDS).doesNotHaveDuplicates();
        assertThat(other.inputReader().lines().toList()).isEqualTo(here);
    }

    @Test
    void correctServiceIsValidForEverySeed() {
        Coverage coverage = new Coverage();
        for (long seed = 1; seed <= SEEDS; seed++) {
            for (Workload workload : List.of(new Register(), new Append())) {
                Outcome outcome = Simulated.run(draw(workload, seed, null));
                assertThat(outcome.verdict())
                        .as("seed %s of %s: %s", seed, workload.name(), outcome.verdict())
                        .isInstanceOf(Verdict.Valid.class);
                coverage.add(outcome.coverage());
            }
        }
        assertThat(coverage.counts().get(Coverage.OPERATIONS)).isGreaterThan(50L * SEEDS);
        assertThat(coverage.counts().entrySet())
                .as("%s", coverage)
                .filteredOn(it -> !it.getKey().matches("deletes|increments"))
                .hasSizeGreaterThan(12)
                .allSatisfy(it -> assertThat(it.getValue()).isPositive());
    }

    @Test
    void aFewSeedsHaveAVeryLongRunUnlessABugIsPlanted() {
        List<Long> seeds =
                LongStream.rangeClosed(1, 20_000)
                        .filter(seed -> isLong(seed, null))
                        .boxed()
                        .toList();
        assertThat(seeds).hasSizeBetween(1, 12).noneMatch(seed -> isLong(seed, "local-read"));
    }

    private static boolean isLong(long seed, @Nullable String bug) {
        return Draw.of(new Register(), seed, null, bug).spec().time().toMinutes() > 5;
    }

    /// Swarms judge records in memory, other runs judge files. Both must have the same contents.
    @ParameterizedTest
    @ValueSource(strings = {"register", "append", "kv", "sus"})
    void recordInMemoryEqualsTheRecordInFiles(String name) throws IOException {
        Workload workload = Workload.named(name).orElseThrow();
        for (long seed = 1; seed <= 20; seed++) {
            Path own = Files.createDirectory(folder.resolve(name + "-" + seed));
            Path nodes = Files.createDirectory(own.resolve("nodes"));
            WrittenRun.write(
                    draw(workload, seed, null).scenario(), own.resolve("history.jsonl"), nodes);
            RunRecord inMemory = Simulated.run(draw(workload, seed, null)).record();
            assertThat(inMemory.nodes()).isNotEmpty();
            for (NodeStreams node : inMemory.nodes()) {
                assertThat(node)
                        .as("seed %s of %s", seed, name)
                        .isEqualTo(NodeStreams.read(node.node(), nodes.resolve(node.node())));
            }
            assertThat(inMemory.history().operations())
                    .isEqualTo(Histories.read(own.resolve("history.jsonl")).operations());
        }
    }

    /// Its record has no end, so the rules that need all of it stay undecided, in memory as in files.
    @Test
    void aClusterThatNeverAnswersBreaksOnlyThatRule() {
        Scenario scenario = draw(new Register(), 1, null).scenario();
        Conditions calm = Simulation.calm(scenario.spec());
        Conditions deaf =
                new Conditions(
                        calm.latencyNanos(),
                        calm.ordered(),
                        1,
                        calm.duplication(),
                        calm.stragglers(),
                        calm.holding(),
                        calm.syncNanos(),
                        calm.drift(),
                        calm.tickNanos(),
                        calm.tuning());
        Judgement judgement = Simulated.run(scenario.under(deaf)).judgement();
        assertThat(judgement.violated())
                .singleElement()
                .satisfies(it ->
                        assertThat(it.verdict().sentence())
                                .startsWith("the new cluster did not answer: "));
        assertThat(judgement.findings()).extracting(Finding::check).contains("record");
    }

    /// A node that continues after a pause may learn of several terms while its disk still syncs data of the first one. In an
    /// earlier version its journal then had the last term before the roles in the others, and the judge reported a term that goes
    /// back.
    @ParameterizedTest
    @ValueSource(longs = {164, 374, 489, 1093})
    void journalRecordsTermsAndRolesInOrder(long seed) {
        Draw draw = Draw.of(new Register(), seed, Duration.ofSeconds(4), null);
        assertThat(Simulated.run(draw).verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void theStoryOfAnElectionHasTheVotesThatWereCounted() {
        Scenario violated =
                LongStream.rangeClosed(1, SEEDS)
                        .mapToObj(seed -> draw(new Append(), seed, "vote-duplicate"))
                        .filter(it -> Simulated.run(it).verdict() instanceof Verdict.Violated)
                        .findFirst()
                        .orElseThrow()
                        .scenario();
        List<String> story =
                Executor.of(violated)
                        .record(Session.begin(violated, folder, "run", SessionOptions.DEFAULT))
                        .story();
        assertThat(String.join("\n", story))
                .containsPattern(
                        "n\\d: \\d\\.\\d+ s from (n\\d): PreVote of term (\\d+), granted\\R.*\\1: PreVote of term \\2, granted")
                .containsPattern("it has last had pre-votes in these terms: \\{n\\d=\\d+}");
    }

    /// Invariants must reveal a wrong decision at once, even if it has no consequences in this run.
    @ParameterizedTest
    @CsvSource({
        "figure-8, a quorum stores what is committed",
        "match-too-high, followers accept what the leader has",
        "quorum-half, leaders have a quorum's votes",
        "vote-index-only, votes go to logs that are up-to-date",
        "commit-past-new, what is committed is the same everywhere",
        "single-change-no-noop, changes are settled one by one",
        "several-changes, changes are settled one by one",
        "config-not-undone, the newest configuration in the log is in force",
        "stale-answer, reads wait for a quorum"
    })
    void invariantsRevealWrongDecisionsInsideNodes(String bug, String rule) {
        BugId violation = new BugId(RunSpec.DEFAULT_SYSTEM, "invariants", rule, FaultClass.NONE);
        for (long seed = 1; seed <= SEEDS; seed++) {
            Draw draw = Draw.of(new Append(), seed, null, bug);
            if (violation.isIn(Simulated.run(draw).judgement())) {
                return;
            }
        }
        throw new AssertionError(SEEDS + " seeds do not show that " + rule);
    }
}
