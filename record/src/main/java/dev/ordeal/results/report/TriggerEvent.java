package dev.ordeal.results.report;

import java.util.Set;

/// The trigger of a strike. Plans and histories store it as one text, such as `before "call LPUSH jobs <64"`, which reports read only here.
///
/// @param timing the words before the event, with their last space; all words if it names no event
/// @param event without the size of the message; empty if it names none
record TriggerEvent(String timing, String event) {
    static final String ANSWER = "answer *";

    private static final Set<String> DISK_CALLS =
            Set.of("create", "write", "truncate", "fsync", "rename", "unlink");

    static TriggerEvent parse(String trigger) {
        String[] parts = trigger.split("\"", 2);
        return new TriggerEvent(
                parts[0], parts.length < 2 ? "" : parts[1].replaceFirst("( <\\d+)?\"$", ""));
    }

    boolean isReply() {
        return verb().equals("reply");
    }

    boolean isDiskCall() {
        return DISK_CALLS.contains(verb());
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
}
