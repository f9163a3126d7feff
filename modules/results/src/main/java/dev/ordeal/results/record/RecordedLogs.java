package dev.ordeal.results.record;

import dev.ordeal.results.migration.RecordMigration;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The logs of all nodes of a run, by time. They explain a verdict and never decide one, so a missing or damaged log has no lines.
///
/// @param originNanos the beginning of the run, on the clock of `node.log.times`
public record RecordedLogs(RunDirectory directory, long originNanos) {
    private static final int MOST_CHARACTERS = 400;

    /// Of what was written at one time, only so much of the end is read.
    private static final int MOST_BYTES = 32 << 10;

    private static final long MAX_SCANNED_BYTES = 64 << 20;

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    /// A line of a log.
    ///
    /// @param offset where the part of the log begins that has it
    /// @param number in that part
    /// @param powerLoss null unless this is the line that Ordeal adds to the log for a power failure
    public record Line(
            long atNanos,
            String node,
            long offset,
            int number,
            String text,
            @Nullable PowerLoss powerLoss) {
        public Line at(long nanos) {
            return new Line(nanos, node, offset, number, text, powerLoss);
        }

        /// What a power failure undid, if this is its line and it undid anything.
        public Optional<PowerLoss> undone() {
            return Optional.ofNullable(powerLoss).filter(loss -> !loss.isEmpty());
        }
    }

    /// Lines of all nodes, merged by time.
    ///
    /// @param unread where the logs have other lines
    public record Excerpt(List<Line> lines, List<Unread> unread) {
        public static final Excerpt NONE = new Excerpt(List.of(), List.of());
    }

    /// A time in which a node logged lines that were not read.
    public record Unread(String node, long fromNanos, long toNanos) {}

    /// What a node wrote at one time.
    private record Part(long atNanos, long from, long to) {}

    /// Of each node, about so many lines: those that are nearest to one of these moments.
    public Excerpt nearest(NavigableSet<Long> moments, int maxLines) {
        List<Unread> unread = new ArrayList<>();
        Set<Line> lines =
                new TreeSet<>(
                        Comparator.comparingLong(Line::atNanos)
                                .thenComparing(Line::node)
                                .thenComparingLong(Line::offset)
                                .thenComparingInt(Line::number));
        for (String node : directory.nodeNames()) {
            try (RandomAccessFile log =
                    new RandomAccessFile(directory.node(node).resolve("node.log").toFile(), "r")) {
                List<Part> parts = parts(node);
                List<Part> nearestFirst = new ArrayList<>(parts);
                nearestFirst.sort(
                        Comparator.comparingLong(part -> distance(moments, part.atNanos)));
                Map<Long, PowerLoss> losses =
                        PowerLoss.byLogOffset(directory.node(node).resolve(PowerLoss.FILE));
                int limit = lines.size() + maxLines;
                Set<Part> whollyRead = new HashSet<>();
                for (Part part : nearestFirst) {
                    if (lines.size() >= limit) {
                        break;
                    }
                    read(node, log, part, losses).forEach(line -> lines.add(mask(line)));
                    if (part.to - part.from <= MOST_BYTES) {
                        whollyRead.add(part);
                    }
                }
                unread.addAll(joinUnread(node, parts, whollyRead));
            } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
                // The other nodes still explain something.
            }
        }
        return new Excerpt(List.copyOf(lines), unread);
    }

    /// Passes on the lines of a node's log, up to [#MAX_SCANNED_BYTES]. They may be shown only after [#mask].
    void forEachUnmasked(String node, Consumer<Line> reader) {
        try (RandomAccessFile log =
                new RandomAccessFile(directory.node(node).resolve("node.log").toFile(), "r")) {
            for (Part part : parts(node)) {
                if (part.from < MAX_SCANNED_BYTES) {
                    read(node, log, part, Map.of()).forEach(reader);
                }
            }
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            // The other nodes still explain something.
        }
    }

    static Line mask(Line line) {
        return new Line(
                line.atNanos,
                line.node,
                line.offset,
                line.number,
                clipped(Secrets.KNOWN.masked(line.text)),
                line.powerLoss);
    }

    /// Joins neighbouring parts of a log that were not read.
    private static List<Unread> joinUnread(String node, List<Part> parts, Set<Part> whollyRead) {
        List<Unread> unread = new ArrayList<>();
        boolean followsUnread = false;
        for (Part part : parts) {
            boolean isUnread = !whollyRead.contains(part);
            if (isUnread) {
                long fromNanos = followsUnread ? unread.removeLast().fromNanos : part.atNanos;
                unread.add(new Unread(node, fromNanos, part.atNanos));
            }
            followsUnread = isUnread;
        }
        return unread;
    }

    /// How far a time is from the nearest of these moments.
    public static long distance(NavigableSet<Long> moments, long nanos) {
        Long before = moments.floor(nanos);
        Long after = moments.ceiling(nanos);
        return Math.min(
                before == null ? Long.MAX_VALUE : nanos - before,
                after == null ? Long.MAX_VALUE : after - nanos);
    }

    private List<Part> parts(String node) throws IOException {
        List<Part> parts = new ArrayList<>();
        for (String line : Files.readAllLines(directory.node(node).resolve("node.log.times"))) {
            String[] words = line.split(" ", 2);
            parts.add(
                    new Part(
                            Long.parseLong(words[0]) - originNanos,
                            parts.isEmpty() ? 0 : parts.getLast().to,
                            Long.parseLong(words[1])));
        }
        return parts;
    }

    /// @param losses by their offsets in the log; empty if the node has no `power.jsonl`
    private static List<Line> read(
            String node, RandomAccessFile log, Part part, Map<Long, PowerLoss> losses)
            throws IOException {
        byte[] bytes = new byte[Math.clamp(part.to - part.from, 0, MOST_BYTES)];
        log.seek(part.to - bytes.length);
        log.readFully(bytes);
        List<String> texts =
                COLOUR.matcher(new String(bytes, StandardCharsets.UTF_8))
                        .replaceAll("")
                        .lines()
                        .filter(text -> !text.isBlank())
                        .toList();
        List<Line> lines = new ArrayList<>();
        for (int number = 0; number < texts.size(); number++) {
            String text = texts.get(number);
            lines.add(
                    new Line(
                            part.atNanos,
                            node,
                            part.from,
                            number,
                            text,
                            losses.isEmpty() ? findPowerLoss(text) : losses.get(part.from)));
        }
        return lines;
    }

    private static @Nullable PowerLoss findPowerLoss(String text) {
        return RecordMigration.findPowerLoss(text)
                .map(loss -> StoredJson.JSON.convertValue(loss, PowerLoss.class))
                .orElse(null);
    }

    private static String clipped(String text) {
        return text.codePointCount(0, text.length()) <= MOST_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MOST_CHARACTERS)) + "…";
    }
}
