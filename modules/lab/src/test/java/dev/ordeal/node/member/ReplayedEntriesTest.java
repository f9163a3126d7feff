package dev.ordeal.node.member;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.node.machine.Command;
import dev.ordeal.node.machine.CommandId;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Snapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node records a replay of its log in one line, from which the checker gets the same records as from a line for each entry.
final class ReplayedEntriesTest {
    private static final NodeId NODE = new NodeId("n1");

    @TempDir Path folder;

    private static Entry entry(long index) {
        return new Entry(index, 1, Entry.Kind.COMMAND, Bytes.EMPTY);
    }

    /// Starts from a snapshot, and applies the entries after it up to the last.
    private static void runIncarnation(
            Streams streams, long snapshotIndex, long lastIndex, LongFunction<String> valueAt)
            throws IOException {
        try (streams) {
            Position snapshot =
                    snapshotIndex == 0 ? Position.START : new Position(snapshotIndex, 1);
            List<Entry> entries =
                    LongStream.rangeClosed(snapshotIndex + 1, lastIndex)
                            .mapToObj(ReplayedEntriesTest::entry)
                            .toList();
            streams.started(
                    new Persisted(
                            1,
                            null,
                            new Snapshot(snapshot, Membership.NONE, Bytes.EMPTY),
                            entries));
            if (snapshotIndex > 0) {
                streams.snapshot(snapshot, snapshotIndex);
            }
            for (Entry entry : entries) {
                Command write = new Command.Write("k", valueAt.apply(entry.index()));
                streams.applied(entry, CommandId.NONE, write, new Result.Done(), entry.index());
            }
        }
    }

    private Streams open(int incarnation) throws IOException {
        return new Streams(folder, NODE, incarnation, () -> incarnation);
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(folder.resolve("applied.jsonl"));
    }

    @Test
    void eachReplayAddsOneLine() throws IOException {
        for (int incarnation = 1; incarnation <= 10; incarnation++) {
            runIncarnation(open(incarnation), 0, 500L * incarnation, index -> "v" + index);
        }

        assertThat(lines()).hasSize(5_000 + 9);
    }

    @Test
    void anEntryThatDiffersInAReplayIsRecordedAndFound() throws IOException {
        runIncarnation(open(1), 0, 100, index -> "v" + index);
        runIncarnation(open(2), 0, 100, index -> index == 40 ? "other" : "v" + index);

        assertThat(lines()).hasSize(100 + 3);
        Divergence divergence =
                Divergence.first(List.of(NodeStreams.read("n1", folder))).orElseThrow();
        assertThat(divergence.index()).isEqualTo(40);
        assertThat(divergence.other().value()).isEqualTo("other");
    }

    @Test
    void aReplayOfAnEntryThatTheFileLacksIsDamage() throws IOException {
        runIncarnation(open(1), 0, 5, index -> "v");
        runIncarnation(open(2), 0, 5, index -> "v");
        List<String> rest = lines().stream().filter(it -> !it.contains("\"index\":3,")).toList();
        Files.write(folder.resolve("applied.jsonl"), rest);

        assertThatThrownBy(() -> NodeStreams.read("n1", folder))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageContaining("index 3");
    }

    /// Streams that are not files cannot be read back, so they get a line for each entry.
    @Test
    void theRecordsAreThoseOfALineForEachEntry() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            Path directory = folder.resolve("seed-" + seed);
            ByteArrayOutputStream full = new ByteArrayOutputStream();
            String padding = "\"é😀\n}".repeat(random.nextInt(100));
            for (int incarnation = 1; incarnation <= 8; incarnation++) {
                long snapshot = random.nextBoolean() ? 0 : random.nextInt(60);
                long last = snapshot + random.nextInt(80);
                long changed = random.nextInt(150);
                long now = incarnation;
                LongFunction<String> valueAt = index -> padding + (index == changed ? now : 0);
                runIncarnation(
                        new Streams(directory, NODE, incarnation, () -> now),
                        snapshot,
                        last,
                        valueAt);
                runIncarnation(
                        new Streams(
                                full,
                                OutputStream.nullOutputStream(),
                                NODE,
                                incarnation,
                                () -> now),
                        snapshot,
                        last,
                        valueAt);
                if (random.nextInt(4) == 0) {
                    String torn = "{\"node\":\"n1\",\"nanos\":1,\"index\":7,\"value\":\"\\\"}";
                    Files.writeString(directory.resolve("applied.jsonl"), torn, APPEND);
                }
            }
            List<Applied> expected =
                    NodeStreams.read(
                                    "n1",
                                    new ByteArrayInputStream(full.toByteArray()),
                                    InputStream.nullInputStream())
                            .applied();

            List<Applied> records = NodeStreams.read("n1", directory).applied();
            assertThat(records).as("seed %s", seed).isEqualTo(expected);
            for (int position : random.ints(50, 0, records.size()).toArray()) {
                assertThat(records.get(position)).isEqualTo(expected.get(position));
            }
        }
    }
}
