package dev.ordeal.benchmarks.cli;

import dev.ordeal.cli.run.ExploreCommand;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.search.guided.FirstViolation;
import dev.ordeal.workloads.session.ProcessorTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `./ordeal bench explore`: measures how soon the search finds the bugs of each [BenchmarkProgram].
@Command(
        name = "explore",
        description = {
            "Measures the tries and the CPU time that explore needs for the planted bugs of four C programs: a Raft server with two transports, chain replication, and two applications. It needs cc.",
            "The exit code is 1 if a correct program is reported as violated, or if the search has become much worse than that of --against."
        },
        sortOptions = false)
public final class ExploreBench extends OrdealCommand {
    @Parameters(
            paramLabel = "PROGRAM/BUG",
            description =
                    "Such as raft/no-sync, or app/none for the correct program. An unknown name lists them. Default: all, which takes hours.")
    private List<String> chosen = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "The number of searches for each bug. Default: ${DEFAULT-VALUE}.")
    private int seeds = 3;

    @Option(
            names = "--tries",
            paramLabel = "N",
            description = "The maximum number of tries of a search. Default: ${DEFAULT-VALUE}.")
    private int maxTries = 200;

    @Option(
            names = "--against",
            paramLabel = "FILE",
            description =
                    "Repeat the searches of this file, with its seeds and tries, and compare.")
    private @Nullable Path against;

    @Option(names = "--write", paramLabel = "FILE", description = "Save the counts, for --against.")
    private @Nullable Path write;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Override
    public Integer call() throws IOException, InterruptedException {
        TryCounts baseline =
                against == null
                        ? null
                        : StoredJson.find(against, TryCounts.class)
                                .orElseThrow(
                                        () -> new WrongArgument("there is no file %s", against));
        if (baseline != null) {
            seeds = baseline.seeds();
            maxTries = baseline.maxTries();
        }
        WrongArgument.when(seeds < 1 || maxTries < 1, "--seeds and --tries must be at least 1");
        TryCounts counts = measure(bugs(baseline), baseline);
        if (write != null) {
            StoredJson.write(write.toAbsolutePath(), counts);
        }
        List<String> problems = new ArrayList<>(counts.falseAlarms());
        if (baseline != null) {
            out().printf(
                            Locale.ROOT,
                            "%.2f times the work of %s (geometric mean)%n",
                            counts.ratioTo(baseline),
                            against);
            problems.addAll(counts.lossesSince(baseline));
        }
        problems.forEach(out()::println);
        return problems.isEmpty() ? 0 : 1;
    }

    private Map<String, BenchmarkProgram> bugs(@Nullable TryCounts baseline) {
        Map<String, BenchmarkProgram> bugs = new LinkedHashMap<>();
        BenchmarkProgram.ALL.forEach(program ->
                program.bugs().forEach(bug -> bugs.put(program.name() + "/" + bug, program)));
        if (baseline != null) {
            narrow(bugs, baseline.tries().keySet());
        }
        if (!chosen.isEmpty()) {
            narrow(bugs, chosen);
        }
        return bugs;
    }

    private static void narrow(Map<String, BenchmarkProgram> bugs, Collection<String> names) {
        names.forEach(name -> new Choices(() -> List.copyOf(bugs.keySet())).require("bug", name));
        bugs.keySet().retainAll(names);
    }

    private TryCounts measure(Map<String, BenchmarkProgram> bugs, @Nullable TryCounts baseline)
            throws IOException, InterruptedException {
        TryCounts counts =
                new TryCounts(
                        seeds,
                        maxTries,
                        baseline == null ? Map.of() : baseline.lowerLimits(),
                        new LinkedHashMap<>(),
                        new LinkedHashMap<>());
        Table table =
                new Table(
                        "bug",
                        "tries for each seed",
                        "thousand system calls",
                        "s of CPU",
                        "tries before");
        Path work = Files.createTempDirectory("ordeal-bench");
        try {
            for (Map.Entry<String, BenchmarkProgram> entry : bugs.entrySet()) {
                String bug = entry.getKey();
                BenchmarkProgram program = entry.getValue();
                Path description = program.describe(bug.substring(bug.indexOf('/') + 1), work);
                ExploreCommand explore =
                        ExploreCommand.parse(
                                program.workload(), "--system", description.toString());
                List<Integer> tries = new ArrayList<>();
                List<Long> syscalls = new ArrayList<>();
                List<String> seconds = new ArrayList<>();
                for (int seed = 1; seed <= seeds; seed++) {
                    ProcessorTime before = ProcessorTime.used();
                    FirstViolation.Cost cost =
                            FirstViolation.measure(explore.space(seed), counts.limit(bug));
                    tries.add(cost.tries().orElse(counts.limit(bug) + 1));
                    syscalls.add(cost.syscalls());
                    seconds.add(
                            Long.toString(
                                    Math.round(ProcessorTime.used().since(before).seconds())));
                }
                counts.tries().put(bug, tries);
                counts.syscalls().put(bug, syscalls);
                err().println(bug + ": " + counts.inWords(bug));
                table.row(
                        bug,
                        counts.inWords(bug),
                        syscalls.stream()
                                .map(calls -> Long.toString(calls / 1_000))
                                .collect(Collectors.joining(" ")),
                        String.join(" ", seconds),
                        baseline == null ? "" : baseline.inWords(bug));
            }
        } finally {
            Folders.delete(work);
        }
        out().println("machine: " + Machine.description());
        table.print(out(), markdown);
        return counts;
    }
}
