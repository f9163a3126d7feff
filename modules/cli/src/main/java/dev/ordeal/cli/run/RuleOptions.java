package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.IgnoreOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.WrittenTest;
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
                    "How long the nodes may take to start and respond. Default: 60s, extended up to tenfold while they write files and do not answer yet.")
    private @Nullable Duration startTimeout;

    @Option(
            names = "--allow",
            paramLabel = "TEXT",
            description =
                    "Do not report a node's exit or logged failure if its log line or exit status contains TEXT, such as \"exit code 3\". Write /TEXT/ for a regular expression. Repeatable.")
    private List<String> allowed = List.of();

    @Option(
            names = "--claim",
            paramLabel = "LEVEL",
            description =
                    "For register and kv: check linearizable or stale-reads, whatever the system claims.")
    private @Nullable String claim;

    @Mixin private IgnoreOption ignore;

    /// @throws WrongArgument if an option is wrong
    Scenario addTo(Scenario scenario) {
        return scenario.withRules(addTo(scenario.rules(), scenario.spec()));
    }

    /// @throws WrongArgument if an option is wrong
    RunRules addTo(RunRules stored, RunSpec spec) {
        RunRules claimed = stored;
        if (claim != null) {
            new Choices(() -> List.of(Claims.LINEARIZABLE, Claims.STALE_READS))
                    .requireFor("--claim", claim);
            WrongArgument.when(
                    !Claims.readsMayLag(spec.workload().name()),
                    "--claim is for the workloads register and kv, not for %s",
                    spec.workload().name());
            claimed = stored.with(stored.judging().claiming(claim));
        }
        RunRules rules =
                claimed.ignoring(ignore.checks(spec.checks(claimed.judging().claim())))
                        .withStartTimeout(
                                Objects.requireNonNullElse(
                                        startTimeout, stored.waits().startTimeout()));
        List<String> ofTest =
                WrittenTest.named(spec.system())
                        .map(WrittenTest::allowedFailures)
                        .orElse(List.of());
        try {
            return rules.allowing(ofTest).allowing(allowed);
        } catch (IllegalArgumentException e) {
            throw new WrongArgument("--allow: " + e.getMessage(), e);
        }
    }
}
