package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plans with a timing, on a real program.
@Tag("nightly")
final class TriggersIT {
    private static final long MILLI = 1_000_000;
    private static final long MIDDLE = 500 * MILLI;

    @TempDir private Path directory;

    @BeforeEach
    void onLinux() {
        Requirements.whyNot().ifPresent(Assumptions::abort);
    }

    private Scenario plan(String save, Strike... strikes) throws IOException {
        return planWithProgram("store.py", save, strikes);
    }

    private Scenario planWithProgram(String program, String save, Strike... strikes)
            throws IOException {
        Path file =
                ExploredStore.in(
                        directory,
                        "settings: {SAVE: [" + save + "]}",
                        "chores: {greet: [echo, hello], refuse: ['false']}",
                        "invariants: {keys stay: {never_falls: 'starts with (\\d+) keys'}}");
        Files.writeString(
                directory.resolve(program), HtmlPage.resource(getClass(), "/explored/" + program));
        Files.writeString(file, Files.readString(file).replace("store.py", program));
        RunSpec spec = ExploredStore.spec(file.toString(), 1);
        return Scenario.of(spec, Simulation.calm(spec))
                .withTiming(Timing.CALM)
                .withStrikes(
                        IntStream.range(0, strikes.length)
                                .mapToObj(i -> strikes[i].numbered(i + 1))
                                .toList());
    }

    private static Strike at(String event, boolean after, String fault, long millis) {
        return new Strike(0, MIDDLE, millis * MILLI, Faults.named(fault), 1)
                .triggeredBy(new Trigger(event, 1, after));
    }

    private static Outcome run(Scenario plan) {
        return Executor.of(plan).run(plan);
    }

    private static List<FaultInjected> struck(Outcome run) {
        return run.history().nemesis(FaultInjected.class).toList();
    }

    private static long slowOperations(Outcome run) {
        History history = run.history();
        return IntStream.range(0, history.size())
                .filter(i -> history.returnedNanos(i) - history.invokedNanos(i) >= 200 * MILLI)
                .count();
    }

    @Test
    void aKillLosesTheFileOnlyBetweenItsTruncationAndItsWrite() throws IOException {
        Strike restart = new Strike(0, 200 * MILLI, MILLI, Faults.named("kill one"), 1);
        List<Boolean> lost = new ArrayList<>();
        for (String event : List.of("create values", "write values")) {
            for (boolean after : List.of(false, true)) {
                Outcome run = run(plan("in-place", restart, at(event, after, "kill one", 1)));
                assertThat(struck(run)).hasSize(2);
                lost.add(
                        run.history()
                                .nemesis(NemesisEvent.NodeFailed.class)
                                .anyMatch(failure -> failure.sentence().contains("keys stay")));
            }
        }
        assertThat(lost).containsExactly(false, true, true, false);
    }

    @Test
    void clientsOutwaitALongPauseAndAnEndIsSeenAtOnceAfterIdleTime() throws IOException {
        Scenario plan =
                plan(
                        "rename",
                        at("write new", false, "pause one", 600_000),
                        at("fsync new", false, "fail call", 5_000)
                                .triggeredBy(new Trigger("fsync new", 2, false)));
        History history =
                run(plan.until(610_000 * MILLI)
                                .withTiming(Timing.CALM.forApplication(700_000 * MILLI)))
                        .history();

        assertThat(history.operations())
                .anyMatch(operation ->
                        operation.returnedNanos() < history.endNanos()
                                && operation.returnedNanos() - operation.invokedNanos()
                                        > 599_000 * MILLI);
        long failedNanos = history.nemesis(FaultInjected.class).toList().getLast().timeNanos();
        assertThat(
                        history.nemesis(NemesisEvent.NodeFailed.class)
                                .findFirst()
                                .orElseThrow()
                                .timeNanos())
                .isBetween(failedNanos, failedNanos + 100 * MILLI);
    }

