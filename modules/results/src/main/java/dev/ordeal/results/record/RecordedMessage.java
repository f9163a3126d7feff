package dev.ordeal.results.record;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A message from one machine to another in virtual time: a line of `nodes/messages.jsonl`.
///
/// @param arrivedNanos null if it never arrived
/// @param fromPort 0 in the simulator, whose messages need no connection
/// @param bytes 0 for an attempt to connect, and in the simulator
/// @param trouble `held` or `dropped` by a cut, `refused` or `unread` by the receiver, `truncated` or `forgotten` by a fault of its connection,
///     `late`, `lost` or `repeated` by a fault of messages; null if there was none
/// @param text its beginning
public record RecordedMessage(
        @JsonProperty("sent") long sentNanos,
        @JsonProperty("arrived") @Nullable Long arrivedNanos,
        String from,
        int fromPort,
        String to,
        int toPort,
        int bytes,
        @Nullable String trouble,
        String text) {
    /// A damaged line may lack them.
    public RecordedMessage {
        Objects.requireNonNull(from);
        Objects.requireNonNull(to);
        Objects.requireNonNull(text);
    }

    /// [Long#MAX_VALUE] if it never arrived.
    public long arrivalOrNever() {
        return Objects.requireNonNullElse(arrivedNanos, Long.MAX_VALUE);
    }

    /// Whether a fault delayed it on its way.
    public boolean isLate() {
        return "late".equals(trouble);
    }

    RecordedMessage masked() {
        return new RecordedMessage(
                sentNanos,
                arrivedNanos,
                from,
                fromPort,
                to,
                toPort,
                bytes,
                trouble,
                Secrets.KNOWN.masked(text));
    }
}
