package dev.ordeal.lab.scoreboard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The history and the nodes' files of a simulated run, read without any code of the checker or the reports.
final class RawRun {
    static final ObjectMapper JSON = new ObjectMapper();

    /// The field of a request that this class adds, if another node has answered it.
    private static final String ANSWERED_BY = "answeredBy";

    final List<Call> calls = new ArrayList<>();
    final List<JsonNode> nemesis = new ArrayList<>();
    final List<JsonNode> applied = new ArrayList<>();
    final List<JsonNode> events = new ArrayList<>();
    final Map<String, String> logs = new TreeMap<>();
    private long endNanos;

    /// @param response the request itself if the history has none
    record Call(JsonNode request, JsonNode response) {
        long invoked() {
            return request.path("time").asLong();
        }

        long returned() {
            return response.path("time").asLong();
        }

        boolean is(String f) {
            return has(request, "f", f);
        }

        boolean isOk() {
            return has(response, "type", "ok");
        }

        boolean hasFailed() {
            return has(response, "type", "fail");
        }

        /// @param who `n1` or `process 4`
        boolean isBy(String who) {
            return has(request, "node", who)
                    || isAnsweredBy(who)
                    || has(request, "process", who.replace("process ", ""));
        }

        boolean isAnsweredBy(String node) {
            return has(request, request.has(ANSWERED_BY) ? ANSWERED_BY : "node", node);
        }

        JsonNode written() {
            return is("cas") ? request.path("value").path(1) : request.path("value");
        }

        JsonNode found() {
            return is("cas") ? request.path("value").path(0) : response.path("value");
        }

        String command() {
            return request.path("command").asText("none");
        }
    }

    record Fault(
            String kind, JsonNode strike, long from, long inForce, long to, boolean hasEffect) {
        List<String> nodes() {
            return strike.path("nodes").valueStream().map(JsonNode::asText).toList();
        }

        /// As `n1→n2`.
        Set<String> links(String field) {
            return strike.path(field)
                    .valueStream()
                    .map(link -> link.path(0).asText() + "→" + link.path(1).asText())
                    .collect(Collectors.toSet());
        }

        boolean isAtNodes() {
            return !nodes().isEmpty()
                    && links("cut").isEmpty()
                    && links("links").isEmpty()
                    && !kind.equals("membership");
        }

        /// Whether it was aimed at this node, or took more links from it than from some other node.
        boolean singlesOut(String node, Set<String> allNodes) {
            return nodes().contains(node)
                    || allNodes.stream().anyMatch(other -> countLinks(other) < countLinks(node));
        }

        private long countLinks(String node) {
            return Stream.concat(links("cut").stream(), links("links").stream())
                    .filter(link -> List.of(link.split("→", -1)).contains(node))
                    .count();
        }

        boolean isInForce(long nanos) {
            return from <= nanos && nanos < to;
        }
    }

    RawRun(Path run) throws IOException {
        Map<String, Integer> open = new HashMap<>();
        for (JsonNode line : lines(run.resolve("history.jsonl"))) {
            endNanos = line.path("time").asLong();
            String process = line.path("process").asText();
            if (process.equals("nemesis")) {
                nemesis.add(line);
                if (has(line, "f", "answered-elsewhere")) {
                    open.values().stream()
                            .map(calls::get)
                            .filter(call -> has(line.path("value"), "command", call.command()))
                            .forEach(call ->
                                    ((ObjectNode) call.request)
                                            .set(ANSWERED_BY, line.at("/value/node")));
                }
            } else if (has(line, "type", "invoke")) {
                open.put(process, calls.size());
                calls.add(new Call(line, line));
            } else {
                int number = Objects.requireNonNull(open.remove(process));
                calls.set(number, new Call(calls.get(number).request, line));
            }
        }
        try (Stream<Path> nodes = Files.list(run.resolve("nodes"))) {
            for (Path node : nodes.filter(Files::isDirectory).sorted().toList()) {
                addApplied(lines(node.resolve("applied.jsonl")));
                events.addAll(lines(node.resolve("events.jsonl")));
                logs.put(node.getFileName().toString(), Files.readString(node.resolve("node.log")));
            }
        }
    }

    /// Adds the lines of one node, with a line for each entry of a replay.
    private void addApplied(List<JsonNode> lines) {
        Map<Long, ObjectNode> latest = new HashMap<>();
        for (JsonNode line : lines) {
            long last = line.path("index").asLong();
            for (long index = line.path("replayedFrom").asLong(last); index < last; index++) {
                ObjectNode again = Objects.requireNonNull(latest.get(index)).deepCopy();
                again.set("incarnation", line.get("incarnation"));
                again.set("nanos", line.get("nanos"));
                applied.add(again);
            }
            applied.add(line);
            if (!has(line, "kind", "snapshot")) {
                latest.put(last, (ObjectNode) line);
            }
        }
    }

    private static List<JsonNode> lines(Path file) throws IOException {
        return JSON.readerFor(JsonNode.class)
                .<JsonNode>readValues(Files.readString(file))
                .readAll();
    }

