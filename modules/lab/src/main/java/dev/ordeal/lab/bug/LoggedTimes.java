package dev.ordeal.lab.bug;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.rpc.proto.LoggedCommand;

/// Replaces the time in encoded commands.
final class LoggedTimes {
    private LoggedTimes() {}

    static Bytes at(Bytes command, long millis) {
        try {
            return Bytes.of(
                    LoggedCommand.parseFrom(command.array()).toBuilder()
                            .setTime(millis)
                            .build()
                            .toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a command", e);
        }
    }
}
