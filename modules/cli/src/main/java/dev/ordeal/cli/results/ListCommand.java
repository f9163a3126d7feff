package dev.ordeal.cli.results;

import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.results.site.Run;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = "Lists the latest runs, and updates results/index.html.",
        footer = {"", "Example: ordeal results list etcd partition violated"})
final class ListCommand extends OrdealCommand {
    @Parameters(
            paramLabel = "WORD",
            arity = "0..*",
            description =
                    "Only runs with all of these words in their directory, system, workload, faults, cluster, verdict or result.")
    private List<String> words = List.of();

    @Option(
            names = "--last",
            paramLabel = "N",
            description = "How many runs to list. Default: ${DEFAULT-VALUE}.")
    private int last = 30;

    @Option(names = "--json", description = "Print the summary of each run as a line of JSON.")
    private boolean json;

    @Mixin private ResultsOption results;

    @Override
    public Integer call() {
        List<Run> all = new ResultsSite(results.folder()).refresh(Set.of());
        List<Run> found = all.stream().filter(this::matches).toList();
        List<Run> listed = found.stream().limit(Math.max(0, last)).toList();
        if (json) {
            listed.forEach(run -> out().println(RunTable.json(run)));
            return 0;
        }
        RunTable.print(listed, out());
        String with = words.isEmpty() ? "" : " with " + String.join(" ", words);
        out().printf(Locale.ROOT, "%,d of %,d runs%s%n", listed.size(), found.size(), with);
        return 0;
    }

    private boolean matches(Run run) {
        RunSummary of = run.summary();
        String faults = String.join(" ", of.faults());
        String[] searched = {
            run.name(),
            of.system(),
            of.workload(),
            faults,
            RunFacts.clusterWord(of.cluster()),
            of.verdict(),
            of.sentence()
        };
        String text = String.join("\n", searched).toLowerCase(Locale.ROOT);
        return words.stream().allMatch(word -> text.contains(word.toLowerCase(Locale.ROOT)));
    }
}
