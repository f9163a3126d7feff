package dev.ordeal.virtual.protocol;

import dev.ordeal.virtual.protocol.Decoded.Purpose;
import dev.ordeal.virtual.protocol.Decoded.Request;
import dev.ordeal.virtual.protocol.Decoded.Response;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// AMQP 0-9-1 with RabbitMQ's publisher confirms. Declarations and other setup are skipped; if one fails, the server closes its channel
/// and says why.
final class Amqp implements Protocol {
    /// `AMQP`, and then the version.
    static final int MAGIC = 0x414d5150;

    private static final int VERSION = 0x00000901;
    private static final int METHOD_FRAME = 1;
    private static final int HEADER_FRAME = 2;
    private static final int BODY_FRAME = 3;
    private static final int HEARTBEAT_FRAME = 8;

    // A class and a method.
    private static final int CONNECTION_START_OK = 10 << 16 | 11;
    private static final int CONNECTION_OPEN_OK = 10 << 16 | 41;
    private static final int CONNECTION_CLOSE = 10 << 16 | 50;
    private static final int CHANNEL_CLOSE = 20 << 16 | 40;
    private static final int CHANNEL_CLOSE_OK = 20 << 16 | 41;
    private static final int QUEUE_PURGE = 50 << 16 | 30;
    private static final int QUEUE_PURGE_OK = 50 << 16 | 31;
    private static final int QUEUE_DELETE = 50 << 16 | 40;
    private static final int QUEUE_DELETE_OK = 50 << 16 | 41;
    private static final int BASIC_CONSUME = 60 << 16 | 20;
    private static final int BASIC_CONSUME_OK = 60 << 16 | 21;
    private static final int BASIC_PUBLISH = 60 << 16 | 40;
    private static final int BASIC_RETURN = 60 << 16 | 50;
    private static final int BASIC_DELIVER = 60 << 16 | 60;
    private static final int BASIC_GET = 60 << 16 | 70;
    private static final int BASIC_GET_OK = 60 << 16 | 71;
    private static final int BASIC_GET_EMPTY = 60 << 16 | 72;
    private static final int BASIC_ACK = 60 << 16 | 80;
    private static final int BASIC_REJECT = 60 << 16 | 90;
    private static final int BASIC_NACK = 60 << 16 | 120;
    private static final int CONFIRM_SELECT = 85 << 16 | 10;
    private static final int TX_SELECT = 90 << 16 | 10;
    private static final int TX_COMMIT = 90 << 16 | 20;
    private static final int TX_COMMIT_OK = 90 << 16 | 21;
    private static final int TX_ROLLBACK = 90 << 16 | 30;
    private static final int TX_ROLLBACK_OK = 90 << 16 | 31;

    /// A consumer need not acknowledge, so only its latest deliveries are remembered.
    private static final int MAX_DELIVERIES = 1_000;

    /// The frames that follow a method with a message.
    private static final class Content {
        final Consumer<String> onComplete;
        final ByteBuffer start = ByteBuffer.allocate(Texts.MAX_VALUE + 1);
        long bytesLeft;

        Content(Consumer<String> onComplete) {
            this.onComplete = onComplete;
        }

        void read(int type, int size, ByteBuffer payload) {
            if (type == HEADER_FRAME) {
                bytesLeft = payload.getLong(4);
            } else {
                bytesLeft -= size;
                start.put(Input.field(payload, start.remaining()));
            }
            if (bytesLeft == 0) {
                onComplete.accept(Texts.of(start.flip()));
            }
        }
    }

    /// @param message the start of its body
    private record Delivery(String queue, String message) {}

    private final class Channel {
        final Transactions transactions = memory.newSession();

        /// The ids of synchronous requests, and those of publishes by their sequence numbers.
        final Deque<Long> unanswered = new ArrayDeque<>();

        final NavigableMap<Long, Long> unconfirmed = new TreeMap<>();
        final Map<String, String> queueOfConsumer = new HashMap<>();
        final Deque<String> queuesWithoutConsumerTag = new ArrayDeque<>();
        final NavigableMap<Long, Delivery> deliveries = new TreeMap<>();
        @Nullable Content fromClient;
        @Nullable Content fromServer;
        String polledQueue = "";
        boolean hasConfirms;
        long published;
    }

    private final Consumer<Decoded> out;
    private final DecoderMemory memory;
    private final Map<Integer, Channel> channels = new TreeMap<>();
    private long lastId;

    Amqp(Consumer<Decoded> out, DecoderMemory memory) {
        this.out = out;
        this.memory = memory;
    }

    @Override
    public String name() {
        return "amqp";
    }

    @Override
    public boolean readClient(Input input) {
        if (lastId > 0) {
            return readFrame(input, true);
        }
        ByteBuffer header = input.take(8);
        if (header != null) {
            Protocol.require(header.getInt(4) == VERSION, "version 0-9-1");
            ask(channel(0), Request.CONNECT, "", Purpose.SETUP);
        }
        return header != null;
    }

    @Override
    public boolean readServer(Input input) {
        return readFrame(input, false);
    }