    @Test
    void aTriggerCountsCallsOnTheDiskFromItsEvent() throws IOException {
        Strike pause = at("create new", false, "pause one", 300);
        Outcome run =
                run(
                        plan(
                                "rename",
                                pause.triggeredBy(
                                        new Trigger("create new", 1, false).atDiskCall(3))));
        long struckNanos = struck(run).getFirst().timeNanos();
        assertThat(run.trace().events())
                .filteredOn(event ->
                        event.nanos() <= struckNanos + MILLI && Event.isOfDisk(event.kind()))
                .extracting(Event::kind)
                .endsWith("create new", "write new", "fsync new", "rename values");
    }

    @Test
    void aHeldMessageOrAStarvedThreadDelaysOneOperationAndAPauseSeveral() throws IOException {
        assertThat(slowOperations(run(plan("rename")))).isZero();
        assertThat(
                        slowOperations(
                                run(
                                        plan(
                                                "rename",
                                                at(
                                                        "answer value <32",
                                                        false,
                                                        "hold message",
                                                        400)))))
                .isOne();
        assertThat(
                        slowOperations(
                                run(
                                        plan(
                                                "rename",
                                                at(
                                                        "answer value <32",
                                                        false,
                                                        "starve thread",
                                                        400)))))
                .isOne();
        assertThat(
                        slowOperations(
                                run(
                                        plan(
                                                "rename",
                                                at("answer value <32", false, "pause one", 400)))))
                .isGreaterThan(2);
    }

