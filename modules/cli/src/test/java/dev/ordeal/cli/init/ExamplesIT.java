package dev.ordeal.cli.init;

import static dev.ordeal.testing.Installed.assumePrograms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the files that `ordeal init --example` writes, for each language that is installed on this machine.
@Timeout(180)
final class ExamplesIT {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    /// @param program the command of the client; its first word is the interpreter
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @CsvSource({"python,python3", "java,java", "node,node", "go,go"})
    void clientsWorkInEveryLanguage(String language, String program) throws IOException {
        assumePrograms(program);
        assumePrograms("python3");
        assertThat(ordeal("init", "--client", language, "--example", folder.toString())).isZero();
        Path yaml = folder.resolve("ordeal.yaml");
        mend(yaml);
        // At a rate that a busy machine does not keep up with, each cas expects a write that was
        // left out.
        assertThat(run(yaml, "--time", "6s", "--rate", "15", "--keys", "3", "--seed", "1"))
                .as("%s%s", out, err)
                .isZero();
        assertThat(out.toString()).containsPattern("cas +[1-9]").containsPattern("write +[1-9]");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void findsTheBugOfTheExampleAndPassesTheFixedOne() throws IOException {
        assumePrograms("python3");
        assertThat(ordeal("init", "--example", folder.toString())).isZero();
        Path yaml = folder.resolve("ordeal.yaml");
        String[] flags = {"--time", "10s", "--faults", "partition", "--seed", "1"};
        assertThat(run(yaml, flags)).as("%s%s", out, err).isEqualTo(1);
        assertThat(out.toString()).containsPattern("VIOLATED: (.+; )?[a-z ]+ (of|to) k");
        mend(yaml);
        assertThat(run(yaml, flags)).as("%s%s", out, err).isZero();
    }

    /// Its followers forward writes, so the last writer is not its primary, and their clients time out only after a strike has ended.
    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void theFixedExampleGetsItsOpportunitiesAndWaitsForAFailoverOnlyOnce() throws IOException {
        assumePrograms("python3");
        LinuxCluster.whyNot().ifPresent(Assumptions::abort);
        assertThat(ordeal("init", "--example", folder.toString())).isZero();
        Path yaml = folder.resolve("ordeal.yaml");
        mend(yaml);

        assertThat(
                        run(
                                yaml,
                                "--cluster virtual --time 3s --rate 40 --seed 1 --faults partition,kill"
                                        .split(" ", -1)))
                .as("%s%s", out, err)
                .isZero();
        // Two long isolations take a minute each, and the one wait for a failover half a minute.
        assertThat(out.toString())
                .contains("✓ an isolated follower acknowledges a write")
                .containsPattern("Operations: [\\d,]+ in 1[5-7]\\d s");
    }

    /// Starts the servers of the example without their bug.
    private static void mend(Path yaml) throws IOException {
        Files.writeString(
                yaml, Files.readString(yaml).replace("\"{data}\"]", "\"{data}\", --fixed]"));
    }

    private int run(Path yaml, String... flags) {
        Stream<String> words =
                Stream.of(
                        "run",
                        "register",
                        "--system",
                        yaml.toString(),
                        "--results",
                        folder.resolve("results").toString());
        return ordeal(Stream.concat(words, Stream.of(flags)).toArray(String[]::new));
    }

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "python3, server.py | false     | 255 | n1 ended while starting: exit code 1",
                "python3, server.py | not-there | 255 | there is no program \"not-there\" on the PATH or in ",
                "python3, client.py | not-there | 255 | there is no program \"not-there\" on the PATH or in ",
                "python3, client.py | echo, hi  | 255 | printed \"hi\", which is not a valid answer",
                "python3, client.py | \"false\" | 255 | ended with exit code 1 before it answered",
            })
    void reportsAnErrorInOneLineAndLeavesNoProcess(
            String right, String wrong, int exitCode, String said) throws IOException {
        assumePrograms("python3");
        assertThat(ordeal("init", "--example", folder.toString())).isZero();
        Path yaml = folder.resolve("ordeal.yaml");
        Files.writeString(yaml, Files.readString(yaml).replace(right, wrong));
        assertThat(run(yaml)).isEqualTo(exitCode);
        isSaidInOneLineAndNothingIsLeft(said);
    }

    private void isSaidInOneLineAndNothingIsLeft(String said) {
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("ordeal: ")
                .contains(said);
        assertThat(ProcessHandle.current().descendants())
                .noneMatch(child ->
                        Stream.of(child.info().arguments().orElse(new String[0]))
                                .anyMatch(word -> word.contains(folder.toString())));
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void aNodeThatDoesNotStartAgainIsAFinding() throws IOException {
        assumePrograms("python3");
        assertThat(ordeal("init", "--example", folder.toString())).isZero();
        Path server = folder.resolve("server.py");
        Files.writeString(
                server,
                """
                import os, sys
                if os.path.exists("started"): sys.exit("cannot read my data")
                open("started", "w")
                """
                        + Files.readString(server));
        Path yaml = folder.resolve("ordeal.yaml");
        mend(yaml);
        assertThat(run(yaml, "--time", "10s", "--faults", "kill"))
                .as("%s%s", out, err)
                .isEqualTo(1);
        assertThat(out.toString())
                .containsPattern(
                        "VIOLATED: n\\d ended by itself: exit code 1, cannot read my data");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void aRunThatFailsToStartBecomesTheLatest() throws IOException {
        assumePrograms("python3");
        assertThat(ordeal("init", "--example", folder.toString())).isZero();
        Files.writeString(folder.resolve("server.py"), "raise SystemExit('no licence')");

        assertThat(run(folder.resolve("ordeal.yaml"), "--nodes", "1")).isEqualTo(255);

        assertThat(folder.resolve("results/latest/nodes/n1/node.log"))
                .content()
                .contains("no licence");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "number < 30                 | print('oops', flush=True) | printed \"oops\", which is not a valid answer",
                "number < 3                  | sys.exit(3)               | ended 3 times, most recently with exit code 3",
                "operation['f'] == 'setup'   | pass                      | has stopped answering, even after a restart",
            })
    void brokenClientIsNoViolation(String answers, String then, String said) throws IOException {
        assumePrograms("python3");
        assertThat(ordeal("init", "--example", folder.toString())).isZero();
        Files.writeString(
                folder.resolve("client.py"),
                """
                import json, sys
                for number, line in enumerate(sys.stdin):
                    operation = json.loads(line)
                    if %s:
                        print(json.dumps({"id": operation["id"], "type": "ok"}), flush=True)
                    else:
                        %s
                """
                        .formatted(answers, then));
        assertThat(run(folder.resolve("ordeal.yaml"), "--time", "10s"))
                .as("%s", out)
                .isEqualTo(255);
        isSaidInOneLineAndNothingIsLeft(said);
    }
}
