package dev.ordeal.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Faults of single messages, on the chain over UDP and on the Raft server with pooled connections.
final class LateMessagesIT {
    private static final String RUN = "run register --cluster virtual --rate 50 --keys 1 --seed 1";
    private static final int MAX_SEEDS = 10;

    @TempDir private Path folder;

    @BeforeEach
    void onLinux() {
        Requirements.whyNot().ifPresent(Assumptions::abort);
    }

    private Path describe(String program, String bug) throws IOException {
        return BenchmarkProgram.named(program).describe(bug, folder);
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
        assertThat(execute(command, out)).as("%s", out).isEqualTo(exitCode);
        return out.toString();
    }

    private int execute(String command, StringWriter out) {
        PrintWriter writer = new PrintWriter(out, true);
        String[] words = (command + " --results " + folder.resolve("results")).split(" ", -1);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(writer)
                .setErr(writer)
                .execute(words);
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

    /// A leader that is cut off collects entries. Its successor is cut off before it has replicated anything, and the first leader again
    /// as soon as it has applied a few of its old entries.
    @Tag("benchmark")
    @Test
    void figure8CanHappen() throws IOException {
        Fault one = Faults.named("partition:one");
        List<Strike> strikes =
                List.of(
                        new Strike(
                                1, millis(500), millis(4_500), Faults.named("partition:leader"), 1),
                        connectOnly(2, 3, 600, 4_000),
                        new Strike(3, millis(4_000), millis(2_500), one, 1)
                                .triggeredBy(new Trigger("log leads in term", 1, true)),
                        new Strike(4, millis(5_000), millis(3_000), one, 1)
                                .triggeredBy(new Trigger("log applies *", 4, true)));

        assertOnlyTheBugIsViolated(
                "figure-8", "--nodes 3 --time 9s --rate 90 --clients 30", strikes);
    }

    /// It needs more than three nodes: two of three that hold an entry of the current term are a majority, so it is never replaced.
    @Tag("benchmark")
    @Test
    void aStaleReplyCanCommitAnEntry() throws IOException {
        Link reply = new Link(new NodeId("n2"), new NodeId("n1"));
        Injection late =
                new Injection.Late(
                        new TreeSet<>(List.of(reply)), "", 100, millis(1_600), millis(1_600), 1);
        List<Strike> strikes =
                List.of(
                        // n1 is elected, and then collects entries that only n2 acknowledges.
                        connectOnly(1, 5, 0, 2_000, "12", "13", "14", "15"),
                        connectOnly(2, 5, 2_000, 9_000, "12"),
                        new Strike(3, millis(9_200), millis(2_500), Faults.named("network:late"), 1)
                                .resolved(millis(9_200), Course.of(late)),
                        // Another leader replaces them.
                        connectOnly(4, 5, 9_000, 9_600, "12", "345"),
                        connectOnly(5, 5, 9_600, 9_800, "1345"),
                        // n1 leads again, and has only n4 when the old replies arrive.
                        connectOnly(6, 5, 9_800, 10_600, "14", "15"),
                        connectOnly(7, 5, 10_600, 13_000, "14", "235"));

        assertOnlyTheBugIsViolated(
                "stale-reply", "--nodes 5 --time 14s --rate 30 --clients 30", strikes);
    }

    private static long millis(long count) {
        return count * 1_000_000;
    }

    /// Cuts all links but those within each group, which is written as the numbers of its nodes.
    private static Strike connectOnly(
            int id, int nodes, long fromMillis, long toMillis, String... groups) {
        SortedSet<Link> cut = new TreeSet<>(Link.among(NodeId.first(nodes)));
        for (String group : groups) {
            cut.removeAll(
                    Link.among(
                            group.chars()
                                    .mapToObj(digit -> new NodeId("n" + (char) digit))
                                    .toList()));
        }
        return new Strike(
                        id,
                        millis(fromMillis),
                        millis(toMillis - fromMillis),
                        Faults.named("partition:halves"),
                        1)
                .resolved(millis(fromMillis), Course.of(new Injection.Cut(cut)));
    }

    /// The seed decides who wins each election, so the plan only works with some.
    private void assertOnlyTheBugIsViolated(String bug, String options, List<Strike> strikes)
            throws IOException {
        Scenario faulty = planOf(bug, options).withStrikes(strikes);
        long seed =
                LongStream.rangeClosed(1, MAX_SEEDS)
                        .filter(each -> replay(faulty.withSeed(each)).contains("VIOLATED"))
                        .findFirst()
                        .orElseThrow();

        assertThat(
                        replay(
                                planOf(BenchmarkProgram.NONE, options)
                                        .withStrikes(strikes)
                                        .withSeed(seed)))
                .contains("VALID: every check holds");
    }

    private Scenario planOf(String bug, String options) throws IOException {
        ordeal(
                0,
                "run register --cluster virtual --keys 1 --seed 1 --timeout 200ms --faults none %s --system %s"
                        .formatted(options, describe("pooled", bug)));
        return latestPlan().withTiming(Timing.CALM);
    }

    private String replay(Scenario plan) {
        StringWriter out = new StringWriter();
        try {
            execute(
                    "replay "
                            + Files.writeString(folder.resolve("plan.json"), PlanJson.write(plan)),
                    out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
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
    void aDatagramIsAnEvent() throws IOException {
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
