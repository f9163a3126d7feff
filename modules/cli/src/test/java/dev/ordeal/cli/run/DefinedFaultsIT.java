package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Faults with steps, in simulation. The store keeps everything at n1, so it survives whatever happens to the other nodes.
final class DefinedFaultsIT {

    private static final String STORE =
            """
            cluster: simulation
            ports: {client: 8000, peer: 9000}
            start: [python3, -S, members.py, "{id}", "{data}", "{peers:{address:client}}", "{args}", "{ip}"]
            leader: "http://{ip}:{client}/leader"
            claims: {register: linearizable}
            lacks: [cas]
            operations:
              read: {http: "GET /key/{key}", absent: [404]}
              write: {http: "PUT /key/{key}/{value}"}
            """;

    private static final String RUN =
            "run register --system DIR/ordeal.yaml --results DIR/results --seed 1 --time 3s --rate 20 --clients 3 --keys 2 --faults ";

    @TempDir private Path directory;

    private DescribedService describe(String more) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write("members.py", STORE + more);
        return service;
    }

    private Path latest(String file) {
        return directory.resolve("results/latest").resolve(file);
    }

    /// `leader` is also the name of an event in the history.
    @Test
    void everyStepHappensAtItsNodeAndIsRecorded() throws IOException {
        describe(
                        """
                        faults:
                          leader:
                            at: one
                            do:
                              - {at: leader, run: [echo, "id=7 at {id}"], keep: {number: 'id=(\\d+)'}}
                              - {at: leader, http: "PUT /note/{target}/{number}"}
                              - {cut: target, from: other}
                              - {pause: follower}
                              - {wait: 10ms}
                              - {resume: follower}
                              - stop
                              - wipe
                            probe: {at: leader, http: "GET /note/{target}"}
                            undo: [[touch, "{data}/seed"], {start: ["--from={leader:client}", "{number}"]}]
                        """)
                .ordeal(0, RUN + "leader:n2");

        assertThat(latest("history.jsonl"))
                .content()
                .contains("ran echo id=7 at {id} at n1: id=7 at n1", "cut links of n2; paused n3")
                .contains("n2 exited within", "wiped n2 (1 file)", "opened the links");
        assertThat(latest("nodes/n2/node.log"))
                .content()
                .containsPattern(
                        "starts with \\['--from=[\\d.]+:8000', '7', '[\\d.]+'] and \\['seed']");
    }

    @Test
    void aPartitionWithoutARouteFailsConnectionsAtOnceAndPaddingStaysOutOfTheHistory()
            throws IOException {
        describe("faults: {restart: {do: [kill, start]}}")
                .ordeal(0, RUN + "partition:no-route:n1,network:lossy:30% --value-size 200");

        assertThat(latest("nodes/n2/node.log")).content().contains("No route to host");
        assertThat(latest("nodes/n1/node.log")).content().contains("stored 200 bytes");
        assertThat(latest("history.jsonl"))
                .content()
                .contains("lost packets")
                .doesNotContain("_xpad");
    }

    @Test
    void aStrikeThatOverlapsTheSameFaultAtItsTargetIsSkipped() throws IOException {
        DescribedService service = describe("faults: {visit: {do: {http: GET /members/all}}}");
        service.ordeal(0, RUN + "visit:n2");
        Scenario plan = PlanJson.read(Files.readString(latest("plan.json")));
        Strike first = plan.strikes().getFirst();
        Strike overlapping =
                first.numbered(first.id() + 1).beginningAt(first.atNanos() + 1_000_000);
        Files.writeString(
                directory.resolve("twice.json"),
                PlanJson.write(plan.withStrikes(List.of(first, overlapping))));

        assertThat(service.ordeal(0, "replay DIR/twice.json --results DIR/results"))
                .contains("1 of 2");
        assertThat(latest("history.jsonl"))
                .content()
                .containsOnlyOnce("the same fault was still in force at its target");
    }

    @Test
    void aViolationThatNeedsNoLongValuesIsShrunkToShortOnes() throws IOException {
        DescribedService service = describe("faults: {compact: {do: {http: POST /compact/all}}}");
        service.ordeal(1, RUN + "compact --nodes 1 --value-size 2000");

        service.ordeal(
                1,
                "shrink " + latest("plan.json").toRealPath() + " --results DIR/results --tries 6");

        Scenario shrunk = PlanJson.read(Files.readString(latest("plan.json")));
        assertThat(shrunk.rules().settings().valueBytes()).isZero();
    }

    @Test
    void aStepThatFailsMakesTheRunUndecided() throws IOException {
        DescribedService service = describe("faults: {restart: {do: [kill, {start: [--wrong]}]}}");

        assertThat(service.ordeal(2, RUN + "restart"))
                .containsPattern(
                        "UNDECIDED: step 2 of restart.do \\(start\\) failed: n. ended while starting: exit code 1, unknown option --wrong");
    }

    @Test
    void aSearchFindsShrinksAndReplaysTheLossThatADefinedFaultCauses() throws IOException {
        DescribedService service =
                describe(
                        """
                        faults: {compact: {do: {http: POST /compact/all}}}
                        tolerates: {power: false}
                        """);

        assertThat(
                        service.ordeal(
                                1,
                                "explore register --system DIR/ordeal.yaml --results DIR/results --seed 1 --nodes 1 --time 2s --rate 20 --faults compact --tries 5 --shrink 5s"))
                .contains("VIOLATED", "compact one");

        assertThat(
                        service.ordeal(
                                1,
                                "replay "
                                        + latest("plan.json").toRealPath()
                                        + " --results DIR/results"))
                .contains("VIOLATED");
    }

    @Test
    void aReplacedNodeLeavesAndJoinsWithoutItsDataBesideAChore() throws IOException {
        describe(
                        """
                        chores: {list: [ls, "{data}"], note: {http: "PUT /note/{id}/1"}}
                        members:
                          list: "http://{ip}:{client}/members/all"
                          remove: [curl, -fsS, -XPUT, "http://{leader:client}/removed/{id}/1"]
                          add: [curl, -fsS, -XDELETE, "http://{leader:client}/removed/{id}"]
                          args: [--join]
                        """)
                .ordeal(0, RUN + "replacement:n3,chore:list,chore:note");

        assertThat(latest("history.jsonl"))
                .content()
                .contains("removed n3 from the members; wiped n3 (1 file)", "done: identity")
                .contains("started n3 and added it to the members");
        assertThat(latest("nodes/n3/node.log"))
                .content()
                .containsPattern("starts with \\['--join', '[\\d.]+'] and \\[]");
    }
}