    private Channel channel(int number) {
        return channels.computeIfAbsent(number, first -> new Channel());
    }

    private boolean readFrame(Input input, boolean isFromClient) {
        ByteBuffer frame = input.available() < 7 ? null : input.take(8 + input.peek().getInt(3));
        if (frame == null) {
            return false;
        }
        int type = frame.get();
        int number = frame.getChar();
        int size = frame.getInt();
        ByteBuffer payload = Input.field(frame, size);
        Protocol.require(!frame.hasRemaining() || frame.get() == (byte) 0xce, "a frame's end");
        Channel channel = channel(number);
        Content content = isFromClient ? channel.fromClient : channel.fromServer;
        if (type == METHOD_FRAME && isFromClient) {
            clientMethod(channel, payload.getInt(), payload);
        } else if (type == METHOD_FRAME) {
            serverMethod(number, payload.getInt(), payload);
        } else if (type == HEADER_FRAME || type == BODY_FRAME) {
            // A client may still be publishing on a channel that the server has closed.
            if (content != null) {
                content.read(type, size, payload);
            }
        } else {
            Protocol.require(type == HEARTBEAT_FRAME, "a frame");
        }
        return true;
    }

    private void clientMethod(Channel channel, int method, ByteBuffer arguments) {
        switch (method) {
            case CONNECTION_START_OK -> {
                Input.field(arguments, arguments.getInt());
                keepPassword(shortString(arguments), Input.field(arguments, arguments.getInt()));
            }
            case TX_SELECT -> channel.transactions.setAutocommit(false);
            case CONFIRM_SELECT -> channel.hasConfirms = true;
            case BASIC_PUBLISH -> {
                String exchange = firstName(arguments);
                String key = shortString(arguments);
                String target =
                        exchange.isEmpty() || key.isEmpty() ? exchange + key : exchange + "/" + key;
                channel.fromClient = new Content(body -> publish(channel, target, body));
            }
            case BASIC_CONSUME -> {
                String queue = firstName(arguments);
                String tag = shortString(arguments);
                if (tag.isEmpty()) {
                    channel.queuesWithoutConsumerTag.add(queue);
                } else {
                    channel.queueOfConsumer.put(tag, queue);
                }
            }
            case BASIC_GET -> {
                channel.polledQueue = firstName(arguments);
                ask(channel, "basic.get", channel.polledQueue, Purpose.POLL);
            }
            case BASIC_ACK -> settle(channel, "basic.ack", arguments, 0);
            case BASIC_REJECT -> settle(channel, "basic.reject", arguments, 1);
            case BASIC_NACK -> settle(channel, "basic.nack", arguments, 2);
            case QUEUE_PURGE -> empty(channel, "queue.purge", arguments, 1);
            case QUEUE_DELETE -> empty(channel, "queue.delete", arguments, 4);
            case TX_COMMIT -> ask(channel, "tx.commit", "", Purpose.WORK);
            case TX_ROLLBACK -> ask(channel, "tx.rollback", "", Purpose.WORK);
            default -> {}
        }
    }

    /// The response of `AMQPLAIN` is a table of long strings, without a length of its own.
    private void keepPassword(String mechanism, ByteBuffer response) {
        if (mechanism.equals("PLAIN")) {
            out.accept(Texts.plainPassword(response));
        }
        while (mechanism.equals("AMQPLAIN") && response.hasRemaining()) {
            String field = shortString(response);
            if (response.get() != 'S') {
                return;
            }
            String value = Texts.of(Input.field(response, response.getInt()));
            if (field.equals("PASSWORD")) {
                out.accept(new Decoded.Credential(value));
            }
        }
    }

    private void publish(Channel channel, String target, String body) {
        long id = Request.ONE_WAY;
        if (channel.hasConfirms) {
            id = ++lastId;
            channel.unconfirmed.put(++channel.published, id);
        }
        send(channel, "basic.publish", target, body, Purpose.WORK, id);
    }

    /// @param requeueBit the flag that puts the message back
    private void settle(Channel channel, String verb, ByteBuffer arguments, int requeueBit) {
        Delivery delivery =
                channel.deliveries.getOrDefault(arguments.getLong(), new Delivery("", ""));
        String requeue = (arguments.get() & requeueBit) == 0 ? "" : "(requeue) ";
        send(
                channel,
                verb,
                delivery.queue,
                requeue + delivery.message,
                Purpose.WORK,
                Request.ONE_WAY);
    }

    private void empty(Channel channel, String verb, ByteBuffer arguments, int noWaitBit) {
        String queue = firstName(arguments);
        if ((arguments.get() & noWaitBit) == 0) {
            ask(channel, verb, queue, Purpose.WORK);
        } else {
            send(channel, verb, queue, "", Purpose.WORK, Request.ONE_WAY);
        }
    }

    private void ask(Channel channel, String verb, String target, Purpose purpose) {
        channel.unanswered.add(++lastId);
        send(channel, verb, target, "", purpose, lastId);
    }

    private void send(
            Channel channel, String verb, String target, String details, Purpose purpose, long id) {
        String text = ((verb + " " + target).strip() + " " + details).strip();
        out.accept(
                new Request(
                        nameOf(verb, target), text, purpose, access(channel, verb, target), id));
    }

