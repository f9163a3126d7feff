package dev.ordeal.results.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The calls on the nodes' disks in virtual time. They explain a verdict and never decide one, so a missing or damaged file has none.
///
/// @param calls in the order of their times
/// @param leftOut the number of earlier calls that the record lacks
public record RecordedDisks(List<DiskCall> calls, long leftOut) {
    public static final RecordedDisks NONE = new RecordedDisks(List.of(), 0);

    static final String FILE = "disk.jsonl";

    /// A call such as `write` or `fsync`.
    ///
    /// @param file its name without the directory; empty for `sync`
    public record DiskCall(long atNanos, String node, String name, String file) {
        public boolean syncs(String otherFile) {
            return name.contains("sync") && (file.isEmpty() || file.equals(otherFile));
        }
    }

    public static RecordedDisks read(RunDirectory directory) {
        List<DiskCall> calls = new ArrayList<>();
        long leftOut = 0;
        for (String node : directory.nodeNames()) {
            for (JsonNode line : lines(directory.node(node).resolve(FILE))) {
                leftOut += line.path("leftOut").asLong();
                if (line.has("call")) {
                    calls.add(
                            new DiskCall(
                                    line.path("at").asLong(),
                                    node,
                                    line.path("call").asText(),
                                    line.path("file").asText()));
                }
            }
        }
        calls.sort(Comparator.comparingLong(DiskCall::atNanos));
        return new RecordedDisks(calls, leftOut);
    }

    private static List<JsonNode> lines(Path file) {
        try (var lines =
                StoredJson.JSON.readerFor(JsonNode.class).<JsonNode>readValues(file.toFile())) {
            return lines.readAll();
        } catch (IOException e) {
            return List.of();
        }
    }

    /// The calls of a node from one time to another, both included.
    public Stream<DiskCall> between(String node, long fromNanos, long toNanos) {
        return calls.stream()
                .filter(call ->
                        call.node.equals(node)
                                && call.atNanos >= fromNanos
                                && call.atNanos <= toNanos);
    }
}
