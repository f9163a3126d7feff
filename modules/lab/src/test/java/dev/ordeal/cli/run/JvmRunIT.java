package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.cluster.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs `--cluster one-jvm` as docs/reference/simulation.md does.
@Timeout(600)
final class JvmRunIT {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private int run(String... flags) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "run",
                                "register",
                                "--system",
                                folder.resolve("store/ordeal.yaml").toString(),
                                "--cluster",
                                "one-jvm",
                                "--results",
                                folder.resolve("results").toString()));
        words.addAll(List.of(flags));
        return ordeal(words.toArray(String[]::new));
    }

    private byte[] history() throws IOException {
        return Files.readAllBytes(folder.resolve("results/latest/history.jsonl"));
    }

    @Test
    void findsTheBugOfTheExampleAndRepeatsItByteForByte() throws IOException {
        String store = folder.resolve("store").toString();
        assertThat(ordeal("init", "--client", "java", "--example", store)).isZero();
        // Each change of the code gives the seeds other runs, and most of them show the bug.
        String[] flags = {"--faults", "partition", "--time", "3s", "--seeds", "1..20"};

        assertThat(run(flags)).as("%s%s", out, err).isEqualTo(1);
        byte[] first = history();
        Path messages = folder.resolve("results/latest/nodes/messages.jsonl");
        byte[] firstMessages = Files.readAllBytes(messages);
        assertThat(run(flags)).as("%s%s", out, err).isEqualTo(1);

        assertThat(out.toString())
                .containsPattern("seed \\d+: violated: (.+; )?(data loss or )?stale read of k");
        assertThat(history()).isEqualTo(first);
        assertThat(messages).hasBinaryContent(firstMessages);
        assertThat(folder.resolve("results/latest/report.html"))
                .content(StandardCharsets.UTF_8)
                .contains("\"kind\":\"message\"");
        // Others began beside the violated one, and are not kept.
        try (Stream<Path> kept = Files.list(folder.resolve("results/runs"))) {
            assertThat(kept)
                    .hasSize(
                            (int)
                                    out.toString()
                                            .lines()
                                            .filter(l ->
                                                    l.matches(
                                                            "seed [0-9]+: (valid|violated|undecided).*"))
                                            .count());
        }
    }

    @Test
    void aDebuggerFindsTheNodesStandingStillAndChangesNothing() throws Exception {
        String store = folder.resolve("store").toString();
        assertThat(ordeal("init", "--client", "java", "--example", store)).isZero();
        assertThat(run("--time", "1s", "--seed", "1")).as("%s%s", out, err).isZero();
        byte[] first = history();
        int port = FreePorts.take(1, Set.of()).getFirst();
        String results = folder.resolve("results").toString();
        CompletableFuture<Integer> replay =
                CompletableFuture.supplyAsync(() ->
                        ordeal(
                                "replay",
                                results + "/latest",
                                "--results",
                                results,
                                "--debug",
                                "" + port,
                                "--at",
                                "#20"));

        VirtualMachine nodes = attached(port, replay);
        nodes.suspend();
        assertThat(nodes.classesByName("Server")).as("one for each node").hasSize(3);
        nodes.dispose();

        assertThat(replay.get()).as("%s%s", out, err).isZero();
        assertThat(out.toString()).contains("all threads are suspended: attach a debugger to");
        assertThat(history()).isEqualTo(first);
    }

    /// Tries again and again, because the nodes run until that moment.
    private static VirtualMachine attached(int port, CompletableFuture<Integer> replay)
            throws Exception {
        AttachingConnector connector =
                Bootstrap.virtualMachineManager().attachingConnectors().stream()
                        .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
                        .findFirst()
                        .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.forEach((name, argument) -> {
            switch (name) {
                case "hostname" -> argument.setValue("127.0.0.1");
                case "port" -> argument.setValue("" + port);
                default -> {}
            }
        });
        while (true) {
            try {
                return connector.attach(arguments);
            } catch (ConnectException e) {
                assertThat(replay).isNotDone();
            }
        }
    }

    @Test
    void aLossOfPowerUndoesWhatWasNotSyncedAndIsShrunk() throws IOException {
        String store = folder.resolve("store").toString();
        assertThat(ordeal("init", "--client", "java", "--example", store)).isZero();
        Path server = folder.resolve("store/Server.java");
        String source = Files.readString(server);
        assertThat(source).contains("file.force(true);");
        Files.writeString(server, source.replace("file.force(true);", ""));

        assertThat(run("--faults", "power", "--time", "3s", "--seed", "3", "--verbose"))
                .as("%s%s", out, err)
                .isEqualTo(1);

        assertThat(out.toString())
                .contains("; lost write of k", "the power failed and undid changes.txt");

        assertThat(
                        ordeal(
                                "shrink",
                                folder.resolve("results/latest").toString(),
                                "--tries",
                                "5",
                                "--results",
                                folder.resolve("shrunk").toString()))
                .as("%s%s", out, err)
                .isEqualTo(1);

        assertThat(out.toString())
                .containsPattern(
                        "shrunk.* in \\d+ runs?: faults \\d+ → \\d+, operations \\d+ → \\d+");
    }

    /// The first request was carried out, and its answer lost. The second one says that nothing has changed.
    @Test
    void aResetConvictsAClientThatAsksAgain() throws IOException {
        String store = folder.resolve("store").toString();
        assertThat(ordeal("init", "--client", "java", "--example", store)).isZero();
        Path client = folder.resolve("store/Client.java");
        String source = Files.readString(client);
        String ask = "ask(field(line, \"node\"), line);";
        assertThat(source).contains(ask);
        Files.writeString(
                client,
                source.replace(
                        ask,
                        """
                        {
                            try {
                                yield %1$s
                            } catch (java.io.IOException e) {
                                yield %1$s
                            }
                        }
                        """
                                .formatted(ask)));

        assertThat(run("--faults", "network:reset", "--time", "3s", "--seeds", "1..5"))
                .as("%s%s", out, err)
                .isEqualTo(1);

        // On other keys, the refusal of a second attempt looks like a lost write, which comes
        // first.
        assertThat(folder.resolve("results/latest/verdict.json"))
                .content()
                .contains("aborted read of k");
    }

    /// The store of the example, whose nodes do this first.
    private void nodesBegin(String code) throws IOException {
        String store = folder.resolve("store").toString();
        assertThat(ordeal("init", "--client", "java", "--example", store)).isZero();
        Path server = folder.resolve("store/Server.java");
        String source = Files.readString(server);
        String begins =
                source.replaceFirst(
                        "static void main\\(.*\\{", "$0\n" + Matcher.quoteReplacement(code));
        assertThat(begins).isNotEqualTo(source);
        Files.writeString(server, begins);
    }

    @Test
    void saysThatAProgramLacksItsNativeLibrary() throws IOException {
        nodesBegin(
                """
                try {
                    System.loadLibrary("mine");
                } catch (UnsatisfiedLinkError e) {
                    e.printStackTrace();
                    throw new IllegalStateException("no store");
                }
                """);

        assertThat(run("--time", "3s")).isEqualTo(255);

        assertThat(err.toString())
                .contains("exit code 1 (virtual time has no native libraries)", "no store");
    }

    /// Not in the folder for temporary files, of which the report does not speak.
    @Test
    void theUsersFilesStayAsTheyAre() throws IOException {
        Path outside = Files.createTempDirectory(Path.of("/var/tmp"), "ordeal-test");
        Path written = Files.writeString(outside.resolve("written"), "mine");
        Path deleted = Files.writeString(outside.resolve("deleted"), "mine");
        try {
            nodesBegin(
                    """
                    Files.writeString(Path.of("%s"), "of a node");
                    Files.delete(Path.of("%s"));
                    """
                            .formatted(written, deleted));

            assertThat(run("--time", "1s")).as("%s%s", out, err).isZero();

            assertThat(written).hasContent("mine");
            assertThat(deleted).hasContent("mine");
            assertThat(out.toString() + err)
                    .contains("programs wrote or deleted files outside of their directories: ")
                    .contains(written.toString(), deleted.toString());
        } finally {
            Files.deleteIfExists(written);
            Files.deleteIfExists(deleted);
            Files.delete(outside);
        }
    }

    @Test
    void saysThatTheNodesNeedMoreMemoryThanTheirBound() throws IOException {
        nodesBegin("long[] much = new long[1 << 30];");

        assertThat(run("--time", "1s")).isEqualTo(255);

        assertThat(err.toString())
                .contains("the nodes and clients need more memory than one JVM may use");
    }

    @Test
    void refusesWhatIsNoJavaProgram() {
        String store = folder.resolve("store").toString();
        assertThat(ordeal("init", "--example", store)).isZero();

        assertThat(run("--time", "3s")).isEqualTo(255);

        assertThat(err.toString())
                .contains(
                        "--cluster one-jvm runs only Java programs, but a node is started with \"python3");
    }
}
