package dev.ordeal.results.record;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What came out when the one episode of a finding was repeated with one thing changed: `cause.json` in the record of that episode.
///
/// @param check whose violation the experiments looked for
/// @param operations indexes into the history: the request that met the fault, then those that were sent during the fault
/// @param experiments one entry for each kind of change that was tried
/// @param window null if the fault could not be moved, or the experiments did not get that far
/// @param unfinished why there are no further experiments; empty if all were made
public record TestedCause(
        String check,
        List<Integer> operations,
        List<Experiment> experiments,
        @Nullable Window window,
        String unfinished) {
    private static final String FILE = "cause.json";

    public TestedCause {
        Objects.requireNonNull(check);
        Objects.requireNonNull(unfinished);
        operations = List.copyOf(operations);
        experiments = List.copyOf(experiments);
    }

    public enum Change {
        NONE,
        WITHOUT_FAULT,
        WITHOUT_SECOND_REQUEST,
        /// The partition ends without resetting the connections that waited for it.
        WITHOUT_RESET,
        FAULT_BEFORE_WINDOW,
        FAULT_IN_WINDOW,
        FAULT_AFTER_WINDOW
    }

    /// The number of episodes with this change that violated the check, and of those that did not.
    public record Experiment(Change change, int failed, int passed) {
        public Experiment {
            Objects.requireNonNull(change);
        }
    }

    /// The events of a service between which the fault does harm.
    ///
    /// @param nodes those of the service
    /// @param after null if it does so from the first event on
    /// @param before null if it does so up to the last
    /// @param untested how many places between them were not tested
    public record Window(
            List<String> nodes, @Nullable Point after, @Nullable Point before, int untested) {
        public Window {
            nodes = List.copyOf(nodes);
        }
    }

    /// An event as a trigger names it, such as `call COMMIT`.
    ///
    /// @param nth counted from 1, from the beginning of the first request
    public record Point(String event, int nth) {
        public Point {
            Objects.requireNonNull(event);
        }
    }

    public Optional<Experiment> experiment(Change change) {
        return experiments.stream().filter(made -> made.change == change).findFirst();
    }

    /// Whether this change was tried, and always removed the violation.
    public boolean passesWith(Change change) {
        return experiment(change).filter(made -> made.failed == 0 && made.passed > 0).isPresent();
    }

    public void write(RunDirectory run) {
        StoredJson.write(run.path().resolve(FILE), this);
    }

    /// Empty if the record has none, or a damaged one.
    public static Optional<TestedCause> read(RunDirectory run) {
        try {
            return StoredJson.find(run.path().resolve(FILE), TestedCause.class);
        } catch (RecordException e) {
            return Optional.empty();
        }
    }
}
