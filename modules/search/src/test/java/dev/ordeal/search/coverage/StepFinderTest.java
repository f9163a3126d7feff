package dev.ordeal.search.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StepFinderTest {
    private static final long MILLI = 1_000_000;

    /// Ten appends of three nodes, and a snapshot of three chunks among them.
    private final StepFinder finder = new StepFinder(listHealthyEvents());

    private static List<Event> listHealthyEvents() {
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            events.addAll(
                    parse(
                            100L * i,
                            "n1 write wal",
                            "n1 send 1 <64",
                            "n2 write wal",
                            "n3 write wal"));
        }
        events.addAll(parse(950, "n1 write snap", "n1 write snap", "n1 write snap"));
        return events;
    }

    /// Reads events such as `n1 write wal`. Every message goes to n3.
    private static List<Event> parse(long millis, String... texts) {
        List<Event> events = new ArrayList<>();
        for (String text : texts) {
            String kind = text.substring(3);
            events.add(
                    new Event(
                            millis * MILLI + events.size(),
                            text.substring(0, 2),
                            kind,
                            kind.startsWith("log ") ? kind : "",
                            "",
                            "",
                            Event.isMessage(kind) ? "n3" : "",
                            false,
                            null));
        }
        return events;
    }

    private List<String> findAfterKillOfN3(Activity activity, String... events) {
        NodeId node = new NodeId("n3");
        Strike kill = new Strike(1, 0, MILLI, Faults.named("kill one"), 1);
        Strike cause = kill.aimAt(node, List.of(node));
        return describe(finder.findAfter(cause, activity, parse(0, events)));
    }

    private static List<String> describe(List<ActivityStep> steps) {
        return steps.stream().map(step -> step.nth() + ". " + step.event()).toList();
    }

    @Test
    void anAppendHasItsStepsAtTheLeaderAndAtOneFollower() {
        assertThat(describe(finder.findInAppend()))
                .containsExactly("1. write wal", "2. write wal", "1. send 1 <64");
    }

    @Test
    void aSnapshotHasTheRareCallsOfOneNode() {
        List<Event> events =
                parse(
                        0,
                        "n1 write wal",
                        "n2 write snap",
                        "n1 write snap",
                        "n2 rename snap",
                        "n2 write snap");

        assertThat(describe(finder.findInSnapshot(events)))
                .containsExactly("1. write snap", "1. rename snap");
    }

    @Test
    void anElectionHasTheTermAndTheVoteOfBothRoles() {
        assertThat(
                        findAfterKillOfN3(
                                Activity.ELECTION,
                                "n1 write wal",
                                "n1 write wal",
                                "n1 send 3 <64",
                                "n2 write wal",
                                "n2 write wal",
                                "n2 send 1 <32",
                                "n1 log leads",
                                "n1 send 1 <64",
                                "n1 write wal",
                                "n3 log lost contact"))
                .containsExactly(
                        "1. log leads",
                        "1. send 3 *",
                        "1. send 1 <32",
                        "1. write wal",
                        "2. write wal",
                        "3. write wal",
                        "4. write wal");
    }

    @Test
    void aRestartEndsWithTheFirstMessageAndATransferFollowsIt() {
        String[] events = {
            "n3 fsync data",
            "n1 rename snap",
            "n3 send 2 <64",
            "n1 send 5 <4096",
            "n3 write snap",
            "n3 write snap",
            "n3 write snap",
            "n3 fsync data"
        };

        assertThat(findAfterKillOfN3(Activity.RESTART, events)).containsExactly("1. fsync data");
        assertThat(findAfterKillOfN3(Activity.TRANSFER, events))
                .containsExactly("1. write snap", "2. write snap", "2. fsync data", "1. send 5 *");
    }

    @Test
    void aNodeThatOnlyAppendsHasHadNoTransfer() {
        assertThat(findAfterKillOfN3(Activity.TRANSFER, "n3 send 2 <64", "n3 write wal")).isEmpty();
    }
}
