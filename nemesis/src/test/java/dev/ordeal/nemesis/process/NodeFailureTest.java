package dev.ordeal.nemesis.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.NodeVersions;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes that are shell scripts, which print what a file says, and may then end. A node is ready when its script says so: a
/// process that was only started may still see files that a test writes later.
@Timeout(60)
@Tag("landing")
class NodeFailureTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Injection STOP = new Injection.Stopped(new TreeSet<>(List.of(N1)));

    private static final String OBEYING =
            "touch up; while :; do if [ -f say ]; then cat say; rm say; fi; if [ -f assert ]; then"
                    + " cat assert >> $ANTITHESIS_SDK_LOCAL_OUTPUT; rm assert; fi; if [ -f end ]; then"
                    + " cat end; rm end; exit 3; fi; sleep 0.02; done";

    @TempDir Path folder;

    private final EventLoop loop = new EventLoop();
    private final List<NodeFailed> failures = new ArrayList<>();

    @Test
    void aNodeThatEndsByItselfIsReportedWithTheReasonInItsLog() throws IOException {
        try (LiveCluster cluster = started(List.of())) {
            tell(
                    N1,
                    "end",
                    """
                    working
                    panic: no disk

                    goroutine 1 [running]:
                    main.main()
                    \t/main.go:7
                    """);
            await(cluster, () -> !failures.isEmpty());
        }
        assertThat(failures)
                .singleElement()
                .satisfies(failure -> {
                    assertThat(failure.sentence())
                            .isEqualTo("n1 ended by itself: exit code 3, panic: no disk");
                    assertThat(failure.log())
                            .containsExactly(
                                    "working",
                                    "panic: no disk",
                                    "goroutine 1 [running]:",
                                    "main.main()",
                                    "    /main.go:7");
                    assertThat(failure.isFinding()).isTrue();
                });
    }

    @Test
    void anErrorThatIsAllowedDoesNotExcuseAPanicAfterIt() throws IOException {
        try (LiveCluster cluster = started(List.of("no snapshot"))) {
            tell(N1, "end", "ERROR no snapshot\npanic: index 7\n");
            await(cluster, () -> !failures.isEmpty());
        }
        assertThat(failures.getFirst().reason())
                .isEqualTo("ERROR no snapshot; at last: panic: index 7");
        assertThat(failures.getFirst().isFinding()).isTrue();
    }

    @Test
    void aFailureInTheLogOfARunningNodeIsReported() throws IOException {
        try (LiveCluster cluster = started(List.of("scratch"))) {
            tell(
                    N1,
                    "say",
                    """
                    NOTFATAL, only a name
                    [7] FATAL:  the database system is starting up
                    Exception in thread "scratch" it may
                    """);
            tell(N2, "say", "12:00 FATAL no quorum\n");
            await(cluster, () -> failures.size() == 2);
        }
        assertThat(failures)
                .extracting(failure -> failure.excuse() + ": " + failure.sentence())
                .containsExactlyInAnyOrder(
                        "ALLOWED: n1 wrote to its log: Exception in thread \"scratch\" it may",
                        "null: n2 wrote to its log: 12:00 FATAL no quorum");
    }

    private static String race(String function) {
        return """
        ==================
        WARNING: DATA RACE
        Write at 0x00c000012345 by goroutine 7:
          main.%s()
              /src/store.go:41 +0x44
        ==================
        """
                .formatted(function);
    }

    @Test
    void allowedRacesHideNeitherAnotherRaceNorAnEnd() throws IOException {
        try (LiveCluster cluster = started(List.of("main.count"))) {
            tell(N1, "end", race("count").repeat(25) + race("put") + race("count") + "bye\n");
            await(cluster, () -> failures.stream().anyMatch(NodeFailed::hasEnded));
        }
        assertThat(failures)
                .extracting(failure -> failure.excuse() + ": " + failure.sentence())
                .containsExactly(
                        "ALLOWED: n1 wrote to its log: WARNING: DATA RACE, in main.count",
                        "null: n1 wrote to its log: WARNING: DATA RACE, in main.put",
                        "null: n1 ended by itself: exit code 3, bye");
    }

    @Test
    void aCaughtAssertionErrorIsReportedOnceUnlessItIsAllowed() throws IOException {
        try (LiveCluster cluster = started(List.of("harmless"))) {
            tell(
                    N1,
                    "say",
                    """
                    java.lang.AssertionError: harmless
                    \tat a.Log.count(Log.java:3)
                    Exception in thread "pool" a.Stop: x
                    \tat a.Pool.run(Pool.java:1)
                    Caused by: java.lang.AssertionError: late
                    \tat a.Log.add(Log.java:5)
                    ERROR a task failed
                    java.lang.AssertionError: gap
                    \tat a.Log.cut(Log.java:7)
                    """);
            await(cluster, () -> failures.size() == 3);
        }
        assertThat(failures)
                .filteredOn(NodeFailed::isFinding)
                .extracting(failure -> Objects.requireNonNull(failure.site()).inWords())
                .containsExactly(
                        "java.lang.AssertionError in a.Log.add",
                        "java.lang.AssertionError in a.Log.cut");
    }

    @Test
    void aMentionOfAFailureHidesNoEnd() throws IOException {
        try (LiveCluster cluster = started(List.of())) {
            tell(N1, "say", "INFO the levels are WARN and FATAL\n");
            tell(N2, "end", "INFO the levels are WARN and FATAL\n");
            await(cluster, () -> failures.size() == 2);
        }
        assertThat(failures)
                .extracting(failure -> failure.node() + " " + failure.excuse())
                .containsExactlyInAnyOrder("n1 KEPT_RUNNING", "n2 null");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill -SEGV $$", "echo 'AssertionError: a gap'; exit 1"})
    void anAllowedLineHidesNoCrashAfterIt(String crash) throws IOException {
        String script = "touch up; while [ ! -f say ]; do sleep 0.02; done; cat say; " + crash;
        try (LiveCluster cluster = cluster(script, List.of("no snapshot"))) {
            loop.runUntil(cluster.start());
            tell(N1, "say", "FATAL no snapshot\n");
            await(cluster, () -> failures.size() == 2);
        }
        assertThat(failures).extracting(NodeFailed::excuse).containsExactly(Excuse.ALLOWED, null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill -SEGV $$", "echo AssertionError; exit 1"})
    void aStopHidesNoCrash(String handler) {
        try (LiveCluster cluster = startedWithHandler(handler, 600)) {
            strike(cluster, STOP);
            await(cluster, () -> !failures.isEmpty());
        }
        assertThat(failures)
                .singleElement()
                .matches(NodeFailed::hasEnded)
                .matches(NodeFailed::isFinding);
    }

    @ParameterizedTest
    @CsvSource({
        "'', Received unregistered task, true",
        "exit code 1, Received unregistered task, false",
        "'', panic: lost a page, false"
    })
    void theOldVersionHidesOnlyAnUnfitJob(String exit, String line, boolean isExcused) {
        NodeVersions versions = new NodeVersions(new Scripts("old"), new Scripts("new"), 1, null);

        assertThat(versions.isNewJobAtOldNode(new NodeFailed(0, "n1", exit, line, List.of(), null)))
                .isEqualTo(isExcused);
    }

    @Test
    void twoFailuresAtOneInstantAreBothReported() throws IOException {
        try (LiveCluster cluster = started(List.of())) {
            tell(N1, "say", "panic: one [recovered]\n\tpanic: one\npanic: another\n");
            await(cluster, () -> failures.size() == 2);
        }
        assertThat(failures)
                .extracting(NodeFailed::reason)
                .containsExactly("panic: one [recovered]", "panic: another");
    }

    @Test
    void anEndHidesNoEarlierFailureWithAnotherTrace() throws IOException {
        try (LiveCluster cluster = started(List.of())) {
            tell(
                    N1,
                    "end",
                    """
                    Exception in thread "sync" java.lang.IllegalStateException: gap
                    \tat store.Log.append(Log.java:7)
                    Exception in thread "main" java.lang.IllegalStateException: closed
                    \tat store.Server.run(Server.java:9)
                    """);
            await(cluster, () -> failures.size() == 2);
        }
        assertThat(failures)
                .extracting(failure ->
                        failure.hasEnded() + " " + requireNonNull(failure.site()).frame())
                .containsExactly("false store.Log.append", "true store.Server.run");
    }

    @Test
    void aFailureInTheLogOfACompanionIsReported() {
        Launch launch =
                Launch.of("sh", "-c", OBEYING)
                        .companion(
                                "sentinel",
                                List.of("sh", "-c", "echo 'panic: two masters'; exec sleep 1000"));
        try (LiveCluster cluster =
                ProcessCluster.create(
                        new ClusterSpec(1, folder, new Scripts(launch, GracefulStop.DEFAULT)),
                        loop)) {
            cluster.onNodeFailure(failures::add);
            loop.runUntil(cluster.start());
            await(cluster, () -> !failures.isEmpty());
        }

        assertThat(failures.getFirst().sentence())
                .isEqualTo("n1 wrote to its log: panic: two masters");
    }

    /// `timeout` signals its whole group, and a program is in it until its shell has made a session.
    @ParameterizedTest
    @CsvSource({"true,", "false, NOT_BEGUN"})
    void aSignalIsAFindingOnceTheProgramHasBegun(boolean begun, @Nullable Excuse excuse)
            throws IOException {
        String script =
                "touch up; while [ ! -f say ]; do sleep 0.02; done; %s kill -TERM $$; sleep 9"
                        .formatted(begun ? "echo begun;" : "");
        try (LiveCluster cluster = cluster(script, List.of())) {
            loop.runUntil(cluster.start());
            tell(N1, "say", "");
            await(cluster, () -> !failures.isEmpty());
        }
        assertThat(failures)
                .singleElement()
                .satisfies(failure -> {
                    assertThat(failure.sentence()).contains("exit code 143 (SIGTERM)");
                    assertThat(failure.excuse()).isEqualTo(excuse);
                });
    }

    private static String assertion(
            String type, String message, boolean mustHit, boolean hit, boolean holds) {
        return """
        {"antithesis_assert":{"hit":%s,"must_hit":%s,"assert_type":"%s","display_type":"%s","message":"%s",\
        "condition":%s,"id":"%s","location":{"class":"","function":"step","file":"/src/raft.go","begin_line":12,\
        "begin_column":3},"details":{"term":7}}}
        """
                .formatted(hit, mustHit, type, type, message, holds, message);
    }

    @Test
    void assertionsOfTheProgramAreRead() throws IOException {
        try (LiveCluster cluster = started(List.of("an old"))) {
            tell(
                    N1,
                    "assert",
                    assertion("sometimes", "a leader steps down", true, false, false)
                            + assertion("sometimes", "a log is cut", true, true, false)
                            + assertion("always", "an old promise", true, true, false)
                            + assertion("always", "one leader", true, true, true)
                            + assertion("always", "one leader", true, true, false)
                            + assertion("always", "unused", false, false, false));
            tell(
                    N2,
                    "assert",
                    assertion("sometimes", "a log is cut", true, true, true)
                            + assertion("reachability", "a snapshot is sent", true, false, false)
                            + assertion("reachability", "no way here", false, true, false));
            await(cluster, () -> failures.size() == 3);
            // The watch thread reports failures, but only this call writes expected.json.
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(failures)
                .filteredOn(NodeFailed::isFinding)
                .extracting(NodeFailed::sentence)
                .containsExactlyInAnyOrder(
                        "n1: broken assertion: always \"one leader\" (raft.go:12, step)"
                                + " {\"term\":7}",
                        "n2: broken assertion: reachability \"no way here\" (raft.go:12, step)"
                                + " {\"term\":7}");
        assertThat(Files.readString(folder.resolve("expected.json")))
                .contains("\"sometimes \\\"a leader steps down\\\" (raft.go:12, step)\":false")
                .contains("\"sometimes \\\"a log is cut\\\" (raft.go:12, step)\":true")
                .contains("\"reachability \\\"a snapshot is sent\\\" (raft.go:12, step)\":false")
                .contains("\"always \\\"one leader\\\" (raft.go:12, step)\":true")
                .doesNotContain("unused", "no way here");
    }

    /// The program begins its file anew when it starts again.
    @Test
    void assertionsOfEarlierLivesOfANodeAreNotForgotten() throws IOException {
        try (LiveCluster cluster = started(List.of())) {
            Injection kill = new Injection.Killed(new TreeSet<>(List.of(N1)));
            tell(N1, "assert", assertion("sometimes", "early", true, true, true));
            await(cluster, () -> !Files.exists(folder.resolve("n1/assert")));
            strike(cluster, kill);
            loop.runUntil(cluster.heal(kill));
            tell(N1, "assert", assertion("always", "late", true, true, false));
            await(cluster, () -> !failures.isEmpty());
            // The watch thread reports failures, but only this call writes expected.json.
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(Files.readString(folder.resolve("expected.json")))
                .contains("early\\\" (raft.go:12, step)\":true", "late");
    }

    @Test
    void allowedAssertionsDoNotCrowdOutABrokenOne() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            lines.append(assertion("always", "known " + i, true, true, false));
        }
        lines.append(assertion("always", "sum", true, true, false).replace(":7", ":NaN").strip());
        try (LiveCluster cluster = started(List.of("known"))) {
            tell(N1, "assert", "{\"antithesis_assert\": oops}\n" + lines);
            await(cluster, () -> failures.stream().anyMatch(NodeFailed::isFinding));
        }
        assertThat(failures.getFirst().isUnchecked()).isTrue();
        assertThat(failures.getLast().sentence()).contains("always \"sum\"", "NaN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ANTITHESIS_SDK_LOCAL_OUTPUT", "$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"})
    void assertionsOfCommandsAreRead(String file) throws IOException {
        String line = assertion("always", "sum", true, true, false);
        List<String> command = List.of("sh", "-c", "printf %s \"$0\" > " + file, line);
        try (LiveCluster cluster = started(List.of())) {
            cluster.host()
                    .clientShell()
                    .run(new Shell.Job(command, Map.of(), folder), Duration.ofMinutes(1));
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(failures)
                .extracting(NodeFailed::sentence)
                .singleElement()
                .asString()
                .startsWith("clients: broken assertion: always \"sum\"");
    }

    @Test
    void aFloodIsReportedAfterThePanicBeforeIt() throws IOException {
        try (LiveCluster cluster = started(List.of())) {
            tell(N1, "say", "panic: lost a page\n" + "\n".repeat(4 << 20));
            assertThat(loop.runUntil(cluster.flood())).startsWith("n1 wrote too much to node.log");
        }
        assertThat(failures)
                .extracting(NodeFailed::sentence)
                .containsExactly(
                        "n1 wrote to its log: panic: lost a page",
                        "n1: the end of node.log was not read");
    }

    @Test
    void whatTheUserAllowsIsExcused() throws IOException {
        try (LiveCluster cluster = started(List.of("exit code 3"))) {
            tell(N1, "end", "good-bye\n");
            await(cluster, () -> !failures.isEmpty());
        }
        assertThat(failures).extracting(NodeFailed::excuse).containsExactly(Excuse.ALLOWED);
    }

    @Test
    void nodesThatFaultsOrTheEndOfTheRunEndAreNoFailures() {
        try (LiveCluster cluster = started(List.of())) {
            Injection kill = new Injection.Killed(new TreeSet<>(List.of(N1)));
            assertThat(strike(cluster, kill).asExpected()).isTrue();
            loop.runUntil(cluster.heal(kill));
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(failures).isEmpty();
    }

    @Test
    void aKillThatFindsItsNodeDeadHasNoEffectAndTheNodeStartsAgain() throws IOException {
        try (LiveCluster cluster = started(List.of())) {
            tell(N1, "end", "panic: x\n");
            await(cluster, () -> !failures.isEmpty());
            Injection kill = new Injection.Killed(new TreeSet<>(List.of(N1)));
            ProbeResult probe = strike(cluster, kill);
            assertThat(probe.asExpected()).isFalse();
            assertThat(probe.evidence()).startsWith("n1 had ended before; ");
            loop.runUntil(cluster.heal(kill));
            assertThat(strike(cluster, kill).asExpected()).isTrue();
            tell(N2, "end", "panic: y\n");
            await(cluster, () -> failures.size() == 2);
            loop.runUntil(cluster.heal(kill));
            loop.runUntil(cluster.restart());
            assertThat(
                            strike(cluster, new Injection.Killed(new TreeSet<>(List.of(N2))))
                                    .asExpected())
                    .isTrue();
        }
        assertThat(failures).extracting(NodeFailed::node).containsExactly("n1", "n2");
    }

    /// As one does that cannot read its own log.
    @Test
    void aNodeThatPanicsWhenItStartsAgainIsReported() throws IOException {
        String script =
                "if [ -f damaged ]; then echo 'panic: bad log'; exit 2; fi; touch up; sleep 1000";
        try (LiveCluster cluster = cluster(script, List.of())) {
            loop.runUntil(cluster.start());
            Files.createFile(folder.resolve("n1/damaged"));
            Injection kill = new Injection.Killed(new TreeSet<>(List.of(N1)));
            assertThat(strike(cluster, kill).asExpected()).isTrue();
            loop.runUntil(cluster.heal(kill));
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(failures)
                .extracting(NodeFailed::sentence)
                .containsExactly("n1 ended by itself: exit code 2, panic: bad log");
    }

    @Test
    void aNodeThatRefusesItsFlagsIsQuotedWithoutItsHelp() {
        String refusing =
                "echo 'flag provided but not defined: -x'; echo 'Usage of store:'; echo '  -id"
                        + " string'; exit 2";
        try (LiveCluster cluster = cluster(refusing, List.of())) {
            assertThatThrownBy(() -> loop.runUntil(cluster.start()))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining(
                            "ended while starting: exit code 2, flag provided but not defined: -x"
                                    + " (");
        }
    }

    @Test
    void aNodeThatIsNotReadyInTimeIsNamedWithTheReason() {
        ClusterSpec spec =
                new ClusterSpec(1, folder, new Scripts("sleep 1000"))
                        .withStartTimeout(Duration.ZERO);
        try (LiveCluster cluster = ProcessCluster.create(spec, loop)) {
            assertThatThrownBy(() -> loop.runUntil(cluster.start()))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining("after it was started: it does not answer; ");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatAScriptHasStartedEndsWithIt(boolean killed) throws IOException {
        long program;
        try (LiveCluster cluster =
                cluster("sleep 1000 & echo $! > program; touch up; wait", List.of())) {
            loop.runUntil(cluster.start());
            program = Long.parseLong(Files.readString(folder.resolve("n1/program")).strip());
            if (killed) {
                strike(cluster, new Injection.Killed(new TreeSet<>(List.of(N1))));
            }
        }
        ProcessHandle.of(program).ifPresent(left -> left.onExit().join());
    }

    @ParameterizedTest
    @CsvSource({
        "'echo FATAL bye; exit 3', of SIGUSR1: exit code 3, 600",
        "true, because it still ran 0.00 s after SIGUSR1, 0"
    })
    void aStoppedNodeExitsOrIsKilledAndStartsAgain(
            String handler, String evidence, int graceSeconds) {
        try (LiveCluster cluster = startedWithHandler(handler, graceSeconds)) {
            assertThat(strike(cluster, STOP).evidence()).endsWith(evidence);
            assertThat(cluster.host().life(N1)).isEqualTo(Life.DEAD);
            loop.runUntil(cluster.heal(STOP));
            assertThat(cluster.host().life(N1)).isEqualTo(Life.RUNNING);
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(failures).noneMatch(NodeFailed::isFinding);
    }

    @Test
    void healingWaitsForTheExitAndALaterExitIsAFinding() throws IOException {
        try (LiveCluster cluster = startedWithHandler("true", 600)) {
            loop.runUntil(cluster.strike(STOP));
            CompletableFuture<Void> healed = cluster.heal(STOP);
            loop.runUntil(cluster.restart());
            assertThat(healed).isNotDone();
            assertThat(cluster.host().life(N1)).isEqualTo(Life.RUNNING);

            tell(N1, "end", "drained\n");
            loop.runUntil(healed);
            assertThat(failures).isEmpty();

            tell(N1, "end", "panic: later\n");
            await(cluster, () -> !failures.isEmpty());
        }
        assertThat(failures.getFirst().isFinding()).isTrue();
    }

    private LiveCluster startedWithHandler(String handler, int graceSeconds) {
        GracefulStop stop =
                new GracefulStop(
                        GracefulStop.parseSignal("USR1").orElseThrow(),
                        Duration.ofSeconds(graceSeconds));
        Scripts system =
                new Scripts(Launch.of("sh", "-c", "trap '" + handler + "' USR1; " + OBEYING), stop);
        LiveCluster cluster = ProcessCluster.create(new ClusterSpec(1, folder, system), loop);
        cluster.onNodeFailure(failures::add);
        loop.runUntil(cluster.start());
        return cluster;
    }

    private ProbeResult strike(LiveCluster cluster, Injection injection) {
        loop.runUntil(cluster.strike(injection));
        return loop.runUntil(cluster.probe(injection, true));
    }

    private LiveCluster started(List<String> allowed) {
        LiveCluster cluster = cluster(OBEYING, allowed);
        loop.runUntil(cluster.start());
        return cluster;
    }

    private LiveCluster cluster(String script, List<String> allowed) {
        LiveCluster cluster =
                ProcessCluster.create(
                        new ClusterSpec(2, folder, new Scripts(script)).allowing(allowed), loop);
        cluster.onNodeFailure(failures::add);
        return cluster;
    }

    /// The file appears whole.
    private void tell(NodeId node, String what, String text) throws IOException {
        Path own = folder.resolve(node.name());
        Files.move(Files.writeString(own.resolve("new"), text), own.resolve(what));
    }

    /// Asks the cluster again and again, for as long as the test may take.
    private void await(LiveCluster cluster, BooleanSupplier holds) {
        while (!holds.getAsBoolean()) {
            CompletableFuture<Void> later = new CompletableFuture<>();
            var _ = loop.after(10_000_000, () -> later.complete(null));
            loop.runUntil(later);
            loop.runUntil(cluster.lookAtNodes());
        }
    }

    private record Scripts(Launch launch, GracefulStop stop) implements TestedSystem {
        Scripts(String script) {
            this(Launch.of("sh", "-c", script), GracefulStop.DEFAULT);
        }

        @Override
        public GracefulStop gracefulStop(NodeId node) {
            return stop;
        }

        @Override
        public String name() {
            return "scripts";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 1));
        }

        @Override
        public Launch launch(Placement placement) {
            return launch;
        }

        @Override
        public boolean ready(Placement placement, Duration timeout) throws IOException {
            return Files.exists(placement.directory().resolve("up"))
                    && !Files.exists(placement.directory().resolve("damaged"));
        }

        @Override
        public Client open(Placement placement, long process) {
            return new Client() {
                @Override
                public Completion invoke(Operation operation, Duration timeout) {
                    return new Completion.Failed("nobody asks");
                }

                @Override
                public void close() {}
            };
        }
    }
}
