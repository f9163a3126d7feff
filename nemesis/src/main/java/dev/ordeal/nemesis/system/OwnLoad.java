package dev.ordeal.nemesis.system;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A workload that a system brings as data: the operations of its application, or the commands of its tests.
///
/// @param first carried out before the load, one after the other
/// @param last carried out after healing, one after the other
/// @param settle the pause before these, in which queued work gets done
/// @param pace of commands; null: these are operations on keys, at the pace of the run
public record OwnLoad(
        List<Kind> first,
        List<Kind> load,
        List<Kind> last,
        Duration settle,
        @Nullable Pace pace,
        FinalChecks checks) {
    /// The names of such workloads.
    public static final String OPERATIONS = "operations";

    public static final String TESTS = "tests";

    /// In an argument that has drawn values, the name of the unique one.
    public static final String VALUE = "value";

    public OwnLoad {
        first = List.copyOf(first);
        load = List.copyOf(load);
        last = List.copyOf(last);
    }

    /// A workload without checks of the user.
    public OwnLoad(
            List<Kind> first,
            List<Kind> load,
            List<Kind> last,
            Duration settle,
            @Nullable Pace pace) {
        this(first, load, last, settle, pace, FinalChecks.NONE);
    }

    public OwnLoad with(FinalChecks others) {
        return new OwnLoad(first, load, last, settle, pace, others);
    }

    /// Whether its commands are those of [test templates][TestCommand].
    public boolean usesTemplates() {
        return !load.isEmpty() && load.getFirst().name().equals(TestCommand.ANY);
    }

    /// A kind of operation.
    ///
    /// @param takesValue whether each gets a value that no other operation has
    /// @param values further ones to draw, by name
    public record Kind(String name, int weight, boolean takesValue, Map<String, Drawn> values) {
        public Kind {
            values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }
    }

    /// What a value is drawn from.
    public sealed interface Drawn {
        record Between(long least, long most) implements Drawn {}

        record OneOf(List<Object> choices) implements Drawn {}

        /// A text whose length is counted in code points.
        record Text(int shortest, int longest, boolean isAscii) implements Drawn {}

        /// A key of the run; if there are several, not that of the operation.
        record OtherKey() implements Drawn {}
    }

    /// Limits for commands.
    ///
    /// @param parallel how many run at once
    /// @param rate how many begin in a second
    /// @param timeout after which one is killed
    public record Pace(int parallel, int rate, Duration timeout) {}
}
