package dev.ordeal.checker.data;

import dev.ordeal.checker.history.DurationText;
import java.time.Duration;
import java.util.Optional;

/// When a system may take a lock from a holder that has not released it.
public sealed interface LockExpiry {
    /// Only a release frees a lock.
    LockExpiry NEVER = new Never();

    /// A lock ends with the session of its holder, which a fault or a lost connection may end.
    LockExpiry SESSION = new Session();

    /// Nothing is known, so a second grant of a held lock is undecided.
    LockExpiry UNSTATED = new Unstated();

    /// A lock may end this long after it was requested, or earlier during a clock fault.
    static LockExpiry lease(Duration length) {
        return new Lease(length);
    }

    /// Reads `never`, `session`, or the length of a lease such as `500ms`, `2.5s` or `1m`; empty for any other text.
    static Optional<LockExpiry> parse(String text) {
        return switch (text) {
            case "never" -> Optional.of(NEVER);
            case "session" -> Optional.of(SESSION);
            default ->
                    DurationText.parse(text)
                            .filter(length -> length.toMillis() > 0)
                            .map(LockExpiry::lease);
        };
    }

    /// The text that [#parse] reads, or `unstated`.
    String text();

    record Never() implements LockExpiry {
        @Override
        public String text() {
            return "never";
        }
    }

    record Session() implements LockExpiry {
        @Override
        public String text() {
            return "session";
        }
    }

    record Unstated() implements LockExpiry {
        @Override
        public String text() {
            return "unstated";
        }
    }

    record Lease(Duration length) implements LockExpiry {
        private static final Duration LONGEST = Duration.ofDays(10);

        /// @throws IllegalArgumentException if it is shorter than a millisecond
        public Lease {
            if (length.compareTo(Duration.ofMillis(1)) < 0) {
                throw new IllegalArgumentException("a lease lasts at least 1ms, not " + length);
            }
            // No test outlasts it, and its nanoseconds cannot overflow.
            length = length.compareTo(LONGEST) > 0 ? LONGEST : length;
        }

        @Override
        public String text() {
            return length.toMillisPart() == 0 ? length.toSeconds() + "s" : length.toMillis() + "ms";
        }
    }
}