    /// The broker decides which queues a publish reaches. Transactions cover only publishes and acknowledgements.
    private static Access access(Channel channel, String verb, String queue) {
        Access onQueue = Access.of(CallEffect.WRITE, withoutIds(queue));
        return switch (verb) {
            case Request.CONNECT -> Access.NONE;
            case "tx.commit" -> channel.transactions.next(Access.of(CallEffect.COMMIT));
            case "tx.rollback" -> channel.transactions.next(Access.of(CallEffect.ROLLBACK));
            case "basic.publish" ->
                    channel.transactions.next(Access.of(CallEffect.PUBLISH, Access.ANY));
            case "basic.ack", "basic.nack", "basic.reject" -> channel.transactions.next(onQueue);
            default -> onQueue;
        };
    }

    private static String nameOf(String verb, String target) {
        return (verb + " " + withoutIds(target)).strip();
    }

    private static String withoutIds(String target) {
        String constant = target.replaceFirst("amq\\.(gen|rabbitmq\\.reply-to)[-.].*", "amq.$1.#");
        return Texts.withoutNumbers(constant);
    }

    private void serverMethod(int number, int method, ByteBuffer arguments) {
        Channel channel = channel(number);
        switch (method) {
            case CONNECTION_OPEN_OK, TX_COMMIT_OK, TX_ROLLBACK_OK -> answer(channel, "OK");
            case QUEUE_PURGE_OK, QUEUE_DELETE_OK ->
                    answer(channel, "messages=" + arguments.getInt());
            case BASIC_GET_EMPTY -> answer(channel, Response.NIL);
            case BASIC_GET_OK ->
                    deliver(channel, channel.polledQueue, arguments, text -> answer(channel, text));
            case BASIC_CONSUME_OK ->
                    channel.queueOfConsumer.computeIfAbsent(
                            shortString(arguments), tag -> channel.queuesWithoutConsumerTag.poll());
            case BASIC_DELIVER -> {
                String queue = channel.queueOfConsumer.getOrDefault(shortString(arguments), "");

                deliver(
                        channel,
                        queue,
                        arguments,
                        text -> push("basic.deliver", queue, text, false));
            }
            case BASIC_RETURN -> {
                String error = error(arguments);
                channel.fromServer =
                        new Content(body -> push("basic.return", "", error + " " + body, true));
            }
            case BASIC_ACK, BASIC_NACK -> confirm(channel, method == BASIC_NACK, arguments);
            case CHANNEL_CLOSE -> {
                String error = error(arguments);
                if (!close(number, error)) {
                    push("channel.close", "", error, true);
                }
            }
            case CHANNEL_CLOSE_OK -> close(number, "the client closed the channel");
            case CONNECTION_CLOSE -> {
                String error = error(arguments);
                List.copyOf(channels.keySet()).forEach(open -> close(open, error));
            }
            default -> {}
        }
    }

    private static void deliver(
            Channel channel, String queue, ByteBuffer arguments, Consumer<String> onComplete) {
        long tag = arguments.getLong();
        String redelivered = (arguments.get() & 1) == 0 ? "" : "(redelivered) ";
        channel.fromServer =
                new Content(body -> {
                    channel.deliveries.put(
                            tag, new Delivery(queue, Texts.cut(body, Texts.MAX_NAME)));
                    channel.deliveries.headMap(tag - MAX_DELIVERIES).clear();
                    onComplete.accept(redelivered + body);
                });
    }

    private void confirm(Channel channel, boolean isRefused, ByteBuffer arguments) {
        long tag = arguments.getLong();
        boolean isMultiple = (arguments.get() & 1) != 0;
        Map<Long, Long> confirmed =
                channel.unconfirmed.subMap(isMultiple ? 0 : tag, true, tag, true);
        confirmed
                .values()
                .forEach(id -> out.accept(new Response(isRefused ? "nack" : "ack", isRefused, id)));
        confirmed.clear();
    }

    private void answer(Channel channel, String text) {
        out.accept(new Response(text, false, channel.unanswered.remove()));
    }

    private void push(String verb, String queue, String text, boolean failed) {
        out.accept(
                new Decoded.Push(
                        nameOf(verb, queue), withoutIds(queue), new Response(text, failed)));
    }

    /// Fails the open requests of a channel, and returns whether it had any.
    private boolean close(int number, String reason) {
        Channel channel = channel(number);
        channels.remove(number);
        channel.unanswered.addAll(channel.unconfirmed.values());
        channel.unanswered.forEach(id -> out.accept(new Response(reason, true, id)));
        return !channel.unanswered.isEmpty();
    }

    private static String error(ByteBuffer arguments) {
        return (int) arguments.getChar() + " " + shortString(arguments);
    }

    /// The name of a queue or an exchange, which follows a reserved field.
    private static String firstName(ByteBuffer arguments) {
        arguments.getShort();
        return shortString(arguments);
    }

    private static String shortString(ByteBuffer arguments) {
        return Texts.of(Input.field(arguments, arguments.get() & 0xff));
    }
}
