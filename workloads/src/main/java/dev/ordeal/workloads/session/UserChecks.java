package dev.ordeal.workloads.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.declared.DeclaredCheck;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The user's checks of a run: `checks.json` in its folder. Whoever gets a record of somebody else must be able
/// to judge it without running what it names, so each program has a [mark][UserMark] that only this user's runs have.
///
/// @param declared null in older records
/// @param programsWaitSeconds and `declaredWaitSeconds`: the run's [Patience]
public record UserChecks(
        List<Stored> programs,
        @Nullable List<DeclaredCheck> declared,
        long programsWaitSeconds,
        long declaredWaitSeconds) {
    private static final String FILE = "checks.json";

    /// @param mark of the name, the command and the folder
    record Stored(
            String name,
            List<String> command,
            String folder,
            String mark,
            CheckProgram.@Nullable OldForm oldForm) {
        private static Stored of(CheckProgram program) {
            String folder = program.folder().toString();
            String mark = UserMark.of(text(program.name(), program.command(), folder));
            return new Stored(program.name(), program.command(), folder, mark, program.oldForm());
        }

        private static byte[] text(String name, List<String> command, String folder) {
            return StoredJson.JSON
                    .valueToTree(List.of(name, command, folder))
                    .toString()
                    .getBytes(UTF_8);
        }

        private Check check(Path history, Duration patience) {
            if (UserMark.of(text(name, command, folder)).equals(mark)) {
                CheckProgram program = new CheckProgram(name, command, Path.of(folder), oldForm);
                return new ProgramCheck(program, history, patience);
            }
            String why =
                    "the check %s is a program of another user or machine, and was not run: to run it, type  %s %s  in %s"
                            .formatted(name, String.join(" ", command), history, folder);
            Finding finding = new Finding(name, new Verdict.Undecided(why), Map.of());
            return Check.of(name, (record, bounds) -> finding);
        }
    }

    public static void write(RunDirectory directory, Scenario plan) {
        RunSpec spec = plan.spec();
        write(directory, spec.checkPrograms(), spec.finalChecks().declared(), Patience.of(plan));
    }

    static void write(
            RunDirectory directory,
            List<CheckProgram> programs,
            List<DeclaredCheck> declared,
            Patience patience) {
        if (!programs.isEmpty() || !declared.isEmpty()) {
            List<Stored> stored = programs.stream().map(Stored::of).toList();
            StoredJson.write(
                    directory.path().resolve(FILE),
                    new UserChecks(
                            stored,
                            declared,
                            patience.ofPrograms().toSeconds(),
                            patience.ofDeclared().toSeconds()));
        }
    }

    private static Stream<UserChecks> read(RunDirectory directory) {
        return StoredJson.find(directory.path().resolve(FILE), UserChecks.class).stream();
    }

    static boolean hasDeclared(RunDirectory directory) {
        return read(directory).flatMap(UserChecks::declaredChecks).findAny().isPresent();
    }

    static List<Check> of(RunDirectory directory) {
        return read(directory)
                .flatMap(checks ->
                        Stream.concat(
                                checks.programChecks(directory.history()), checks.declaredChecks()))
                .toList();
    }

    private Stream<Check> programChecks(Path history) {
        return programs.stream()
                .map(program -> program.check(history, Duration.ofSeconds(programsWaitSeconds)));
    }

    private Stream<Check> declaredChecks() {
        Duration patience = Duration.ofSeconds(declaredWaitSeconds);
        return Stream.ofNullable(declared)
                .flatMap(List::stream)
                .map(check ->
                        Check.of(
                                check.name(),
                                (record, bounds) -> check.judge(record.history(), patience)));
    }

    /// Runs the programs of a run that has not ended yet.
    ///
    /// @param draft writes the history so far
    public static List<Finding> runPrograms(RunDirectory directory, Consumer<HistoryLog> draft) {
        Path file = directory.path().resolve("history-draft.jsonl");
        try (HistoryWriter writer = new HistoryWriter(file)) {
            draft.accept(writer);
            RunRecord record =
                    new RunRecord(
                            Histories.readWritten(file), List.of(), List.of(), Expectations.none());
            return read(directory)
                    .flatMap(checks -> checks.programChecks(file))
                    .map(check -> check.check(record, Bounds.defaults()))
                    .toList();
        } finally {
            boolean unused = file.toFile().delete();
        }
    }
}
