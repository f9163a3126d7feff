package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WireFormatTest {
    private static final NodeId NODE = new NodeId("n1");

    private final Breaches breaches = new Breaches();
    private final WireFormat format =
            new WireFormat(
                    new Invariants(
                            breaches,
                            List.of(NODE),
                            Settings.defaults(),
                            SessionLimits.DEFAULT,
                            LogCodec::decode,
                            () -> 0,
                            node -> Optional.empty()));

    private void asks(String value) {
        for (int i = 0; i < 10; i++) {
            format.asks(NODE, new Request.Write("", 0, "key", value));
        }
    }

    @Test
    void textsArriveAsTheyWereSent() {
        asks("é\u0000😀");
        assertThat(breaches.any()).isFalse();
    }

    @Test
    void aTextWithoutAnEncodingIsReported() {
        asks("half of a character: \ud83d");
        assertThat(breaches.first().join().rule()).isEqualTo("everything arrives as it was sent");
    }

    @Test
    void aMessageThatItsReceiverRejectsIsReported() {
        format.sends(NODE, new Message.RequestVote(2, new Position(3, 0), false));
        assertThat(breaches.first().join().sentence()).contains("is rejected by its receiver");
    }
}