    @Test
    void aNodeMayEndWhenItsFsyncFails() throws IOException {
        Outcome run = run(plan("rename", at("fsync new", false, "fail call", 100)));

        assertThat(run.trace().events())
                .extracting(Event::line)
                .containsOnlyOnce("panic: [Errno 5] Input/output error");
        assertThat(run.verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void everyCallThatChangesAFileCanFail() throws IOException {
        Map<String, String> callsByEvent = new TreeMap<>();
        callsByEvent.put("write submitted", "aio-write");
        callsByEvent.put("fsync submitted", "aio-fsync");
        callsByEvent.put("write sent", "sendfile");
        callsByEvent.put("write spliced", "splice");
        callsByEvent.put("write copied", "copy_file_range");
        callsByEvent.put("truncate shortened", "truncate");
        callsByEvent.put("truncate emptied", "O_TRUNC");
        callsByEvent.put("create directory", "mkdir");
        callsByEvent.put("unlink removed", "rmdir");
        callsByEvent.put("create linked", "link");
        callsByEvent.put("create symbolic", "symlink");
        Stream<Strike> strikes =
                callsByEvent.keySet().stream()
                        .map(event ->
                                new Strike(0, 0, 700 * MILLI, Faults.named("fail call"), 1)
                                        .triggeredBy(new Trigger(event, 1, false).ofStart()));
        Scenario plan = planWithProgram("file-calls.py", "rename", strikes.toArray(Strike[]::new));

        Outcome run = run(plan);

        assertThat(run.cut()).isNull();
        assertThat(run.trace().events())
                .extracting(Event::line)
                .containsAll(
                        callsByEvent.values().stream().map(call -> call + " returned 5").toList());
    }

    @Test
    void openingADeviceIsNoDiskCall() throws IOException {
        Strike failure =
                new Strike(0, 0, 700 * MILLI, Faults.named("fail call"), 1)
                        .triggeredBy(new Trigger("create null", 1, false).ofStart());

        Outcome run = run(planWithProgram("file-calls.py", "rename", failure));

        assertThat(struck(run)).isEmpty();
        assertThat(run.trace().events())
                .extracting(Event::kind)
                .contains("create source")
                .doesNotContain("create null");
    }

    @Test
    void aTriggerComesInTheFirstStart() throws IOException {
        Outcome run =
                run(
                        plan(
                                "rename",
                                new Strike(0, 0, MILLI, Faults.named("power one"), 1)
                                        .triggeredBy(
                                                new Trigger("rename values", 1, false).ofStart())));

        assertThat(struck(run).getFirst().timeNanos()).isLessThan(run.history().invokedNanos(0));
        assertThat(run.verdict()).isInstanceOf(Verdict.Valid.class);
    }

    private static Strike leg(long atMillis, String event, long millis) {
        return new Strike(0, atMillis * MILLI, millis * MILLI, Faults.named("pause one"), 1)
                .triggeredBy(new Trigger(event, 1, true).ofRelay());
    }

    @Test
    void aLegOfARelayLiftsTheOneBeforeOrComesWhenThatEnds() throws IOException {
        Outcome run =
                run(
                        plan(
                                        "rename",
                                        leg(100, "answer *", 5_000),
                                        leg(200, "answer *", 300),
                                        leg(201, "send never", 100))
                                .withNodes(2));
        List<FaultInjected> legs = struck(run);
        List<Long> lifted =
                run.history()
                        .nemesis(NemesisEvent.FaultLifted.class)
                        .map(NemesisEvent::timeNanos)
                        .toList();
        assertThat(legs)
                .extracting(leg -> leg.fault().fault())
                .containsExactly(
                        "pause one after \"answer *\"",
                        "pause one after \"answer *\"",
                        "pause one");
        assertThat(legs.get(0).nodes())
                .isNotEqualTo(legs.get(1).nodes())
                .isEqualTo(legs.get(2).nodes());
        long second = legs.get(1).timeNanos();
        assertThat(second - legs.get(0).timeNanos()).isGreaterThan(99 * MILLI);
        assertThat(lifted.getFirst() - second).isBetween(-5 * MILLI, 5 * MILLI);
        assertThat(legs.get(2).timeNanos() - second).isBetween(295 * MILLI, 305 * MILLI);
    }

    @Test
    void aStopAndASilentPowerFailureComeAtTheirEvents() throws IOException {
        Outcome run =
                run(
                        plan(
                                "rename",
                                new Strike(0, MILLI, MIDDLE, Faults.named("tcp split"), 1),
                                new Strike(0, 100 * MILLI, MILLI, Faults.named("stop one"), 1)
                                        .triggeredBy(new Trigger("fsync new", 1, true)),
                                at("fsync new", true, "power silent", 300)));

        assertThat(run.history().nemesis(NemesisEvent.FaultProbed.class))
                .hasSize(3)
                .allMatch(NemesisEvent.FaultProbed::effective)
                .anyMatch(probe -> probe.evidence().endsWith("of SIGTERM: exit code 143"));
        assertThat(run.history().nemesis(NemesisEvent.NodeFailed.class))
                .noneMatch(NemesisEvent.NodeFailed::hasEnded);
        assertThat(slowOperations(run))
                .as("requests that the silent machine did not refuse")
                .isPositive();
    }

    @Test
    void aChoreIsEffectiveIfItSucceeds() throws IOException {
        Outcome run =
                run(
                        plan(
                                "rename",
                                new Strike(0, MILLI, MILLI, new Chore("greet"), 1),
                                new Strike(0, MIDDLE, MILLI, new Chore("refuse"), 1)));

        assertThat(
                        run.history()
                                .nemesis(NemesisEvent.FaultProbed.class)
                                .map(NemesisEvent.FaultProbed::effective))
                .containsExactly(true, false);
        assertThat(run.history().nemesis(NemesisEvent.FaultProbed.class))
                .extracting(NemesisEvent.FaultProbed::evidence)
                .containsExactly("done: hello", "exit code 1");
    }

    @Test
    void aRoundBeginsAfterRecoveryAndWithoutTheStrikesOfThePreviousOne() throws IOException {
        Scenario plan =
                plan(
                                "rename",
                                new Strike(
                                        0,
                                        100 * MILLI,
                                        60_000 * MILLI,
                                        Faults.named("kill one"),
                                        1),
                                at("fsync new", true, "power one", 1),
                                new Strike(0, 601 * MILLI, MILLI, Faults.named("pause one"), 1),
                                new Strike(0, 2_500 * MILLI, MILLI, Faults.named("pause one"), 1))
                        .until(3_000 * MILLI)
                        .withTiming(
                                Timing.CALM.withLaterRounds(
                                        List.of(new Timing.Round(600 * MILLI, MILLI, MILLI))));
        Outcome run = run(plan);

        assertThat(struck(run)).extracting(strike -> strike.fault().id()).containsExactly(1, 4);
        assertThat(struck(run).getLast().timeNanos() - struck(run).getFirst().timeNanos())
                .isBetween(2_390 * MILLI, 2_410 * MILLI);
        assertThat(run.history().nemesis(NemesisEvent.FaultSkipped.class))
                .extracting(NemesisEvent.FaultSkipped::reason)
                .containsExactly(
                        "its event did not come",
                        "the cluster had not recovered from the previous round");
        assertThat(run.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(run.trace().syscalls().inStart()).isPositive();
        assertThat(run(plan).trace().syscalls()).isEqualTo(run.trace().syscalls());
    }

    @Test
    void aLoadThatEndsAtRecoveryGoesOnOnlyUntilTheClusterHasServed() throws IOException {
        Timing timing =
                Timing.CALM.withLaterRounds(List.of(new Timing.Round(200 * MILLI, MILLI, MILLI)));
        Outcome run =
                run(
                        plan(
                                        "rename",
                                        new Strike(
                                                0, 0, 60_000 * MILLI, Faults.named("kill one"), 1))
                                .until(600_000 * MILLI)
                                .withTiming(timing.endingAtRecovery()));

        assertThat(run.history().nemesis(NemesisEvent.LoadEnded.class))
                .singleElement()
                .satisfies(ended ->
                        assertThat(ended.lastedNanos()).isBetween(200 * MILLI, 3_000 * MILLI));
        assertThat(run.verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void theLoadEndsIfTheClusterDoesNotRecoverForTheNextRound() throws IOException {
        Scenario plan =
                plan(
                                "rename",
                                new Strike(0, MIDDLE, MILLI, Faults.named("kill one"), 1),
                                new Strike(0, 500_000 * MILLI, MILLI, Faults.named("pause one"), 1))
                        .until(600_000 * MILLI)
                        .withTiming(
                                Timing.CALM
                                        .forApplication(0)
                                        .withLaterRounds(
                                                List.of(
                                                        new Timing.Round(
                                                                600 * MILLI, MILLI, MILLI))));
        Path store = directory.resolve("store.py");
        Files.writeString(
                store,
                Files.readString(store)
                        .replace(
                                "while True:",
                                "while values:\n    listener.accept()[0].close()\nwhile True:"));
        Outcome run = run(plan);

        assertThat(struck(run)).hasSize(1);
        assertThat(run.history().nemesis(NemesisEvent.LoadEnded.class))
                .extracting(NemesisEvent.LoadEnded::reason)
                .containsExactly("the cluster did not recover for the next round of faults");
        assertThat(run.verdict()).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void aRunKeepsItsBeginning() throws IOException {
        List<Event> plain = run(plan("rename")).trace().events();
        Event[] beginning =
                plain.stream().filter(event -> event.nanos() < MIDDLE).toArray(Event[]::new);

        assertThat(beginning).hasSizeGreaterThan(20);
        assertThat(run(plan("rename", at("send never", false, "kill one", 1))).trace().events())
                .isEqualTo(plain);
        assertThat(run(plan("rename", at("fsync new", true, "power one", 1))).trace().events())
                .startsWith(beginning)
                .isNotEqualTo(plain);
        assertThat(run(plan("rename").withTiming(Timing.CALM.branched(MIDDLE, 1))).trace().events())
                .startsWith(beginning)
                .isNotEqualTo(plain);
    }
}
