package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Draws the operations of a load. Each purpose has its own range of values, so that no value is written twice in a run.
public final class LoadPlan {
    /// An upper bound for the number of values that a plan uses.
    private static final int VALUES = 100_000_000;

    private static final int MAX_EXTENSION_OPERATIONS = 100_000;

    /// So many extensions get as many values as a plan. The later ones get a hundredth of that, so that the values fit into an int.
    private static final int WIDE_EXTENSIONS = 20;

    /// A cut extension lasts at least this long, because a run has values for only about 150 of them.
    private static final int MIN_EXTENSION_SECONDS = 12;

    /// So many extensions last only as long as the planned load, and the later ones at least for the other time.
    private static final int SHORT_EXTENSIONS = 10;

    private static final Duration LONG_EXTENSION = Duration.ofMinutes(2);

    private LoadPlan() {}

    /// Draws the operations of a warm-up. Their values differ from those of the load and of its extensions.
    public static List<Arrival> warmUp(RunSpec spec, Duration time) {
        return drawPlain(spec.withTime(time), VALUES / 100 * 99, spec.seed() * 31);
    }

    /// Draws an extension of the load, for a run that must last longer than planned. It lasts for the [#extensionTime], and its
    /// values differ from all earlier ones.
    ///
    /// @param part 1 for the first extension, 2 for the second
    public static List<Arrival> moreArrivals(RunSpec spec, int part) {
        int lastValue =
                Math.min(part, WIDE_EXTENSIONS) * VALUES
                        + Math.max(0, part - WIDE_EXTENSIONS) * (VALUES / 100);
        return drawPlain(
                spec.withTime(extensionTime(spec, part)), lastValue, spec.seed() * 31 - part);
    }

    /// How long one extension of the load lasts: the planned time, unless that has so many operations that drawing them would hold up
    /// the run. A short load whose strikes are held for long would use up its values, so its later extensions are longer.
    ///
    /// @param part 1 for the first extension, 2 for the second
    public static Duration extensionTime(RunSpec spec, int part) {
        long seconds =
                Math.max(MIN_EXTENSION_SECONDS, (long) (MAX_EXTENSION_OPERATIONS / spec.rate()));
        Duration wanted =
                part > SHORT_EXTENSIONS
                        ? Collections.max(List.of(spec.time(), LONG_EXTENSION))
                        : spec.time();
        return seconds < wanted.toSeconds() ? Duration.ofSeconds(seconds) : wanted;
    }

    /// Draws the load that follows the specified time in a longer plan. Its times count from its own beginning.
    ///
    /// @param planned the number of arrivals that the plan has so far
    static List<Arrival> drawContinuation(RunSpec spec, Duration time, int planned) {
        // No other part of a plan uses the last tenth of the values.
        int lastValue = VALUES / 10 * 9 + planned;
        return drawPlain(spec.withTime(time), lastValue, spec.seed() * 31 + spec.time().toNanos());
    }

    /// Draws a load to add to a plan, mostly on the keys that the plan already uses.
    static List<Arrival> drawAddition(RunSpec spec, Set<String> usedKeys, SplittableRandom random) {
        List<String> allKeys = keys(spec, LoadVariant.PLAIN);
        List<String> keys = allKeys.stream().filter(usedKeys::contains).toList();
        // A random range of values, because the plan may have got an added load before.
        int lastValue = random.nextInt(VALUES / 10, VALUES / 10 * 9);
        boolean usesAllKeys = keys.isEmpty() || random.nextInt(4) == 0;
        return drawPlain(spec, usesAllKeys ? allKeys : keys, lastValue, random);
    }

    private static List<Arrival> drawPlain(RunSpec spec, int lastValue, long seed) {
        return drawPlain(
                spec, keys(spec, LoadVariant.PLAIN), lastValue, new SplittableRandom(seed));
    }

    /// Draws a load with the usual mix, whose values are the numbers after `lastValue`.
    private static List<Arrival> drawPlain(
            RunSpec spec, List<String> keys, int lastValue, SplittableRandom random) {
        Supplier<String> fresh = fresh(new AtomicInteger(lastValue), Texts.PLAIN, 0);
        return draw(spec, keys, OperationMix.NONE, fresh, random.split(), random.split());
    }

    /// A value that no planned operation writes, for the changes with which a run prepares its keys.
    public static String valueBeforeLoad(int number) {
        return Texts.PLAIN.value(VALUES / 100 * 97 + number, 0);
    }

    /// A value that no planned operation writes, for probes.
    public static String valueOfProbe(int number) {
        return Texts.PLAIN.value(VALUES / 100 * 96 + number, 0);
    }

    /// A value that no planned operation writes, for the writes with which a run waits for followers.
    public static String valueAfterHealing(int number) {
        return Texts.PLAIN.value(VALUES / 100 * 98 + number, 0);
    }

    static List<String> keys(RunSpec spec, LoadVariant load) {
        return IntStream.rangeClosed(1, spec.keys())
                .mapToObj(number -> load.keys().key(spec.workload().key(number), number))
                .toList();
    }

    /// Draws the load. The gaps between arrivals are exponential, as with many independent clients, so there are bursts and
    /// pauses.
    static List<Arrival> draw(
            RunSpec spec,
            List<String> keys,
            OperationMix mix,
            Supplier<String> fresh,
            RandomGenerator times,
            RandomGenerator operations) {
        Set<String> lacking = spec.lacking();
        int clientNodes = spec.services().clientNodes().size();
        ArrivalList.Builder arrivals = new ArrivalList.Builder();
        double at = 0;
        while (true) {
            at += -StrictMath.log(1 - times.nextDouble()) / spec.rate() * 1e9;
            if (at >= spec.time().toNanos()) {
                return arrivals.build();
            }
            String key = keys.get(operations.nextInt(keys.size()));
            int slot = operations.nextInt(spec.clients());
            Workload workload = spec.workload();
            Operation next = workload.next(key, fresh.get(), mix, operations);
            if (lacking.contains(next.f())) {
                next = workload.change(key, fresh.get());
            }
            if (spec.onlyReads(slot, clientNodes)) {
                next = workload.read(workload.keys(next).getFirst()).orElse(next);
            }
            arrivals.add(new Arrival((long) at, slot, next));
        }
    }

    static Supplier<String> fresh(AtomicInteger last, Texts kind, int longest) {
        return () -> kind.value(last.incrementAndGet(), longest);
    }
}
