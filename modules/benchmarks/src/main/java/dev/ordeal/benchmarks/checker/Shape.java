package dev.ordeal.benchmarks.checker;

import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The parameters of a generated history. The same shape gives the same history.
///
/// @param values how many different values are written; 0 if each is new
/// @param lag a read answers from a state of up to so many changes ago, as far as the level allows
/// @param hasStaleAnswer whether one late call answers from a much older state, which most levels forbid
public record Shape(
        Subject subject,
        int operations,
        Load load,
        int values,
        int lag,
        boolean hasStaleAnswer,
        Twist twist,
        long seed) {
    /// Who sends the calls, and where. The clients never rest.
    record Load(int clients, int keys, int unknownPercent) {}

    /// Makes a shape without a twist.
    Shape(
            Subject subject,
            int operations,
            Load load,
            int values,
            int lag,
            boolean hasStaleAnswer,
            long seed) {
        this(subject, operations, load, values, lag, hasStaleAnswer, Twist.NONE, seed);
    }

    /// Draws a neighbour of the subject's exact case for each twist that applies to it: unique values and many clients on one key, with that
    /// twist. A subject without an exact engine has none.
    public static List<Shape> drawNeighbours(
            Subject subject, int operations, SplittableRandom random) {
        List<Shape> neighbours = new ArrayList<>();
        for (Twist twist : Twist.values()) {
            if (twist.appliesTo(subject)) {
                Load load =
                        new Load(
                                pick(random, 20, 30, 40),
                                1,
                                twist == Twist.UNKNOWN_OUTCOMES ? 5 : 0);
                neighbours.add(
                        new Shape(
                                subject,
                                operations,
                                load,
                                0,
                                0,
                                random.nextBoolean(),
                                twist,
                                random.nextLong()));
            }
        }
        return neighbours;
    }

    /// Draws few or many clients, keys, values and unknown outcomes.
    public static Shape draw(
            Subject subject, int operations, boolean hasStaleAnswer, SplittableRandom random) {
        Load load =
                new Load(pick(random, 3, 10, 40), pick(random, 1, 10), pick(random, 0, 0, 1, 5));
        int values = subject.needsUniqueValues() ? 0 : pick(random, 0, 5);
        // Keys that lag independently of each other have no common order.
        boolean mayLag = subject.allowsLag() && (subject.isTransactional() || load.keys == 1);
        int lag = mayLag ? pick(random, 0, 20) : 0;
        return new Shape(subject, operations, load, values, lag, hasStaleAnswer, random.nextLong());
    }

    /// Returns the easiest shape of this length: a valid register with unique values.
    public static Shape easiest(int operations) {
        return new Shape(Subject.REGISTER, operations, new Load(3, 1, 0), 0, 0, false, 1);
    }

    private static int pick(SplittableRandom random, int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    History generate() {
        return new ShapedHistory(this).generate();
    }

    @Override
    public String toString() {
        return "%s: %s clients, %s, %s values, %s %% unknown%s%s%s"
                .formatted(
                        subject,
                        load.clients,
                        load.keys == 1 ? "1 key" : load.keys + " keys",
                        values == 0 ? "unique" : values,
                        load.unknownPercent,
                        twist == Twist.NONE ? "" : ", " + twist.description(),
                        lag == 0 ? "" : ", lagging",
                        hasStaleAnswer ? ", a stale answer" : "");
    }
}
