package dev.ordeal.checker.serial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.List;
import java.util.NavigableMap;

/// What happened on the key of one serial episode.
///
/// @param fault with its event, in words; empty if the episode has none
/// @param wasStruck whether the fault took effect
/// @param requests in the order of their invocations
/// @param rounds the complete ones, in the order of time
/// @param flaw why the episode cannot be compared; empty if it can
record KeyHistory(
        String key,
        Purpose purpose,
        String fault,
        boolean wasStruck,
        List<Sent> requests,
        List<Reads> rounds,
        String flaw) {
    /// A request, apart from its key. Equal actors do the same in different episodes.
    ///
    /// @param argument as the [common key][SerialKeys#COMMON_KEY] would have it
    record Actor(SerialCheck.Request request, String argument) {
        String name() {
            return request.name();
        }
    }

    enum Answer {
        DONE,
        /// Any 4xx, a body that reports an error, or what the description lists as refused or failed.
        REFUSED,
        /// Another response of the application, such as 500.
        ERROR,
        /// No response, or that of a proxy that got none.
        NONE
    }

    /// @param status 0 if there is none
    record Sent(Actor actor, Answer answer, int status, Operation operation, long endedNanos) {
        boolean isDone() {
            return answer == Answer.DONE;
        }

        String answerText() {
            if (status > 0) {
                boolean hidesError = answer != Answer.DONE && operation.outcome() == Outcome.OK;
                return "HTTP " + status + (hidesError ? " with an error" : "");
            }
            return switch (answer) {
                case DONE -> "done";
                case REFUSED -> "refused";
                case ERROR, NONE -> "no answer";
            };
        }
    }

    /// One round of all reads, by their names.
    ///
    /// @param statuses of the reads without a result
    record Reads(
            long nanos,
            NavigableMap<String, JsonNode> results,
            NavigableMap<String, String> statuses,
            List<Operation> operations) {}

    List<Actor> actors() {
        return requests.stream().map(Sent::actor).toList();
    }

    List<Answer> answers() {
        return requests.stream().map(Sent::answer).toList();
    }

    /// The requests before the pair.
    List<Actor> preparation() {
        return actors().subList(0, requests.size() - 2);
    }

    /// The first request of the pair, which is held or interrupted.
    Sent first() {
        return requests.get(requests.size() - 2);
    }

    Sent second() {
        return requests.getLast();
    }

    /// The rounds after all requests.
    List<Reads> finalRounds() {
        long lastNanos = requests.isEmpty() ? 0 : requests.getLast().operation().invokedNanos();
        return rounds.stream().filter(round -> round.nanos() >= lastNanos).toList();
    }

    /// How long late work had before the last reads.
    long settledNanos() {
        return rounds.getLast().nanos() - requests.getLast().operation().invokedNanos();
    }
}
