package dev.ordeal.results.report.nodes;

import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.report.words.Descriptions;
import java.util.regex.Pattern;

/// Words a message for a list of events, which has no arrows to show when it arrived.
public final class MessageTexts {
    /// The record has a dot for each binary byte.
    private static final Pattern BINARY = Pattern.compile("\\.{4,}");

    private static final long LATE_NANOS = 20_000_000;

    private MessageTexts() {}

    /// Returns its text, with an ellipsis in place of binary bytes.
    public static String text(RecordedMessage message) {
        return BINARY.matcher(MessageDiagram.text(message)).replaceAll("…");
    }

    /// Says why it did not simply arrive; empty if it did.
    public static String trouble(RecordedMessage message) {
        String trouble = MessageDiagram.trouble(message);
        Long arrived = message.arrivedNanos();
        return trouble.isEmpty() && arrived != null && arrived - message.sentNanos() > LATE_NANOS
                ? "arrived at " + Descriptions.at(arrived)
                : trouble;
    }
}
