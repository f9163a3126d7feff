package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.DescribedInJava;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class TestServerTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Placement NODE =
            new Placement(
                    N1,
                    new TreeSet<>(List.of(N1, N2)),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    Path.of("n1"),
                    null,
                    false,
                    true);
    private static final TestServer SERVER =
            TestServer.of("store", node -> Launch.of("store", "--snapshot={setting:ENTRIES}"));

    private final List<String> requests = new ArrayList<>();

    /// Returns the system as a run gets it: behind the proxy with the test's parts.
    private static TestedSystem describe(TestServer server) {
        return SystemOverlay.apply(ServerSystem.of(server), new TestParts());
    }

    @Test
    void aRunGetsTheFirstValueOfASettingAndATryItsOwn() {
        TestedSystem system = describe(SERVER.setting("ENTRIES", 10_000, 20));
        Launch ofTry = Explorable.of(system).withSettings(Map.of("ENTRIES", "20")).launch(NODE);

        assertThat(Explorable.of(system).settings())
                .containsEntry("ENTRIES", List.of("10000", "20"));
        assertThat(system.launch(NODE).command()).containsExactly("store", "--snapshot=10000");
        assertThat(ofTry.command()).containsExactly("store", "--snapshot=20");
        assertThat(ofTry.environment()).containsEntry("ENTRIES", "20");
        assertThat(Explorable.of(describe(SERVER)).settings()).isEmpty();
    }

    @Test
    void aSearchLearnsWhatTheServerSays() throws Exception {
        TestedSystem system =
                describe(
                        SERVER.chore(
                                        "snapshot",
                                        (node, timeout) -> requests.add("snapshot " + node.id()))
                                .tolerates("clock", true)
                                .tolerates("disk:full", false)
                                .snapshotLines("installed a snapshot")
                                .failover(true));
        Explorable.of(system).doChore("snapshot", NODE, TIMEOUT);

        assertThat(requests).containsExactly("snapshot n1");
        assertThat(Explorable.of(system).tolerates())
                .isEqualTo(Map.of("clock", true, "disk:full", false));
        assertThat(Explorable.of(system).transferLines()).containsExactly("installed a snapshot");
        assertThat(system.availability(3)).contains(Availability.MAJORITY);
        assertThat(DescribedInJava.formatTolerance(system, "kill", false))
                .isEqualTo("tolerates(\"kill\", false)");
    }

    @Test
    void changesOfTheMembersReachTheTestsCode() throws Exception {
        TestServer led = SERVER.leader((node, timeout) -> true);
        Membership members =
                (Membership)
                        describe(
                                led.members(
                                                (leader, timeout) -> List.of("n1", "n2"),
                                                (leader, node, address, timeout) ->
                                                        requests.add("add " + address),
                                                (leader, node, timeout) ->
                                                        requests.add("remove " + node))
                                        .learners(
                                                (leader, timeout) -> List.of("n2"),
                                                (leader, node, timeout) ->
                                                        requests.add("demote " + node))
                                        .transferLeadership((leader, node, timeout) ->
                                                requests.add("lead " + node)));
        members.change(NODE, new Membership.Change.Remove(N2), TIMEOUT);
        members.change(NODE, new Membership.Change.Add(N2, new Address("10.0.0.3", 9000)), TIMEOUT);
        members.change(NODE, new Membership.Change.Transfer(N2), TIMEOUT);
        members.demote(NODE, N2, TIMEOUT);
        NodeStatus status = members.addMembersTo(members.status(NODE, TIMEOUT), NODE, TIMEOUT);

        assertThat(requests)
                .containsExactly("remove n2", "add 10.0.0.3:9000", "lead n2", "demote n2");
        assertThat(status.voters()).containsExactly(N1);
        assertThat(status.learners()).containsExactly(N2);
        assertThat(((Membership) describe(led)).whyNoTransfer())
                .contains("add transferLeadership(…) to the TestServer of store");
    }

    @Test
    void mistakesAreRefused() {
        assertThatThrownBy(() -> SERVER.tolerates("clok", true))
                .hasMessageContaining("no fault \"clok\"");
        assertThatThrownBy(() -> SERVER.setting("A B", 1)).hasMessageContaining("one word");
        assertThatThrownBy(() -> describe(SERVER.transferLeadership((leader, node, timeout) -> {})))
                .hasMessageContaining("need leader(…)");
    }
}
