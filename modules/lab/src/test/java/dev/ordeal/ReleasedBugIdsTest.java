package dev.ordeal;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.model.Model;
import dev.ordeal.cli.Main;
import dev.ordeal.nemesis.cluster.logs.CrashSites;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Users store the ids of bugs, so each id that a violation has ever had must still match it. `ids.jsonl` pins the ids of stored runs,
/// of a history for each check, of crashes in several languages, and of a user's model.
///
/// If you change how ids are made, add an alias to `BugIdMigration`, and append the new ids with `-Drewrite`. Never remove a line.
@Tag("landing")
final class ReleasedBugIdsTest {
    private static final Path FILES = Path.of("src", "test", "resources", "released");
    private static final Path PINS = FILES.resolve("bug-ids/ids.jsonl");
    private static final ObjectMapper JSON =
            new ObjectMapper().setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));

    /// Stored runs with a violation. A `:` ends the directory in which the user ran Ordeal.
    private static final List<String> RUNS =
            List.of(
                    "1741c1c:record",
                    "a182eaa1:night/runs/20261221-023317-shrunk-register-no-faults",
                    "437e636e:record",
                    "365a9e97/programs:night/runs/20261230-225943-my-store-register-partition",
                    "d66cbbef/programs:forgetful-run",
                    "2361dd8d/programs:night/runs/20270101-151911-likes-operations-hold",
                    "2361dd8d/programs:night/runs/20270101-152012-shrunk-register-no-faults",
                    "e8cdd63f/programs:night/runs/20270103-003358-likes-operations-hold",
                    "270f23da/programs:night/runs/20270104-160326-my-store-register-partition",
                    "7f742185:record",
                    "7f742185/programs/shop:night/runs/20270105-091031-shrunk-shop-operations-no-faults",
                    "7f742185/programs/shop:night/runs/20270105-091049-shrunk-shop-operations-no-faults",
                    "7f742185/programs/shop:night/runs/20270105-091100-shrunk-register-no-faults");

    private static final Map<String, List<Violation>> VIOLATIONS_BY_SOURCE = new LinkedHashMap<>();

    /// @param id as a user lists it under `known`
    /// @param expects as a regression file stores it; null if the release of the id wrote no such files
    record Pin(String source, String id, @JsonSetter(nulls = Nulls.SET) @Nullable BugId expects) {}

    @BeforeAll
    static void findViolations(@TempDir Path folder) throws IOException {
        RUNS.forEach(ReleasedBugIdsTest::addRun);
        Scenario plan = RegressionFile.read(FILES.resolve("7f742185/record/plan.json")).plan();
        for (String arguments : Files.readAllLines(FILES.resolve("checks/arguments.txt"))) {
            if (!arguments.startsWith("runs/")) {
                add("checks/" + arguments, plan, checkHistory(arguments, folder));
            }
        }
        try (Stream<Path> logs = Files.list(FILES.resolve("bug-ids/crashes"))) {
            for (Path log : logs.sorted().toList()) {
                add("crashes/" + log.getFileName(), plan, checkCrash(log));
            }
        }
        add("a user's model", plan, checkWithOwnModel("versions"));
        add("a user's model with the name of ours", plan, checkWithOwnModel("register"));
    }

    private static void add(String source, Scenario plan, Judgement judgement) {
        VIOLATIONS_BY_SOURCE.put(
                source,
                BugId.allIn(plan, judgement).stream()
                        .map(bug -> new Violation(bug, plan, judgement))
                        .toList());
    }

    private static void addRun(String source) {
        String[] parts = source.split(":", 2);
        Path project = FILES.resolve(parts[0]);
        RunDirectory run = new RunDirectory(project.resolve(parts[1]));
        Scenario plan =
                RegressionFile.read(
                                run.plan(),
                                system ->
                                        RunOrigin.isDescription(system)
                                                ? project.resolve(system).toString()
                                                : system)
                        .plan();
        add(source, plan, new Judge().judge(JudgedRun.record(run), Bounds.defaults()));
    }

    private static Judgement checkHistory(String arguments, Path folder) throws IOException {
        StringWriter out = new StringWriter();
        Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .execute(("check --json " + FILES + "/checks/" + arguments).split(" "));
        return VerdictJson.read(Files.writeString(folder.resolve("verdict.json"), out.toString()));
    }

    /// @param file how the node ended, followed by its log
    private static Judgement checkCrash(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        String exit = lines.getFirst();
        List<String> log = lines.subList(1, lines.size());
        Predicate<String> isFailure = LogRules.anyOf(LogRules.USUAL.failures()).asPredicate();
        CrashSites.End end = new CrashSites(log, isFailure).explainEnd(exit, log.size(), 0);
        HistoryBuilder history = new HistoryBuilder();
        history.nemesis(new NodeFailed(1, "n1", exit, end.reason(), log, end.site()));
        RunRecord run = new RunRecord(history.build(), List.of(), List.of(), Expectations.none());
        return new Judgement(List.of(new Judge().check("nodes", run, Bounds.defaults())));
    }

    /// The model counts writes, and a read returns too high a count.
    private static Judgement checkWithOwnModel(String name) {
        Model<Long> model =
                Model.of(
                        name,
                        0L,
                        (writes, call) ->
                                call.f().equals("write")
                                        ? Optional.of(writes + 1)
                                        : Optional.of(writes).filter(call::couldAnswer));
        HistoryBuilder calls = new HistoryBuilder();
        calls.invoke(0, "Ann", "write", "x", "a");
        calls.ok(10, "Ann");
        calls.invoke(20, "Bob", "read", "x");
        calls.returned(30, "Bob", 2L);
        Finding finding = new Judge().linearizable(calls.build(), model);
        return new Judgement(List.of(finding));
    }

    static List<Pin> pins() throws IOException {
        return JSON.readerFor(Pin.class).<Pin>readValues(PINS.toFile()).readAll();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pins")
    void aPinnedIdMatchesItsBug(Pin pin) {
        List<Violation> violations = VIOLATIONS_BY_SOURCE.getOrDefault(pin.source, List.of());
        KnownBugs known = new KnownBugs(List.of(pin.id));

        BugId expects = pin.expects;
        // A stale read of a write that nobody saw again may be a loss, which its id must not
        // accept.
        boolean mayBeLoss =
                expects != null
                        && expects.severity() == Severity.STALE_READ
                        && violations.stream()
                                .allMatch(found -> found.bug().severity().harmsData());
        assertThat(violations.stream().filter(found -> known.match(found).isPresent()))
                .as("the bugs that the listed id accepts")
                .hasSize(mayBeLoss ? 0 : 1);
        if (expects != null) {
            assertThat(
                            violations.stream()
                                    .anyMatch(
                                            found -> expects.findIn(found.judgement()).isPresent()))
                    .as("whether a retest recognizes it")
                    .isTrue();
        }
    }

    @Test
    void eachIdOfTodayIsPinned() throws IOException {
        List<Pin> unpinned = new ArrayList<>();
        VIOLATIONS_BY_SOURCE.forEach((source, violations) ->
                violations.forEach(
                        found -> unpinned.add(new Pin(source, found.bug().id(), found.bug()))));
        unpinned.removeAll(pins());
        if (System.getProperty("rewrite") != null) {
            for (Pin pin : unpinned) {
                Files.writeString(PINS, JSON.writeValueAsString(pin) + "\n", APPEND);
            }
        } else {
            assertThat(unpinned).as("new ids, which -Drewrite appends").isEmpty();
        }
    }
}
