package dev.ordeal.virtual.protocol;

import java.util.regex.Pattern;

/// What a decoder found. A response belongs to the oldest request of its connection that has its id and no response yet. Protocols that
/// answer in order use the id 0 throughout.
public sealed interface Decoded {
    /// A complete request.
    ///
    /// @param name the same for all requests of one kind: `UPDATE box_event`, `POST /events/#/orders`
    /// @param text with its parameters or its body
    record Request(String name, String text, Purpose purpose, Access access, long id)
            implements Decoded {
        /// The name of a database's handshake.
        public static final String CONNECT = "connect";

        /// The id of a request that the server does not answer, such as a publish without confirms.
        public static final long ONE_WAY = Long.MIN_VALUE;

        public Request {
            name = Texts.cut(name, Texts.MAX_NAME);
            text = Texts.cutMiddle(text);
        }

        Request(String name, String text, Purpose purpose, Access access) {
            this(name, text, purpose, access, 0);
        }

        static Request setup(String name) {
            return new Request(name, name, Purpose.SETUP, Access.NONE);
        }

        public boolean isOneWay() {
            return id == ONE_WAY;
        }
    }

    record Response(String text, boolean failed, long id) implements Decoded {
        /// The text of a poll that found nothing.
        public static final String NIL = "nil";

        /// Stands for a text that the decoder could not read.
        public static final String NOT_DECODED = "(not decoded)";

        /// The codes of PostgreSQL, of MySQL and MariaDB, and the words of MongoDB.
        private static final Pattern ABORT =
                Pattern.compile("ERROR (40001|40P01|1213|1020):|Write ?[Cc]onflict");

        public Response {
            text = Texts.cut(text, Texts.MAX_TEXT);
        }

        public Response(String text, boolean failed) {
            this(text, failed, 0);
        }

        /// Whether it is a deadlock or a serialization failure, after which the client is to repeat its transaction.
        public boolean abortsTransaction() {
            return failed && ABORT.matcher(text).find();
        }
    }

    /// What a server sends without being asked, such as a message for a consumer.
    record Push(String name, String queue, Response content) implements Decoded {
        /// It counts as a poll that no thread has sent.
        public Request asPoll() {
            return new Request(
                    name,
                    name,
                    Purpose.POLL,
                    queue.isEmpty() ? Access.NONE : Access.of(CallEffect.READ, queue));
        }
    }

    /// A password or token that reports must mask.
    record Credential(String value) implements Decoded {}

    /// The rest of the connection is TLS.
    ///
    /// @param protocol the one inside; empty if the connection is encrypted from its first byte
    record Encrypted(String protocol) implements Decoded {}

    enum Purpose {
        WORK,
        /// A handshake, a session setting or a ping.
        SETUP,
        /// A read from a queue that waits, or is repeated until it gets something.
        POLL
    }
}
