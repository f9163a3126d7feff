package dev.ordeal.checker.data;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// When a system may take a lock from a holder that has not released it.
public sealed interface LockExpiry {
    /// Only a release frees a lock.
    LockExpiry NEVER = new Never();

    /// A lock ends with the session of its holder, which any fault may end.
    LockExpiry SESSION = new Session();

    /// Nothing is known, so a second grant of a held lock is undecided.
    LockExpiry UNSTATED = new Unstated();

    /// A lock may end this long after it was requested, or earlier during a clock fault.
    static LockExpiry lease(Duration length) {
        return new Lease(length);
    }

    /// Reads `never`, `session`, or the length of a lease such as `500ms`, `2s` or `1m`; empty for any other text.
    static Optional<LockExpiry> parse(String text) {
        Matcher lease = Pattern.compile("([1-9]\\d{0,8}) ?(ms|s|m|h)").matcher(text);
        if (lease.matches()) {
            return Optional.of(
                    lease(
                            lease.group(2).equals("ms")
                                    ? Duration.ofMillis(Long.parseLong(lease.group(1)))
                                    : Duration.parse("PT" + lease.group(1) + lease.group(2))));
        }
        return switch (text) {
            case "never" -> Optional.of(NEVER);
            case "session" -> Optional.of(SESSION);
            default -> Optional.empty();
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
