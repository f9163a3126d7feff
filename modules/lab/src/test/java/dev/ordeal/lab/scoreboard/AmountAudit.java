package dev.ordeal.lab.scoreboard;

import com.fasterxml.jackson.databind.JsonNode;

/// Tests the amounts of damage in a headline against `verdict.json`, and their totals against the history.
///
/// @param finding the violated one of the headline
record AmountAudit(RawRun run, JsonNode finding) {
    /// Returns the headline without the amounts that are true. A false one stays, and makes it false.
    String removeTrueAmounts(String headline) {
        String rest = headline;
        for (JsonNode damage : finding.path("evidence").findValues("damage")) {
            boolean isOfReads = damage.path("fate").asText().equals("survived");
            long total =
                    run.calls.stream()
                            .filter(call -> call.isOk() && call.is("read") == isOfReads)
                            .count();
            int keys = damage.path("keys").asInt();
            String share =
                    "(lost )?(at least )?%s of %s [a-z ]+?".formatted(damage.path("count"), total);
            String amount = share + (keys > 1 ? " on " + keys + " keys" : "");
            rest =
                    rest.replaceFirst(
                            "^%1$s; |; also, %2$s(?=;|$)| \\(%1$s\\)".formatted(amount, share), "");
        }
        return rest;
    }
}
