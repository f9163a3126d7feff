package dev.ordeal.checker.commit;

import dev.ordeal.checker.linear.Descriptions;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A record that a node applied an entry of the log to its state machine.
///
/// @param incarnation the number of the node's start, from 1
/// @param nanos the machine's monotonic clock
/// @param entry equal on all correct nodes, so that nodes in memory share one object
/// @param line the line of the node's log that states it; null if the node keeps records of its own
public record Applied(
        String node, int incarnation, long nanos, Entry entry, @Nullable String line) {
    /// The kind of an entry that is only known from a line of a node's log. Its `op` is the text that stands for it, and its term is 0
    /// if the line has none.
    public static final String LOGGED = "logged";

    /// The result of a logged entry, if the description promises that duplicates of a write are not logged.
    public static final String NO_DUPLICATE = "no duplicate";

    public Applied(String node, int incarnation, long nanos, Entry entry) {
        this(node, incarnation, nanos, entry, null);
    }

    /// An entry of the log, and the result of applying it.
    ///
    /// @param kind `noop`, `command`, …
    /// @param command the client's name for the command, or null
    /// @param applied false if it changed nothing: a duplicate in its session, or a compare-and-set that did not match
    /// @param result why it was not applied: `duplicate`, `mismatch`
    /// @param digest of the state after it
    public record Entry(
            long index,
            long term,
            String kind,
            @Nullable String command,
            @Nullable String op,
            @Nullable String key,
            @Nullable Object value,
            boolean applied,
            @Nullable String result,
            @Nullable String digest) {
        /// The entry without what came of it.
        Entry content() {
            return new Entry(index, term, kind, command, op, key, value, true, null, null);
        }

        /// Whether it led to the same state, as far as both nodes recorded theirs.
        boolean sameState(Entry other) {
            return digest == null || other.digest == null || digest.equals(other.digest);
        }

        /// The end of a sentence about it.
        String effect() {
            return applied ? "" : ", without effect: " + result;
        }

        /// What it was, and what it did: `c1-1 (write x=5)`.
        String words() {
            return request() + effect();
        }

        /// The same without its effect.
        public String request() {
            if (kind.equals(LOGGED)) {
                String text =
                        op != null
                                ? op
                                : Stream.of(key, value)
                                        .filter(Objects::nonNull)
                                        .map(String::valueOf)
                                        .filter(part -> !part.isEmpty())
                                        .collect(Collectors.joining("="));
                return text.isEmpty() ? "an entry" : '"' + text + '"';
            }
            String what = command == null ? kind : command;
            String written = value == null ? "" : "=" + Descriptions.value(value);
            String changed = key == null ? "" : " " + Descriptions.value(key) + written;
            return what + (op == null ? "" : " (" + op + changed + ")");
        }
    }

    public long index() {
        return entry.index;
    }

    public long term() {
        return entry.term;
    }

    public boolean hasTerm() {
        return entry.term != 0 || !entry.kind.equals(LOGGED);
    }

    public String kind() {
        return entry.kind;
    }

    /// Whether it was applied before this time in this life of the node.
    boolean isBefore(int life, long atNanos) {
        return incarnation < life || (incarnation == life && nanos < atNanos);
    }

    /// Whether the node went on from a snapshot that ends with this entry.
    public boolean isSnapshot() {
        return entry.kind.equals("snapshot");
    }

    public @Nullable String command() {
        return entry.command;
    }

    public @Nullable String op() {
        return entry.op;
    }

    public @Nullable String key() {
        return entry.key;
    }

    public @Nullable Object value() {
        return entry.value;
    }

    public boolean applied() {
        return entry.applied;
    }

    public @Nullable String result() {
        return entry.result;
    }

    public @Nullable String digest() {
        return entry.digest;
    }
}
