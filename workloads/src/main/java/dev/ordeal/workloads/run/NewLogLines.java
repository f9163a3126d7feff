package dev.ordeal.workloads.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What the nodes have logged since this object was made.
final class NewLogLines {
    /// So many of the first lines of each node are kept. A stack trace has its cause at the start in some languages, and at the end in others.
    private static final int FIRST_LINES = 8;

    private static final int LAST_LINES = 12;
    private static final int MAX_BYTES = 1 << 18;

    private final Cluster cluster;
    private final Map<NodeId, Long> sizes = new LinkedHashMap<>();

    NewLogLines(Cluster cluster) {
        this.cluster = cluster;
        cluster.nodes().forEach(node -> sizes.put(node, log(node).toFile().length()));
    }

    private Path log(NodeId node) {
        return cluster.nodeDirectory(node).resolve("node.log");
    }

    /// Each line begins with the name of its node.
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        sizes.forEach((node, size) ->
                shortened(read(node, size)).forEach(line -> lines.add(node.name() + " | " + line)));
        return lines;
    }

    private List<String> read(NodeId node, long from) {
        if (log(node).toFile().length() <= from) {
            return List.of();
        }
        try (RandomAccessFile file = new RandomAccessFile(log(node).toFile(), "r")) {
            byte[] added = new byte[(int) Math.min(MAX_BYTES, file.length() - from)];
            file.seek(file.length() - added.length);
            file.readFully(added);
            return new String(added, UTF_8).lines().filter(line -> !line.isBlank()).toList();
        } catch (IOException e) {
            return List.of("(its log cannot be read: " + e.getMessage() + ")");
        }
    }

    private static List<String> shortened(List<String> lines) {
        int omitted = lines.size() - FIRST_LINES - LAST_LINES;
        if (omitted <= 1) {
            return lines;
        }
        List<String> shown = new ArrayList<>(lines.subList(0, FIRST_LINES));
        shown.add("… " + omitted + " more lines");
        shown.addAll(lines.subList(FIRST_LINES + omitted, lines.size()));
        return shown;
    }
}
