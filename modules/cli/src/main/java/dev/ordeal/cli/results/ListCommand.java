package dev.ordeal.cli.results;

import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.results.site.Run;
import dev.ordeal.results.site.RunQuery;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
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
                    "Only runs with all of these words, as in the search box of index.html: a verdict, a system, a fault, a date, seed 17, 3 nodes, or words of the result.")
    private List<String> words = List.of();

    @Option(names = "--seed", paramLabel = "N", description = "Only runs with this seed.")
    private @Nullable Long seed;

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
        String query = String.join(" ", words) + (seed == null ? "" : " seed " + seed);
        List<Run> found = all.stream().filter(new RunQuery(query)::matches).toList();
        List<Run> listed = found.stream().limit(Math.max(0, last)).toList();
        if (json) {
            listed.forEach(run -> out().println(RunTable.json(run)));
            return 0;
        }
        RunTable.print(listed, out());
        String with = query.isBlank() ? "" : " with " + query.strip();
        out().printf(Locale.ROOT, "%,d of %,d runs%s%n", listed.size(), found.size(), with);
        return 0;
    }
}
