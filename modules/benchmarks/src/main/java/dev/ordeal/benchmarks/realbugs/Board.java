package dev.ordeal.benchmarks.realbugs;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.ordeal.results.record.OrdealBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The latest result for each real bug. It is saved as JSON, and printed as a page in Markdown.
///
/// @param machine the description of the machine of the latest results
/// @param results the results, in the order of [RealBugs]
/// @param explored those of the [ExploredBug]s that were run
/// @param releases by the id of a bug, the release of Ordeal that last ran its affected version
public record Board(
        String machine,
        List<Result> results,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<ExploredResult> explored,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> releases) {
    public Board {
        results = List.copyOf(results);
        explored = List.copyOf(explored);
        releases = Collections.unmodifiableMap(new TreeMap<>(releases));
    }

    public Board(String machine, List<Result> results) {
        this(machine, results, List.of(), Map.of());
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
            return new Board(machine, saved.results, saved.explored, saved.releases);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    file + " is not a board of real bugs: " + e.getOriginalMessage(), e);
        }
    }

    public void write(Path file) throws IOException {
        Files.writeString(
                file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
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
        return new Board(
                machine,
                all,
                explored,
                newer.red() == null ? releases : withThisRelease(newer.bug()));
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
        return new Board(
                machine,
                results,
                List.copyOf(byBug.values()),
                newer.faulty().isEmpty() ? releases : withThisRelease(newer.bug()));
    }

    private Map<String, String> withThisRelease(String bug) {
        Map<String, String> all = new TreeMap<>(releases);
        all.put(bug, OrdealBuild.CURRENT.version());
        return all;
    }

    /// The cells with the link to a bug's thread, and with the release that ran it.
    String firstCells(String bug, String thread) {
        return "[%s](%s) | %s".formatted(bug, thread, releases.getOrDefault(bug, "–"));
    }

    Optional<Result> of(RealBug bug) {
        return results.stream().filter(result -> result.bug().equals(bug.id())).findFirst();
    }

    Optional<ExploredResult> of(ExploredBug bug) {
        return explored.stream().filter(result -> result.bug().equals(bug.id())).findFirst();
    }

    /// The board as a page in Markdown.
    public String page() {
        StringBuilder page = new StringBuilder();
        page.append(
                """
                # Bugs of others that Ordeal reproduces

                `./ordeal real-bugs` tests Ordeal against problems that others have reported or documented. It generates this page from the JSON
                file next to it, which has the details of each run. The column *Ordeal* has the release that ran the affected version; a control may be older.
                See also [the notes on these results](../inside/performance.md#reproduced-bugs), and [our own findings](our-findings.md).

                ## With chosen faults

                Each row runs as real processes, with a workload and faults that we chose for it. A *defect* breaks a guarantee of the system; *open*
                means that we have not tested a fixed version. *Found* counts searches with different seeds, and *after* is the median and the longest
                load until the violation. The *control* is a version or mode without the bug.

                | row | Ordeal | problem | kind | affected | found | after | control | result of control |
                |---|---|---|---|---|---|---:|---|---|
                """);
        StringBuilder commands = new StringBuilder();
        for (RealBug bug : RealBugs.ALL) {
            of(bug).ifPresent(result -> {
                page.append(row(bug, result));
                commands.append("%s    # %s\n".formatted(command(bug), bug.id()));
            });
        }
        page.append(
                """

                The latest run was on %s. Each `run` below reproduces its row. On another machine, a rare bug may need another seed:

                ```
                %s```
                """
                        .formatted(machine, commands));
        page.append(ExploredResult.section(this));
        page.append(ApplicationTable.section(this));
        return page.toString();
    }

    private static String command(RealBug bug) {
        return bug.bySeed() == null
                ? "./ordeal real-bugs --rows " + bug.id()
                : bug.bySeed().command();
    }

    private String row(RealBug bug, Result result) {
        return "| %s | %s | %s | %s | %s | %s |\n"
                .formatted(
                        firstCells(bug.id(), bug.thread()),
                        bug.what(),
                        bug.kind().words(),
                        bug.red().system(),
                        red(result),
                        green(result.green()));
    }

    private static String red(Result result) {
        Side red = result.red();
        if (red == null) {
            String reason =
                    result.remark() == null
                            ? ""
                            : ": " + result.remark().replaceAll("[|\\s]+", " ");
            return "not run" + reason + " | –";
        }
        return red.violated()
                ? String.format(
                        Locale.ROOT,
                        "%s | %.1f s, %.1f s",
                        red.found(),
                        red.medianSeconds(),
                        red.worstSeconds())
                : "NOT FOUND | –";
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
}
