package dev.ordeal.workloads.run.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ClientSlotTest {
    private final List<Long> opened = new ArrayList<>();
    private final List<Long> closed = new ArrayList<>();
    private final ClientSlot slot = new ClientSlot(3, 10, new NodeId("n4"), this::connect);

    private Connection connect(NodeId node, long process) {
        opened.add(process);
        return new Connection() {
            @Override
            public Optional<OperationId> identify(Operation operation) {
                return Optional.empty();
            }

            @Override
            public void call(
                    Operation operation, Duration timeout, Consumer<Completion> onCompletion) {}

            @Override
            public void close() {
                closed.add(process);
            }
        };
    }

    private Connection end(Completion completion) {
        Connection connection = slot.begin();
        slot.end(completion);
        return connection;
    }

    @Test
    void processKeepsItsConnectionWhileOperationsAreAnswered() {
        Connection first = end(Completion.done(9));
        Connection second = end(new Completion.Refused(9));
        assertThat(slot.begin()).isSameAs(first).isSameAs(second);
        assertThat(slot.process()).isEqualTo(3);
        assertThat(opened).containsExactly(3L);
        assertThat(closed).isEmpty();
    }

    @Test
    void unknownOutcomeGivesANewProcessAndConnection() {
        end(new Completion.Unknown("DEADLINE_EXCEEDED"));
        assertThat(slot.process()).isEqualTo(13);
        assertThat(closed).containsExactly(3L);
        slot.begin();
        assertThat(opened).containsExactly(3L, 13L);
    }

    @Test
    void failureGivesANewSession() {
        end(new Completion.Failed("no leader"));
        assertThat(slot.process()).isEqualTo(13);
        assertThat(closed).containsExactly(3L);
    }
}
