package dev.ordeal.benchmarks.cli;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.results.page.HtmlPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A C program with planted bugs, in the resources under `benchmarks`.
///
/// @param sources the first has the bugs
record BenchmarkProgram(String name, String workload, String description, List<String> sources) {
    /// In place of a bug: the correct program.
    static final String NONE = "none";

    private static final List<String> RAFT =
            List.of("raft/server.c", "raft/client.c", "raft/wire.h");

    /// The Raft server with a description that can change its members.
    private static final String MEMBERS = "members";

    /// The bugs of the Raft server that only [#MEMBERS] can show. It is not measured with the others again.
    private static final Set<String> OF_MEMBERS =
            Set.of(
                    "non-voter-stands",
                    "install-keeps-members",
                    "revived-members",
                    "endless-handover");

    static final List<BenchmarkProgram> ALL =
            List.of(
                    new BenchmarkProgram("raft", "register", "raft/ordeal.yaml", RAFT),
                    new BenchmarkProgram("pooled", "register", "raft/pooled.yaml", RAFT),
                    new BenchmarkProgram(MEMBERS, "register", "raft/members.yaml", RAFT),
                    new BenchmarkProgram(
                            "chain",
                            "register",
                            "chain/ordeal.yaml",
                            List.of("chain/chain.c", "raft/client.c", "raft/wire.h")),
                    new BenchmarkProgram(
                            "app",
                            "operations",
                            "app/ordeal.yaml",
                            List.of("app/app.c", "app/check.c")),
                    new BenchmarkProgram(
                            "notes", "operations", "notes/ordeal.yaml", List.of("notes/notes.c")));

    private static final Pattern BUG = Pattern.compile("(?m)^ *// BUG (\\S+)$");

    static BenchmarkProgram named(String name) {
        return ALL.stream().filter(program -> program.name.equals(name)).findFirst().orElseThrow();
    }

    List<String> bugs() {
        return Stream.concat(
                        Stream.of(NONE),
                        BUG.matcher(resource(sources.getFirst()))
                                .results()
                                .map(match -> match.group(1))
                                .filter(bug -> OF_MEMBERS.contains(bug) == name.equals(MEMBERS)))
                .toList();
    }

    /// Writes a description with this bug enabled, and compiles the program beside it unless it is already there.
    Path describe(String bug, Path work) throws IOException {
        Path directory = work.resolve(name);
        if (!Files.exists(directory)) {
            compile(Files.createDirectories(directory));
        }
        String text = resource(description).replace("BUG: " + NONE, "BUG: " + bug);
        return Files.writeString(directory.resolve(bug + ".yaml"), text);
    }

    private void compile(Path directory) throws IOException {
        for (String source : sources) {
            Files.writeString(directory.resolve(fileName(source)), resource(source));
        }
        for (String source : sources) {
            if (source.endsWith(".c")) {
                Commands.run(
                        List.of(
                                "cc",
                                "-O2",
                                "-static",
                                "-pthread",
                                "-w",
                                "-o",
                                fileName(source).replace(".c", ""),
                                fileName(source)),
                        directory);
            }
        }
    }

    private static String fileName(String source) {
        return source.substring(source.indexOf('/') + 1);
    }

    private static String resource(String file) {
        return HtmlPage.resource(BenchmarkProgram.class, "/benchmarks/" + file);
    }
}
