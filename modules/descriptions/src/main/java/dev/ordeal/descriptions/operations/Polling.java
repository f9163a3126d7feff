package dev.ordeal.descriptions.operations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.client.Completion;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/// Repeats a read until its response is a listed one, and has the expected values.
///
/// @param until the texts at these JSON pointers, which may have placeholders
/// @param retries the number of attempts after the first
public record Polling(SortedMap<String, String> until, int retries, Duration interval) {
    private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(100);

    long maxTimeouts(long ofAttempt) {
        return (retries + 1L) * (ofAttempt + 1 + interval.dividedBy(SHORTEST_TIMEOUT));
    }

    /// Returns the reply to the last attempt.
    Reply poll(Supplier<Reply> attempt, Statuses statuses, Variables variables) {
        for (int attempts = 1; ; attempts++) {
            Reply reply = attempt.get();
            Optional<String> lacking = whatIsLacking(reply, statuses, variables);
            if (lacking.isEmpty()) {
                return reply;
            }
            if (attempts > retries || !pause()) {
                return reply.unknown(
                        "not finished after %s attempts: %s".formatted(attempts, lacking.get()));
            }
        }
    }

    private Optional<String> whatIsLacking(Reply reply, Statuses statuses, Variables variables) {
        HttpSession.Response response = reply.response();
        if (response == null || reply.outcome() instanceof Completion.Unknown) {
            return Optional.of(reply.summary());
        }
        if (!(reply.outcome() instanceof Completion.Ok) || reply.isAbsentBy(statuses)) {
            return Optional.empty();
        }
        JsonNode body = HttpCall.parsed(response.body());
        for (var condition : until.entrySet()) {
            JsonNode found = body.at(condition.getKey());
            String expected = variables.fill(condition.getValue(), Variables::text);
            if (!found.isValueNode() || !found.asText().equals(expected)) {
                return Optional.of(
                        "expected %s at %s, and got %.100s"
                                .formatted(
                                        expected,
                                        condition.getKey(),
                                        found.isMissingNode() ? "nothing" : found));
            }
        }
        return Optional.empty();
    }

    /// False if the client was closed meanwhile.
    private boolean pause() {
        try {
            Thread.sleep(interval);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
