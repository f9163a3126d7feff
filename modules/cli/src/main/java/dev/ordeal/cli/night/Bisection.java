package dev.ordeal.cli.night;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The first bad one in a row, of which the first is good and the last is bad. All between `good` and `bad` cannot be tested.
record Bisection(int good, int bad) {
    enum Result {
        GOOD,
        BAD,
        UNTESTABLE
    }

    record Tested(Result result, String sentence) {}

    /// @param test called once for each index
    static Bisection search(int last, IntFunction<Result> test) {
        Set<Integer> untestable = new HashSet<>();
        int good = 0;
        int bad = last;
        while (true) {
            int from = good;
            int to = bad;
            Optional<Integer> next =
                    IntStream.range(from + 1, to)
                            .boxed()
                            .filter(it -> !untestable.contains(it))
                            .min(Comparator.comparingInt(it -> Math.abs(2 * it - from - to)));
            if (next.isEmpty()) {
                return new Bisection(good, bad);
            }
            int at = next.get();
            switch (test.apply(at)) {
                case GOOD -> good = at;
                case BAD -> bad = at;
                case UNTESTABLE -> untestable.add(at);
            }
        }
    }
}
