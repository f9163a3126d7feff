package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.search.triage.SuspectEpisodes;
import dev.ordeal.search.triage.Suspects;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// A finding among episodes, from its shrinking to the retests of three fixes.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EpisodeFindingIT {
    private static final long SECOND = 1_000_000_000L;
    private static final String RACE = "call(\"PUT\", url, call(\"GET\", url) + body)";

    @TempDir private static Path directory;
    private Scenario plan;
    private Confirmed finding;
    private final List<String> notes = new ArrayList<>();

    private static Episode overlapAt(String key, String event) {
        Strike hold =
                new Strike(0, 0, 3 * SECOND, Faults.named("hold message"), 1)
                        .triggeredBy(
                                new Trigger(
                                        event, new NodeId("web"), 1, 0, false, 0, false, false));
        return Episode.of("test", key)
                .withBefore(List.of(add(2, key, "before")))
                .withFirst(add(0, key, "held"))
                .withDisruption(new Episode.Disruption(hold, SECOND, true))
                .withDuring(List.of(add(1, key, "overtaking")))
                .withRecovery(
                        new Episode.Recovery(
                                add(2, key, "probe"),
                                List.of(new Trigger("call POST /send", 1, true)),
                                SECOND));
    }

    private static Episode.Request add(int client, String key, String value) {
        return new Episode.Request(client, new Operation("add", key, value));
    }

    @BeforeAll
    void findAndKeepTheRace() throws IOException, InterruptedException {
        DescribedService service = Lists.in(directory, "race");
        plan =
                Lists.plan(
                        directory,
                        IntStream.range(0, 8)
                                .mapToObj(place ->
                                        overlapAt(
                                                "key" + place,
                                                place == 5 ? "call PUT *" : "call GET *"))
                                .toList());
        Outcome outcome = Executor.of(plan).run(plan);
        BugId bug = BugId.first(plan, outcome.judgement()).orElseThrow();
        List<Integer> suspects =
                SuspectEpisodes.of(
                        Violation.of(bug, plan, outcome.judgement()).orElseThrow(),
                        outcome.history());
        assertThat(suspects).startsWith(5);
        finding =
                (Confirmed)
                        new Triage(directory.resolve("results"), new Cancellation())
                                .shrinking(10, Duration.ofHours(1))
                                .suspecting(new Suspects(suspects, List.of()))
                                .watchedBy(
                                        new Triage.Listener() {
                                            @Override
                                            public void note(String sentence) {
                                                notes.add(sentence);
                                            }
                                        })
                                .run(plan, bug)
                                .orElseThrow();
        service.ordeal(0, "keep " + finding.directory().path() + " DIR/race.json");
    }

    private String retest(int exitCode, String bug, UnaryOperator<String> change)
            throws IOException {
        DescribedService service = Lists.in(directory, bug);
        Path program = directory.resolve("lists.py");
        Files.writeString(program, change.apply(Files.readString(program)));
        return service.ordeal(exitCode, "retest DIR/race.json --results DIR/results");
    }

    @Test
    void shrinkingKeepsTheDamagingEpisodeAndItsTwoRequests() {
        assertThat(finding.violation().plan().plan().episodes())
                .map(Episode::key)
                .containsExactly(plan.plan().episodes().get(5).key());
        assertThat(finding.violation().bug().needs()).isEqualTo(FaultClass.DELAY);
        assertThat(notes)
                .anyMatch(note -> note.matches("shrunk in [1-8] runs to 1 fault and 2 operations"));
    }

    @Test
    void aFixThatRemovesTheCallPassesInAFewTries() throws IOException {
        assertThat(retest(0, "none", program -> program))
                .containsPattern(
                        "not found again in [34] tries, with \\d\\d variants of the failing request at today's calls");
    }

    @Test
    void theSameRaceAtAnotherCallIsFound() throws IOException {
        assertThat(retest(1, "race", program -> program.replace("PUT", "PATCH")))
                .contains("still there, in try 2");
    }

    /// The held write arrives after its timeout has released the lock.
    @Test
    void aLockThatATimeoutReleasesIsNoFix() throws IOException {
        assertThat(retest(1, "race", program -> program.replace(RACE, "with lock: " + RACE)))
                .contains("still there, in try 2");
    }
}
