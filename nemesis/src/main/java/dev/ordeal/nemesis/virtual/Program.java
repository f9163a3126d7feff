package dev.ordeal.nemesis.virtual;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.logs.GrowingFile;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.UndoneChanges;
import dev.ordeal.virtual.world.World;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// What runs on a simulated machine as a node of the tested system, and its log.
abstract class Program {
    private final Path log;

    /// What it printed since the log was last written. Only one thread of a simulation runs at a time.
    private final List<Line> printed = new ArrayList<>();

    /// The size of these lines, as [GrowingFile] counts it.
    private long printedBytes;

    private final World world = VirtualHost.simulation().world;

    private boolean paused;

    private record Line(long nanos, String text) {}

    Program(Path log) {
        this.log = log;
    }

    abstract Node process();

    abstract int exitCode();

    abstract void signal(int signal);

    /// What a loss of power undoes on the disk of its machine.
    abstract UndoneChanges loseUnsynced(boolean losesAll);

    /// Behind a burst that the reader of the log will report as a flood, lines are dropped and the program is stopped.
    void prints(String line) {
        if (printedBytes <= GrowingFile.BURST_BYTES) {
            printed.add(new Line(world.nanos(), line + "\n"));
            printedBytes += line.length() + 1 + GrowingFile.LINE_OVERHEAD;
        } else {
            // Printing takes next to no virtual time, so the reader's turn could be hours away.
            world.pause(process(), true);
        }
    }

    final boolean hasUnwrittenLines() {
        return !printed.isEmpty();
    }

    List<String> unfinishedLines() {
        return List.of();
    }

    boolean isOver() {
        return process().isDead();
    }

    final Life life() {
        return isOver() ? Life.DEAD : paused ? Life.PAUSED : Life.RUNNING;
    }

    void kill() {
        if (!process().isDead()) {
            VirtualHost.simulation().world.crash(process());
        }
        writeLog();
    }

    /// The disk of its machine loses what was not synced. `power.jsonl` records what that was, and the log says it in words.
    ///
    /// @param losesAll false: the disk may keep a random part of it
    final void losePower(boolean losesAll) {
        UndoneChanges undone = loseUnsynced(losesAll);
        writeLog();
        ObjectNode loss =
                JsonNodeFactory.instance.objectNode().put("logOffset", log.toFile().length());
        ArrayNode files = loss.putArray("files");
        for (UndoneChanges.File file : undone.files()) {
            files.addObject()
                    .put("name", file.name())
                    .put("bytes", file.bytes())
                    .put("bytesLeft", file.bytesLeft());
        }
        loss.put("changedNames", undone.changedNames());
        append(log.resolveSibling("power.jsonl"), loss + "\n");

        String words = undone.inWords();
        prints("the power failed and undid " + (words.isEmpty() ? "nothing" : words));
        writeLog();
    }

    void pause(boolean on) {
        paused = on;
        VirtualHost.simulation().world.pause(process(), on);
    }

    String exit() {
        return isOver() ? "exit code " + exitCode() : "still running";
    }

    /// The file beside the log says at which time it had which length.
    final void writeLog() {
        if (printed.isEmpty()) {
            return;
        }
        StringBuilder text = new StringBuilder();
        StringBuilder times = new StringBuilder();
        long length = log.toFile().length();
        for (Line line : printed) {
            length += line.text.getBytes(StandardCharsets.UTF_8).length;
            text.append(line.text);
            times.append(line.nanos).append(' ').append(length).append('\n');
        }
        printed.clear();
        printedBytes = 0;
        append(log, text.toString());
        append(log.resolveSibling(log.getFileName() + ".times"), times.toString());
    }

    static void append(Path file, String text) {
        ClusterException.attempt(
                "write " + file, () -> Files.writeString(file, text, CREATE, APPEND));
    }
}
