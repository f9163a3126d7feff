package dev.ordeal.workloads.cli.night;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.workloads.cli.night.Bisection.Result;
import dev.ordeal.workloads.cli.run.Plans;
import dev.ordeal.workloads.cli.run.Revisions;
import dev.ordeal.workloads.cli.terminal.OrdealCommand;
import dev.ordeal.workloads.cli.terminal.ResultsOption;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "bisect",
        description = {
            "Finds the first revision that has a violation which ordeal nightly found.",
            "It tests revisions in a copy of the Git repository. Each one repeats the plan of the violation. Where the plan is valid, because a change of the code gave the same plan other random decisions, it simulates seeds and counts the violated ones."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the first bad revision was found",
            "2:it was not found: the good revision is bad, the bad one is good, or revisions cannot be tested",
            "254:bad arguments",
            "255:the tool itself failed"
        },
        footer = {"", "Example:", "  ordeal bisect v1.0..HEAD --signature 27f741c634"})
public final class BisectCommand extends OrdealCommand {
    @Parameters(
            paramLabel = "GOOD..BAD",
            description = "A revision without the violation, and a later one with it.")
    private String range;

    @Option(
            names = "--signature",
            required = true,
            paramLabel = "ID",
            description = "The signature of the violation, as ordeal nightly prints it.")
    private String id;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description =
                    "The number of seeds to simulate where the plan is valid. 0: none. Default: ${DEFAULT-VALUE}.")
    private int seeds = 200;

    @Option(
            names = "--program",
            paramLabel = "PATH",
            description =
                    "The program that tests a revision, called in the directory of its files. Default: ${DEFAULT-VALUE}.")
    private String program = "./ordeal";

    @Option(
            names = "--repository",
            paramLabel = "DIR",
            description = "A directory of the Git repository. Default: the current directory.")
    private Path repository = Path.of(".");

    @Mixin private ResultsOption results;

    private record Tested(Result result, String sentence) {}

    @Override
    public Integer call() throws IOException {
        Path folder = results.folder();
        String missing = "there is no signature " + id + " in " + folder.resolve("signatures.json");
        Optional<Sightings> found = Signatures.read(folder).find(id);
        Sightings wanted = found.orElseThrow(() -> new WrongArgument(missing));
        if (wanted.smallest().plan() == null) {
            throw new WrongArgument("the signature %s has no plan to repeat", id);
        }
        Path plan = folder.resolve(wanted.smallest().plan()).toAbsolutePath().normalize();
        Path work = Files.createTempDirectory("ordeal-bisect-");
        try {
            Revisions revisions = Revisions.of(repository, range, work.resolve("copy"));
            return search(revisions, wanted.signature(), plan).number();
        } catch (RecordException e) {
            throw new WrongArgument(e);
        } finally {
            Folders.delete(work);
        }
    }

    private ExitCode search(Revisions revisions, Signature signature, Path plan) {
        IntFunction<Result> test = at -> test(revisions, at, signature, plan);
        int last = revisions.all().size() - 1;
        out().printf("%s revisions after the good one%n", last);
        for (int end : List.of(last, 0)) {
            Result result = test.apply(end);
            if (result != (end == 0 ? Result.GOOD : Result.BAD)) {
                String why =
                        switch (result) {
                            case GOOD -> "does not have the violation";
                            case BAD -> "has the violation already";
                            case UNTESTABLE -> "cannot be tested";
                        };
                out().printf("not found: the %s revision %s%n", end == 0 ? "first" : "last", why);
                return ExitCode.UNDECIDED;
            }
        }
        Bisection found = Bisection.search(last, test);
        String first = revisions.title(revisions.all().get(found.bad()));
        int untestable = found.bad() - found.good() - 1;
        if (untestable > 0) {
            out().printf(
                            "the first bad revision is %s, or one of the %s before it that cannot be tested%n",
                            first, untestable);
            return ExitCode.UNDECIDED;
        }
        out().println("the first bad revision is " + first);
        return ExitCode.VALID;
    }

    private Result test(Revisions revisions, int at, Signature signature, Path plan) {
        String commit = revisions.all().get(at);
        revisions.checkOut(commit);
        Tested tested = test(revisions.copy(), signature, plan);
        String result = tested.result().name().toLowerCase(Locale.ROOT);
        out().printf("%-10s %s: %s%n", result, revisions.title(commit), tested.sentence());
        return tested.result();
    }

    private Tested test(Path folder, Signature signature, Path plan) {
        Answer replayed = ask(folder, signature, "replay", plan.toString());
        // An older revision may not know this form of plans.
        boolean isRead = replayed.exitCode() != ExitCode.BAD_ARGUMENTS.number();
        if (isRead && !replayed.isVerdict()) {
            return new Tested(Result.UNTESTABLE, replayed.problem());
        }
        if (replayed.violated() > 0) {
            return new Tested(Result.BAD, "the plan is violated");
        }
        RunSpec spec = Plans.read(plan).spec();
        if (seeds == 0 || spec.cluster() != ClusterKind.SIM) {
            return isRead
                    ? new Tested(Result.GOOD, "the plan is valid")
                    : new Tested(Result.UNTESTABLE, replayed.problem());
        }
        String workload = spec.workload().name();
        String all = "1.." + seeds;
        Answer simulated = ask(folder, signature, "sim", workload, "--seeds", all, "--keep-going");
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

    private Answer ask(Path folder, Signature signature, String... arguments) {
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
                    err().println(text);
                    problem = text.isBlank() ? problem : text.strip();
                }
            }
            int exitCode = process.waitFor();
            String error = buildError(folder).map("the build failed: "::concat).orElse(problem);
            return new Answer(exitCode, violated(records, signature), error);
        } catch (IOException e) {
            return new Answer(ExitCode.FAILED.number(), 0, program + ": " + e.getMessage());
        } catch (InterruptedException e) {
            throw new IllegalStateException("no code interrupts this command", e);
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

    private static int violated(Path records, Signature signature) throws IOException {
        Path runs = records.resolve("runs");
        List<Path> all = Files.isDirectory(runs) ? Folders.list(runs) : List.of();
        return (int) all.stream().filter(run -> shows(run, signature)).count();
    }

    /// Reads the verdict of any revision, so it takes only what it needs.
    private static boolean shows(Path run, Signature signature) {
        JsonNode verdict;
        try {
            verdict = new ObjectMapper().readTree(run.resolve("verdict.json").toFile());
        } catch (IOException e) {
            return false;
        }
        String rule = signature.rule();
        return StreamSupport.stream(verdict.path("findings").spliterator(), false)
                .filter(finding -> finding.path("verdict").asText().equals("violated"))
                .filter(finding -> finding.path("check").asText().equals(signature.check()))
                .map(finding -> finding.path("rules").findValuesAsText("name"))
                .anyMatch(rules -> rule.isEmpty() || rules.contains(rule));
    }
}
