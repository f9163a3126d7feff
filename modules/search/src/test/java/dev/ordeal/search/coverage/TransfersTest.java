package dev.ordeal.search.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransfersTest {
    @Test
    void unusualMessagesAndARenameAreATransfer() {
        Transfers transfers =
                find(
                        List.of(),
                        message(31, "send chunk <512", "n3"),
                        message(32, "send chunk <512", "n3"),
                        new Event(33, "n3", "rename snapshot", ""));
        List<String> events = List.of("send chunk <512", "send chunk <512", "rename snapshot");
        assertThat(transfers).isEqualTo(new Transfers(0, 1, events));
    }

    @Test
    void aRestartThatCatchesUpFromTheLogIsNoTransfer() {
        Transfers transfers =
                find(
                        List.of(),
                        line(31, "restored from snapshot 7"),
                        message(32, "send append <4096", "n3"),
                        message(33, "send bulk <4096", "n3"),
                        new Event(34, "n3", "rename meta", ""));
        assertThat(transfers).isEqualTo(Transfers.NONE);
    }

    @Test
    void theWorkOfTheReceiverBelongsToALoggedTransferWithUsualMessages() {
        Transfers transfers =
                find(
                        List.of(),
                        line(31, "receiving snapshot"),
                        message(32, "send append <4096", "n3"),
                        new Event(33, "n3", "write part", ""),
                        new Event(34, "n3", "rename snapshot", ""),
                        new Event(35, "n3", "write later", ""));
        assertThat(transfers.events())
                .containsExactly("log receiving snapshot", "write part", "rename snapshot");
    }

    @Test
    void unusualDiskCallsAfterTheReturnAreKeptWithoutATransfer() {
        assertThat(find(List.of(), new Event(33, "n3", "write part", "")))
                .isEqualTo(new Transfers(0, 0, List.of("write part")));
    }

    @Test
    void aFileThatOnlyAReturningNodeWritesIsATransferUnlessItsRecoveryWritesIt() {
        Event reply = new Event(31, "n3", "send reply <64", "", "", "", "n1", false, null);
        Event write = new Event(31, "n3", "write part", "");
        Event rename = new Event(31, "n3", "rename meta", "");
        assertThat(find(List.of(), reply, write, rename).inTraffic()).isEqualTo(1);
        assertThat(find(List.of(), write, reply, rename).inTraffic()).isZero();
    }

    @Test
    void twoLinesAboutOneTransferCountOnce() {
        Transfers transfers =
                find(List.of(), line(31, "receiving snapshot"), line(32, "installed snapshot"));
        assertThat(transfers.logged()).isEqualTo(1);
    }

    @Test
    void theLinesOfASystemReplaceTheUsualOnes() {
        List<String> lines = List.of("state copied");
        assertThat(find(lines, line(31, "installed snapshot"))).isEqualTo(Transfers.NONE);
        assertThat(find(lines, line(31, "state copied from n1")).logged()).isEqualTo(1);
    }

    /// The load begins at 10, and n3 is down from 20 to 30.
    private static Transfers find(List<String> lines, Event... afterReturn) {
        HistoryInMemory log = new HistoryInMemory();
        FaultRef kill = new FaultRef(0, "kill", "kill n3", "", "");
        log.nemesis(new PhaseEntered(10, RunPhase.LOAD));
        log.nemesis(
                new FaultInjected(
                        20,
                        kill,
                        StrikeEffects.of(StrikeEffect.KILLS),
                        List.of("n3"),
                        List.of(),
                        List.of()));
        log.nemesis(new FaultLifted(30, kill, List.of("n3")));
        List<Event> events = new ArrayList<>();
        events.add(message(1, "send append <128", "n2"));
        events.add(new Event(2, "n3", "rename meta", ""));
        events.addAll(List.of(afterReturn));
        return Transfers.find(log.history(), events, lines);
    }

    private static Event message(long nanos, String kind, String peer) {
        return new Event(nanos, "n1", kind, "", "", "", peer, true, null);
    }

    private static Event line(long nanos, String line) {
        return new Event(nanos, "n3", "log " + line, line);
    }
}
