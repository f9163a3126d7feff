package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.ConnectionDecoder;
import dev.ordeal.virtual.protocol.Decoded;
import dev.ordeal.virtual.protocol.Decoded.Purpose;
import dev.ordeal.virtual.protocol.Decoded.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Follows the reads and writes of one TCP connection, and turns them into [Exchange]s and into the decoded names of [Event]s.
final class Conversation {
    private static final Decoded.Response NOT_DECODED =
            new Decoded.Response(Decoded.Response.NOT_DECODED, false);

    /// @param end the offset in its direction after the write that completed it
    private record Unread(Exchange exchange, long end) {}

    private static final class Direction {
        final Deque<Unread> unread = new ArrayDeque<>();
        long written;
        long read;
        Exchange.@Nullable Step lastWrite;
        Exchange.@Nullable Step lastRead;
    }

    private final Traffic traffic;
    private final Message.End client;
    private final Message.End server;
    private final ConnectionDecoder decoder;
    private final Direction requests = new Direction();
    private final Direction responses = new Direction();
    private final Deque<Exchange> unanswered = new ArrayDeque<>();

    /// An event is named before its write, which may then block, be short, or never happen. So the decoder can be ahead of the client's
    /// writes by some bytes, and what it found in them waits here.
    private final List<Decoded> announced = new ArrayList<>();

    private int bytesAhead;
    private boolean isPartlyWritten;

    /// The last exchange whose response the server has begun to write.
    private @Nullable Exchange replying;

    Conversation(Traffic traffic, Message.End client, Message.End server) {
        this.traffic = traffic;
        this.client = client;
        this.server = server;
        decoder = new ConnectionDecoder(traffic.decoderMemory);
    }

    boolean isDecoded() {
        return !decoder.hasGivenUp();
    }

    boolean followsProtocol() {
        return decoder.followsProtocol();
    }

    /// The name of the event in which the client writes these bytes next; empty if they complete no request.
    String nameCall(byte[] bytes) {
        decodeAhead(bytes);
        Request main = null;
        for (Decoded decoded : announced) {
            if (decoded instanceof Request request && replaces(request, main)) {
                main = request;
            }
        }
        return main == null ? "" : Event.CALL + " " + main.name();
    }

    /// What all the requests of the write do that was [named][#nameCall] last. Null if it completes none, or only polls.
    @Nullable Access accessOfCall() {
        Access all = null;
        for (Decoded decoded : announced) {
            if (decoded instanceof Request request && request.purpose() != Purpose.POLL) {
                all = all == null ? request.access() : all.and(request.access());
            }
        }
        return all;
    }

    /// The name of the server's next write; empty if it begins no response.
    String nameReply() {
        Exchange main = mainUnanswered();
        return main == null || main.equals(replying) ? "" : Event.REPLY + " " + main.request.name();
    }

    private @Nullable Exchange mainUnanswered() {
        Exchange main = null;
        for (Exchange exchange : unanswered) {
            if (replaces(exchange.request, main == null ? null : main.request)) {
                main = exchange;
                if (!beginsTransaction(main.request)) {
                    break;
                }
            }
        }
        return main;
    }

    /// Pipelined requests are named after the first one that does more than begin a transaction.
    private static boolean replaces(Request request, @Nullable Request earlier) {
        return request.purpose() == Purpose.WORK && (earlier == null || beginsTransaction(earlier));
    }

    private static boolean beginsTransaction(Request request) {
        return request.name().equals("BEGIN") || request.name().equals("MULTI");
    }

    private void decodeAhead(byte[] bytes) {
        if (bytes.length > bytesAhead) {
            announced.addAll(
                    decoder.decode(
                            true,
                            bytesAhead == 0
                                    ? bytes
                                    : Arrays.copyOfRange(bytes, bytesAhead, bytes.length)));
            bytesAhead = bytes.length;
        }
    }

    void wrote(boolean isClient, byte[] bytes) {
        Direction direction = isClient ? requests : responses;
        direction.written += bytes.length;
        direction.lastWrite = traffic.step();
        if (isClient) {
            decodeAhead(bytes);
            bytesAhead -= bytes.length;
            isPartlyWritten = bytesAhead > 0;
            if (!isPartlyWritten) {
                acceptAnnounced();
            }
        } else {
            // The server may answer the first requests of a pipeline after a short write.
            if (isPartlyWritten) {
                acceptAnnounced();
            }
            replying = mainUnanswered();
            accept(decoder.decode(false, bytes));
        }
        while (!isDecoded() && !unanswered.isEmpty()) {
            unanswered.remove().response = NOT_DECODED;
        }
    }

    private void acceptAnnounced() {
        accept(announced);
        announced.clear();
    }

    void read(boolean isClient, int count) {
        Direction direction = isClient ? responses : requests;
        direction.read += count;
        direction.lastRead = traffic.step();
        markRead(direction);
    }

    void serverClosed() {
        accept(decoder.serverClosed());
        markRead(responses);
    }

    private void markRead(Direction direction) {
        while (!direction.unread.isEmpty() && direction.unread.element().end <= direction.read) {
            Exchange exchange = direction.unread.remove().exchange;
            if (direction.equals(requests)) {
                exchange.read = direction.lastRead;
            } else {
                exchange.received = direction.lastRead;
            }
        }
    }

    private void accept(List<Decoded> found) {
        for (Decoded decoded : found) {
            switch (decoded) {
                case Request request -> {
                    Exchange exchange = begin(request, Objects.requireNonNull(requests.lastWrite));
                    requests.unread.add(new Unread(exchange, requests.written));
                    if (!request.isOneWay()) {
                        unanswered.add(exchange);
                    }
                }
                case Decoded.Response response -> answerRequest(response);
                case Decoded.Push push -> {
                    Exchange.Step now = new Exchange.Step(traffic.step().nanos(), 0);
                    answer(begin(push.asPoll(), now), push.content());
                }
                case Decoded.Credential(var value) -> traffic.keepCredential(value);
                case Decoded.Encrypted(var protocol) ->
                        traffic.keepEncrypted(client, server, protocol);
            }
        }
    }

    private Exchange begin(Request request, Exchange.Step sent) {
        Exchange exchange = new Exchange(decoder.protocol(), client, server, request, sent);
        traffic.keep(exchange);
        return exchange;
    }

    private void answerRequest(Decoded.Response response) {
        for (Iterator<Exchange> open = unanswered.iterator(); open.hasNext(); ) {
            Exchange exchange = open.next();
            if (exchange.request.id() == response.id()) {
                open.remove();
                answer(exchange, response);
                return;
            }
        }
    }

    private void answer(Exchange exchange, Decoded.Response response) {
        traffic.count(response);
        exchange.response = response;
        exchange.answered = responses.lastWrite;
        responses.unread.add(new Unread(exchange, responses.written));
    }
}
