package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.Decoded;
import dev.ordeal.virtual.protocol.Decoded.Purpose;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A decoded request and its response, with the threads that wrote and read them. A report traces requests across services from that.
final class Exchange {
    /// @param thread the number of a [Strand]; 0: none was running
    record Step(long nanos, int thread) {}

    private final String protocol;
    private final Message.End from;
    private final Message.End to;
    private final Step sent;
    final Decoded.Request request;
    Decoded.@Nullable Response response;
    @Nullable Step read;
    @Nullable Step answered;
    @Nullable Step received;

    Exchange(
            String protocol, Message.End from, Message.End to, Decoded.Request request, Step sent) {
        this.protocol = protocol;
        this.from = from;
        this.to = to;
        this.request = request;
        this.sent = sent;
    }

    /// A refused login and a poll that got a job are not noise.
    private boolean isNoise() {
        return switch (request.purpose()) {
            case WORK -> false;
            case SETUP -> response == null || !response.failed() || request.name().equals("CLIENT");
            case POLL -> response == null || response.text().equals(Decoded.Response.NIL);
        };
    }

    JsonLine json() {
        JsonLine line = new JsonLine().put("protocol", protocol);
        line.put("from", from.machine()).put("fromPort", from.port());
        line.put("to", to.machine()).put("toPort", to.port());
        put(line, "sent", sent);
        put(line, "read", read);
        put(line, "answered", answered);
        put(line, "received", received);
        line.flag("noise", isNoise()).flag("poll", request.purpose() == Purpose.POLL);
        line.flag("oneWay", request.isOneWay());
        if (request.purpose() != Purpose.SETUP) {
            Access access = request.access();
            line.put("effect", access.effect().name().toLowerCase(Locale.ROOT));
            line.put("reads", access.reads()).put("writes", access.writes());
            line.put("transaction", access.transaction());
        }
        line.put("name", request.name()).put("request", request.text());
        return response == null
                ? line
                : line.put("response", response.text()).flag("failed", response.failed());
    }

    private static void put(JsonLine line, String name, @Nullable Step step) {
        if (step != null) {
            line.put(name, step.nanos).put(name + "By", step.thread);
        }
    }
}
