package dev.ordeal.results.site;

import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.files.RunSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// Writes run folders that have only a specification and a summary. `SampleRuns FOLDER N` fills a results folder for a browser.
final class SampleRuns {
    private static final OffsetDateTime FIRST =
            OffsetDateTime.of(2026, 3, 1, 1, 0, 0, 0, ZoneOffset.UTC);

    private SampleRuns() {}

    public static void main(String[] args) throws IOException {
        Path results = Path.of(args[0]);
        for (int i = 0; i < Integer.parseInt(args[1]); i++) {
            write(results, i);
        }
        new ResultsSite(results).refresh(Set.of());
    }

    /// Writes the run with this number. Forty runs start on a day.
    static RunDirectory write(Path results, int number) throws IOException {
        SplittableRandom random = new SplittableRandom(number);
        String system = pick(random, "ordeal-raft", "etcd", "redis", "zookeeper");
        String workload = pick(random, "register", "append", "set", "queue");
        List<String> faults =
                random.nextInt(4) == 0
                        ? List.of()
                        : random.nextInt(3) == 0
                                ? List.of("kill", "partition")
                                : List.of(pick(random, "partition", "kill", "pause", "clock"));
        int luck = random.nextInt(30);
        String verdict = luck == 0 ? "violated" : luck < 3 ? "undecided" : "valid";
        long operations = 2000L + random.nextInt(20_000);
        long unknown = random.nextLong(operations / 20);
        long p50 = 500_000L + random.nextInt(3_000_000);
        RunSummary.Measured figures =
                new RunSummary.Measured(
                        operations,
                        operations - unknown,
                        unknown,
                        operations / 30.0,
                        p50,
                        p50 * (2 + random.nextInt(20)),
                        system.equals("ordeal-raft") ? random.nextLong(4_000_000_000L) : null,
                        6,
                        faults.isEmpty() ? Map.of() : Map.of(faults.getFirst(), 5L),
                        Map.of(),
                        system.equals("ordeal-raft")
                                ? Map.of("elections", 4L + random.nextInt(9), "leaders", 4L)
                                : Map.of(),
                        Map.of(),
                        false,
                        Map.of(),
                        Map.of());
        return write(
                results,
                number,
                new RunSummary(
                        at(number).toString(),
                        system,
                        workload,
                        random.nextBoolean() ? "process" : "sim",
                        5,
                        faults,
                        number,
                        null,
                        verdict,
                        verdict.equals("violated")
                                ? "stale read: process 4 read x=3 after x=5 was acknowledged"
                                : "every check holds: linearizable register, commit, election",
                        verdict.equals("violated") ? List.of("linearizable register") : List.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        figures));
    }

    /// Writes a run with this summary.
    static RunDirectory write(Path results, int number, RunSummary summary) throws IOException {
        RunDirectory run =
                RunDirectory.create(
                        results, at(number).toLocalDateTime(), summary.workload() + "-" + number);
        run.write(facts(summary));
        summary.write(run);
        return run;
    }

    private static RunFacts facts(RunSummary summary) {
        return new RunFacts(
                summary.workload(),
                summary.system(),
                summary.cluster(),
                summary.nodes(),
                5,
                100,
                30_000_000_000L,
                1_000_000_000L,
                3,
                summary.faults(),
                summary.seed(),
                summary.bug(),
                true,
                false,
                List.of("linearizable register"),
                0,
                summary.startedAt(),
                "ordeal run " + summary.workload(),
                List.of());
    }

    private static OffsetDateTime at(int number) {
        return FIRST.plusDays(number / 40).plusMinutes(number % 40 * 7L);
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
