package dev.ordeal.search.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.NodeNames;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PrimariesTest {
    private static final Services SERVICES =
            new Services(
                    List.of(
                            Service.of("proxy", 1, List.of(new Port("client", 5000))),
                            Service.of("pg_a", 1, List.of()),
                            Service.of("pg_b", 1, List.of()),
                            Service.of("etcd", 1, List.of())));
    private static final Primary OF_B =
            new Primary("pg-b", List.of("pg-a", "pg-b"), List.of("proxy"), List.of("put"));

    private final List<Event> events = new ArrayList<>();
    private final List<Operation> load = new ArrayList<>();

    /// @param writes each names the caller and the called node
    private void request(String kind, String... writes) {
        long sentNanos = 1 + 100L * load.size();
        for (String write : writes) {
            String[] ends = write.split(" ", -1);
            events.add(
                    new Event(
                            sentNanos + 1,
                            ends[0],
                            "send Q",
                            "",
                            "",
                            "",
                            ends[1],
                            true,
                            Access.UNKNOWN));
        }
        load.add(
                new Operation(
                        load.size(),
                        "0",
                        kind,
                        null,
                        null,
                        new Result.Unknown(),
                        Outcome.OK,
                        sentNanos,
                        sentNanos + 10,
                        null,
                        null,
                        null));
    }

    private List<Primary> primaries() {
        for (String node : List.of("pg-a", "pg-b")) {
            events.add(new Event(0, node, "fsync pg_control", ""));
            events.add(new Event(0, node, "log database system is", ""));
        }
        return Primaries.in(SERVICES, events, load);
    }

    @Test
    void neitherHeartbeatsNorTheReportsOfAStandbyHideThePrimary() {
        request("put", "proxy pg-b", "pg-a pg-b");
        request("put", "proxy pg-b", "proxy pg-b", "proxy pg-a", "pg-a pg-b", "pg-b etcd");
        request("put", "proxy pg-b", "pg-a pg-b");
        request("get");
        request("get");

        assertThat(primaries()).containsExactly(OF_B);
    }

    @Test
    void replicasThatShareTheWritesHaveNoPrimary() {
        for (String target : List.of("pg-a", "pg-b", "pg-a", "pg-b")) {
            request("put", "proxy " + target, "pg-a pg-b");
        }

        assertThat(primaries()).isEmpty();
    }

    @Test
    void aClientOfADatabaseIsNoStandby() {
        request("put", "proxy pg-b", "etcd pg-b");
        request("put", "proxy pg-b", "etcd pg-b");

        assertThat(primaries()).isEmpty();
    }

    @Test
    void aFailoverFollowsTheWritesToTheOtherNode() {
        Strike planned =
                new Strike(1, 0, 1, new AtService(Faults.named("partition one"), "pg_b"), 1)
                        .resolved(0, Course.of(OF_B.cutFromPeers(SERVICES.nodes())))
                        .following(OF_B);
        String holder =
                OF_B.holderIn(List.of(new Link(new NodeId("proxy"), new NodeId("pg-a"))))
                        .orElseThrow();

        Strike aimed = NodeNames.swapped(planned, OF_B.node(), holder);

        Primary ofA =
                new Primary("pg-a", List.of("pg-b", "pg-a"), OF_B.callers(), OF_B.operations());
        assertThat(aimed.fault().text()).isEqualTo("partition one:pg-a");
        assertThat(aimed.primary()).isEqualTo(ofA);
        assertThat(aimed.course()).isEqualTo(Course.of(ofA.cutFromPeers(SERVICES.nodes())));
    }
}
