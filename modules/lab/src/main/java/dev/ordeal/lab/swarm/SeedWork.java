package dev.ordeal.lab.swarm;

import com.sun.management.ThreadMXBean;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Draw;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The work in the run of a seed. Two builds that carry out the same seeds show needless work that drowns between different seeds.
///
/// @param plan tells plans apart: another build may draw another run from the same seed
public record SeedWork(int plan, Map<String, Long> events) {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /// The memory that a run takes, not all of it at once. It also depends on the JVM's compiler.
    private static final String MEMORY = "kB of new objects";

    /// The compiler alone makes a difference of 3 % in the same runs.
    private static final double LEAST_MEMORY = 0.1;

    /// If chance alone decides which of two runs has more, their sum of differences exceeds so many times the root of the sum of squares
    /// with a probability of less than one in ten thousand (Hoeffding's inequality).
    private static final double BEYOND_CHANCE = 4.5;

    /// Carries out the run.
    ///
    /// @throws IllegalStateException if the run fails
    public static SeedWork of(Draw draw) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        Scenario plan = draw.scenario();
        Map<String, Long> events = Try.of(plan, Executor.of(plan)).outcome().coverage().counts();
        events.put(MEMORY, (THREADS.getCurrentThreadAllocatedBytes() - before) >> 10);
        // The version is pinned, so that two builds stay comparable when only that differs.
        String text =
                PlanJson.write(plan.planting(null))
                        .replaceFirst("\"version\": \\d+", "\"version\": 8");
        return new SeedWork(text.hashCode(), events);
    }

    /// What differs beyond chance, one sentence for each event; empty for the same builds. A change that only gives the runs other random
    /// decisions has no sentence either: it makes some runs longer and others shorter.
    ///
    /// @param ours the work in some seeds
    /// @param theirs that of another build in the same seeds
    /// @throws IllegalArgumentException if that build draws other runs from most of them
    public static List<String> differences(List<SeedWork> ours, List<SeedWork> theirs) {
        List<SeedWork> our = new ArrayList<>();
        List<SeedWork> their = new ArrayList<>();
        Set<String> events = new LinkedHashSet<>();
        for (int i = 0; i < ours.size(); i++) {
            if (ours.get(i).plan == theirs.get(i).plan) {
                our.add(ours.get(i));
                their.add(theirs.get(i));
                events.addAll(ours.get(i).events.keySet());
            }
        }
        if (2 * our.size() < ours.size()) {
            throw new IllegalArgumentException("it draws other runs from the same seeds");
        }
        return events.stream().flatMap(it -> difference(it, our, their).stream()).toList();
    }

    private static Optional<String> difference(
            String event, List<SeedWork> ours, List<SeedWork> theirs) {
        double sum = 0;
        double squares = 0;
        long our = 0;
        long their = 0;
        int more = 0;
        int fewer = 0;
        for (int i = 0; i < ours.size(); i++) {
            long here = ours.get(i).events.getOrDefault(event, 0L);
            long there = theirs.get(i).events.getOrDefault(event, 0L);
            // Of logarithms, so that the longest runs do not decide alone.
            double difference = Math.log1p((double) here) - Math.log1p((double) there);
            sum += difference;
            squares += difference * difference;
            our += here;
            their += there;
            more += here > there ? 1 : 0;
            fewer += here < there ? 1 : 0;
        }
        boolean isNoise =
                event.equals(MEMORY) && Math.abs(our - their) < LEAST_MEMORY * Math.max(our, their);
        if (Math.abs(sum) <= BEYOND_CHANCE * Math.sqrt(squares) || isNoise) {
            return Optional.empty();
        }
        int runs = ours.size();
        double mean = (double) our / runs;
        double other = (double) their / runs;
        return Optional.of(
                "%s: %s; more in %s of %s runs, fewer in %s"
                        .formatted(event, means(mean, other), more, runs, fewer));
    }

    private static String means(double ours, double theirs) {
        return String.format(Locale.ROOT, "%,.1f in a run instead of %,.1f", ours, theirs);
    }
}
