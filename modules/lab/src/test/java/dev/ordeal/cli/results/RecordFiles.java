package dev.ordeal.cli.results;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads the files of a run as a sceptical user would: line by line, and without the code that makes the pages.
final class RecordFiles {
    static final ObjectMapper JSON = new ObjectMapper();

    /// An operation with its two lines.
    ///
    /// @param completion missing if the history has none
    record Call(int index, int line, JsonNode invocation, JsonNode completion) {
        long invokedNanos() {
            return invocation.path("time").asLong();
        }

        long completedNanos() {
            return completion.path("time").asLong(Long.MAX_VALUE);
        }

        String outcome() {
            return switch (completion.path("type").asText()) {
                case "ok" -> "ok";
                case "fail" -> "failed";
                default -> "unknown";
            };
        }
    }

    final List<Call> calls = new ArrayList<>();
    final List<JsonNode> nemesis = new ArrayList<>();

    /// The lines of each node's `events.jsonl`.
    final Map<String, List<JsonNode>> events = new TreeMap<>();

    final long endNanos;
    private final long originNanos;
    private final Path run;

    RecordFiles(Path run) throws IOException {
        this.run = run;
        originNanos = JSON.readTree(run.resolve("spec.json").toFile()).path("originNanos").asLong();
        List<JsonNode> history = readLines(run.resolve("history.jsonl"));
        endNanos = history.getLast().path("time").asLong();
        Map<String, Call> open = new HashMap<>();
        for (int line = 1; line <= history.size(); line++) {
            JsonNode event = history.get(line - 1);
            String process = event.path("process").asText();
            if (process.equals("nemesis")) {
                nemesis.add(event);
            } else if (event.path("type").asText().equals("invoke")) {
                calls.add(new Call(calls.size(), line, event, MissingNode.getInstance()));
                open.put(process, calls.getLast());
            } else {
                Call call = requireNonNull(open.remove(process));
                calls.set(call.index, new Call(call.index, call.line, call.invocation, event));
            }
        }
        try (Stream<Path> nodes = Files.list(run.resolve("nodes"))) {
            for (Path node :
                    nodes.filter(each -> Files.exists(each.resolve("events.jsonl"))).toList()) {
                events.put(node.getFileName().toString(), readLines(node.resolve("events.jsonl")));
            }
        }
    }

    static List<JsonNode> readLines(Path file) throws IOException {
        List<JsonNode> lines = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            // A killed node may leave a torn line.
            if (line.endsWith("}")) {
                lines.add(JSON.readTree(line));
            }
        }
        return lines;
    }

    /// Returns the nemesis events of one phase of all strikes, such as `heal`.
    Stream<JsonNode> inPhase(String phase) {
        return nemesis.stream()
                .filter(event ->
                        event.at("/value/phase").asText().equals(phase)
                                && event.at("/value/strike").isInt());
    }

    Stream<JsonNode> named(String f) {
        return nemesis.stream().filter(event -> event.path("f").asText().equals(f));
    }

    /// Returns the state of a node at a time, in the words of the page; empty before its first event.
    Optional<String> findState(String node, long nanos) {
        String role = "";
        long term = 0;
        long startedNanos = 0;
        for (JsonNode event : requireNonNull(events.get(node))) {
            if (timeOf(event) > nanos) {
                break;
            }
            switch (event.path("event").asText()) {
                case "started" -> {
                    role = "follower";
                    startedNanos = timeOf(event);
                }
                case "role" -> {
                    role = event.path("role").asText();
                    term = event.path("term").asLong();
                }
                case "stopped" -> role = "not running";
                default -> {}
            }
        }
        String own = role.equals("leader") && hasLeaderAfter(term, nanos) ? "deposed leader" : role;
        return findStruckState(node, startedNanos, nanos)
                .or(() -> Optional.of(own).filter(state -> !state.isEmpty()));
    }

    private Optional<String> findStruckState(String node, long startedNanos, long nanos) {
        for (JsonNode kill : listStrikes("kill", node)) {
            long inForceNanos = kill.path("time").asLong();
            if (inForceNanos > startedNanos && inForceNanos <= nanos) {
                return Optional.of("not running");
            }
            if (findStart(kill) <= nanos
                    && nanos < inForceNanos
                    && !hasRecordBetween(node, nanos, inForceNanos)) {
                return Optional.of("being stopped");
            }
        }
        return listStrikes("pause", node).stream()
                .filter(pause -> pause.path("time").asLong() <= nanos && nanos < findLift(pause))
                .map(pause -> "paused")
                .findFirst();
    }

    private List<JsonNode> listStrikes(String kind, String node) {
        return inPhase("strike")
                .filter(strike -> strike.path("f").asText().equals(kind))
                .filter(strike -> strike.at("/value/nodes").toString().contains('"' + node + '"'))
                .toList();
    }

    private long findStart(JsonNode strike) {
        return named("strike-start")
                .filter(start -> start.at("/value/id").equals(strike.at("/value/strike")))
                .findFirst()
                .orElse(strike)
                .path("time")
                .asLong();
    }

    /// Returns [Long#MAX_VALUE] if the strike was never lifted.
    long findLift(JsonNode strike) {
        return inPhase("heal")
                .filter(heal -> heal.at("/value/strike").equals(strike.at("/value/strike")))
                .mapToLong(heal -> heal.path("time").asLong())
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private boolean hasLeaderAfter(long term, long nanos) {
        return events.values().stream()
                .flatMap(List::stream)
                .anyMatch(event ->
                        event.path("role").asText().equals("leader")
                                && event.path("term").asLong() > term
                                && timeOf(event) <= nanos);
    }

    private boolean hasRecordBetween(String node, long fromNanos, long toNanos) {
        try {
            return Stream.concat(
                            requireNonNull(events.get(node)).stream(),
                            readLines(run.resolve("nodes/" + node + "/applied.jsonl")).stream())
                    .anyMatch(line -> timeOf(line) >= fromNanos && timeOf(line) <= toNanos);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the time of a line of a node, on the clock of the history.
    long timeOf(JsonNode line) {
        return line.path("nanos").asLong() - originNanos;
    }
}
