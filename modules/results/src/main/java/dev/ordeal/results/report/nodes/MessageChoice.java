package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.report.findings.Access;
import dev.ordeal.results.report.findings.ChosenViolation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Chooses the few messages that tell most about a violation. It knows no protocol: a message belongs to an operation if it was sent
/// meanwhile, and all the more if its text has the operation's key and value. A request and its answer are chosen together.
public final class MessageChoice {
    /// So many messages of one kind are chosen on each link, because nodes repeat themselves.
    private static final int PER_LINK = 2;

    /// An answer is looked for among so many messages of all connections.
    private static final int MAX_DISTANCE = 5_000;

    /// Of evidence with more operations, the last ones count.
    private static final int MAX_OPERATIONS = 12;

    private final List<RecordedMessage> messages;
    private final Set<String> nodes;
    private final long timeoutNanos;
    private final int most;

    /// Places in `messages`.
    private final SortedSet<Integer> chosen = new TreeSet<>();

    /// @param timeoutNanos how long clients wait for a response
    public MessageChoice(
            List<RecordedMessage> messages, Set<String> nodes, long timeoutNanos, int most) {
        this.messages = messages;
        this.nodes = nodes;
        this.timeoutNanos = timeoutNanos;
        this.most = most;
    }

    /// The messages, in the order in which they were sent. Call it once.
    ///
    /// @param late their messages are chosen first
    public List<RecordedMessage> around(ChosenViolation violation, List<LateArrival> late) {
        LateArrival.messagesOf(late).forEach(message -> chosen.add(messages.indexOf(message)));
        List<Operation> operations = violation.withWriters();
        if (operations.isEmpty()) {
            lastBefore(violation.atNanos);
        } else {
            int skipped = Math.max(0, operations.size() - MAX_OPERATIONS);
            during(operations.subList(skipped, operations.size()), violation.atNanos);
        }
        return chosen.stream().map(messages::get).toList();
    }

    private void lastBefore(long nanos) {
        for (int place = firstAfter(nanos) - 1; place >= 0 && chosen.size() < most; place--) {
            chosen.add(place);
        }
    }

    /// From the most telling kind of message to the least, until there is no more room.
    private void during(List<Operation> operations, long endNanos) {
        Predicate<RecordedMessage> ofNodes =
                message -> nodes.contains(message.from()) && nodes.contains(message.to());
        for (Operation operation : operations) {
            Predicate<RecordedMessage> request =
                    message ->
                            !nodes.contains(message.from())
                                    && message.to().equals(operation.node());
            // The record may lack the header in which an application gets its value.
            Predicate<String> hasKey = mentions(operation.key());
            Predicate<RecordedMessage> fits =
                    Access.writes(operation).isEmpty()
                            ? message -> hasKey.test(message.text())
                            : names(operation);
            choose(operation, end(operation), request.and(fits), 1);
        }
        operations.stream()
                .filter(operation -> !Access.sent(operation).equals(Access.writes(operation)))
                .forEach(this::chooseLastCall);
        for (Operation operation : operations) {
            if (!Access.sent(operation).isEmpty()) {
                // A value that travels late, or twice, may do so after the violation.
                long lastNanos = endNanos + timeoutNanos;
                choose(operation, lastNanos, ofNodes.and(names(operation)), PER_LINK);
            }
        }
        for (Operation operation : operations) {
            if (Access.sent(operation).isEmpty()) {
                choose(operation, end(operation), ofNodes.and(names(operation)), PER_LINK);
            }
        }
        for (Operation operation : operations) {
            choose(operation, endNanos, ofNodes.and(message -> message.trouble() != null), 1);
        }
        for (Operation operation : operations) {
            choose(operation, end(operation), ofNodes, 1);
        }
    }

    /// An application mostly makes its change with the last call before it answers.
    private void chooseLastCall(Operation operation) {
        int first = firstAfter(operation.invokedNanos());
        for (int place = firstAfter(end(operation)) - 1; place >= first; place--) {
            RecordedMessage message = messages.get(place);
            if (message.to().equals(operation.node()) && nodes.contains(message.from())) {
                chosen.add(place);
                choosePartner(place);
                return;
            }
        }
    }

    private long end(Operation operation) {
        return operation.returnedNanos() == Operation.NEVER
                ? operation.invokedNanos() + timeoutNanos
                : operation.returnedNanos();
    }

    /// Whether a message has the key of the operation, and a value that it writes, if it writes any.
    static Predicate<RecordedMessage> names(Operation operation) {
        List<Predicate<String>> ways = new ArrayList<>();
        for (Access write : Access.sent(operation)) {
            ways.add(mentions(write.key()).and(mentions(write.value())));
        }
        if (ways.isEmpty()) {
            ways.add(mentions(operation.key()));
        }
        return message -> ways.stream().anyMatch(way -> way.test(message.text()));
    }

    /// Only digits continue a key or a value, because a binary message has arbitrary letters beside its fields.
    private static Predicate<String> mentions(@Nullable Object word) {
        if (word == null) {
            return text -> true;
        }
        String quoted = Pattern.quote(word.toString());
        return Pattern.compile("(?<![0-9])" + quoted + "(?![0-9])").asPredicate();
    }

    /// Chooses the first wanted messages of each link from the call of an operation on.
    private void choose(
            Operation operation, long endNanos, Predicate<RecordedMessage> wanted, int perLink) {
        Map<List<String>, Integer> counts = new HashMap<>();
        int end = firstAfter(endNanos);
        int place = firstAfter(operation.invokedNanos() - 1);
        for (; place < end && chosen.size() < most; place++) {
            RecordedMessage message = messages.get(place);
            if (wanted.test(message)
                    && counts.merge(List.of(message.from(), message.to()), 1, Integer::sum)
                            <= perLink) {
                chosen.add(place);
                choosePartner(place);
            }
        }
    }

    /// Adds the answer to a request, or the request of an answer. Servers have the lower ports.
    private void choosePartner(int place) {
        RecordedMessage message = messages.get(place);
        if (message.bytes() == 0) {
            return;
        }
        int step = message.fromPort() >= message.toPort() ? 1 : -1;
        for (int distance = 1; distance <= MAX_DISTANCE; distance++) {
            int other = place + step * distance;
            if (other < 0 || other >= messages.size()) {
                return;
            }
            if (goesBack(message, messages.get(other))) {
                chosen.add(other);
                return;
            }
        }
    }

    private static boolean goesBack(RecordedMessage one, RecordedMessage other) {
        return one.fromPort() == other.toPort()
                && one.toPort() == other.fromPort()
                && one.from().equals(other.to())
                && one.to().equals(other.from());
    }

    /// The place of the first message that was sent after this time.
    private int firstAfter(long nanos) {
        int low = 0;
        int high = messages.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (messages.get(middle).sentNanos() <= nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
