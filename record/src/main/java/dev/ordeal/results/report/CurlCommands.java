package dev.ordeal.results.report;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.Secrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The HTTP requests of some operations as a shell script, after those that created what they refer to.
record CurlCommands(ReportedRun run) {
    private static final int MAX_PREPARING = 4;
    private static final int MAX_REQUESTS = 8;
    private static final int MAX_RESPONSE = 100;

    /// The method, the path, the recorded headers in brackets, and the body.
    private static final Pattern REQUEST =
            Pattern.compile("(?s)([A-Z-]++) (\\S++)((?: \\[[\\w-]++: [^]]*+])*+) ?(.*)");

    private static final Pattern HEADER = Pattern.compile("\\[([^]]*+)]");

    /// The lines, with their secrets masked. Masking them again could remove a quote, and so turn recorded text into a command.
    /// Empty if none of the operations sent an HTTP request that was recorded.
    List<String> of(List<Operation> operations) {
        if (operations.stream().allMatch(operation -> requestsOf(operation).isEmpty())) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        List<Operation> all =
                Stream.concat(preparing(operations), operations.stream())
                        .distinct()
                        .sorted(Comparator.comparingInt(Operation::index))
                        .toList();
        Operation previous = null;
        for (Operation operation : all) {
            boolean overlaps = previous != null && operation.invokedNanos() < run.endOf(previous);
            lines.add("");
            lines.add(
                    comment(
                            "#%s %s%s"
                                    .formatted(
                                            operation.index(),
                                            operation.f(),
                                            previous != null && overlaps
                                                    ? ", while #"
                                                            + previous.index()
                                                            + " is still running"
                                                    : "")));
            for (ServiceCall request : requestsOf(operation)) {
                lines.add(command(request.request()));
                lines.add(
                        comment(
                                "  ⇒ "
                                        + request.decoded()
                                                .orElseThrow()
                                                .briefResponse(MAX_RESPONSE)));
            }
            previous = operation;
        }
        ServiceCall first =
                all.stream()
                        .flatMap(operation -> requestsOf(operation).stream())
                        .findFirst()
                        .orElseThrow();
        lines.addFirst(
                "BASE="
                        + quoted(
                                "http://"
                                        + first.to()
                                        + ":"
                                        + first.decoded().orElseThrow().toPort()));
        return lines;
    }

    private List<ServiceCall> requestsOf(Operation operation) {
        List<ServiceCall> requests =
                run.calls().stream()
                        .filter(call -> call.operation() == operation.index())
                        .filter(call -> call.is(RecordedExchange::isHttp) && run.isFromClient(call))
                        .toList();
        return requests.subList(Math.max(0, requests.size() - MAX_REQUESTS), requests.size());
    }

    /// The earlier operations on their keys that returned a value which their requests use.
    private Stream<Operation> preparing(List<Operation> operations) {
        int first = operations.stream().mapToInt(Operation::index).min().orElseThrow();
        List<String> requests =
                operations.stream()
                        .flatMap(operation -> requestsOf(operation).stream())
                        .map(ServiceCall::request)
                        .toList();
        return run.history().operations().stream()
                .limit(first)
                .filter(earlier ->
                        operations.stream()
                                .anyMatch(operation ->
                                        Objects.equals(operation.key(), earlier.key())))
                .filter(earlier ->
                        earlier.result() instanceof Result.Value(Map<?, ?> kept)
                                && kept.values().stream()
                                        .anyMatch(value ->
                                                requests.stream()
                                                        .anyMatch(request ->
                                                                Mentions.hasWord(request, value))))
                .limit(MAX_PREPARING);
    }

    static String command(String request) {
        Matcher parts = REQUEST.matcher(Secrets.KNOWN.masked(request));
        if (!parts.matches()) {
            return comment(request);
        }
        StringBuilder command =
                new StringBuilder(
                        "curl -g -X " + parts.group(1) + " \"$BASE\"" + quoted(parts.group(2)));
        HEADER.matcher(parts.group(3))
                .results()
                .forEach(header -> command.append(" -H ").append(quoted(header.group(1))));
        String body = parts.group(4);
        if (body.startsWith("{") || body.startsWith("[")) {
            command.append(" -H 'Content-Type: application/json'");
        }
        return body.isEmpty() ? command.toString() : command + " --data-raw " + quoted(body);
    }

    private static String comment(String text) {
        return "# " + Secrets.KNOWN.masked(text);
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
