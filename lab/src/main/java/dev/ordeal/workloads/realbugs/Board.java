package dev.ordeal.workloads.realbugs;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The latest result for each real bug. It is saved as JSON, and printed as a page in Markdown.
///
/// @param machine the description of the machine of the latest results
/// @param results the results, in the order of [RealBugs]
/// @param explored those of the [ExploredBug]s that were run
public record Board(
        String machine,
        List<Result> results,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<ExploredResult> explored) {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    public Board {
        results = List.copyOf(results);
        explored = List.copyOf(explored);
    }

    public Board(String machine, List<Result> results) {
        this(machine, results, List.of());
    }

    /// Reads a saved board. If there is no file, the board is empty.
    ///
    /// @throws IllegalArgumentException with a message of one line, if the file is not a board
    public static Board read(Path file, String machine) throws IOException {
        if (!Files.exists(file)) {
            return new Board(machine, List.of());
        }
        try {
            Board saved = JSON.readValue(file.toFile(), Board.class);
            return new Board(machine, saved.results, saved.explored);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    file + " is not a board of real bugs: " + e.getOriginalMessage(), e);
        }
    }

    public void write(Path file) throws IOException {
        Files.writeString(file, JSON.writeValueAsString(this) + "\n");
    }

    /// The same board with a newer result for one bug. A side that was not run this time keeps its earlier result.
    public Board with(Result newer) {
        List<Result> all = new ArrayList<>();
        for (RealBug bug : RealBugs.ALL) {
            Optional<Result> before = of(bug);
            if (bug.id().equals(newer.bug())) {
                all.add(before.map(newer::completedBy).orElse(newer));
            } else {
                before.ifPresent(all::add);
            }
        }
        return new Board(machine, all, explored);
    }

    /// The same for a bug that is explored.
    public Board withExplored(ExploredResult newer) {
        Map<String, ExploredResult> byBug = new TreeMap<>();
        explored.forEach(result -> byBug.put(result.bug(), result));
        byBug.merge(
                newer.bug(),
                newer,
                (before, now) ->
                        new ExploredResult(
                                now.bug(),
                                now.faulty().isEmpty() ? before.faulty() : now.faulty(),
                                now.control() == null ? before.control() : now.control()));
        return new Board(machine, results, List.copyOf(byBug.values()));
    }

    Optional<Result> of(RealBug bug) {
        return results.stream().filter(result -> result.bug().equals(bug.id())).findFirst();
    }

    /// The board as a page in Markdown.
    public String page() {
        StringBuilder page = new StringBuilder();
        page.append(
                """
                # Known bugs in released versions

                Ordeal is tested against known problems of other systems. `./ordeal real-bugs` generates this page from the results in the JSON
                file next to it. [Real bugs](our-findings.md) lists our own finds, and has [notes on these results](our-findings.md#known-bugs).

                ## Reproduced with chosen faults

                Each row runs the affected version or mode as real processes, with a workload and faults that we chose for that bug.

                - A *defect* breaks a guarantee of the system; *open* means that we have not tested a fixed version. A *documented weakness* is
                  the lack of a guarantee that users often expect.
                - *Found* counts the searches that found a violation. Each search uses different seeds.
                - *After* is how long the load had run when the violation occurred: the median and the maximum.
                - The *control* is a version or mode without the bug. Its run should be valid.

                | problem | kind | affected | found | by check | after | control | result of control |
                |---|---|---|---|---|---:|---|---|
                """);
        for (RealBug bug : RealBugs.ALL) {
            of(bug).ifPresent(result -> page.append(row(bug, result)));
        }
        page.append("\nThe latest run was on ").append(machine).append(".\n");
        page.append(ExploredResult.section(explored));
        page.append(ApplicationTable.section(explored));
        page.append("\n## Runs with chosen faults\n");
        for (RealBug bug : RealBugs.ALL) {
            of(bug).ifPresent(result -> page.append(details(bug, result)));
        }
        return page.toString();
    }

    private static String row(RealBug bug, Result result) {
        return "| [%s](#%s) | %s | %s | %s | %s |%n"
                .formatted(
                        bug.what(),
                        bug.id(),
                        bug.kind().words(),
                        bug.red().system(),
                        red(result.red()),
                        green(result.green()));
    }

    private static String red(@Nullable Side red) {
        if (red == null) {
            return "not run | – | –";
        }
        return red.violated()
                ? String.format(
                        Locale.ROOT,
                        "%s | %s | %.1f s, %.1f s",
                        red.found(),
                        String.join(", ", red.checks()),
                        red.medianSeconds(),
                        red.worstSeconds())
                : "NOT FOUND | – | –";
    }

    private static String green(@Nullable Side green) {
        return green == null
                ? "– | –"
                : String.format(
                        Locale.ROOT,
                        "%s | %s (%.0f s)",
                        green.system(),
                        verdict(green),
                        green.load());
    }

    private static String verdict(Side side) {
        if (side.violated()) {
            return "**violated**: " + String.join(", ", side.checks());
        }
        return side.undecided() ? "undecided" : "valid";
    }

    private static String details(RealBug bug, Result result) {
        StringBuilder text = new StringBuilder();
        text.append("\n### ").append(bug.id()).append("\n\n");
        text.append(
                "%s%s. Kind: %s. Source: <%s>. Last run: %s.\n"
                        .formatted(
                                bug.what().substring(0, 1).toUpperCase(Locale.ROOT),
                                bug.what().substring(1),
                                bug.kind().words(),
                                bug.thread(),
                                result.date()));
        side(text, result.red());
        side(text, result.green());
        if (result.remark() != null) {
            text.append("\nNot run: ").append(result.remark()).append('\n');
        }
        if (bug.bySeed() != null) {
            text.append("\nThis seed reproduces it deterministically, in virtual time:\n\n```\n")
                    .append(bug.bySeed().command())
                    .append("\n```\n");
            bug.quietCommand()
                    .ifPresent(command ->
                            text.append("\nThe same run of ")
                                    .append(Objects.requireNonNull(bug.green()).system())
                                    .append(" is valid:\n\n```\n")
                                    .append(command)
                                    .append("\n```\n"));
        }
        return text.toString();
    }

    private static void side(StringBuilder text, @Nullable Side side) {
        if (side == null) {
            return;
        }
        String runs = side.runs() == 1 ? "1 run" : side.runs() + " runs";
        text.append(
                String.format(
                        Locale.ROOT,
                        "\n%s, %s, %,d operations, %.0f s of load: %s\n\n```\n%s\n```\n",
                        side.system(),
                        runs,
                        side.operations(),
                        side.load(),
                        side.sentence() == null ? "valid" : side.sentence(),
                        side.command()));
    }
}