    /// A strike begins before its first injection is in force.
    private long beginning(JsonNode injection) {
        return nemesis.stream()
                .filter(line ->
                        has(line, "f", "strike-start")
                                && line.at("/value/id").equals(injection.at("/value/strike")))
                .findFirst()
                .orElse(injection)
                .path("time")
                .asLong();
    }

    /// The fields of an event such as `strike-start`.
    JsonNode annotation(String event, Fault fault) {
        return nemesis.stream()
                .filter(line ->
                        has(line, "f", event)
                                && line.at("/value/id").equals(fault.strike.path("strike")))
                .findFirst()
                .orElseThrow()
                .path("value");
    }

    /// Only a fault that hit the leader is named after it.
    String nameOf(Fault fault) {
        String planned = fault.strike.path("fault").asText();
        return has(annotation("strike-start", fault), "hitsLeader", true)
                ? planned
                : planned.replace(" leader-", " ").replace(" leader", " one");
    }

    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        for (JsonNode line : nemesis) {
            JsonNode strike = line.path("value");
            if (has(strike, "phase", "strike")) {
                List<JsonNode> own =
                        nemesis.stream()
                                .filter(other ->
                                        has(other.path("value"), "strike", strike.path("strike")))
                                .toList();
                long to =
                        own.stream()
                                .filter(other -> has(other.path("value"), "phase", "heal"))
                                .mapToLong(other -> other.path("time").asLong())
                                .max()
                                .orElse(endNanos);
                List<JsonNode> probes =
                        own.stream()
                                .map(other -> other.path("value"))
                                .filter(value -> has(value, "phase", "probe"))
                                .toList();
                boolean hasEffect =
                        probes.isEmpty()
                                || probes.stream().anyMatch(probe -> has(probe, "effective", true));
                faults.add(
                        new Fault(
                                line.path("f").asText(),
                                strike,
                                line.equals(own.getFirst())
                                        ? beginning(line)
                                        : line.path("time").asLong(),
                                line.path("time").asLong(),
                                to,
                                hasEffect));
            }
        }
        return faults;
    }

    /// @param fields names and values in turn
    List<JsonNode> applied(Object... fields) {
        return applied.stream().filter(line -> has(line, fields)).toList();
    }

    List<JsonNode> events(Object... fields) {
        return events.stream().filter(line -> has(line, fields)).toList();
    }

    boolean hasApplied(Object... fields) {
        return !applied(fields).isEmpty();
    }

    boolean hasEvent(Object... fields) {
        return !events(fields).isEmpty();
    }

    boolean led(String node, String term) {
        return hasEvent("node", node, "role", "leader", "term", term);
    }

    /// The lowest index with two terms, commands or states; 0 if there is none.
    long firstDifference() {
        Map<String, String> seen = new HashMap<>();
        TreeSet<Long> indexes = new TreeSet<>();
        for (JsonNode entry : applied) {
            for (String field : List.of("term", "command", "value", "digest")) {
                String value = entry.path(field).toString();
                if (entry.has(field)
                        && !seen.computeIfAbsent(field + entry.path("index"), first -> value)
                                .equals(value)) {
                    indexes.add(entry.path("index").asLong());
                }
            }
        }
        return indexes.isEmpty() ? 0 : indexes.first();
    }

    static boolean has(JsonNode line, Object... fields) {
        for (int i = 0; i < fields.length; i += 2) {
            if (!line.path(fields[i].toString()).asText().equals(fields[i + 1].toString())) {
                return false;
            }
        }
        return true;
    }

    /// Whether a time such as `42.4 ms` is this one, rounded.
    static boolean isTime(String shown, long nanos) {
        String[] parts = shown.split(" ", 2);
        double unit = Math.pow(1000, List.of("ns", "µs", "ms", "s").indexOf(parts[1]));
        BigDecimal number = new BigDecimal(parts[0]);
        return Math.abs(number.doubleValue() - nanos / unit) <= 0.501 * number.ulp().doubleValue();
    }

    static String text(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream()
                    .map(RawRun::text)
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        return value.isNull() || value.isMissingNode() ? "absent" : value.asText();
    }

    static boolean shows(String shown, JsonNode value) {
        return shows(shown, text(value));
    }

    /// Reports quote values, escape their control characters, and leave out parts of long ones.
    static boolean shows(String shown, String recorded) {
        String pattern =
                Stream.of(
                                visible(
                                                shown.replaceAll("\\d+ more, ", "…")
                                                        .replaceAll("\\\\(u\\w{0,3})?…", "…"))
                                        .split("…", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*"));
        return visible(recorded).matches(pattern);
    }

    private static String visible(String text) {
        return text.replaceAll("\\\\u\\p{XDigit}{4}|\\\\n|[\"\\p{C}\\p{Z}]", "");
    }

    /// An entry as `c1-2 (write k=5)`.
    static String command(JsonNode entry) {
        String value = entry.hasNonNull("value") ? "=" + text(entry.path("value")) : "";
        return entry.has("op")
                ? "%s (%s %s%s)"
                        .formatted(
                                entry.path("command").asText(),
                                entry.path("op").asText(),
                                entry.path("key").asText(),
                                value)
                : entry.path("kind").asText();
    }
}
