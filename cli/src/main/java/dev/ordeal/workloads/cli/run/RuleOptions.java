package dev.ordeal.workloads.cli.run;

import dev.ordeal.workloads.cli.terminal.IgnoreOption;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that add to the [RunRules] of a plan.
final class RuleOptions {
    @Option(
            names = "--start-timeout",
            paramLabel = "DURATION",
            description =
                    "How long the nodes may take to start and to answer. Default: 60s, and up to ten times as long while they write to their directories.")
    private @Nullable Duration startTimeout;

    @Option(
            names = "--allow",
            paramLabel = "TEXT",
            description =
                    "A node may end by itself, or write a failure to its log, if this text is in the line that says why, or in its exit code: \"exit code 3\". Repeatable. Between two slashes it is a regular expression.")
    private List<String> allowed = List.of();

    @Mixin private IgnoreOption ignore;

    /// @throws WrongArgument if an option is wrong
    Scenario addTo(Scenario scenario) {
        return scenario.withRules(addTo(scenario.rules(), scenario.spec()));
    }

    /// @throws WrongArgument if an option is wrong
    RunRules addTo(RunRules stored, RunSpec spec) {
        RunRules rules =
                stored.ignoring(ignore.checks(spec.checks()))
                        .withStartTimeout(
                                Objects.requireNonNullElse(startTimeout, stored.startTimeout()));
        try {
            return rules.allowing(allowed);
        } catch (IllegalArgumentException e) {
            throw new WrongArgument("--allow: " + e.getMessage(), e);
        }
    }
}
