package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.trace.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Collects the requests of clients, and the calls between the services of an application. Where no decoder knows a protocol but its messages are text, a message to
/// the lower port counts as a request, and the next one back as its response.
public final class ServiceCalls {
    private static final Pattern COMMAND = Pattern.compile("[A-Za-z]{2,}(?= )");
    private static final Pattern REPLICA = Pattern.compile("n\\d+");

    private final RunData run;
    private final History history;

    /// For each name of a call, the kinds of operations that have sent it while no other one could have.
    private final Map<String, Set<String>> callers = new HashMap<>();

    private record Request(RecordedMessage message, String name, List<Operation> candidates) {}

    private ServiceCalls(RunData run) {
        this.run = run;
        this.history = run.history();
    }

    /// In the order in which they were sent.
    public static List<ServiceCall> of(RunData run) {
        List<ServiceCall> calls = new ServiceCalls(run).undecoded();
        for (Span span : run.traces().all()) {
            if (!span.exchange().isNoise()) {
                calls.add(ServiceCall.of(span));
            }
        }
        calls.sort(Comparator.comparingLong(ServiceCall::sentNanos));
        return calls;
    }

    /// A service that polls gets the same response again and again, long after anything has happened.
    static List<ServiceCall> withoutRepeatedReads(List<ServiceCall> calls) {
        Set<List<?>> seen = new HashSet<>();
        return calls.stream()
                .filter(call ->
                        !call.is(RecordedExchange::isRead)
                                || seen.add(List.of(call.operation(), call.from(), call.text())))
                .toList();
    }

    private List<ServiceCall> undecoded() {
        Map<ServiceCall.Connection, NavigableMap<Long, RecordedMessage>> responses =
                new HashMap<>();
        for (RecordedMessage message : run.messages().all()) {
            if (message.fromPort() < message.toPort()) {
                responses
                        .computeIfAbsent(
                                new ServiceCall.Connection(
                                        message.to(), message.toPort(), message.from()),
                                connection -> new TreeMap<>())
                        .put(message.sentNanos(), message);
            }
        }
        List<ServiceCall> calls = new ArrayList<>();
        for (Request request : requests()) {
            RecordedMessage sent = request.message;
            var connection = new ServiceCall.Connection(sent.from(), sent.fromPort(), sent.to());
            Optional<RecordedMessage> response =
                    Optional.ofNullable(responses.get(connection))
                            .map(byTime ->
                                    byTime.ceilingEntry(
                                            Objects.requireNonNullElse(
                                                    sent.arrivedNanos(), Operation.NEVER)))
                            .map(Map.Entry::getValue);
            calls.add(
                    new ServiceCall(
                            connection,
                            request.name,
                            text(sent),
                            sent.sentNanos(),
                            response.map(ServiceCalls::reply).orElse(null),
                            operation(request),
                            true,
                            null));
        }
        return calls;
    }

    private static ServiceCall.Reply reply(RecordedMessage message) {
        Long arrived = message.arrivedNanos();
        return new ServiceCall.Reply(
                text(message),
                message.sentNanos(),
                arrived == null || "unread".equals(message.trouble()) ? Operation.NEVER : arrived);
    }

    private static String text(RecordedMessage message) {
        return message.text().strip();
    }

    private List<Request> requests() {
        List<Request> requests = new ArrayList<>();
        List<Operation> open = new ArrayList<>();
        int next = 0;
        for (RecordedMessage message : run.messages().all()) {
            Matcher command = COMMAND.matcher(message.text());
            if (!isUndecodedRequest(message) || !command.lookingAt()) {
                continue;
            }
            while (next < history.size() && history.invokedNanos(next) <= message.sentNanos()) {
                open.add(history.operation(next++));
            }
            open.removeIf(operation -> run.endOf(operation) < message.sentNanos());
            List<Operation> candidates =
                    open.stream()
                            .filter(operation ->
                                    message.from().equals(operation.node())
                                            && Mentions.hasWord(message.text(), operation.key()))
                            .toList();
            if (candidates.size() == 1) {
                callers.computeIfAbsent(command.group(), name -> new HashSet<>())
                        .add(candidates.getFirst().f());
            }
            requests.add(new Request(message, command.group(), candidates));
        }
        return requests;
    }

    private boolean isUndecodedRequest(RecordedMessage message) {
        return message.fromPort() > message.toPort()
                && isService(run, message.from())
                && !run.traces().covers(message);
    }

    /// Replicas repeat and reorder their messages by design.
    static boolean isService(RunData run, String machine) {
        return run.messages().nodes().contains(machine) && !isReplica(machine);
    }

    static boolean isReplica(String machine) {
        return REPLICA.matcher(machine).matches();
    }

    /// Negative unless exactly one operation fits.
    private int operation(Request request) {
        Set<String> kinds = callers.getOrDefault(request.name, Set.of());
        List<Operation> fitting =
                request.candidates.stream()
                        .filter(operation -> kinds.contains(operation.f()))
                        .toList();
        if (fitting.size() != 1) {
            fitting =
                    request.candidates.stream()
                            .filter(operation ->
                                    Mentions.identifies(request.message.text(), operation))
                            .toList();
        }
        return fitting.size() == 1 ? fitting.getFirst().index() : -1;
    }
}
