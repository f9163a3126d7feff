package dev.ordeal.results.report.timeline;

import dev.ordeal.results.report.words.Descriptions;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The trigger of a strike. Plans and histories store it as one text, such as `before "call LPUSH jobs <64"`, which reports read only here.
///
/// @param timing the words before the event, with their last space; all words if it names no event
/// @param event without the size of the message; empty if it names none
public record TriggerEvent(String timing, String event) {
    static final String ANSWER = "answer *";

    private static final Set<String> DISK_CALLS =
            Set.of("create", "write", "truncate", "fsync", "rename", "unlink");

    private static final String CALL = "call ";
    private static final String REPLY = "reply ";

    /// A message of a protocol that has no decoder, but begins with a word.
    private static final Pattern TEXT_MESSAGE =
            Pattern.compile("send (to|from) :\\d+ ([A-Za-z]{2,})");

    /// An event without a timing.
    public static TriggerEvent of(String event) {
        return new TriggerEvent("", event);
    }

    static TriggerEvent parse(String trigger) {
        String[] parts = trigger.split("\"", 2);
        return new TriggerEvent(
                parts[0], parts.length < 2 ? "" : parts[1].replaceFirst("( <\\d+)?\"$", ""));
    }

    public boolean isReply() {
        return verb().equals("reply");
    }

    public boolean isDiskCall() {
        return DISK_CALLS.contains(verb());
    }

    /// Whether it is a call with which a node replaces or drops a part of its files.
    public boolean removesData() {
        return removesData(verb());
    }

    /// Whether a call with this name replaces or drops a part of a node's files.
    public static boolean removesData(String call) {
        return Set.of("truncate", "rename", "unlink").contains(call);
    }

    private String verb() {
        return event.split(" ", 2)[0];
    }

    /// `before "call LPUSH jobs"`
    String inWords() {
        return timing
                + switch (event) {
                    case "" -> "";
                    case ANSWER -> "a response to a client";
                    default -> '"' + event + '"';
                };
    }

    /// For the sentence of a cause: ``before `UPDATE seats` ``.
    public String moment() {
        return timing + (event.isEmpty() ? "" : name());
    }

    /// The same without the timing.
    public String name() {
        if (event.equals(ANSWER)) {
            return "the response to the client";
        }
        Matcher text = TEXT_MESSAGE.matcher(event);
        if (text.matches()) {
            return (text.group(1).equals("to") ? "" : "the response ")
                    + Descriptions.code(text.group(2));
        }
        if (event.startsWith(REPLY)) {
            return "the response to " + Descriptions.code(event.substring(REPLY.length()));
        }
        return Descriptions.code(event.startsWith(CALL) ? event.substring(CALL.length()) : event);
    }

    /// Whether this event is the response to the call with this name.
    public boolean isReplyTo(String call) {
        return event.equals(REPLY + call);
    }

    /// Whether this event is the sending of the call with this name.
    public boolean isSendingOf(String call) {
        Matcher text = TEXT_MESSAGE.matcher(event);
        return event.equals(CALL + call)
                || (text.matches() && text.group(1).equals("to") && text.group(2).equals(call));
    }
}
