package dev.ordeal.applicationchecks.serial;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The ways in which a request can race with itself. Each can show a bug that the others cannot.
public enum Variant {
    /// The pair has two different requests, or is no race.
    NONE,
    /// The very same request twice, as after a double click.
    IDENTICAL,
    /// Each request has values of its own.
    DISTINCT,
    TWO_USERS,
    /// The last request that is allowed, and the first one that must be refused.
    AT_THE_LIMIT;

    /// An operation of a plan or of a history.
    public record Sent(String f, @Nullable Object argument) {
        private int user() {
            return SerialCheck.mark(argument, SerialCheck.AS_USER);
        }

        private boolean isSameRequest(Sent other) {
            return f.equals(other.f)
                    && SerialCheck.stepOf(argument) == SerialCheck.stepOf(other.argument);
        }
    }

    /// The variant of a race of the last two of these requests. The earlier ones prepare it.
    public static Variant ofRace(List<Sent> requests) {
        Sent one = requests.get(requests.size() - 2);
        Sent other = requests.getLast();
        if (!one.isSameRequest(other)) {
            return NONE;
        }
        if (requests.subList(0, requests.size() - 2).stream()
                .filter(earlier -> SerialCheck.mark(earlier.argument, SerialCheck.AS_PAST) == 0)
                .anyMatch(one::isSameRequest)) {
            return AT_THE_LIMIT;
        }
        if (one.user() != other.user()) {
            return TWO_USERS;
        }
        return Objects.equals(one.argument, other.argument) ? IDENTICAL : DISTINCT;
    }

    /// Follows the name of a pair, in the ids of bugs and under `accept`, so the wording must not change.
    public String suffix() {
        return this == NONE ? "" : " (" + name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")";
    }
}
