package dev.ordeal.spark;

import dev.ordeal.workloads.campaign.Campaign;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaFutureAction;
import org.apache.spark.api.java.JavaSparkContext;

/// Carries out units on the executors of an Apache Spark cluster. Each unit is a job with one task, so that its result arrives as soon
/// as it is there, and Spark repeats it if its executor is lost.
public final class SparkCampaign implements Campaign {
    /// A task costs some milliseconds besides its work.
    private static final Duration UNIT = Duration.ofSeconds(2);

    /// The number of units per core that are started before their results are needed.
    private static final int AHEAD = 2;

    /// The message of a unit's exception: Spark puts it into the text of its own one, between the name of its class and its stack.
    private static final Pattern FAILURE =
            Pattern.compile("Lost task [^\\n]*?[\\w.]+Exception: (.*?)\\n\\tat ", Pattern.DOTALL);

    @Override
    public Duration unit() {
        return UNIT;
    }

    @Override
    public <R> void run(Iterator<? extends Unit<R>> units, Predicate<? super R> results)
            throws InterruptedException {
        Deque<JavaFutureAction<List<R>>> ahead = new ArrayDeque<>();
        // The system properties spark.* describe the cluster.
        try (JavaSparkContext spark = new JavaSparkContext(new SparkConf())) {
            boolean more = true;
            while (more) {
                // Executors may come and go.
                while (units.hasNext() && ahead.size() < AHEAD * spark.defaultParallelism()) {
                    ahead.add(
                            spark.parallelize(List.<Unit<R>>of(units.next()), 1)
                                    .map(Unit::carryOut)
                                    .collectAsync());
                }
                JavaFutureAction<List<R>> first = ahead.poll();
                more = first != null && results.test(result(first));
            }
            ahead.forEach(unit -> unit.cancel(true));
        }
    }

    private static <R> R result(JavaFutureAction<List<R>> unit) throws InterruptedException {
        try {
            return unit.get().getFirst();
        } catch (ExecutionException e) {
            Matcher failure = FAILURE.matcher(String.valueOf(e.getCause()));
            throw new IllegalStateException(
                    failure.find() ? failure.group(1) : String.valueOf(e.getCause()), e);
        }
    }
}
