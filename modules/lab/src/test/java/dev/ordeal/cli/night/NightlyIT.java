package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.lab.cli.swarm.OtherBuild;
import dev.ordeal.lab.swarm.SeedRange;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.search.guided.ExploredStore;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests nights and searches through revisions with programs of their own.
@Tag("nightly")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class NightlyIT {
    private static final int RUNS = 1_500;
    private static final String DATE = "2026-03-01";

    private final StringWriter out = new StringWriter();

    @TempDir Path folder;

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments);
    }

    private Path suite(String campaign) throws Exception {
        return Files.writeString(
                folder.resolve("suite.yaml"),
                """
                budget: 10m
                campaigns:
                  seeds: {%s}
                """
                        .formatted(campaign));
    }

    private static List<String> java(String... arguments) {
        List<String> line =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "dev.ordeal.cli.Ordeal"));
        line.addAll(List.of(arguments));
        return line;
    }

    private static long runs(Path results) {
        return Progress.read(results, DATE).stream()
                .flatMap(it -> it.done().values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /// A night that was killed ends with the same counts as one that was not.
    @Test
    void aKilledNightGoesOnWithoutLoss() throws Exception {
        Path suite = suite("sim: register, bug: wall-clock-lease, runs: " + RUNS);
        Path killed = folder.resolve("killed");
        Process night =
                new ProcessBuilder(java(night(suite, killed)))
                        .redirectOutput(new File(folder.toFile(), "night.log"))
                        .redirectErrorStream(true)
                        .start();
        while (runs(killed) == 0 && night.isAlive()) {
            Thread.onSpinWait();
        }
        night.destroyForcibly().waitFor();
        assertThat(runs(killed)).isBetween(1L, RUNS - 1L);
        assertThat(Night.read(killed, DATE).orElseThrow().hasEnded()).isFalse();

        assertThat(ordeal(night(suite, killed))).isEqualTo(1);
        assertThat(out.toString()).contains("was interrupted, and resumes after");
        Path whole = folder.resolve("whole");
        assertThat(ordeal(night(suite, whole))).isEqualTo(1);
        assertThat(counts(killed)).isEqualTo(counts(whole)).contains("runs=" + RUNS);
        assertThat(runsBySymptom(killed)).isEqualTo(runsBySymptom(whole));
        assertThat(Night.read(killed, DATE).orElseThrow().signatures())
                .extracting(Seen::state)
                .containsOnly(State.NEW);
    }

    /// The signal comes as soon as the bug is stored, which is before it is shrunk.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNightThatIsNeverResumedKeepsItsBug(boolean isKilled) throws Exception {
        String campaign =
                "run: register, cluster: sim, faults: partition, nodes: 3, keys: 1, time: 4s";
        Path results = folder.resolve("results");
        Path summary = Night.folder(results, DATE).resolve("summary.md");
        Process night =
                new ProcessBuilder(java(night(suite(campaign + ", bug: follower-read"), results)))
                        .redirectOutput(folder.resolve("night.log").toFile())
                        .redirectErrorStream(true)
                        .start();
        while (night.isAlive()
                && Night.read(results, DATE).map(Night::signatures).orElse(List.of()).isEmpty()) {
            night.waitFor(20, TimeUnit.MILLISECONDS);
        }
        if (isKilled) {
            night.destroyForcibly().waitFor();
        } else {
            night.destroy();
            assertThat(night.waitFor()).isOne();
            assertThat(folder.resolve("night.log"))
                    .content()
                    .contains("NEW ", "the night is unfinished");
        }
        assertThat(summary).content().contains("1 new", "the night is unfinished");
        assertThat(summary.resolveSibling("index.html")).exists();

        ordeal(
                "nightly",
                suite(campaign + ", runs: 12").toString(),
                "--date=2026-03-02",
                "--revision=fixed",
                "--results=" + results);

        Night next = Night.read(results, "2026-03-02").orElseThrow();
        assertThat(next.campaigns().getFirst().tested().repeated()).isPositive();
        assertThat(next.signatures()).extracting(Seen::state).containsOnly(State.GONE);
    }

    /// Only a sample of the runs is shrunk, and a resumed night takes another. So the split by class of fault may differ.
    private static Map<String, Long> runsBySymptom(Path results) {
        return Signatures.read(results).all().stream()
                .collect(
                        Collectors.groupingBy(
                                bug -> bug.signature().titleWithoutFaults(),
                                Collectors.summingLong(bug -> bug.count().runs())));
    }

    private static String[] night(Path suite, Path results) {
        return new String[] {
            "nightly",
            suite.toString(),
            "--date",
            DATE,
            "--revision",
            "r",
            "--results",
            results.toString()
        };
    }

    private static String counts(Path results) {
        Night.Campaign it = Night.read(results, DATE).orElseThrow().campaigns().getFirst();
        return "runs=%s violated=%s undecided=%s %s"
                .formatted(it.runs(), it.violated(), it.undecided(), it.coverage());
    }

    /// Twelve revisions of a service, of which the eighth has a bug for the first time.
    @Test
    void bisectFindsTheRevisionWithTheBug() throws Exception {
        Path results = folder.resolve("results");
        assertThat(
                        ordeal(
                                "nightly",
                                suite("sim: register, bug: follower-read, runs: 1").toString(),
                                "--date=2027-01-09",
                                "--results",
                                results.toString()))
                .isEqualTo(1);
        String id = Signatures.read(results).all().getFirst().signature().id();
        Path repository = Files.createDirectory(folder.resolve("repository"));
        git(repository, "init", "-q");
        Path program = repository.resolve("ordeal");
        Files.writeString(
                program,
                """
                #!/bin/sh
                bug=$(cat bug)
                if [ "$1" = replay ]; then
                  if [ -z "$bug" ]; then sed 's/"bug" *: *"[a-z-]*"/"bug": null/' "$2" > plan.json; else cp "$2" plan.json; fi
                  shift 2
                  set -- replay plan.json "$@"
                elif [ -n "$bug" ]; then
                  set -- "$@" --bug "$bug"
                fi
                exec %s "$@"
                """
                        .formatted(String.join(" ", java())));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        for (int revision = 0; revision <= 12; revision++) {
            Files.writeString(repository.resolve("bug"), revision < 8 ? "" : "follower-read");
            Files.writeString(repository.resolve("number"), Integer.toString(revision));
            commit(repository, "revision " + revision);
        }
        int exitCode =
                ordeal(
                        "bisect",
                        "HEAD~12..HEAD",
                        "--signature",
                        id,
                        "--seeds",
                        "20",
                        "--repository",
                        repository.toString(),
                        "--results",
                        results.toString());
        assertThat(out.toString()).containsPattern("the first bad revision is \\w+ revision 8\\R");
        assertThat(exitCode).isZero();
    }

    /// The first revision is this build, the second one elects leaders for nothing.
    @Test
    void needlessWorkShowsAgainstAnotherRevision() throws Exception {
        Path repository = Files.createDirectory(folder.resolve("repository"));
        git(repository, "init", "-q");
        Path program = repository.resolve("ordeal");
        for (String bug : List.of("", "--bug pre-vote-always")) {
            Files.writeString(
                    program,
                    "#!/bin/sh\nexec %s \"$@\" %s\n".formatted(String.join(" ", java()), bug));
            assertThat(program.toFile().setExecutable(true)).isTrue();
            commit(repository, "revision");
        }
        SeedRange seeds = new SeedRange("register", 1, 60, null, null, List.of(), true);
        assertThat(new OtherBuild(repository, "HEAD~1").differences(seeds)).isEmpty();
        assertThat(new OtherBuild(repository, "HEAD").differences(seeds))
                .anyMatch(it -> it.startsWith("elections: "));
        Files.writeString(program, "#!/bin/sh\nexit 254\n");
        commit(repository, "without the option");
        assertThatThrownBy(() -> new OtherBuild(repository, "HEAD").differences(seeds))
                .hasMessage(
                        "HEAD cannot be compared: its ordeal sim cannot say how much work each seed was");
    }

    private static void commit(Path repository, String message) throws Exception {
        git(repository, "add", "-A");
        git(
                repository,
                "-c",
                "user.name=Test",
                "-c",
                "user.email=test@localhost",
                "commit",
                "-q",
                "-m",
                message);
    }

    private static void git(Path repository, String... arguments) throws Exception {
        List<String> line = new ArrayList<>(List.of("git"));
        line.addAll(List.of(arguments));
        assertThat(
                        new ProcessBuilder(line)
                                .directory(repository.toFile())
                                .inheritIO()
                                .start()
                                .waitFor())
                .isZero();
    }

    @Test
    void aCheckThatCrashesInOneRunOfManyMakesTheNightUndecided() throws Exception {
        Path system = ExploredStore.in(folder, "environment: {SAVE: rename}");
        Files.writeString(
                system,
                "\nchecks: {once: [sh, -c, 'grep -m1 seed $(dirname $0)/plan.json | grep -q [02468], && exit 99; echo fine']}\n",
                StandardOpenOption.APPEND);
        Path suite =
                suite(
                        "run: register, system: %s, cluster: virtual, time: 2s, rate: 20, runs: 2"
                                .formatted(system));
        Files.writeString(suite, "undecided_percent: 60\n", StandardOpenOption.APPEND);

        assertThat(ordeal(night(suite, folder.resolve("results")))).as("%s", out).isEqualTo(2);
        assertThat(out.toString()).contains("2 runs, 0 violated, 1 undecided");
    }
}
