package dev.ordeal.lab.swarm;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The work that our correct service does in drawn runs of a workload. A service that does much more is *restless*: every answer is
/// correct, but there are needless elections, the same messages again and again, or clients that wait.
///
/// The figures are in `usual-work.json`, which `./ordeal bench work` makes. Make it again when the service or the draws change.
public record UsualWork(long runs, Map<String, Figure> events) {
    private static final String FILE = "usual-work.json";

    /// A single run is an outlier if it exceeds the greatest of the measured runs so many times.
    private static final int OUTLIER = 5;

    /// Many runs are restless if their mean exceeds the usual one by this part, ...
    private static final double EXCESS = 0.1;

    /// ... and by so many standard errors, which has a probability of less than one in a hundred million.
    private static final double STANDARD_ERRORS = 6;

    /// The mean of fewer runs says little, because some runs have ten times as much work as others.
    private static final int FEW_RUNS = 100;

    private static final class Known {
        private static final Map<String, UsualWork> BY_WORKLOAD = read();

        private static Map<String, UsualWork> read() {
            try (InputStream in = UsualWork.class.getResourceAsStream(FILE)) {
                return JSON.readValue(Objects.requireNonNull(in, FILE), new TypeReference<>() {});
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public record Figure(double mean, double deviation, long most) {}

    /// The usual work for a workload; empty if it was not measured.
    public static Optional<UsualWork> of(String workload) {
        return Optional.ofNullable(Known.BY_WORKLOAD.get(workload));
    }

    /// Why a single run is restless; empty if it is not.
    ///
    /// @param coverage the number of events of each kind
    public Optional<String> outlier(Map<String, Long> coverage) {
        return events.entrySet().stream()
                .filter(it -> times(coverage, it.getKey()) > OUTLIER * it.getValue().most)
                .map(it ->
                        String.format(
                                Locale.ROOT,
                                "%,d %s; the most in %,d runs of the correct service were %,d",
                                times(coverage, it.getKey()),
                                it.getKey(),
                                runs,
                                it.getValue().most))
                .findFirst();
    }

    /// Why many runs together are restless, for each kind of event; empty if they are not. A few hundred runs are enough to see a
    /// quarter more elections.
    public List<String> excess(long many, Map<String, Long> coverage) {
        if (many < FEW_RUNS) {
            return List.of();
        }
        List<String> excess = new ArrayList<>(UsualOrders.neglected(coverage));
        events.forEach((event, usual) -> {
            double mean = (double) times(coverage, event) / many;
            double error = usual.deviation * Math.sqrt(1.0 / many + 1.0 / runs);
            if (mean > (1 + EXCESS) * usual.mean && mean - usual.mean > STANDARD_ERRORS * error) {
                excess.add(
                        String.format(
                                Locale.ROOT,
                                "%.0f %% more %s than usual: %,.1f in a run instead of %,.1f",
                                100 * (mean / usual.mean - 1),
                                event,
                                mean,
                                usual.mean));
            }
        });
        return Collections.unmodifiableList(excess);
    }

    private static long times(Map<String, Long> coverage, String event) {
        return coverage.getOrDefault(event, 0L);
    }
}
