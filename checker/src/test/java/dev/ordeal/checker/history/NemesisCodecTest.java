package dev.ordeal.checker.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NemesisCodecTest {
    private static final FaultRef FAULT =
            new FaultRef(3, "partition", "partition leader", "leader", "");

    /// One of each kind.
    private static final List<NemesisEvent> EVENTS =
            List.of(
                    new NemesisEvent.PhaseEntered(1, RunPhase.LOAD),
                    new NemesisEvent.LeaderSeen(2, "n1", 4),
                    new NemesisEvent.LeaderSeen(3, null, 4),
                    new NemesisEvent.FaultInjected(
                            4,
                            FAULT,
                            StrikeEffects.of(StrikeEffect.CUTS_LINKS),
                            List.of("n1"),
                            List.of(new Direction("n1", "n2"), new Direction("n2", "n1")),
                            List.of(new Direction("n1", "n3"))),
                    new NemesisEvent.FaultProbed(5, FAULT, true, "n1 cannot reach n2"),
                    new NemesisEvent.FaultLifted(6, FAULT, List.of("n1")),
                    new NemesisEvent.LiftProbed(7, FAULT, false, "n1 still cannot reach n2"),
                    new NemesisEvent.FaultSkipped(8, FAULT, "no node says that it leads"),
                    new NemesisEvent.RuleBroken(
                            9, "election safety", "two leaders", List.of("n1", "n2")),
                    new NemesisEvent.MessagePlanned(
                            10, "append", "n1 to n2: lost", List.of("n1", "n2")),
                    new NemesisEvent.ViolationSeen(11, 17, "it is stale"),
                    new NemesisEvent.LoadEnded(
                            12, 60_000_000_000L, 12_500_000_000L, 1_200, 35, "interrupted"),
                    new NemesisEvent.ClusterFailed(12, "n1 ended while starting"),
                    new NemesisEvent.NodeFailed(
                                    12,
                                    "n1",
                                    "exit code 2",
                                    "panic: no",
                                    List.of("panic: no", "main.main()"),
                                    null)
                            .excusedBy(Excuse.ALLOWED),
                    OwnEvent.EXAM.at(12, Map.of("node", "n2")),
                    new NemesisEvent.Foreign(12, "start-partition", Map.of("value", "majority")));

    @TempDir Path folder;

    @Test
    void everyKindOfEventIsReadAsItWasWritten() {
        Path file = folder.resolve("history.jsonl");
        try (HistoryWriter writer = new HistoryWriter(file)) {
            EVENTS.forEach(writer::nemesis);
        }
        assertThat(Histories.read(file).nemesis()).isEqualTo(EVENTS);
        Set<Class<?>> kinds = new HashSet<>();
        EVENTS.forEach(event -> kinds.add(event.getClass()));
        assertThat(kinds).contains(NemesisEvent.class.getPermittedSubclasses());
    }

    /// Lines in the format of the first records.
    @Test
    void linesOfOldRecordsAreReadAsTheSameEvents() throws IOException {
        String old =
                """
                {"index":0,"time":0,"process":"nemesis","type":"info","f":"phase","value":{"phase":"load"}}
                {"index":1,"time":5,"process":"nemesis","type":"info","f":"partition","value":{"strike":3,"phase":"strike","fault":"partition leader","cut":[["n1","n2"],["n2","n1"]],"nodes":["n1"]}}
                {"index":2,"time":6,"process":"nemesis","type":"info","f":"partition","value":{"strike":3,"phase":"probe","fault":"partition leader","effective":true,"evidence":"cut"}}
                {"index":3,"time":7,"process":"nemesis","type":"info","f":"partition","value":{"strike":3,"phase":"heal","fault":"partition leader"}}
                {"index":4,"time":8,"process":"nemesis","type":"info","f":"kill","value":{"phase":"strike","nodes":["n1"]}}
                """;
        Path file = Files.writeString(folder.resolve("history.jsonl"), old);
        assertThat(Histories.read(file).nemesis())
                .containsExactly(
                        new NemesisEvent.PhaseEntered(0, RunPhase.LOAD),
                        new NemesisEvent.FaultInjected(
                                5,
                                FAULT,
                                StrikeEffects.of(StrikeEffect.CUTS_LINKS),
                                List.of("n1"),
                                List.of(new Direction("n1", "n2"), new Direction("n2", "n1")),
                                List.of()),
                        new NemesisEvent.FaultProbed(6, FAULT, true, "cut"),
                        new NemesisEvent.FaultLifted(7, FAULT, List.of()),
                        new NemesisEvent.FaultInjected(
                                8,
                                new FaultRef(FaultRef.NO_ID, "kill", "kill", "", ""),
                                StrikeEffects.of(StrikeEffect.KILLS),
                                List.of("n1"),
                                List.of(),
                                List.of()));
    }

    /// Another tool may use the same keys with another meaning.
    @Test
    void aLineThatIsNotOursStaysAsItIs() {
        for (Map<String, Object> value :
                List.<Map<String, Object>>of(
                        Map.of("phase", "warm-up"), Map.of("value", "n1"), Map.of())) {
            for (String f : List.of("phase", "leader", "invariant", "message", "violation")) {
                assertThat(NemesisCodec.read(7, f, value))
                        .isEqualTo(new NemesisEvent.Foreign(7, f, value));
            }
            assertThat(NemesisCodec.read(7, "kill", value))
                    .isInstanceOf(NemesisEvent.Foreign.class);
        }
    }
}
