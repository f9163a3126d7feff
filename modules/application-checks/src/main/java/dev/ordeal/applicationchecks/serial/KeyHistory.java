package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What happened on the key of one serial episode.
///
/// @param fault with its event, in words; empty if the episode has none
/// @param wasStruck whether the fault took effect
/// @param requests in the order of their invocations
/// @param sequel the further requests, which were sent just before the reads
/// @param rounds the complete ones, in the order of time
/// @param flaw why the episode cannot be compared; empty if it can
record KeyHistory(
        String key,
        Purpose purpose,
        String fault,
        boolean wasStruck,
        List<Sent> requests,
        List<Actor> sequel,
        List<Reads> rounds,
        String flaw,
        Circumstances circumstances) {
    /// What may explain an unusual result.
    ///
    /// @param previous the last reads before the episode, of any key
    /// @param afterLateRetry the reads after a [Purpose#LATE_RETRY], if it had one
    /// @param liftedNanos when its fault ended; 0 if it had none
    /// @param hadAbort whether a database aborted a transaction because of another one
    record Circumstances(
            @Nullable Reads previous,
            @Nullable Reads afterLateRetry,
            long liftedNanos,
            boolean hadAbort) {}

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

        /// The number that the steps of one execution of a flow share; 0 for any other request.
        int flow() {
            return SerialCheck.mark(operation.argument(), SerialCheck.FLOW);
        }

        /// A proxy or an overloaded server has other statuses, which count as no answer.
        boolean isServerError() {
            return answer == Answer.ERROR && status >= 500;
        }

        String answerText() {
            if (status > 0) {
                boolean hidesError =
                        answer != Answer.DONE
                                && (operation.outcome() == Outcome.OK
                                        || (answer == Answer.ERROR && status < 300));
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
            List<Operation> operations) {
        static String nameOf(Operation read) {
            return SerialKeys.nameOfRead(read.f(), String.valueOf(read.key()));
        }
    }

    List<Actor> actors() {
        return Stream.concat(requests.stream().map(Sent::actor), sequel.stream()).toList();
    }

    List<Answer> answers() {
        return requests.stream().map(Sent::answer).toList();
    }

    /// The requests before the pair.
    List<Actor> preparation() {
        return actors().subList(0, requests.size() - testedRequests());
    }

    /// The first request of the pair, which is held or interrupted.
    Sent first() {
        return requests.get(requests.size() - testedRequests());
    }

    int testedRequests() {
        return purpose.hasSingleRequest() ? 1 : 2;
    }

    /// A control or another order of a job, to be judged like a test of this purpose.
    KeyHistory as(Purpose test) {
        return new KeyHistory(
                key, test, fault, wasStruck, requests, sequel, rounds, flaw, circumstances);
    }

    KeyHistory with(List<Sent> otherRequests) {
        return new KeyHistory(
                key, purpose, fault, wasStruck, otherRequests, sequel, rounds, flaw, circumstances);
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
