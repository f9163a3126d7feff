package dev.ordeal.results.report.data;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// Counts and latencies of a history: in all, for each kind of operation, and over time.
///
/// @param byKind by the name of the operation
public record Figures(Row all, Map<String, Row> byKind, Steps steps) {
    private static final Map<String, Integer> PERCENTILES =
            new TreeMap<>(Map.of("p50", 50, "p95", 95, "p99", 99, "max", 100));

    /// Counts by outcome, and the latency of successful operations in nanoseconds.
    public static final class Row {
        private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
        private final Histogram latency = new Histogram(3);

        public long count(Outcome outcome) {
            return counts.getOrDefault(outcome, 0L);
        }

        public long total() {
            return counts.values().stream().mapToLong(Long::longValue).sum();
        }

        /// Null if none succeeded.
        public @Nullable Long latency(double percentile) {
            return latency.getTotalCount() == 0 ? null : latency.getValueAtPercentile(percentile);
        }

        private void add(Outcome outcome, long tookNanos) {
            counts.merge(outcome, 1L, Long::sum);
            if (outcome == Outcome.OK) {
                latency.recordValue(tookNanos);
            }
        }
    }

    /// The operations that began in one time step. They are mostly few, and to search a histogram would take longer than to sort them.
    private static final class Step {
        private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
        private final List<Long> latencies = new ArrayList<>();

        void add(Outcome outcome, long tookNanos) {
            counts.merge(outcome, 1L, Long::sum);
            if (outcome == Outcome.OK) {
                latencies.add(tookNanos);
            }
        }

        @Nullable Long latency(int percentile) {
            Collections.sort(latencies);
            return latencies.isEmpty()
                    ? null
                    : latencies.get(
                            (int) Math.ceilDiv((long) percentile * latencies.size(), 100) - 1);
        }
    }

    /// The operations that began in each time step, as the page has them: a column for each outcome and for each percentile of the
    /// latency, which is null if none succeeded.
    public record Steps(long widthNanos, @JsonAnyGetter Map<String, List<@Nullable Long>> columns) {
        /// Adds a step, and empties it for the next one.
        private void add(Step step) {
            for (Outcome outcome : Outcome.values()) {
                column(outcome.name().toLowerCase(Locale.ROOT))
                        .add(step.counts.getOrDefault(outcome, 0L));
            }
            PERCENTILES.forEach((name, percentile) -> column(name).add(step.latency(percentile)));
            step.counts.clear();
            step.latencies.clear();
        }

        public List<@Nullable Long> column(String name) {
            return columns.computeIfAbsent(name, _ -> new ArrayList<>());
        }
    }

    public static Figures of(History history) {
        Row all = new Row();
        Map<String, Row> byKind = new TreeMap<>();
        Steps steps = new Steps(width(history), new LinkedHashMap<>());
        Step step = new Step();
        long end = steps.widthNanos;
        // Operations are ordered by invocation, so each step is complete before the next one.
        for (int i = 0; i < history.size(); i++) {
            for (; history.invokedNanos(i) >= end; end += steps.widthNanos) {
                steps.add(step);
            }
            Outcome outcome = history.outcome(i);
            long took =
                    outcome == Outcome.OK ? history.returnedNanos(i) - history.invokedNanos(i) : 0;
            step.add(outcome, took);
            all.add(outcome, took);
            byKind.computeIfAbsent(history.f(i), f -> new Row()).add(outcome, took);
        }
        for (; end <= history.endNanos() + steps.widthNanos; end += steps.widthNanos) {
            steps.add(step);
        }
        return new Figures(all, byKind, steps);
    }

    /// About 100 steps for a short run; for a long one a step is a second, up to an hour, so that zooming shows details.
    private static long width(History history) {
        double end = Math.max(1, history.endNanos());
        long fine = round(end / 150);
        return fine <= 1_000_000_000 ? fine : Math.max(1_000_000_000, round(end / 4000));
    }

    private static long round(double nanos) {
        if (nanos <= 1) {
            return 1;
        }
        double power = Math.pow(10, Math.floor(Math.log10(nanos)));
        for (double factor : new double[] {1, 2.5, 5}) {
            if (factor * power >= nanos && Math.rint(factor * power) == factor * power) {
                return (long) (factor * power);
            }
        }
        return (long) (10 * power);
    }
}
