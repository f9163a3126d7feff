package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.PendingCommand;
import java.util.List;
import java.util.Optional;

/// Answers the client as soon as the leader has appended the command to its own log (both Go course projects that Ordeal grew
/// from). If that leader is isolated or crashes, acknowledged commands are lost. Commands whose result depends on the state still
/// wait until they are applied.
final class AckOnAppend implements Hooks {
    static final Bug BUG =
            new Bug(
                    "ack-on-append",
                    "the leader answers the client after appending, before the command is committed",
                    "raft-consensus and devMYC/raft",
                    "the client is answered after the command is applied (§5.3, §8)",
                    List.of(Check.ACKNOWLEDGED_ELEMENTS, Check.LINEARIZABILITY),
                    "isolate or kill the leader",
                    AckOnAppend::new);

    @Override
    public <R> PendingCommand<R> pending(PendingCommand<R> command, Optional<R> answer) {
        return answer.<PendingCommand<R>>map(early -> new Early<>(command, early)).orElse(command);
    }

    private record Early<R>(PendingCommand<R> client, R answer) implements PendingCommand<R> {
        @Override
        public void accepted(long index) {
            client.applied(index, answer);
        }

        @Override
        public void applied(long index, R result) {}
    }
}
