package dev.ordeal.virtual.protocol;

/// What a decoder found. Each response belongs to the oldest request of its connection that has none yet.
public sealed interface Decoded {
    /// A complete request.
    ///
    /// @param name the same for all requests of one kind: `UPDATE box_event`, `POST /events/#/orders`
    /// @param text with its parameters or its body
    record Request(String name, String text, Purpose purpose) implements Decoded {
        /// The name of a database's handshake.
        public static final String CONNECT = "connect";

        public Request {
            name = Texts.cut(name, Texts.MAX_NAME);
            text = Texts.cutMiddle(text);
        }
    }

    record Response(String text, boolean failed) implements Decoded {
        /// The text of a poll that found nothing.
        public static final String NIL = "nil";

        public Response {
            text = Texts.cut(text, Texts.MAX_TEXT);
        }
    }

    /// A password or token that reports must mask.
    record Credential(String value) implements Decoded {}

    enum Purpose {
        WORK,
        /// A handshake, a session setting or a ping.
        SETUP,
        /// A blocking read from a queue.
        POLL
    }
}
