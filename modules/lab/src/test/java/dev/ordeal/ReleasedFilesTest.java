package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.run.ExploreCommand;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.guided.Discovery;
import dev.ordeal.search.guided.Exploration;
import dev.ordeal.search.guided.Journal;
import dev.ordeal.search.guided.SearchDirectory;
import dev.ordeal.search.guided.SearchSummary;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens what earlier releases stored. The files were written by the builds of the commits that are the names of their folders; they
/// never change. docs/reference/compatibility.md lists the versions of the formats.
@Tag("landing")
final class ReleasedFilesTest {
    private static final Path FILES = Path.of("src", "test", "resources", "released");

    @TempDir Path folder;

    private final StringWriter out = new StringWriter();

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments);
    }

    /// A copy, because commands write into the folder of a run.
    private Path copy(String name) throws IOException {
        Path from = FILES.resolve(name);
        try (Stream<Path> files = Files.walk(from)) {
            files.forEach(file -> {
                try {
                    Files.copy(file, folder.resolve("copy").resolve(from.relativize(file)));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
        return folder.resolve("copy");
    }

    /// The plans have a strike for each variant of each fault of their time, with the chosen nodes.
    @ParameterizedTest
    @CsvSource({
        "1741c1c, 37, 37",
        "a182eaa1, 43, 37",
        "e6e91d45, 50, 45",
        "365a9e97, 50, 50",
        "270f23da, 68, 50"
    })
    void opensPlansWithEveryFault(String release, int strikes, int resolved) throws IOException {
        Scenario scenario =
                PlanJson.read(Files.readString(FILES.resolve(release).resolve("plan.json")));
        List<Strike> all = scenario.plan().strikes();
        assertThat(all).hasSize(strikes);
        assertThat(all).filteredOn(strike -> strike.course() != null).hasSize(resolved);
        assertThat(scenario.plan().arrivals()).hasSize(2);
        assertThat(PlanJson.read(PlanJson.write(scenario))).isEqualTo(scenario);
    }

    @Test
    void opensTriggersAndTiming() throws IOException {
        Scenario scenario = PlanJson.read(Files.readString(FILES.resolve("365a9e97/plan.json")));
        Trigger fsync = new Trigger("fsync wal", 2, true);
        assertThat(scenario.plan().strikes().stream().map(Strike::trigger).filter(Objects::nonNull))
                .startsWith(
                        fsync,
                        fsync.delayed(5000),
                        fsync.atDiskCall(3),
                        fsync.ofStart(),
                        fsync.ofRelay());
        var timing = Objects.requireNonNull(scenario.timing());
        assertThat(timing.latencyNanos()).isEqualTo(55_630_081);
        assertThat(timing.syncNanos()).isEqualTo(104_600);
        assertThat(timing.branches()).hasSize(1);
        assertThat(scenario.disk()).hasToString("strict");
    }

    /// The name of a journal has a hash of the options, in the order in which the command declares them.
    @Test
    void findsAndOpensTheJournalOfASearch() throws Exception {
        Path results = copy("365a9e97/programs/night");
        Space space =
                explore(FILES + "/365a9e97/programs/store/ordeal.yaml")
                        .space(ReleasedProjectIT.SEED);
        Path directory =
                SearchDirectory.listResumable(
                                results,
                                explore("store/ordeal.yaml").title(space)
                                        + "-"
                                        + ReleasedProjectIT.SEED)
                        .getFirst()
                        .path();
        assertThat(directory).isDirectory();

        try (Journal journal = Journal.resume(directory, space.base(), out::write)) {
            SearchSummary summary =
                    new Exploration(
                                    space,
                                    journal,
                                    results,
                                    new KnownBugs(List.of()),
                                    finding -> {})
                            .run(new Threads(), Duration.ofDays(1), Duration.ZERO, 4);
            assertThat(summary.tries()).isEqualTo(4);
            assertThat(summary.discoveries())
                    .extracting(Discovery::cause)
                    .containsExactly(
                            "linearizable register: stale read",
                            "linearizable register: contradicting reads");
        }
    }

    private static ExploreCommand explore(String system) {
        String[] arguments = (ReleasedProjectIT.SEARCH + " --system " + system).split(" ");
        return VerboseOption.showingLists(Main.commandLine())
                .parseArgs(arguments)
                .asCommandLineList()
                .getLast()
                .getCommand();
    }

    @ParameterizedTest
    @CsvSource({
        "1741c1c, linearizable register, stale read of k1",
        "a182eaa1, invariants, a read was served without a quorum",
        "437e636e, declared-lists, second declaration",
        "e6e91d45, invariants, a read was served without a quorum",
        "270f23da, invariants, a read was served without a quorum",
        "7f742185, invariants, a read was served without a quorum"
    })
    void judgesVerifiesAndRepeatsRecords(String release, String check, String sentence)
            throws IOException {
        Path record = copy(release + "/record");
        assertThat(ordeal("verify", record.toString())).isZero();
        assertThat(out.toString()).startsWith("CONFIRMED: ").contains(check + " is violated");
        assertThat(ordeal("check", record.toString())).isEqualTo(1);
        assertThat(out.toString()).contains(sentence);
        assertThat(ordeal("timing", record.toString())).isZero();
        assertThat(ordeal("replay", record.toString(), "--results", folder + "/results"))
                .isEqualTo(1);
        assertThat(out.toString()).contains("VIOLATED");
    }

    /// [ReleasedPlansIT] and [ReleasedProjectIT] replay them.
    @ParameterizedTest
    @CsvSource({
        "e6e91d45, virtual, 1, stale read of k1",
        "e6e91d45, one-jvm, 1, stale read of k1",
        "e6e91d45, virtual-power, 0, 36 operations on 1 key are linearizable",
        "365a9e97, night/runs/20261230-225943-my-store-register-partition, 1, stale read of k1",
        "270f23da, night/runs/20270104-160326-my-store-register-partition, 1, stale read of k1",
        "e8cdd63f, night/runs/20270103-003405-counter-partition+kill, 0, every check holds",
        "7f742185, shop/night/runs/20270105-091031-shrunk-shop-operations-no-faults, 1, KeyError",
        "7f742185, shop/night/runs/20270105-091101-counter-partition+kill, 0, every check holds"
    })
    void judgesAndVerifiesRecordsOfVirtualTime(
            String release, String run, int exitCode, String sentence) throws IOException {
        String record = copy(release + "/programs/" + run).toString();
        assertThat(ordeal("verify", record)).as("%s", out).isZero();
        out.getBuffer().setLength(0);
        assertThat(ordeal("check", record)).as("%s", out).isEqualTo(exitCode);
        assertThat(out.toString()).contains(sentence);
        assertThat(ordeal("timing", record)).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a182eaa1/night",
                "a182eaa1/lists",
                "437e636e/lists",
                "e6e91d45/night",
                "365a9e97/programs/night",
                "d66cbbef/programs/night",
                "2361dd8d/programs/night",
                "e8cdd63f/programs/night",
                "270f23da/programs/night",
                "7f742185/programs/shop/night"
            })
    void opensNightsWithTheIdsOfTheirBugs(String folder) {
        Path results = FILES.resolve(folder);
        Signatures memory = Signatures.read(results);
        List<Night> nights = Night.all(results);

        assertThat(nights).isNotEmpty();
        for (Night night : nights) {
            assertThat(night.campaigns())
                    .isNotEmpty()
                    .allMatch(it -> it.tested().skipped().isEmpty());
            assertThat(night.signatures())
                    .isNotEmpty()
                    .allMatch(seen -> memory.find(seen.id()).isPresent())
                    .allMatch(seen -> memory.find(seen.group()).isPresent());
            Progress.read(results, night.night())
                    .ifPresent(progress -> assertThat(progress.bugs()).isNotEmpty());
        }
    }

    @Test
    void aRecordThatNamesNoSystemIsOfOurService() {
        assertThat(new RunDirectory(FILES.resolve("1741c1c/record")).facts().system())
                .isEqualTo("ordeal-raft");
    }

    /// The history of 0.4.0 has no goal, so only its stored verdict tells whether the run tested enough.
    @Test
    void aRecordWithoutAGoalIsValidOnlyByItsStoredFinding() throws IOException {
        Path record = copy("e8cdd63f/programs/night/runs/20270103-003405-counter-partition+kill");
        for (int time = 1; time <= 2; time++) {
            assertThat(ordeal("check", record.toString())).as("%s", out).isZero();
            assertThat(ordeal("verify", record.toString())).as("%s", out).isZero();
        }
        assertThat(out.toString()).contains("keeps its stored finding of assumptions, valid");

        Files.delete(record.resolve("verdict.json"));
        for (int time = 1; time <= 2; time++) {
            out.getBuffer().setLength(0);
            assertThat(ordeal("check", record.toString())).as("%s", out).isEqualTo(2);
            assertThat(out.toString())
                    .contains("does not say what the run had to reach")
                    .doesNotContain("stored finding");
        }
    }

    @Test
    void aRecordWithoutAGoalKeepsItsStoredGap() throws IOException {
        ordeal("check", copy("1741c1c/record").toString(), "--json");

        assertThat(out.toString()).contains("only 4 operations completed");
    }

    /// The builds name the same violation in different ways.
    @ParameterizedTest
    @CsvSource({
        "a182eaa1/night, registers, register, local-read, bae40285db",
        "a182eaa1/lists, lists, sus, second-declaration, 301f71953d",
        "437e636e/lists, lists, sus, second-declaration, b29cd4df52",
        "e6e91d45/night, registers, register, local-read, bae40285db"
    })
    @Tag("nightly")
    void nightsKeepWhatIsKnown(
            String night, String campaign, String workload, String bug, String signature)
            throws IOException {
        Path results = copy(night);
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        """
                        name: old
                        campaigns:
                          %s: {sim: %s, bug: %s, time: 2s, runs: 3}
                        """
                                .formatted(campaign, workload, bug));
        int code =
                ordeal(
                        "nightly",
                        suite.toString(),
                        "--budget=60s",
                        "--date=2026-12-02",
                        "--revision=two",
                        "--results=" + results);
        assertThat(out.toString()).contains("KNOWN " + signature);
        // The stored id of a broken rule accepts none of the stale reads that follow from it.
        assertThat(out.toString().lines().filter(line -> line.contains("NEW")))
                .allMatch(line -> bug.equals("local-read") && line.contains(": stale read"));
        assertThat(code).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "a182eaa1, template",
        "a182eaa1, running",
        "a182eaa1, composed",
        "e6e91d45, template",
        "e6e91d45, running",
        "e6e91d45, composed",
        "e6e91d45, store",
        "e6e91d45, members",
        "e6e91d45, go-store",
        "e6e91d45, java-store",
        "365a9e97, consul",
        "365a9e97, explored",
        "365a9e97, http-register",
        "270f23da, consul",
        "270f23da, explored",
        "270f23da, go-store",
        "270f23da, java-store",
        "270f23da, members",
        "270f23da, raft",
        "270f23da, running",
        "270f23da, store"
    })
    void opensDescriptionsOfSystems(String release, String name) {
        Path description = FILES.resolve(release + "/yaml/" + name + ".yaml");
        TestedSystem system = Systems.named(description.toString()).orElseThrow();
        assertThat(system.claims().of("register")).contains("linearizable");
    }

    /// Where a page showed only operations or tests, the file adds the services of the shop.
    @ParameterizedTest
    @CsvSource({
        "365a9e97/programs/shop/ordeal.yaml, operations, redis api worker",
        "365a9e97/programs/wallet/ordeal.yaml, tests, db api",
        "365a9e97/yaml/services.yaml, operations, redis api worker",
        "365a9e97/yaml/http.yaml, operations, redis api worker",
        "365a9e97/yaml/sql.yaml, operations, redis api worker",
        "365a9e97/yaml/tests.yaml, tests, redis api worker",
        "270f23da/yaml/serial.yaml, operations, redis api worker",
        "270f23da/yaml/tests.yaml, tests, redis api worker"
    })
    void opensDescriptionsWithServices(String file, String workload, String services) {
        TestedSystem system = Systems.named(FILES.resolve(file).toString()).orElseThrow();
        assertThat(system.claims().of(workload)).isPresent();
        assertThat(system.services(1).all())
                .extracting(Service::name)
                .containsExactly(services.split(" "));
    }

    /// Programs read what `check --json` prints. Every check has an input, and what each release printed for it: no key is gone, and
    /// what nights remember is the same.
    @ParameterizedTest
    @ValueSource(strings = {"a182eaa1", "437e636e", "e6e91d45", "365a9e97", "270f23da", "7f742185"})
    void printsEveryKeyOfEveryCheck(String release) throws IOException {
        Path checks = copy("checks");
        List<String> inputs = Files.readAllLines(checks.resolve("arguments.txt"));
        List<String> printed = Files.readAllLines(checks.resolve(release + ".txt"));
        assertThat(printed).hasSameSizeAs(inputs);
        for (int i = 0; i < inputs.size(); i++) {
            List<String> arguments = new ArrayList<>(List.of(inputs.get(i).split(" ")));
            arguments.set(0, checks.resolve(arguments.getFirst()).toString());
            arguments.addAll(0, List.of("check", "--json"));
            out.getBuffer().setLength(0);
            ordeal(arguments.toArray(String[]::new));
            assertThat(keys(out.toString())).as(inputs.get(i)).containsAll(keys(printed.get(i)));
            assertThat(broken(out.toString()))
                    .as(inputs.get(i))
                    .containsAll(broken(printed.get(i)));
        }
    }

    /// The verdict of each check, and its broken rules with their numbers.
    private static List<String> broken(String json) throws IOException {
        List<String> all = new ArrayList<>();
        for (JsonNode finding : new ObjectMapper().readTree(json).path("findings")) {
            String check = finding.path("check").asText() + " ";
            all.add(check + finding.path("verdict").asText());
            finding.path("rules").forEach(rule -> all.add(check + rule));
            finding.path("details")
                    .path("broken")
                    .properties()
                    .forEach(it -> all.add(check + it.getKey() + ": " + it.getValue()));
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(strings = {"a182eaa1", "e6e91d45", "270f23da", "7f742185"})
    void printsEveryKeyForARecord(String release) throws IOException {
        Path json = FILES.resolve(release + "/json");
        ordeal("check", copy(release + "/record").toString(), "--json");
        assertThat(keys(out.toString()))
                .containsAll(keys(Files.readString(json.resolve("record.json"))));
    }

    /// The keys with their places, such as `findings/evidence/kind`.
    private static Set<String> keys(String json) throws IOException {
        Set<String> keys = new TreeSet<>();
        addKeys(new ObjectMapper().readTree(json), "", keys);
        assertThat(keys).contains("findings/verdict");
        return keys;
    }

    private static void addKeys(JsonNode json, String place, Set<String> keys) {
        for (var field : json.properties()) {
            // Names of engines may change.
            keys.add(place.endsWith("/engines/") ? place : place + field.getKey());
            addKeys(field.getValue(), place + field.getKey() + "/", keys);
        }
        if (json.isArray()) {
            json.forEach(element -> addKeys(element, place, keys));
        }
    }
}
