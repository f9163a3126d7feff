package dev.ordeal.cli.check;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.cli.terminal.ProjectTests;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.StoredFindings;
import dev.ordeal.workloads.session.StoredSecrets;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The stored runs of a results folder, judged again. No file changes: `ordeal check RUN` stores the new verdict of a run.
///
/// @param left the number of runs that were not judged because the user interrupted the command
public record Rejudging(int judged, int left, List<Difference> differences) {
    public static final Rejudging NOTHING = new Rejudging(0, 0, List.of());

    private static final String NONE = "not checked";

    public Rejudging {
        differences = List.copyOf(differences);
    }

    public record Difference(String run, String text, List<String> sentences) {
        @Override
        public String toString() {
            return Printable.line(run + ": " + text);
        }
    }

    public static Rejudging of(Path results, PrintWriter err) {
        Path runs = results.resolve("runs");
        List<Input> inputs = new ArrayList<>();
        if (Files.isDirectory(runs)) {
            inputs.addAll(Input.under(List.of(runs), (path, problem) -> {}, (path, others) -> {}));
            inputs.removeIf(it -> !it.run());
            inputs.removeIf(it -> !Files.exists(new RunDirectory(it.path()).verdict()));
        }
        Map<String, List<Input>> byTest =
                inputs.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Rejudging::findTest, TreeMap::new, Collectors.toList()));
        int judged = 0;
        List<Difference> differences = new ArrayList<>();
        for (Map.Entry<String, List<Input>> group : byTest.entrySet()) {
            loadChecksOf(group.getKey(), err);
            Rejudging ofGroup = judge(group.getValue(), err);
            judged += ofGroup.judged;
            differences.addAll(ofGroup.differences);
            if (ofGroup.left > 0) {
                break;
            }
        }
        return new Rejudging(judged, inputs.size() - judged, differences);
    }

    /// Returns the name of the Java test that has made a run; empty for a run of another system.
    private static String findTest(Input run) {
        Path plan = new RunDirectory(run.path()).plan();
        return RegressionFile.isOfJavaTest(plan) ? RegressionFile.readSystem(plan) : "";
    }

    /// Loads a Java test, whose model and checks judge its runs. If that fails, those checks are undecided.
    private static void loadChecksOf(String test, PrintWriter err) {
        try {
            ProjectTests.load(test);
        } catch (WrongArgument e) {
            err.println("warning: " + e.getMessage());
        }
    }

    private static Rejudging judge(List<Input> inputs, PrintWriter err) {
        Function<Input, Optional<List<Difference>>> judge = it -> Optional.of(differences(it));
        boolean watched = Output.isErrorTerminal();
        try (var batch = new Batch<>(inputs, judge, it -> Optional.empty(), err, watched)) {
            var judged = batch.judge().stream().flatMap(Optional::stream).toList();
            List<Difference> found = judged.stream().flatMap(List::stream).toList();
            return new Rejudging(judged.size(), inputs.size() - judged.size(), found);
        }
    }

    public ExitCode exitCode() {
        if (!differences.isEmpty()) {
            return ExitCode.VIOLATED;
        }
        return judged == 0 || left > 0 ? ExitCode.UNDECIDED : ExitCode.VALID;
    }

    public void print(PrintWriter out, Path results) {
        for (Difference one : differences) {
            out.println(one);
            one.sentences().forEach(it -> out.println("  " + Printable.line(it)));
        }
        if (judged + left == 0) {
            out.println("there is no run with a verdict in " + results.resolve("runs"));
            return;
        }
        long runs = differences.stream().map(Difference::run).distinct().count();
        String rest = left == 0 ? "" : String.format(Locale.ROOT, "; not checked: %,d", left);
        out.printf(
                Locale.ROOT,
                "runs checked again: %,d; with other verdicts: %,d%s%n",
                judged,
                runs,
                rest);
        if (runs > 0) {
            Path first = results.resolve("runs").resolve(differences.getFirst().run());
            out.printf("to accept a new verdict: %s%n", Program.command("check", first));
        }
    }

    private static List<Difference> differences(Input input) {
        RunDirectory run = new RunDirectory(input.path());
        String name = input.path().getFileName().toString();
        try {
            StoredSecrets.register(run);
            Judgement before = VerdictJson.read(run.verdict());
            Bounds bounds = input.beside(Bounds.defaults());
            Judgement now = new Judge().judge(JudgedRun.record(run), bounds);
            return differences(name, before, StoredFindings.keepAssumptions(run, now));
        } catch (RuntimeException | OutOfMemoryError e) {
            String text = "the run has a verdict, but can no longer be read";
            return List.of(new Difference(name, text, List.of("now: " + Failure.inOneLine(e))));
        }
    }

    static List<Difference> differences(String run, Judgement before, Judgement now) {
        Set<String> checks = new LinkedHashSet<>();
        before.findings().forEach(it -> checks.add(it.check()));
        now.findings().forEach(it -> checks.add(it.check()));
        List<Difference> differences = new ArrayList<>();
        for (String check : checks) {
            Finding was = finding(before, check);
            Finding is = finding(now, check);
            if (!isSame(was, is)) {
                String text = "%s was %s, and is %s".formatted(check, label(was), label(is));
                Stream<String> all = Stream.of("before: " + sentence(was), "now: " + sentence(is));
                List<String> sentences = all.filter(it -> !it.endsWith(": ")).toList();
                differences.add(new Difference(run, text, sentences));
            }
        }
        return differences;
    }

    private static @Nullable Finding finding(Judgement of, String check) {
        Stream<Finding> found = of.findings().stream().filter(it -> it.check().equals(check));
        return found.findFirst().orElse(null);
    }

    private static boolean isSame(@Nullable Finding was, @Nullable Finding is) {
        if (was == null) {
            // A check that is younger than the run.
            return is == null || is.verdict() instanceof Verdict.Valid;
        }
        if (is == null || !was.verdict().label().equals(is.verdict().label())) {
            return false;
        }
        // Rules are compared only if both findings name some.
        boolean isNamed = !was.rules().isEmpty() && !is.rules().isEmpty();
        return !isNamed || Set.copyOf(was.rules()).equals(Set.copyOf(is.rules()));
    }

    private static String label(@Nullable Finding finding) {
        if (finding == null) {
            return NONE;
        }
        String rules = finding.rules().stream().map(Rule::name).collect(Collectors.joining(", "));
        return finding.verdict().label() + (rules.isEmpty() ? "" : " (" + rules + ")");
    }

    private static String sentence(@Nullable Finding finding) {
        return finding == null ? "" : finding.verdict().sentence();
    }
}
