package dev.ordeal.lab.cli.service;

import dev.ordeal.checker.io.TextFiles;
import dev.ordeal.cli.terminal.Clusters;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.LiveClusters;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `./ordeal shell`: controls a cluster interactively.
@Command(
        name = "shell",
        description = {
            "Opens a shell that controls a cluster of our own service.",
            "You can start it, write and read, and isolate or crash nodes. Type help to list its commands."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all commands succeeded, or the session was interactive",
            "1:a command from a file or a pipe failed",
            "254:bad arguments",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "At the prompt: the up arrow recalls earlier commands, Tab completes, Ctrl-D ends the shell.",
            "Examples:",
            "  ordeal shell",
            "  printf 'create cluster\\nset x 1\\ncrash peer n1\\nget x\\n' | ordeal shell"
        })
public final class ShellCommand implements Callable<Integer> {
    private static final String PROMPT = "ordeal> ";

    @Spec private CommandSpec command;

    @Option(
            names = "--cluster",
            paramLabel = "KIND",
            defaultValue = "process",
            description =
                    "Where the nodes run: process, netns or docker; ordeal run --help explains them. Default: ${DEFAULT-VALUE}.")
    private String kind;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Run the commands in this file, one per line.")
    private @Nullable Path file;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "3s",
            converter = Durations.class,
            description =
                    "The maximum time that set and get wait for an answer. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Override
    public Integer call() throws IOException {
        ClusterKind where =
                Clusters.kind(kind, ClusterKind.PROCESS, ClusterKind.NETNS, ClusterKind.DOCKER);
        if (file != null && !Files.isReadable(file)) {
            throw new ParameterException(command.commandLine(), "cannot read the file " + file);
        }
        PrintWriter out = command.commandLine().getOut();
        try (ShellFolder folder =
                        ShellFolder.create(Path.of(System.getProperty("java.io.tmpdir")));
                ShellSession session =
                        new ShellSession(
                                (nodes, loop) -> cluster(where, nodes, folder.path(), loop),
                                timeout,
                                out)) {
            if (file != null) {
                try (BufferedReader lines = TextFiles.open(Files.newInputStream(file))) {
                    return script(session, lines, out);
                }
            }
            if (isInteractive()) {
                return dialogue(session);
            }
            return script(
                    session,
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
                    out);
        }
    }

    @SuppressWarnings("SystemConsoleNull") // Main makes it null without a terminal.
    private static boolean isInteractive() {
        return System.console() != null;
    }

    /// Creates a cluster with its own folder, so that it does not find the data of an earlier one.
    private static LiveCluster cluster(ClusterKind where, int nodes, Path folder, EventLoop loop) {
        try {
            Path own = Files.createTempDirectory(folder, "cluster-");
            ClusterSpec spec = new ClusterSpec(nodes, own, OrdealRaft.correct());
            return LiveClusters.create(where, spec, loop);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /// Runs commands from a file or a pipe. It prints each line before its result, as at the prompt.
    private static int script(ShellSession session, BufferedReader lines, PrintWriter out)
            throws IOException {
        boolean succeeded = true;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            out.println(PROMPT + line);
            out.flush();
            @Nullable ShellLine parsed = parsed(session, line);
            if (parsed instanceof ShellLine.Stop) {
                break;
            }
            succeeded &= parsed != null && session.carryOut(parsed);
        }
        return succeeded ? 0 : 1;
    }

    private static @Nullable ShellLine parsed(ShellSession session, String line) {
        try {
            return ShellLine.parse(line);
        } catch (IllegalArgumentException e) {
            session.printError(String.valueOf(e.getMessage()));
            return null;
        }
    }

    private static int dialogue(ShellSession session) throws IOException {
        try (Terminal terminal = TerminalBuilder.builder().dumb(true).build()) {
            LineReader reader =
                    LineReaderBuilder.builder()
                            .terminal(terminal)
                            .completer((r, line, into) -> complete(session, line, into))
                            // A value may contain an exclamation mark or a backslash.
                            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                            .build();
            String home = System.getProperty("ordeal.home");
            if (home != null) {
                reader.setVariable(
                        LineReader.HISTORY_FILE, Path.of(home, ".ordeal", "shell-history"));
            }
            while (true) {
                try {
                    @Nullable ShellLine parsed = parsed(session, reader.readLine(PROMPT));
                    if (parsed instanceof ShellLine.Stop) {
                        return 0;
                    }
                    if (parsed != null) {
                        session.carryOut(parsed);
                    }
                } catch (UserInterruptException e) {
                    session.printError("to end the shell, type stop or press Ctrl-D");
                } catch (EndOfFileException e) {
                    return 0;
                }
            }
        }
    }

    private static void complete(ShellSession session, ParsedLine line, List<Candidate> into) {
        List<String> before = line.words().subList(0, line.wordIndex());
        ShellCompletion.of(before, session.peers()).forEach(word -> into.add(new Candidate(word)));
    }
}
