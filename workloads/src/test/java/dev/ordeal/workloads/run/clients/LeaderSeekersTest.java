package dev.ordeal.workloads.run.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.recording.CallResult;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LeaderSeekersTest {
    private static final List<NodeId> NODES = NodeId.first(3);
    private static final Completion NOT_LEADER = new Completion.Failed("not the leader");

    private final List<ClientSlot> clients =
            IntStream.range(0, 9)
                    .mapToObj(slot ->
                            new ClientSlot(
                                    slot,
                                    9,
                                    NODES.get(slot % 3),
                                    (node, process) -> {
                                        throw new AssertionError("nothing is sent");
                                    }))
                    .toList();
    private final LeaderSeekers seekers = new LeaderSeekers(clients, 3);

    private void write(int client, Completion outcome) {
        seekers.noteResult(
                clients.get(client),
                new Operation("write", "k1", "1"),
                new CallResult(outcome, Responses.NONE));
    }

    @Test
    void refusedClientsGoToTheLeaderWhileTwoStayWithEachNode() {
        write(4, Completion.done());
        IntStream.of(0, 2, 3, 5, 6, 8).forEach(client -> write(client, NOT_LEADER));

        assertThat(clients)
                .map(client -> client.node().name())
                .containsExactly("n1", "n2", "n3", "n1", "n2", "n3", "n2", "n2", "n2");
    }

    @Test
    void aClientReturnsWhenItsNodeAcceptsChangesOrTheLeaderIsSilent() {
        write(4, Completion.done());
        write(6, NOT_LEADER);
        write(8, NOT_LEADER);

        write(3, Completion.done());
        write(8, new Completion.Unknown("no answer"));

        assertThat(clients).allMatch(client -> client.node().equals(client.home()));
    }
}
