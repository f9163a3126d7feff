package dev.ordeal.results.report.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.results.report.TinyRun;
import dev.ordeal.results.report.data.Figures;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TimelineTest {
    private static final long MS = 1_000_000;

    @TempDir Path folder;

    @Test
    void aStrikeLastsFromStrikeToHealAndItsProbeSaysWhetherItTookEffect() {
        Timeline timeline = Timeline.of(TinyRun.history(folder));
        Timeline.Strike strike = timeline.strikes().getFirst();
        assertThat(strike.fromNanos()).isEqualTo(500 * MS);
        assertThat(strike.toNanos()).isEqualTo(1500 * MS);
        assertThat(strike.where()).isEqualTo("n1 | n2 n3");
        assertThat(strike.effect()).isEqualTo("took effect");
        assertThat(timeline.strikes().get(1).effect()).isEqualTo("skipped");
        assertThat(timeline.phases()).containsExactly(new Timeline.Phase("load", 0, 2000 * MS));
    }

    @Test
    void aStrikeThatNobodyHealedLastsToTheEndOfTheRecord() {
        String cut = TinyRun.HISTORY.substring(0, TinyRun.HISTORY.indexOf("{\"index\":12"));
        Timeline.Strike strike = Timeline.of(TinyRun.history(folder, cut)).strikes().getFirst();
        assertThat(strike.toNanos()).isEqualTo(972 * MS);
        assertThat(strike.effective()).isTrue();
    }

    @Test
    void aProbeAfterHealingDoesNotMakeAStrikeEffective() {
        String healed = TinyRun.HISTORY.replace("\"phase\":\"probe\"", "\"phase\":\"healed\"");
        Timeline timeline = Timeline.of(TinyRun.history(folder, healed));
        assertThat(timeline.strikes().getFirst().effect()).isEqualTo("effect not measured");
    }

    @Test
    void cutsAreSaidAsAPersonWould() {
        assertThat(Timeline.partition(both("n1", "n3", "n1", "n4", "n2", "n3", "n2", "n4")))
                .isEqualTo("n1 n2 | n3 n4");
        assertThat(
                        Timeline.partition(
                                List.of(new Direction("n1", "n2"), new Direction("n1", "n3"))))
                .isEqualTo("nothing from n1 reaches n2 n3");
        assertThat(Timeline.partition(both("n1", "n2", "n2", "n3"))).isEqualTo("n2 | n1 n3");
        assertThat(Timeline.partition(both("n1", "n2", "n3", "n4")))
                .isEqualTo(
                        "n1 cut off from n2; n2 cut off from n1; n3 cut off from n4; n4 cut off from n3");
    }

    private static List<Direction> both(String... ends) {
        List<Direction> links = new java.util.ArrayList<>();
        for (int i = 0; i < ends.length; i += 2) {
            links.add(new Direction(ends[i], ends[i + 1]));
            links.add(new Direction(ends[i + 1], ends[i]));
        }
        return links;
    }

    @Test
    void aKilledNodeIsDownFromTheStrikeToItsNextLife() {
        History history =
                TinyRun.history(
                        folder,
                        """
                        {"index":0,"time":1000000000,"process":"nemesis","type":"info","f":"kill","value":{"strike":1,"phase":"strike","fault":"kill leader","nodes":["n1"]}}
                        {"index":1,"time":2000000000,"process":"nemesis","type":"info","f":"kill","value":{"strike":1,"phase":"heal","fault":"kill leader","nodes":["n1"]}}
                        {"index":2,"time":5000000000,"process":"nemesis","type":"info","f":"phase","value":{"phase":"end"}}
                        """);
        long origin = 7_000 * MS;
        NodeStreams stream =
                new NodeStreams(
                        "n1",
                        List.of(),
                        List.of(
                                new NodeEvent.Started(1, origin - 200 * MS, 0, null, 0, 0),
                                new NodeEvent.Role(1, origin + 100 * MS, "leader", 1, "n1"),
                                new NodeEvent.Started(2, origin + 2300 * MS, 1, "n1", 17, 1),
                                new NodeEvent.Role(2, origin + 2400 * MS, "candidate", 2, null),
                                new NodeEvent.Role(2, origin + 2500 * MS, "follower", 3, "n2")),
                        List.of());
        NodeTimelines lives = NodeTimelines.of(stream, origin, Timeline.of(history));
        assertThat(lives.spans())
                .containsExactly(
                        new NodeTimelines.Span("follower", 0, 1, 0, 100 * MS),
                        new NodeTimelines.Span("leader", 1, 1, 100 * MS, 1000 * MS),
                        new NodeTimelines.Span(NodeTimelines.DOWN, 0, 1, 1000 * MS, 2300 * MS),
                        new NodeTimelines.Span("follower", 1, 2, 2300 * MS, 2400 * MS),
                        new NodeTimelines.Span("candidate", 2, 2, 2400 * MS, 2500 * MS),
                        new NodeTimelines.Span("follower", 3, 2, 2500 * MS, 5000 * MS));
        assertThat(lives.events())
                .extracting(NodeTimelines.Event::text)
                .contains(
                        "started; on disk it found term 1, a vote for n1, a log up to index 17 of term 1");
    }

    /// A kill of two nodes takes a second, no probe confirms its heal, and the record ends during a pause.
    private static final String SLOW_KILL =
            """
            {"time":1000000000,"process":"nemesis","type":"info","f":"strike-start","value":{"id":1,"hitsLeader":false}}
            {"time":2000000000,"process":"nemesis","type":"info","f":"kill","value":{"strike":1,"phase":"strike","fault":"kill all","nodes":["n1","n2"]}}
            {"time":3000000000,"process":"nemesis","type":"info","f":"kill","value":{"strike":1,"phase":"heal","fault":"kill all","nodes":["n1","n2"]}}
            {"time":3500000000,"process":"nemesis","type":"info","f":"kill","value":{"strike":1,"phase":"healed","fault":"kill all","healed":false,"evidence":"n1 is silent"}}
            {"time":4000000000,"process":"nemesis","type":"info","f":"pause","value":{"strike":2,"phase":"strike","fault":"pause one","nodes":["n2"]}}
            {"time":5000000000,"process":"nemesis","type":"info","f":"incident","value":{"kind":"engine-lost","from":4500000000,"to":5000000000,"sentence":"the engine is gone"}}
            """;

    private static NodeTimelines lead(String node, long term, long fromNanos, Timeline timeline) {
        List<NodeEvent> events =
                List.of(
                        new NodeEvent.Role(1, fromNanos, "leader", term, node),
                        new NodeEvent.Started(2, 3000 * MS, term, node, 0, 0));
        return NodeTimelines.of(new NodeStreams(node, List.of(), events, List.of()), 0, timeline);
    }

    @Test
    void aNodeLeadsNeitherBesideItsSuccessorNorWhileItIsBeingKilled() {
        Timeline timeline = Timeline.of(TinyRun.history(folder, SLOW_KILL));
        List<RoleLanes.Lane> lanes =
                RoleLanes.of(
                        List.of(lead("n1", 1, 0, timeline), lead("n2", 2, 600 * MS, timeline)),
                        timeline);

        assertThat(lanes.getFirst().spans())
                .startsWith(
                        new NodeTimelines.Span("leader", 1, 1, 0, 600 * MS),
                        new NodeTimelines.Span("deposed leader", 1, 1, 600 * MS, 1000 * MS),
                        new NodeTimelines.Span(
                                NodeTimelines.GOING_DOWN, 0, 1, 1000 * MS, 2000 * MS),
                        new NodeTimelines.Span(NodeTimelines.DOWN, 0, 1, 2000 * MS, 3000 * MS));
        assertThat(lanes.getLast().pauses())
                .containsExactly(new RoleLanes.Pause(2, 4000 * MS, 5000 * MS));
        assertThat(RoleLanes.ofSightings(List.of(new Timeline.Leader("n2", 2, 600 * MS)), timeline))
                .containsExactly(new RoleLanes.SeenLeader("n2", 600 * MS, 1000 * MS));
    }

    @Test
    void aStrikeIsCalledHealedOnlyIfTheRecordSaysSo() {
        History history = TinyRun.history(folder, SLOW_KILL);
        Timeline timeline = Timeline.of(history);

        assertThat(timeline.strikes())
                .extracting(Timeline.Strike::ends)
                .containsExactly(
                        "fault 1, kill all, is lifted, but Ordeal could not confirm that it has healed",
                        "fault 2, pause one, is still in force when the record ends");
        assertThat(Disturbance.allIn(history, timeline))
                .extracting(Disturbance::sentence)
                .containsExactly(
                        "the engine is gone",
                        "Ordeal could not confirm that fault 1, kill all, had healed: n1 is silent");
    }

    @Test
    void aClientThatTookANewProcessNumberStaysInItsLane() {
        History history =
                TinyRun.history(
                        folder,
                        """
                        {"index":0,"time":0,"process":0,"type":"invoke","f":"read","key":"x","node":"n1"}
                        {"index":1,"time":1,"process":1,"type":"invoke","f":"read","key":"x","node":"n2"}
                        {"index":2,"time":5,"process":0,"type":"info","f":"read","key":"x","error":"time-out"}
                        {"index":3,"time":6,"process":2,"type":"invoke","f":"read","key":"x","node":"n1"}
                        {"index":4,"time":9,"process":1,"type":"ok","f":"read","key":"x","value":null}
                        """);
        Lanes known = Lanes.of(history, 2);
        assertThat(known.labels()).containsExactly("client 0, n1", "client 1, n2");
        assertThat(known.of(history.processId(2))).isZero();
        assertThat(known.goesOn(0)).isEqualTo(6);
        assertThat(known.goesOn(2)).isEqualTo(9);
        // Without the number of clients, one that waits for nothing any more shares its lane.
        assertThat(Lanes.of(history, 0).labels()).containsExactly("process 0 …", "process 2, n1");
    }

    @Test
    void stepsOfTimeAddUpToTheWhole() {
        History history = TinyRun.history(folder);
        Figures figures = Figures.of(history);
        Figures.Steps steps = figures.steps();
        long operations =
                Stream.of("ok", "failed", "unknown")
                        .flatMap(outcome -> steps.column(outcome).stream())
                        .mapToLong(Long::longValue)
                        .sum();
        assertThat(operations).isEqualTo(history.size());
        assertThat(steps.column("ok").getFirst()).isEqualTo(1);
        assertThat(steps.column("max").getFirst()).isBetween(2_500_000L, 2_502_000L);
        assertThat(steps.column("max").get(1)).isNull();
    }
}
