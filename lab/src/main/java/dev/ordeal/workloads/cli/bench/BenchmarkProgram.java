package dev.ordeal.workloads.cli.bench;

import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.systems.fetch.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A C program with planted bugs, in the resources under `benchmarks`.
///
/// @param sources the first has the bugs
record BenchmarkProgram(String name, String workload, List<String> sources) {
    /// In place of a bug: the correct program.
    static final String NONE = "none";

    static final List<BenchmarkProgram> ALL =
            List.of(
                    new BenchmarkProgram(
                            "raft", "register", List.of("server.c", "client.c", "wire.h")),
                    new BenchmarkProgram("app", "operations", List.of("app.c", "check.c")),
                    new BenchmarkProgram("notes", "operations", List.of("notes.c")));

    private static final Pattern BUG = Pattern.compile("(?m)^ *// BUG (\\S+)$");

    List<String> bugs() {
        return Stream.concat(
                        Stream.of(NONE),
                        BUG.matcher(resource(sources.getFirst()))
                                .results()
                                .map(match -> match.group(1)))
                .toList();
    }

    /// Writes a description with this bug enabled, and compiles the program beside it unless it is already there.
    Path describe(String bug, Path work) throws IOException {
        Path directory = work.resolve(name);
        if (!Files.exists(directory)) {
            compile(Files.createDirectories(directory));
        }
        String description = resource("ordeal.yaml").replace("BUG: " + NONE, "BUG: " + bug);
        return Files.writeString(directory.resolve(bug + ".yaml"), description);
    }

    private void compile(Path directory) throws IOException {
        for (String source : sources) {
            Files.writeString(directory.resolve(source), resource(source));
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
                                source.replace(".c", ""),
                                source),
                        directory);
            }
        }
    }

    private String resource(String file) {
        return HtmlPage.resource(BenchmarkProgram.class, "/benchmarks/" + name + "/" + file);
    }
}
