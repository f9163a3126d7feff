package dev.ordeal.workloads.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.EarlierResult;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.Check;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.results.migration.RecordMigration;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The user's checks of a run: `checks.json` in its folder. Whoever gets a record of somebody else must be able
/// to judge it without running what it names, so each program has a [mark][UserMark] that only this user's runs have.
///
/// @param programsWaitSeconds and `declaredWaitSeconds`: the run's [Patience]
/// @param waitsWhateverTheWords false if the words of a program's violation decide
/// @param earlier by the names of the checks
/// @param serial null unless the run has serial episodes
/// @param comparesVersions whether the run has the [VersionCheck]
/// @param test null unless a test in Java has checks of its own
public record UserChecks(
        List<Stored> programs,
        List<DeclaredCheck> declared,
        long programsWaitSeconds,
        long declaredWaitSeconds,
        boolean waitsWhateverTheWords,
        Map<String, EarlierResult> earlier,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SerialCheck serial,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean comparesVersions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TestChecks test) {
    private static final String FILE = "checks.json";

    /// @param mark of the name, the command and the folder
    record Stored(
            String name,
            List<String> command,
            String folder,
            String mark,
            @Nullable Boolean waits,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Integer> stackPorts) {
        static Stored of(CheckProgram program) {
            String folder = program.folder().toString();
            String mark = UserMark.of(text(program.name(), program.command(), folder));
            return new Stored(
                    program.name(),
                    program.command(),
                    folder,
                    mark,
                    program.waits(),
                    program.stackPorts());
        }

        private static byte[] text(String name, List<String> command, String folder) {
            return StoredJson.JSON
                    .valueToTree(List.of(name, command, folder))
                    .toString()
                    .getBytes(UTF_8);
        }

        private Check check(Path history, UserChecks all) {
            if (UserMark.of(text(name, command, folder)).equals(mark)) {
                CheckProgram program =
                        new CheckProgram(name, command, Path.of(folder), waits, stackPorts);
                return new ProgramCheck(
                        program,
                        history,
                        new ProgramWait(
                                program,
                                Duration.ofSeconds(all.programsWaitSeconds),
                                all.earlierOf(name),
                                !all.waitsWhateverTheWords));
            }
            String why =
                    "the check %s is a program of another user or machine, and was not run: to run it, type  %s %s  in %s"
                            .formatted(name, String.join(" ", command), history, folder);
            Finding finding =
                    Finding.undecided(name, UndecidedReason.NOT_RUN, new Verdict.Undecided(why));
            return Check.of(name, (record, bounds) -> finding);
        }
    }

    public static void write(RunDirectory directory, Scenario plan) {
        write(directory, plan, Map.of());
    }

    /// Stores the checks for a later run of a plan.
    ///
    /// @param earlier what the checks made of earlier runs of the plan
    public static void write(
            RunDirectory directory, Scenario plan, Map<String, EarlierResult> earlier) {
        of(plan, earlier).writeTo(directory);
    }

    private static UserChecks of(Scenario plan, Map<String, EarlierResult> earlier) {
        RunSpec spec = plan.spec();
        Patience patience = Patience.of(plan);
        return new UserChecks(
                spec.checkPrograms().stream().map(Stored::of).toList(),
                spec.finalChecks().declared(),
                patience.ofPrograms().toSeconds(),
                patience.ofDeclared().toSeconds(),
                /* waitsWhateverTheWords= */ true,
                earlier,
                plan.serialCheck().orElse(null),
                spec.versionComparison().isPresent(),
                TestChecks.of(spec.system()).orElse(null));
    }

    void writeTo(RunDirectory directory) {
        if (!programs.isEmpty()
                || test != null
                || declaredChecks(directory).findAny().isPresent()) {
            StoredJson.write(directory.path().resolve(FILE), this);
        }
    }

    private UserChecks after(List<Finding> findings) {
        Map<String, EarlierResult> results = new TreeMap<>();
        findings.forEach(
                finding -> results.put(finding.check(), earlierOf(finding.check()).then(finding)));
        return new UserChecks(
                programs,
                declared,
                programsWaitSeconds,
                declaredWaitSeconds,
                waitsWhateverTheWords,
                results,
                serial,
                comparesVersions,
                test);
    }

    private static Stream<UserChecks> read(RunDirectory directory) {
        return StoredJson.find(
                directory.path().resolve(FILE),
                UserChecks.class,
                json -> RecordMigration.upgrade(FILE, json))
                .stream();
    }

    /// The serial check as it was configured for a run.
    public static Optional<SerialCheck> serialCheckOf(RunDirectory directory) {
        return read(directory).findFirst().map(UserChecks::serial);
    }

    /// Whether the history must be read with each value as it was recorded.
    static boolean needExactValues(RunDirectory directory) {
        return read(directory)
                .anyMatch(checks ->
                        checks.declaredChecks(directory).findAny().isPresent()
                                || (checks.test != null && checks.test.needsExactValues()));
    }

    static List<Check> of(RunDirectory directory) {
        return read(directory)
                .flatMap(checks ->
                        Stream.of(
                                checks.programChecks(directory.history()),
                                checks.declaredChecks(directory),
                                Stream.ofNullable(checks.test).flatMap(TestChecks::load)))
                .flatMap(checks -> checks)
                .toList();
    }

    private EarlierResult earlierOf(String check) {
        return earlier.getOrDefault(check, EarlierResult.NONE);
    }

    private Stream<Check> programChecks(Path history) {
        return programs.stream().map(program -> program.check(history, this));
    }

    private Stream<Check> declaredChecks(RunDirectory directory) {
        Duration patience = Duration.ofSeconds(declaredWaitSeconds);
        if (serial != null) {
            return Stream.of(
                    Check.of(SerialCheck.NAME, (record, bounds) -> serial.judge(record.history())));
        }
        boolean hasNoOwn = programs.isEmpty() && declared.isEmpty();
        Check versions =
                Check.of(
                        VersionCheck.NAME,
                        (record, bounds) ->
                                VersionCheck.judge(
                                        record.history(), cleanStartOf(directory), hasNoOwn));
        return Stream.concat(
                comparesVersions ? Stream.of(versions) : Stream.empty(),
                declared.stream()
                        .map(check ->
                                Check.of(
                                        check.name(),
                                        (record, bounds) ->
                                                check.judge(
                                                        record.history(),
                                                        patience,
                                                        earlierOf(check.name())))));
    }

    private static @Nullable History cleanStartOf(RunDirectory directory) {
        return Files.exists(directory.cleanStart())
                ? Histories.readWrittenExactly(directory.cleanStart())
                : null;
    }

    /// Runs the programs of a plan on a history that belongs to no record.
    public static List<Finding> runPrograms(Scenario plan, Path history) {
        return of(plan, Map.of()).runPrograms(history);
    }

    private List<Finding> runPrograms(Path history) {
        RunRecord record =
                new RunRecord(
                        Histories.readWritten(history), List.of(), List.of(), Expectations.none());
        return programChecks(history).map(check -> check.check(record, Bounds.defaults())).toList();
    }

    /// Runs the programs of a run that has not ended yet, and stores their results for when they run again.
    ///
    /// @param draft writes the history so far
    public static List<Finding> runPrograms(RunDirectory directory, Consumer<HistoryLog> draft) {
        Path file = directory.path().resolve("history-draft.jsonl");
        try (HistoryWriter writer = new HistoryWriter(file)) {
            draft.accept(writer);
            UserChecks checks = read(directory).findFirst().orElseThrow();
            List<Finding> findings = checks.runPrograms(file);
            checks.after(findings).writeTo(directory);
            return findings;
        } finally {
            var _ = file.toFile().delete();
        }
    }
}
