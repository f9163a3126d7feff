package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.virtual.kernel.Requirements;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The life of a bug in the example store, from its first run to its fix, as a user types it.
@Timeout(1800)
final class RegressionIT {
    private static final String RULES = " --allow FATAL --ignore pessimist";

    @TempDir private Path directory;

    @Test
    void aBugIsFoundShrunkKeptBisectedAndFixed() throws IOException {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        createRepository();

        ordeal(
                1,
                "run register --system DIR/store/ordeal.yaml --cluster virtual --faults partition --time 5s --rate 15 --keys 1 --seeds 1..20"
                        + RULES);
        ordeal(1, "shrink DIR/results/latest --tries 4");
        assertThat(ordeal(0, "keep DIR/results/latest DIR/store/regressions/bug.json"))
                .contains("linearizable");
        shell(
                "git add -A; git commit -qm test; git clone -q . ../clone; rm -r ../results ../store");
        assertThat(directory.resolve("clone/regressions/bug.json"))
                .content()
                .doesNotContain(directory.toString());

        Files.writeString(
                directory.resolve("suite.yaml"),
                "budget: 5m\ncampaigns: {kept: {plans: %s/clone/regressions}}\n"
                        .formatted(directory));
        assertThat(ordeal(1, "nightly DIR/suite.yaml --date 2027-01-09"))
                .contains("linearizable")
                .doesNotContain("pessimist");
        assertThat(
                        ordeal(
                                0,
                                "bisect HEAD~2..HEAD DIR/clone/regressions/bug.json --repository DIR/clone --build ./build --tries 8"))
                .containsPattern("the first bad revision is \\w+ bug\\R");

        Commands.run(List.of("git", "checkout", "HEAD~2", "server.py"), directory.resolve("clone"));
        assertThat(ordeal(0, "retest DIR/clone/regressions --tries 8"))
                .endsWith("VALID: not found again in 8 tries\n");
    }

    /// A correct revision, and one with the bug. Without [#RULES], every run of both is violated.
    private void createRepository() throws IOException {
        ordeal(0, "init --example DIR/store");
        shell(
                """
                git init -q; git config user.name Test; git config user.email test@localhost
                echo 'checks: {pessimist: [sh, -c, "echo never right; exit 1"]}' >> ordeal.yaml
                echo 'print("FATAL: harmless", flush=True)' >> server.py
                echo 'python3 -m py_compile server.py' > build; chmod +x build
                sed -i 's/"store_true"/"store_false"/' server.py; git add -A; git commit -qm correct
                sed -i 's/"store_false"/"store_true"/' server.py; git commit -qam bug
                """);
    }

    private void shell(String script) throws IOException {
        Commands.run(List.of("sh", "-ec", script), directory.resolve("store"));
    }

    private String ordeal(int exitCode, String command) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out, true);
        String line =
                command.matches("(init|keep) .*") ? command : command + " --results DIR/results";
        assertThat(
                        VerboseOption.showingLists(Main.commandLine())
                                .setOut(writer)
                                .setErr(writer)
                                .execute(line.replace("DIR", directory.toString()).split(" ", -1)))
                .as("%s: %s", command, out)
                .isEqualTo(exitCode);
        return out.toString();
    }
}
