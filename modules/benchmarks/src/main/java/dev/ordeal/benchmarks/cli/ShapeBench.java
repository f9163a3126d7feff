package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.checker.Shape;
import dev.ordeal.benchmarks.checker.ShapeTimer;
import dev.ordeal.benchmarks.checker.ShapeTimer.Timing;
import dev.ordeal.benchmarks.checker.Subject;
import dev.ordeal.cli.terminal.ProgressLine;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The part of `./ordeal bench check` that looks for cliffs: it checks histories of drawn shapes, and compares each with the easiest
/// history of its length.
final class ShapeBench {
    private static final int OPERATIONS = 2_000;

    /// The checks of the easiest shape in this JVM. The first ones also warm it up.
    private static final int LIBRARY_BASELINES = 41;

    private static final int COMMAND_BASELINES = 3;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "The seed of the shapes. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(
            names = "--only",
            paramLabel = "REGEX",
            defaultValue = "",
            description =
                    "Draw shapes only for the models and levels in whose name this is found, such as queue or '^own'.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--time-limit",
            paramLabel = "DURATION",
            defaultValue = "2s",
            description = "The time limit for each shape. Default: ${DEFAULT-VALUE}.")
    private Duration timeLimit = Duration.ZERO;

    @Option(
            names = "--library-only",
            description = "Do not start a command for each shape, which takes most of the time.")
    private boolean libraryOnly;

    /// @param command null if the shape was checked only in the library
    private record Row(Shape shape, Timing library, @Nullable Timing command) {
        /// Whether a correct history was accused, or the command and the library contradict each other.
        boolean isWrong() {
            List<String> verdicts =
                    List.of(library.verdict(), command == null ? "" : command.verdict());
            return verdicts.contains("violated")
                    && (!shape.hasStaleAnswer() || verdicts.contains("valid"));
        }

        boolean isUndecided() {
            return library.verdict().equals("undecided")
                    || (command != null && command.verdict().equals("undecided"));
        }

        /// Returns how much longer than the easiest shape the check took, in the library or as a command, whichever is more.
        double computeLossMillis(double libraryBaseline, double commandBaseline) {
            return Math.max(
                    library.millis() - libraryBaseline,
                    command == null ? 0 : command.millis() - commandBaseline);
        }

        String describeVerdict() {
            boolean differs = command != null && !command.verdict().equals(library.verdict());
            return (isWrong() ? "WRONG: " : "")
                    + library.verdict()
                    + (differs && command != null ? ", command: " + command.verdict() : "");
        }
    }

    /// Prints the table, and returns whether no verdict was wrong.
    boolean run(PrintWriter out, boolean markdown) throws IOException, InterruptedException {
        List<Subject> subjects =
                Subject.listAll().stream()
                        .filter(subject -> only.matcher(subject.toString()).find())
                        .toList();
        WrongArgument.when(subjects.isEmpty(), "--only %s matches no model or level", only);
        ShapeTimer timer = new ShapeTimer(timeLimit);
        Shape easiest = Shape.easiest(OPERATIONS);
        double libraryBaseline =
                Comparison.median(
                        Stream.generate(() -> timer.timeLibrary(easiest).millis())
                                .limit(LIBRARY_BASELINES)
                                .toList());
        double commandBaseline = libraryOnly ? 0 : measureCommand(timer, easiest);
        List<Row> rows = measure(subjects, timer, out);
        rows.sort(
                Comparator.comparing((Row row) -> !row.isWrong())
                        // The time of an undecided check is only a lower bound.
                        .thenComparing(row -> !row.isUndecided())
                        .thenComparingDouble(
                                row -> -row.computeLossMillis(libraryBaseline, commandBaseline)));
        out.printf(
                "seed %s, %s operations in each history; CPU time, and its ratio to that of a valid register with 3 clients%n%n",
                seed, OPERATIONS);
        Table table = new Table("shape", "verdict", "library ms", "ratio", "command ms", "ratio");
        for (Row row : rows) {
            Timing command = row.command;
            table.row(
                    row.shape.toString(),
                    row.describeVerdict(),
                    Comparison.number("%,.0f", row.library.millis()),
                    Comparison.number("%,.0f", row.library.millis() / libraryBaseline),
                    command == null ? "" : Comparison.number("%,.0f", command.millis()),
                    command == null
                            ? ""
                            : Comparison.number("%,.1f", command.millis() / commandBaseline));
        }
        table.print(out, markdown);
        return rows.stream().noneMatch(Row::isWrong);
    }

    private List<Row> measure(List<Subject> subjects, ShapeTimer timer, PrintWriter out)
            throws IOException, InterruptedException {
        List<Shape> shapes = subjects.stream().flatMap(subject -> draw(subject).stream()).toList();
        List<Row> rows = new ArrayList<>();
        try (ProgressLine progress = new ProgressLine(out)) {
            for (Shape shape : shapes) {
                progress.printIfDue(
                        "%s of %s: %s".formatted(rows.size() + 1, shapes.size(), shape));
                boolean hasCommand = !libraryOnly && !shape.subject().isOwn();
                rows.add(
                        new Row(
                                shape,
                                timer.timeLibrary(shape),
                                hasCommand ? timer.timeCommand(shape, Program.name()) : null));
            }
        }
        return rows;
    }

    /// Draws a valid shape, one with a stale answer, and the neighbours of the subject's exact case.
    private List<Shape> draw(Subject subject) {
        // A shape does not depend on which other subjects are drawn.
        SplittableRandom random = new SplittableRandom(31 * seed + subject.toString().hashCode());
        List<Shape> shapes = new ArrayList<>();
        for (boolean hasStaleAnswer : List.of(false, true)) {
            shapes.add(Shape.draw(subject, OPERATIONS, hasStaleAnswer, random));
        }
        shapes.addAll(Shape.drawNeighbours(subject, OPERATIONS, random));
        return shapes;
    }

    private static double measureCommand(ShapeTimer timer, Shape shape)
            throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        while (millis.size() < COMMAND_BASELINES) {
            millis.add(timer.timeCommand(shape, Program.name()).millis());
        }
        return Comparison.median(millis);
    }
}
