package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.events.EpisodeRecord.Ending;
import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Recovery;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plans with episodes, replayed on a real application.
final class EpisodeRunIT {
    private static final long SECOND = 1_000_000_000L;

    @TempDir private Path directory;
    private String printed = "";

    private static Request add(int client, String key) {
        return new Request(client, new Operation("add", key, "of client " + client));
    }

    private static Episode struck(String key, String fault, String event) {
        Strike strike =
                new Strike(0, 0, 3 * SECOND, Faults.named(fault), 1)
                        .triggeredBy(new Trigger(event, 1, false));
        return Episode.of("test", key)
                .withFirst(add(0, key))
                .withDisruption(new Disruption(strike, SECOND, fault.equals("hold message")))
                .withDuring(List.of(add(1, key)))
                .withRecovery(
                        new Recovery(
                                add(2, key),
                                List.of(new Trigger("call POST /send", 1, true)),
                                SECOND));
    }

    private History replay(int exitCode, String bug, Episode... episodes) throws IOException {
        DescribedService service = Lists.in(directory, bug);
        Scenario plan = Lists.plan(directory, List.of(episodes));
        assertThat(PlanJson.read(PlanJson.write(plan))).isEqualTo(plan);
        Files.writeString(directory.resolve("plan.json"), PlanJson.write(plan));
        printed = service.ordeal(exitCode, "replay DIR/plan.json --results DIR/results");
        return JudgedRun.record(new RunDirectory(directory.resolve("results/latest"))).history();
    }

    @Test
    void aSecondRequestOvertakesTheHeldOneAndAMissedEventStrikesNoLaterEpisode()
            throws IOException {
        Episode overlap = struck("b", "hold message", "call PUT *");
        History history =
                replay(
                        1,
                        "race",
                        struck("a", "hold message", "call DELETE *"),
                        overlap.withDisruption(null),
                        overlap.onKey("c"));

        List<EpisodeRecord> episodes = EpisodeRecord.allIn(history);
        assertThat(episodes).map(EpisodeRecord::reached).containsExactly(false, false, true);
        assertThat(episodes).map(EpisodeRecord::ending).containsOnly(Ending.COMPLETED);
        assertThat(episodes)
                .map(episode -> episode.requests(history))
                .map(requests -> requests.get(1).returnedNanos() < requests.get(0).returnedNanos())
                .containsExactly(false, false, true);
        assertThat(printed).containsPattern("VIOLATED: no element is lost.*k103");
    }

    @Test
    void theLoadEndsIfAWorkerDoesNotComeBack() throws IOException {
        Episode crash = struck("a", "kill one:store", "fsync lists");
        History history = replay(0, "gives-up", crash, crash.onKey("b"));

        assertThat(EpisodeRecord.allIn(history))
                .map(EpisodeRecord::ending)
                .containsExactly(Ending.NOT_RECOVERED);
        assertThat(printed)
                .contains(
                        "did not recover from kill one:store",
                        "no longer gets to \"call POST /send\"");
    }

    @Test
    void theLoadEndsIfAFaultLeavesAProgramInABusyLoop() throws IOException {
        replay(0, "spins", struck("a", "kill one:store", "fsync lists"));

        assertThat(printed)
                .contains("did not recover from kill one:store", "may be in a busy loop");
    }

    @Test
    void aRunInWhichNoFaultCameProvesNothing() throws IOException {
        replay(2, "none", struck("a", "kill one:store", "fsync other"));

        assertThat(printed).contains("kill was requested, but never took effect");
    }
}
