package dev.ordeal.nemesis.simulated;

import static dev.ordeal.checker.history.Nanos.MICRO;
import static dev.ordeal.checker.history.Nanos.MILLI;
import static dev.ordeal.checker.history.Nanos.SECOND;

import java.util.random.RandomGenerator;

/// The conditions of a simulated cluster: its network, disks and clocks, and the settings of its nodes.
///
/// @param latencyNanos the average latency of messages; each latency is drawn from an exponential distribution, so some are many times as
/// long
/// @param ordered whether each link delivers messages in order, like a connection
/// @param loss the share of messages that is lost
/// @param duplication the share of messages that arrives twice
/// @param stragglers the share of messages that take up to two seconds, in which there may be two new leaders
/// @param holding whether a cut link holds its messages until it is open again, like a connection, or drops them
/// @param syncNanos the average time of a disk's sync
/// @param drift the greatest error of a clock's speed: with 0.1 each clock has 0.9 to 1.1 times the right speed
public record Conditions(
        long latencyNanos,
        boolean ordered,
        double loss,
        double duplication,
        double stragglers,
        boolean holding,
        long syncNanos,
        double drift,
        long tickNanos,
        Tuning tuning) {
    private static final double MAX_STRAGGLERS = 0.03;

    /// @throws IllegalArgumentException in one line, if a figure is not in its range
    public Conditions {
        require("latencyNanos", latencyNanos, 0, 10 * SECOND);
        require("loss", loss, 0, 1);
        require("duplication", duplication, 0, 1);
        require("stragglers", stragglers, 0, 1);
        require("syncNanos", syncNanos, 0, 10 * SECOND);
        require("drift", drift, 0, 0.5);
        require("tickNanos", tickNanos, MILLI, SECOND);
        tuning.requireDriftAllowed(drift);
    }

    private static void require(String name, long figure, long least, long most) {
        if (figure < least || figure > most) {
            throw new IllegalArgumentException(
                    "%s must be %s to %s, not %s".formatted(name, least, most, figure));
        }
    }

    private static void require(String name, double figure, double least, double most) {
        if (!(figure >= least && figure <= most)) {
            throw new IllegalArgumentException(
                    "%s must be %s to %s, not %s".formatted(name, least, most, figure));
        }
    }

    /// A good network and good disks, which `./ordeal run --cluster sim` uses; faults are injected on top.
    public static Conditions calm(Tuning tuning) {
        return new Conditions(300 * MICRO, true, 0, 0, 0, true, 500 * MICRO, 0, 10 * MILLI, tuning);
    }

    /// The same nodes on a good network with good disks. Their clocks keep their drift.
    public Conditions calmed() {
        Conditions calm = calm(tuning);
        return new Conditions(
                Math.min(latencyNanos, calm.latencyNanos),
                ordered,
                calm.loss,
                calm.duplication,
                calm.stragglers,
                holding,
                Math.min(syncNanos, calm.syncNanos),
                drift,
                tickNanos,
                tuning);
    }

    public Conditions with(Tuning tuned) {
        return with(ordered, stragglers, tuned);
    }

    private Conditions with(boolean inOrder, double straggling, Tuning tuned) {
        return new Conditions(
                latencyNanos,
                inOrder,
                loss,
                duplication,
                straggling,
                holding,
                syncNanos,
                drift,
                tickNanos,
                tuned);
    }

    /// Draws the conditions for one seed, from calm to extreme: many bugs show only if one disturbance is frequent and others absent.
    public static Conditions drawn(
            SimulatedSystem system, boolean clockFaults, RandomGenerator random) {
        long latency = pick(random, 100 * MICRO, 500 * MICRO, 2 * MILLI, 10 * MILLI, 20 * MILLI);
        Tuning tuning = system.drawn(random);
        Conditions drawn =
                new Conditions(
                        latency,
                        random.nextInt(3) > 0,
                        sometimes(random, 0.2),
                        sometimes(random, 0.2),
                        0,
                        random.nextBoolean(),
                        pick(random, 20 * MICRO, 500 * MICRO, 5 * MILLI, 15 * MILLI),
                        sometimes(random, 0.2),
                        10 * MILLI,
                        tuning);
        Conditions fitted = drawn.with(system.fitted(tuning, drawn, clockFaults, random));
        // Drawn last, so that other seeds keep their runs. On an ordered link, stragglers would
        // hold up all others.
        return random.nextInt(4) > 0
                ? fitted
                : fitted.with(false, MAX_STRAGGLERS * random.nextDouble(), fitted.tuning);
    }

    private static long pick(RandomGenerator random, long... from) {
        return from[random.nextInt(from.length)];
    }

    private static double sometimes(RandomGenerator random, double most) {
        return random.nextBoolean() ? 0 : most * random.nextDouble();
    }
}
