package dev.ordeal.workloads.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.workloads.cli.Main;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Faults of single messages, on the chain over UDP and on the Raft server with pooled connections.
final class LateMessagesIT {
    private static final String RUN = "run register --cluster virtual --rate 50 --keys 1 --seed 1";

    @TempDir private Path folder;

    @BeforeEach
    void onLinux() {
        assumeTrue(Requirements.whyNot().isEmpty(), () -> Requirements.whyNot().orElse(""));
    }

    private Path describe(String program, String bug) throws IOException {
        return BenchmarkProgram.ALL.stream()
                .filter(each -> each.name().equals(program))
                .findFirst()
                .orElseThrow()
                .describe(bug, folder);
    }

    private Path chainTolerating(String faults) throws IOException {
        Path file = describe("chain", BenchmarkProgram.NONE);
        return Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst("tolerates: .*", "tolerates: {" + faults + "}"));
    }

    private String ordeal(int exitCode, String command) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out, true);
        String[] words = (command + " --results " + folder.resolve("results")).split(" ", -1);
        assertThat(Main.commandLine().setOut(writer).setErr(writer).execute(words))
                .as("%s", out)
                .isEqualTo(exitCode);
        return out.toString();
    }

    private Path latest(String file) {
        return folder.resolve("results/latest").resolve(file);
    }

    private Scenario latestPlan() throws IOException {
        return PlanJson.read(Files.readString(latest("plan.json")));
    }

    @Test
    void anOldCopyThatOverwritesANewerOneShrinksToAFewLateMessages() throws IOException {
        ordeal(
                1,
                RUN
                        + " --time 6s --faults network:late --system "
                        + describe("chain", "no-version"));
        ordeal(1, "shrink --tries 25 " + latest("plan.json").toRealPath());

        assertThat(latestPlan().strikes())
                .singleElement()
                .extracting(strike ->
                        Objects.requireNonNull(strike.course()).steps().getFirst().injection())
                .isInstanceOfSatisfying(
                        Injection.LateMessages.class,
                        late -> assertThat(late.messages()).hasSizeBetween(1, 3));
        assertThat(latest("report.html"))
                .content()
                .containsPattern("the message of [0-9.]+ s arrives .* late, overtaken by");
    }

    @Test
    void theCorrectProgramsAreValid() throws IOException {
        for (String program : List.of("chain", "pooled")) {
            String faults =
                    " --time 8s --faults network:late,network:lossy,network:reorder --system ";
            assertThat(ordeal(0, RUN + faults + describe(program, BenchmarkProgram.NONE)))
                    .contains("VALID");
            assertThat(latest("history.jsonl"))
                    .content()
                    .containsPattern("late messages: [1-9]")
                    .containsPattern("lost packets: [1-9]");
        }
    }

    @Test
    void datagramsAreRepeatedOnlyIfTheDescriptionAsksForIt() throws IOException {
        String run = RUN + " --time 4s --faults network:duplicate --system ";

        assertThat(ordeal(254, run + describe("chain", BenchmarkProgram.NONE)))
                .contains("\"network:duplicate\": true");
        // The head applies a forwarded write once more.
        ordeal(1, run + chainTolerating("'network:duplicate': true"));
    }

    @Test
    void aDatagramIsAnEventExceptInPlansOfEarlierReleases() throws IOException {
        ordeal(0, RUN + " --time 1s --system " + describe("chain", BenchmarkProgram.NONE));
        Strike hold =
                new Strike(1, 0, 500_000_000, CallFault.HOLD, 1)
                        .triggeredBy(new Trigger("send *", 1, false));
        String plan =
                PlanJson.write(latestPlan().withTiming(Timing.CALM).withStrikes(List.of(hold)));
        Path file = folder.resolve("plan.json");

        ordeal(0, "replay --keep " + Files.writeString(file, plan));
        assertThat(latest("nodes/messages.jsonl"))
                .content()
                .containsOnlyOnce("\"trouble\":\"late\"");
        ordeal(
                2,
                "replay "
                        + Files.writeString(
                                file, plan.replace("\"version\": 9", "\"version\": 8")));
        assertThat(latest("history.jsonl")).content().contains("its event did not come");
    }

    @Test
    void aStoreWithoutADiskIsToldSoOnceAndTheSearchGoesOn() throws IOException {
        String output =
                ordeal(
                        1,
                        "explore register --nodes 3 --time 3s --rate 20 --seed 1 --tries 14 --system "
                                + chainTolerating(""));

        assertThat(output)
                .containsOnlyOnce("tolerates: {kill: false}")
                .containsPattern("Tries: 14 .* 1 violated")
                .containsPattern("Faults that were off: kill, power");
    }
}
