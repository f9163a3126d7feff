package dev.ordeal.cli.night;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.cli.night.Bisection.Result;
import dev.ordeal.cli.night.Bisection.Tested;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests a revision with an Ordeal of its own, for a system that is compiled into Ordeal or loaded as a plugin.
///
/// @param file the plan or regression file of the finding
/// @param seeds how many to simulate if a simulated plan is valid
/// @param retestOptions for the revision's `retest`
record RevisionProgram(
        String program,
        Path file,
        Regression finding,
        int seeds,
        List<String> retestOptions,
        PrintWriter err) {
    Tested test(Path checkout) throws InterruptedException {
        return finding.plan().spec().cluster() == ClusterKind.SIM
                ? simulate(checkout)
                : retest(checkout);
    }

    private Tested retest(Path checkout) throws InterruptedException {
        Answer retested =
                ask(
                        checkout,
                        Stream.concat(Stream.of("retest", file.toString()), retestOptions.stream())
                                .toArray(String[]::new));
        if (retested.exitCode() == ExitCode.BAD_ARGUMENTS.number()) {
            return ask(checkout, "replay", file.toString()).violated() > 0
                    ? new Tested(Result.BAD, "the plan is violated")
                    : new Tested(
                            Result.UNTESTABLE,
                            "it cannot retest the plan, and one replay proves little: "
                                    + retested.problem());
        }
        if (retested.violated() > 0) {
            return new Tested(Result.BAD, "still there");
        }
        if (retested.exitCode() == ExitCode.VALID.number()) {
            return new Tested(Result.GOOD, "not found again");
        }
        return new Tested(
                Result.UNTESTABLE,
                retested.isVerdict()
                        ? "the retest was inconclusive, or found a different violation"
                        : retested.problem());
    }

    /// Uses only commands that every release has.
    private Tested simulate(Path folder) throws InterruptedException {
        Answer replayed = ask(folder, "replay", file.toString());
        // An older revision may not know this form of plans.
        boolean isRead = replayed.exitCode() != ExitCode.BAD_ARGUMENTS.number();
        if (isRead && !replayed.isVerdict()) {
            return new Tested(Result.UNTESTABLE, replayed.problem());
        }
        if (replayed.violated() > 0) {
            return new Tested(Result.BAD, "the plan is violated");
        }
        RunSpec spec = finding.plan().spec();
        if (seeds == 0) {
            return isRead
                    ? new Tested(Result.GOOD, "the plan is valid")
                    : new Tested(Result.UNTESTABLE, replayed.problem());
        }
        String workload = spec.workload().name();
        String all = "1.." + seeds;
        Answer simulated = ask(folder, "sim", workload, "--seeds", all, "--keep-going");
        if (!simulated.isVerdict()) {
            return new Tested(Result.UNTESTABLE, simulated.problem());
        }
        String read = isRead ? "the plan is valid" : "this revision cannot read the plan";
        return new Tested(
                simulated.violated() == 0 ? Result.GOOD : Result.BAD,
                "%s, and %s of %s seeds are violated".formatted(read, simulated.violated(), seeds));
    }

    /// @param violated the number of runs with the violation
    private record Answer(int exitCode, int violated, String problem) {
        boolean isVerdict() {
            return exitCode >= 0 && exitCode <= ExitCode.UNDECIDED.number();
        }
    }

    private Answer ask(Path folder, String... arguments) throws InterruptedException {
        Path records = folder.resolveSibling("results");
        List<String> line = new ArrayList<>(List.of(program));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--results", records.toString()));
        String problem = "%s %s failed".formatted(program, arguments[0]);
        try {
            Folders.delete(records);
            ProcessBuilder command = new ProcessBuilder(line).directory(folder.toFile());
            Process process = command.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            try (BufferedReader messages = process.errorReader()) {
                for (String text = messages.readLine(); text != null; text = messages.readLine()) {
                    err.println(text);
                    problem = text.isBlank() ? problem : text.strip();
                }
            }
            int exitCode = process.waitFor();
            String error = buildError(folder).map("the build failed: "::concat).orElse(problem);
            return new Answer(exitCode, violated(records), error);
        } catch (IOException e) {
            return new Answer(ExitCode.FAILED.number(), 0, program + ": " + e.getMessage());
        }
    }

    /// The first error of a build, whose log is deleted with the copy.
    private static Optional<String> buildError(Path folder) throws IOException {
        Path log = folder.resolve(".ordeal/build.log");
        List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
        return lines.stream()
                .filter(it -> it.startsWith("[ERROR]") && !it.contains("COMPILATION ERROR"))
                .findFirst()
                .map(it -> it.substring("[ERROR]".length()).replace(folder + "/", "").strip())
                .filter(it -> !it.isEmpty());
    }

    private int violated(Path records) throws IOException {
        Path runs = records.resolve("runs");
        List<Path> all = Folders.listIfDirectory(runs);
        return (int) all.stream().filter(RunPath::isRun).filter(this::shows).count();
    }

    /// Judges the record here, so that the bug has today's name.
    private boolean shows(Path run) {
        RunRecord record = JudgedRun.record(new RunDirectory(run));
        return finding.expectedIn(new Judge().judge(record, Bounds.defaults())).isPresent();
    }
}
