package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.ProgressLine;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.Retest;
import dev.ordeal.workloads.execute.Cancellation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// How `retest` and `bisect` test a finding.
public final class RetestOptions {
    @Spec private CommandSpec options;

    @Option(
            names = "--tries",
            paramLabel = "N",
            description =
                    "The maximum number of tries for each finding. Default: "
                            + Retest.DEFAULT_TRIES
                            + ", and "
                            + Retest.DEFAULT_REAL_TRIES
                            + " on real nodes.")
    private @Nullable Integer tries;

    @Option(
            names = "--budget",
            paramLabel = "DURATION",
            description =
                    "The time limit for these tries. Default: "
                            + Retest.DEFAULT_MINUTES
                            + "m, or longer if the tries are still too few for a verdict.")
    private @Nullable Duration budget;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "The seed that chooses the variants of the plan. Default: ${DEFAULT-VALUE}.")
    private long seed = Retest.DEFAULT_SEED;

    @Mixin private RuleOptions rules;

    /// Retests a finding, with a line of progress.
    ///
    /// @throws WrongArgument if an option is wrong
    public Retest.Result retest(
            Regression finding, Path results, Cancellation cancellation, PrintWriter out)
            throws InterruptedException {
        WrongArgument.when(
                (budget != null && !budget.isPositive()) || (tries != null && tries < 1),
                "--budget and --tries must be above 0");
        Retest retest = new Retest(results, cancellation).withSeed(seed);
        if (budget != null) {
            retest.within(budget);
        }
        if (tries != null) {
            retest.atMost(tries);
        }
        try (ProgressLine line = new ProgressLine(out)) {
            return retest.withProgress(line::printIfDue)
                    .run(finding.with(rules.addTo(finding.plan())));
        }
    }

    /// Those of these options that the user gave to a command.
    public List<String> typed(CommandLine command) {
        return TypedOptions.after(List.of(), command, name -> options.findOption(name) == null);
    }
}
