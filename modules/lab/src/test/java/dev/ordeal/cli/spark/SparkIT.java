package dev.ordeal.cli.spark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.lab.swarm.SeedRange;
import dev.ordeal.lab.swarm.SeedResults;
import dev.ordeal.results.record.Folders;
import dev.ordeal.search.guided.ExploredStore;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.sim.Simulated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests campaigns on a local Spark cluster with two executors. It downloads Spark.
@Tag("soak")
final class SparkIT {
    /// An executor has started and simulates when it has used this much CPU time.
    private static final Duration BUSY = Duration.ofSeconds(15);

    @TempDir Path results;

    private int sim(String arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .execute(
                        ("sim register --master local-cluster[2,1,1024] --shard 1/1 --results "
                                        + results
                                        + " "
                                        + arguments)
                                .split(" "));
    }

    /// The counts without the time that they took.
    private static SeedResults counts(SeedResults results) {
        return new SeedResults(
                results.seeds(),
                results.simulatedNanos(),
                0,
                results.coverage(),
                results.notValid(),
                Map.of());
    }

    private SeedResults written(String name) throws IOException {
        return counts(
                ShardFile.read(results.resolve("shards").resolve(name)).results(SeedResults.class));
    }

    @Test
    void stopsAtTheFirstViolation() throws IOException {
        assertThat(sim("--seeds 1..100000 --bug vote-index-only")).isEqualTo(1);
        SeedRange same =
                new SeedRange("register", 1, 100_000, null, "vote-index-only", List.of(), false);
        assertThat(written("sim-register-1-100000-1-of-1.json"))
                .isEqualTo(counts(Simulated.run(same)));
    }

    @Test
    void killedExecutorChangesNoCount() throws Exception {
        CompletableFuture<Integer> code =
                CompletableFuture.supplyAsync(() -> sim("--seeds 1..1000"));
        Instant end = Instant.now().plus(Duration.ofMinutes(5));
        Optional<ProcessHandle> busy = Optional.empty();
        while (busy.isEmpty()) {
            assertThat(code).as("the campaign goes on").isNotDone();
            assertThat(Instant.now()).isBefore(end);
            busy = ProcessHandle.current().descendants().filter(SparkIT::isBusy).findFirst();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        assertThat(busy.get().destroyForcibly()).isTrue();
        assertThat(code.get(15, TimeUnit.MINUTES)).isZero();
        SeedRange same = new SeedRange("register", 1, 1_000, null, null, List.of(), false);
        assertThat(written("sim-register-1-1000-1-of-1.json"))
                .isEqualTo(counts(Simulated.run(same)));
    }

    /// Two clusters and Spark share the machine. Under the usual load, a busy one answers too little in time for a verdict.
    @Test
    void carriesOutRunsOnRealNodes() throws IOException {
        String runs =
                "run ids --nodes 3 --time 10s --rate 20 --clients 30 --timeout 20s --seeds 1..2 --master local-cluster[2,1,1024] --results ";
        assertThat(
                        VerboseOption.showingLists(Main.commandLine())
                                .execute((runs + results).split(" ")))
                .isZero();
        try (Stream<Path> records = Files.list(results.resolve("runs"))) {
            assertThat(records).hasSize(2);
        }
    }

    /// The rows of the table for all histories in a folder, without the time that they took.
    private JsonNode judged(Path histories, String options) throws IOException {
        String check = "check " + histories + " --model register --shard 1/1 --results " + results;
        assertThat(
                        VerboseOption.showingLists(Main.commandLine())
                                .execute((check + options).split(" ")))
                .isEqualTo(1);
        JsonNode rows = ShardFile.read(results.resolve("shards/check-1-of-1.json")).results();
        rows.forEach(row -> ((ObjectNode) row).remove("millis"));
        return rows;
    }

    @Test
    void exploresLikeThreads() throws IOException {
        Path system = ExploredStore.in(results, "settings: {SAVE: [rename]}");
        List<String> journals = new ArrayList<>();
        for (String master : List.of("", "--master local-cluster[2,1,1024]")) {
            String command =
                    "explore register --system %s --rate 20 --time 2s --seed 1 --tries 10 --results %s %s"
                            .formatted(system, results, master);
            assertThat(VerboseOption.showingLists(Main.commandLine()).execute(command.split(" ")))
                    .isZero();
            journals.add(
                    Files.readString(
                            Folders.list(results.resolve("searches"))
                                    .getFirst()
                                    .resolve("tries.jsonl")));
        }
        assertThat(journals.getLast()).hasLineCount(10).isEqualTo(journals.getFirst());
    }

    @Test
    void judgesHistoriesLikeThreads() throws IOException {
        Path histories = Files.createDirectory(results.resolve("histories"));
        for (int i = 0; i < 100; i++) {
            Files.writeString(
                    histories.resolve(i + ".jsonl"),
                    """
                    {"time":1000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
                    {"time":2000,"process":0,"type":"ok","f":"write","key":"x"}
                    {"time":3000,"process":1,"type":"invoke","f":"read","key":"x"}
                    {"time":4000,"process":1,"type":"ok","f":"read","key":"x","value":%s}
                    """
                            .formatted(i % 3));
        }
        JsonNode expected = judged(histories, "");
        assertThat(expected).hasSize(100);
        assertThat(judged(histories, " --master local[2]")).isEqualTo(expected);
    }

    /// Whether this process is an executor that simulates. The driver is our child, and its executors are its children.
    private static boolean isBusy(ProcessHandle process) {
        boolean executor =
                process.parent()
                        .flatMap(ProcessHandle::parent)
                        .filter(ProcessHandle.current()::equals)
                        .isPresent();
        return executor
                && process.info().totalCpuDuration().orElse(Duration.ZERO).compareTo(BUSY) > 0;
    }
}
