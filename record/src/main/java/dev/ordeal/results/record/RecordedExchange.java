package dev.ordeal.results.record;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A decoded request with its response: a line of `nodes/requests.jsonl`.
///
/// @param id its index among the exchanges of the run
/// @param protocol `http`, `postgresql`, `mysql` or `resp`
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
        Steps steps) {
    private static final Pattern READ =
            Pattern.compile(
                    "SELECT|HEAD|OPTIONS|[HM]?GET|HMGET|HGETALL|H?EXISTS|P?TTL|[HLX]LEN|[SZ]CARD|SMEMBERS|SISMEMBER|ZSCORE|[LXZ](REV)?RANGE.*|LINDEX|KEYS|[HSZ]?SCAN|WATCH");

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
        /// A blocking poll that got something.
        DELIVERY,
        /// A handshake, a ping or an empty poll.
        NOISE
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

    /// The table, or the key or path without ids; empty if there is none.
    public String target() {
        return name.contains(" ") ? name.substring(name.indexOf(' ') + 1) : "";
    }

    public boolean isRead() {
        return READ.matcher(name.split(" ", 2)[0]).matches();
    }

    /// Whether it may change its target.
    public boolean isWrite() {
        return role == Role.CALL && !isRead() && !target().isEmpty();
    }

    /// The request in about so many characters. A statement keeps its table and its condition.
    public String brief(int max) {
        return isSql() ? BriefText.ofSql(request, max) : BriefText.of(request, max);
    }

    public String briefResponse(int max) {
        return response == null ? "no response" : BriefText.of(response, max);
    }
}
