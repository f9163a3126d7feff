package dev.ordeal.cli.results;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.results.site.Retention;
import dev.ordeal.results.site.Run;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "prune",
        description = {
            "Deletes the oldest runs that exceed any of the given limits.",
            "It keeps results/latest, runs that may still be in progress, runs with a violation, and runs that ordeal nightly refers to."
        },
        footer = {"", "Example: ordeal results prune --days 30 --size 20"})
final class PruneCommand extends OrdealCommand {
    @Option(names = "--runs", paramLabel = "N", description = "Keep at most this many runs.")
    private int runs = Retention.ALL.runs();

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Keep only runs that began in the last N days.")
    private int days = (int) Retention.ALL.age().toDays();

    @Option(names = "--size", paramLabel = "GB", description = "Keep at most this many gigabytes.")
    private double gigabytes = Double.MAX_VALUE;

    @Option(names = "--violated", description = "Also delete runs with a violation.")
    private boolean violated;

    @Option(names = "--dry-run", description = "Delete nothing, and list what would be deleted.")
    private boolean dryRun;

    @Mixin private ResultsOption results;

    @Override
    public Integer call() {
        Stream<String> limits = Stream.of("--runs", "--days", "--size");
        boolean isLimited = limits.anyMatch(commandLine().getParseResult()::hasMatchedOption);
        WrongArgument.when(!isLimited, "give a limit: --runs, --days or --size");
        boolean isNegative = runs < 0 || days < 0 || !(gigabytes >= 0);
        WrongArgument.when(isNegative, "a limit must be 0 or more");
        long bytes = (long) (gigabytes * 1e9);
        ResultsSite site = new ResultsSite(results.folder());
        List<Run> chosen = site.beyond(new Retention(runs, Duration.ofDays(days), bytes, violated));
        if (dryRun) {
            chosen.forEach(run -> out().println(Printable.line(run.name())));
        } else {
            site.delete(chosen);
        }
        String what = dryRun ? "would delete" : "deleted";
        out().printf("%s %s %s%n", what, chosen.size(), chosen.size() == 1 ? "run" : "runs");
        return 0;
    }
}
