package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.PlanJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The causes that experiments find in a real application, beginning with one episode that fails.
final class CauseIT {
    private static final long SECOND = 1_000_000_000L;

    @TempDir private Path directory;

    private static Request add(int client) {
        return new Request(client, new Operation("add", "k", "of client " + client));
    }

    private static Episode struck(String fault, String service, String event) {
        Trigger trigger = new Trigger(event, new NodeId(service), 1, 0, false, 0, false, false);
        boolean isOverlap = fault.equals("hold message");
        Strike strike =
                new Strike(0, 0, isOverlap ? SECOND : SECOND / 1_000, Faults.named(fault), 1)
                        .triggeredBy(trigger);
        return Episode.of("test", "k")
                .withFirst(add(0))
                .withDisruption(new Disruption(strike, SECOND, isOverlap))
                .withDuring(isOverlap ? List.of(add(1)) : List.of())
                .withReads(2 * SECOND, List.of());
    }

    private String shrink(DescribedService service, Episode episode) throws IOException {
        Files.writeString(
                directory.resolve("plan.json"),
                PlanJson.write(Lists.plan(directory, List.of(episode))));
        return service.ordeal(1, "shrink DIR/plan.json --results DIR/results");
    }

    @Test
    void aRaceHasAWindowBetweenItsReadAndItsWrite() throws IOException {
        String printed =
                shrink(Lists.in(directory, "race"), struck("hold message", "web", "call PUT *"));

        assertThat(printed)
                .containsPattern(
                        "It fails if a second `add` runs after `GET /\\S+` and before `PUT /\\S+` of the first. At the .*just before and the .*just after, it does not.")
                .contains(
                        "unchanged 2 of 2; without the fault 0 of 1; without the second request 0 of 1");
        assertThat(directory.resolve("results/latest/finding.md"))
                .content()
                .containsSubsequence(
                        "web → store: GET /k101 ⇒",
                        "the window opens after this",
                        "which was held back",
                        "web → store: PUT /k101",
                        "web → store: PUT /k101",
                        "held back until here; the window closes with this",
                        " -X POST ");
    }

    @Test
    void aRaceOfOnlyTheFirstRequestsGetsANewSystemForEachVariant() throws IOException {
        assertThat(
                        shrink(
                                Lists.in(directory, "cold-race"),
                                struck("hold message", "web", "call PUT *")))
                .containsPattern(
                        "It fails if a second `add` runs after `GET /\\S+` and before `PUT /\\S+` of the first. At the .*just before and the .*just after, it does not.")
                .contains("with the fault earlier 0 of 1; with the fault later 0 of 1");
    }

    @Test
    void aWindowMayLieBetweenDiskCalls() throws IOException {
        Episode episode =
                struck("kill one:store", "store", "write lists").withBefore(List.of(add(1)));

        assertThat(shrink(Lists.in(directory, "rewrites"), episode))
                .contains(
                        "It fails if store is killed after `rename backup` and before `write lists` of `add`. At the");
        assertThat(directory.resolve("results/latest/finding.md"))
                .content()
                .containsSubsequence(
                        "store → disk: rename to backup  ◀ the window opens after this",
                        "store was killed",
                        "a healthy request goes on with write lists")
                .as("the probes of the recovery are not requests of the operation")
                .containsOnlyOnce(" -X POST ");
    }

    @Test
    void aCrashThatNeedsNoRequestIsTestedToo() throws IOException {
        Strike kill = new Strike(0, SECOND, SECOND / 1_000, Faults.named("kill one:store"), 1);
        Episode idle =
                Episode.of("test", "k")
                        .withDisruption(new Disruption(kill, 0, false))
                        .withReads(2 * SECOND, List.of());

        assertThat(shrink(Lists.in(directory, "exits"), idle))
                .contains("It fails if store is killed, even while no request is running.");
        assertThat(directory.resolve("results/latest/finding.md"))
                .content()
                .containsSubsequence("worker → store: GET /jobs ⇒ no response", "store was killed");
    }

    @Test
    void aWindowEndsAtTheFirstCallThatPassesAlthoughLaterOnesFail() throws IOException {
        DescribedService service = Lists.in(directory, "none");
        Files.writeString(
                directory.resolve("ordeal.yaml"),
                """
                  all is mailed: {each: add, in: mails, where: {/body: '["{value}"]'}, wait: false}
                """,
                StandardOpenOption.APPEND);

        assertThat(shrink(service, struck("kill one:worker", "worker", "call POST /send")))
                .contains("It fails if worker is killed before `POST /send` of `add`.")
                // The open poll of a dead worker takes the next job, which is a second window.
                .doesNotContain("just after, it does not.\n");
    }
}
