package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RecordedMessages;
import dev.ordeal.results.report.findings.Access;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A message that a fault made late, and what overtook it: the messages that nodes sent to its receiver later, and that arrived earlier.
///
/// @param overtakers how many there were
/// @param examples the most telling of them
public record LateArrival(RecordedMessage message, int overtakers, List<RecordedMessage> examples) {
    private static final int MAX_SHOWN = 4;
    private static final int MAX_EXAMPLES = 2;

    /// The late messages that a violation may depend on. If there are many, those with a value of the evidence come first, and then those
    /// that arrived nearest to it.
    public static List<LateArrival> before(ChosenViolation violation, RecordedMessages recorded) {
        List<RecordedMessage> all = recorded.all();
        List<RecordedMessage> late =
                all.stream()
                        .filter(message ->
                                message.isLate() && message.sentNanos() <= violation.atNanos)
                        .toList();
        if (late.isEmpty()) {
            return List.of();
        }
        Set<String> nodes = MessageDiagram.nodes(recorded);
        Predicate<RecordedMessage> isOfEvidence =
                violation.withWriters().stream()
                        .filter(operation -> !Access.sent(operation).isEmpty())
                        .map(MessageChoice::names)
                        .reduce(message -> false, Predicate::or);
        return late.stream()
                .sorted(
                        Comparator.comparing(isOfEvidence.negate()::test)
                                .thenComparingLong(message ->
                                        Math.abs(message.arrivalOrNever() - violation.atNanos)))
                .limit(MAX_SHOWN)
                .map(message -> of(message, all, nodes, isOfEvidence))
                .toList();
    }

    private static LateArrival of(
            RecordedMessage late,
            List<RecordedMessage> all,
            Set<String> nodes,
            Predicate<RecordedMessage> isOfEvidence) {
        List<RecordedMessage> overtakers =
                all.subList(all.indexOf(late) + 1, all.size()).stream()
                        .filter(other ->
                                other.to().equals(late.to())
                                        && nodes.contains(other.from())
                                        && other.arrivalOrNever() < late.arrivalOrNever())
                        .toList();
        // The first shows when the receiver moved on, and the last where it stood at the arrival.
        Stream<RecordedMessage> ends =
                overtakers.isEmpty()
                        ? Stream.empty()
                        : Stream.of(overtakers.getLast(), overtakers.getFirst());
        return new LateArrival(
                late,
                overtakers.size(),
                Stream.concat(overtakers.stream().filter(isOfEvidence), ends)
                        .distinct()
                        .limit(MAX_EXAMPLES)
                        .toList());
    }

    /// The late messages and their examples.
    public static List<RecordedMessage> messagesOf(List<LateArrival> arrivals) {
        return arrivals.stream()
                .flatMap(arrival ->
                        Stream.concat(Stream.of(arrival.message), arrival.examples.stream()))
                .toList();
    }

    /// `overtakes the message of 0.9010 s`; empty if it is no example.
    public static String remarkOn(RecordedMessage other, List<LateArrival> arrivals) {
        List<String> times =
                arrivals.stream()
                        .filter(arrival -> arrival.examples.contains(other))
                        .map(arrival -> arrival.message.sentNanos())
                        .sorted()
                        .map(MessageDiagram::time)
                        .toList();
        return times.isEmpty()
                ? ""
                : "overtakes the %s of %s"
                        .formatted(
                                times.size() == 1 ? "message" : "messages",
                                String.join(" and ", times));
    }

    public boolean hasArrived() {
        return message.arrivedNanos() != null;
    }

    /// `the message of 0.9010 s arrives 599 ms late, overtaken by 3 messages to n1`
    public String sentence() {
        return "the message of %s arrives %s late%s"
                .formatted(
                        MessageDiagram.time(message.sentNanos()),
                        Descriptions.span(message.arrivalOrNever() - message.sentNanos()),
                        overtakers == 0
                                ? ""
                                : ", overtaken by %s to %s"
                                        .formatted(Plural.of(overtakers, "message"), message.to()));
    }
}
