package dev.ordeal.results.record;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A decoded request with its response: a line of `nodes/requests.jsonl`.
///
/// @param id its index among the exchanges of the run
/// @param protocol `http`, `postgresql`, `mysql`, `resp`, `mongodb`, `amqp` or `kafka`
/// @param name a verb and its target, the same for all requests of one kind: `UPDATE box_event`
/// @param response null if the server never sent a whole one
public record RecordedExchange(
        int id,
        String protocol,
        Connection connection,
        String name,
        String request,
        @Nullable String response,
        Role role,
        Access access,
        Steps steps) {
    public record Connection(String from, int fromPort, String to, int toPort) {}

    /// A read or a write on a socket.
    ///
    /// @param thread unique in the run; negative if it is unknown
    public record Step(long nanos, int thread) {}

    /// The caller sends, the server reads and answers, and the caller receives. A step that never happened is null.
    public record Steps(
            Step sent, @Nullable Step read, @Nullable Step answered, @Nullable Step received) {}

    public enum Role {
        CALL,
        /// The response is an error.
        FAILED_CALL,
        /// A poll that got something, or a message that a broker pushed.
        DELIVERY,
        /// A handshake, a ping or an empty poll.
        NOISE
    }

    /// What the decoder has stated about a request.
    ///
    /// @param reads and `writes`: the tables or keys that it may read and change; `*` if it does not name them. Empty if they were not recorded
    /// @param transaction unique in the run; 0 outside a transaction
    public record Access(Effect effect, List<String> reads, List<String> writes, int transaction) {}

    /// What the request does to the data of its server.
    public enum Effect {
        NONE,
        READ,
        WRITE,
        PUBLISH,
        BEGIN,
        COMMIT,
        ROLLBACK
    }

    public String from() {
        return connection.from;
    }

    public int fromPort() {
        return connection.fromPort;
    }

    public String to() {
        return connection.to;
    }

    public int toPort() {
        return connection.toPort;
    }

    public boolean failed() {
        return role == Role.FAILED_CALL;
    }

    public boolean isNoise() {
        return role == Role.NOISE;
    }

    public boolean isHttp() {
        return protocol.equals("http");
    }

    public boolean isSql() {
        return protocol.endsWith("sql");
    }

    /// False if the decoder gave up before the response, so that its fate is unknown.
    public boolean isDecoded() {
        return response == null || steps.answered != null;
    }

    public long sentNanos() {
        return steps.sent.nanos;
    }

    /// When it matters: a poll may have been sent long before it got something.
    public long atNanos() {
        return role == Role.DELIVERY && steps.answered != null ? steps.answered.nanos : sentNanos();
    }

    public @Nullable Long answeredNanos() {
        return steps.answered == null ? null : steps.answered.nanos;
    }

    public @Nullable Long receivedNanos() {
        return steps.received == null ? null : steps.received.nanos;
    }

    /// The table, or the key or path without ids; empty if there is none. `WITH … SELECT` is not named after the table that it writes.
    public String target() {
        if (name.startsWith("SELECT") && !access.writes.isEmpty() && !access.writes.contains("*")) {
            return access.writes.getFirst();
        }
        return name.contains(" ") ? name.substring(name.indexOf(' ') + 1) : "";
    }

    public boolean isRead() {
        return access.effect == Effect.READ;
    }

    /// Whether it may change its target.
    public boolean isWrite() {
        return role == Role.CALL && !isRead() && !endsTransaction() && !target().isEmpty();
    }

    public boolean endsTransaction() {
        return access.effect == Effect.COMMIT || access.effect == Effect.ROLLBACK;
    }

    /// The request in about so many characters. A statement keeps its table and its condition.
    public String brief(int max) {
        return isSql() ? BriefText.ofSql(request, max) : BriefText.of(request, max);
    }

    public String briefResponse(int max) {
        return response == null ? "no response" : BriefText.ofResponse(response, max);
    }
}
