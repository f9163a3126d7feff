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
                    "How long the nodes may take to start and respond. Default: 60s, extended up to tenfold while they keep writing to their directories.")
    private @Nullable Duration startTimeout;

    @Option(
            names = "--allow",
            paramLabel = "TEXT",
            description =
                    "Do not report a node's exit or logged failure if its log line or exit status contains TEXT, such as \"exit code 3\". Write /TEXT/ for a regular expression. Repeatable.")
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
