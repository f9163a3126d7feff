package dev.ordeal.nemesis.sim;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// The messages that arrived, as the logs of the nodes. Simulated nodes write no logs of their own.
final class MessageLog {
    /// Nodes that keep each other busy send millions. So many are kept before the first broken rule, and as many after it, because clients
    /// see its consequences later.
    private static final int MOST = 20_000;

    private final CompletableFuture<Long> breachNanos;
    private final Deque<Arrived> beforeBreach = new ArrayDeque<>();
    private final List<Arrived> afterBreach = new ArrayList<>();
    private boolean lacksEarlier;
    private boolean lacksLater;

    private record Arrived(long nanos, Link link, Object message) {}

    private record Line(long nanos, String text) {}

    /// @param breachNanos completes when the first rule is broken
    MessageLog(CompletableFuture<Long> breachNanos) {
        this.breachNanos = breachNanos;
    }

    void arrived(long nanos, Link link, Object message) {
        if (!breachNanos.isDone()) {
            if (beforeBreach.size() == MOST) {
                beforeBreach.remove();
                lacksEarlier = true;
            }
            beforeBreach.add(new Arrived(nanos, link, message));
        } else if (afterBreach.size() < MOST) {
            afterBreach.add(new Arrived(nanos, link, message));
        } else {
            lacksLater = true;
        }
    }

    /// Writes the log of a node, and when it had which length, as for a real node.
    ///
    /// @param explanations the lines about the first broken rule
    void write(
            NodeId node,
            Path folder,
            Function<Object, String> description,
            List<String> explanations) {
        List<Line> lines = lines(node, beforeBreach, description);
        long explainedNanos = breachNanos.getNow(lines.isEmpty() ? 0 : lines.getLast().nanos);
        explanations.forEach(text -> lines.add(new Line(explainedNanos, text)));
        lines.addAll(lines(node, afterBreach, description));
        if (lacksEarlier) {
            lines.addFirst(
                    new Line(
                            beforeBreach.getFirst().nanos,
                            "ordeal: earlier messages were not kept"));
        }
        if (lacksLater) {
            lines.add(
                    new Line(afterBreach.getLast().nanos, "ordeal: later messages were not kept"));
        }

        StringBuilder log = new StringBuilder();
        StringBuilder times = new StringBuilder();
        long length = 0;
        for (Line line : lines) {
            log.append(line.text).append('\n');
            length += line.text.getBytes(StandardCharsets.UTF_8).length + 1;
            times.append(line.nanos).append(' ').append(length).append('\n');
        }
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("node.log"), log);
            Files.writeString(folder.resolve("node.log.times"), times);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Line> lines(
            NodeId node, Collection<Arrived> messages, Function<Object, String> description) {
        List<Line> lines = new ArrayList<>();
        for (Arrived arrived : messages) {
            Link link = arrived.link;
            boolean received = link.to().equals(node);
            if (received || link.from().equals(node)) {
                String way = received ? "from " + link.from() : "to " + link.to();
                String what = description.apply(arrived.message);
                lines.add(
                        new Line(
                                arrived.nanos,
                                String.format(
                                        Locale.ROOT,
                                        "%.3f s %s: %s",
                                        arrived.nanos / 1e9,
                                        way,
                                        what)));
            }
        }
        return lines;
    }
}
