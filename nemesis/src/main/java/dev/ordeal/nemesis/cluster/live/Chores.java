package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Explorable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// The chores that nodes are asked for. Called on the scheduler's thread.
final class Chores {
    private static final Duration LONGEST = Duration.ofSeconds(5);
    private static final int MAX_OUTPUT = 400;

    private final Explorable system;
    private final NodeHost host;
    private final Workers workers;
    private final Map<Injection.Maintained, CompletableFuture<ProbeResult>> outcomes =
            new HashMap<>();

    Chores(Explorable system, NodeHost host, Workers workers) {
        this.system = system;
        this.host = host;
        this.workers = workers;
    }

    void begin(Injection.Maintained asked) {
        outcomes.put(
                asked,
                workers.ask(() -> {
                    try {
                        String output =
                                system.doChoreWithOutput(
                                        asked.chore(), host.outside(asked.node()), LONGEST);
                        return new ProbeResult(
                                true, output.isBlank() ? "done" : "done: " + oneLine(output));
                    } catch (IOException e) {
                        return new ProbeResult(false, oneLine(ClientConnection.said(e)));
                    }
                }));
    }

    /// Long output keeps its beginning and its end.
    static String oneLine(String output) {
        String line = output.strip().replaceAll("\\s+", " ");
        if (line.codePointCount(0, line.length()) <= MAX_OUTPUT) {
            return line;
        }
        // A part of a secret could not be masked, so the words at the cuts are left out.
        int headEnd = line.offsetByCodePoints(0, MAX_OUTPUT / 2);
        while (headEnd > 0 && isWithinWord(line, headEnd)) {
            headEnd--;
        }
        int tailStart = line.offsetByCodePoints(line.length(), -MAX_OUTPUT / 2);
        while (tailStart < line.length() && isWithinWord(line, tailStart)) {
            tailStart++;
        }
        return line.substring(0, headEnd).strip() + " … " + line.substring(tailStart).strip();
    }

    /// Whether the characters on both sides of an index may belong to one token.
    private static boolean isWithinWord(String line, int index) {
        return line.substring(index - 1, index + 1).matches("[\\w+/=.~-]{2}");
    }

    /// A chore is effective if it succeeds, and leaves nothing to lift.
    CompletableFuture<ProbeResult> probe(Injection.Maintained asked, boolean expectEffect) {
        var over =
                CompletableFuture.completedFuture(
                        new ProbeResult(!expectEffect, "no chore is under way"));
        return expectEffect ? outcomes.getOrDefault(asked, over) : over;
    }
}
