package dev.ordeal.results.report.findings;

import static dev.ordeal.results.report.words.Descriptions.named;
import static dev.ordeal.results.report.words.Descriptions.span;

import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RelevantLogLines;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.data.RunData;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds operations that a node of a cluster answered without hearing from any other node.
public record LocalAnswers(RunData run) {
    private static final int MAX_QUOTE = 120;
    private static final Pattern REDIRECT = Pattern.compile("(HTTP/1\\.[01] )?30[12378] ");

    /// False also if the record cannot tell.
    boolean isLocal(Operation operation) {
        // Only these records have all messages.
        return run.facts().filter(RunFacts::isInVirtualTime).isPresent()
                && operation.outcome() == Outcome.OK
                && !run.messages().lacksSome(0, operation.returnedNanos())
                && lastHeard(operation).stream().anyMatch(nanos -> nanos < operation.invokedNanos())
                && wasAnsweredByItsNode(operation);
    }

    /// The node that the client called or, after a redirect, the one whose response reached the clients last.
    private String answerer(Operation operation) {
        List<String> nodes = run.messages().nodes();
        List<RecordedMessage> responses =
                run.messages().all().stream()
                        .filter(message ->
                                message.sentNanos() >= operation.invokedNanos()
                                        && message.arrivalOrNever() <= operation.returnedNanos()
                                        && nodes.contains(message.from())
                                        && !nodes.contains(message.to()))
                        .sorted(Comparator.comparingLong(RecordedMessage::arrivalOrNever))
                        .toList();
        boolean isRedirected =
                responses.stream()
                        .anyMatch(message ->
                                message.from().equals(operation.node())
                                        && REDIRECT.matcher(message.text()).lookingAt());
        return isRedirected ? responses.getLast().from() : String.valueOf(operation.node());
    }

    /// A client may choose its server itself.
    private boolean wasAnsweredByItsNode(Operation operation) {
        List<String> nodes = run.messages().nodes();
        String answerer = answerer(operation);
        return run.messages().all().stream()
                .anyMatch(message ->
                        message.from().equals(answerer)
                                && !nodes.contains(message.to())
                                && message.sentNanos() >= operation.invokedNanos()
                                && message.sentNanos() <= operation.returnedNanos());
    }

    /// When a message of another node last reached the node that answered, up to its response.
    OptionalLong lastHeard(Operation operation) {
        String answerer = answerer(operation);
        return run.messages().all().stream()
                .filter(message ->
                        message.to().equals(answerer)
                                && run.messages().nodes().contains(message.from()))
                .mapToLong(RecordedMessage::arrivalOrNever)
                .filter(nanos -> nanos <= operation.returnedNanos())
                .max();
    }

    public Optional<String> sentence(ChosenViolation violation) {
        return violation.lastOperations().stream()
                .filter(operation -> isLocal(operation) && !isByOnlyLeader(operation, violation))
                .max(
                        Comparator.comparingLong(operation ->
                                operation.invokedNanos() - lastHeard(operation).orElseThrow()))
                .map(operation ->
                        "%s answered %s on its own: no message from another node had reached it for %s.%s"
                                .formatted(
                                        answerer(operation),
                                        named(operation),
                                        span(
                                                operation.returnedNanos()
                                                        - lastHeard(operation).orElseThrow()),
                                        roles(operation)));
    }

    /// Whether the node that answered was the only leader during the evidence, and missed none of its operations. Then its answer needed
    /// no news from other nodes to be right. It may be the only voter, which rightly asks nobody.
    private boolean isByOnlyLeader(Operation operation, ChosenViolation violation) {
        String answerer = answerer(operation);
        long sinceNanos = violation.sinceNanos();
        Stream<String> laterLeaders =
                run.timeline.leaders().stream()
                        .filter(seen ->
                                seen.atNanos() > sinceNanos && seen.atNanos() <= violation.atNanos)
                        .flatMap(seen -> Stream.ofNullable(seen.leader()));
        Set<String> leaders =
                Stream.of(
                                run.timeline.findLeaderAt(sinceNanos).stream(),
                                laterLeaders,
                                findElected(sinceNanos, violation.atNanos))
                        .flatMap(nodes -> nodes)
                        .collect(Collectors.toSet());
        long heardNanos = lastHeard(operation).orElseThrow();
        // The runner asks for the leader only now and then, so it may have missed a successor.
        boolean missedOther =
                violation.operations.stream()
                        .anyMatch(other ->
                                other.outcome() == Outcome.OK
                                        && !answerer.equals(other.node())
                                        && other.invokedNanos() > heardNanos
                                        && other.returnedNanos() <= operation.returnedNanos());
        return leaders.equals(Set.of(answerer)) && !missedOther;
    }

    /// Finds the nodes that have recorded their own election between two times.
    private Stream<String> findElected(long fromNanos, long toNanos) {
        return run.nodesOrLogged().stream()
                .filter(node ->
                        node.events().stream()
                                .filter(event ->
                                        event instanceof NodeEvent.Role role && role.leads())
                                .mapToLong(event -> run.recorded(node.node(), event))
                                .anyMatch(nanos -> nanos > fromNanos && nanos <= toNanos))
                .map(NodeStreams::node);
    }

    /// What that node believed, and what another one had logged since.
    private String roles(Operation operation) {
        Collection<RecordedLogs.Line> roles =
                RelevantLogLines.lastRoles(
                        run.logLines().lines().stream()
                                .filter(line -> line.atNanos() <= operation.returnedNanos())
                                .toList());
        return roles.stream()
                .filter(line -> line.node().equals(answerer(operation)))
                .findFirst()
                .map(own -> {
                    String newer =
                            roles.stream()
                                    .filter(line -> line.atNanos() > own.atNanos())
                                    .max(Comparator.comparingLong(RecordedLogs.Line::atNanos))
                                    .map(line ->
                                            "; %s had since logged `%s`"
                                                    .formatted(line.node(), quote(line)))
                                    .orElse("");
                    return " Its last log line about its role was `%s`%s."
                            .formatted(quote(own), newer);
                })
                .orElse("");
    }

    /// Of a long line the end, because its beginning usually has only the time, the thread and the logger.
    private static String quote(RecordedLogs.Line line) {
        String text = line.text();
        int excess = text.codePointCount(0, text.length()) - MAX_QUOTE;
        return excess > 0 ? "…" + text.substring(text.offsetByCodePoints(0, excess)) : text;
    }
}
