package dev.ordeal.checker.data;

import java.util.stream.IntStream;

/// The part of a long sequence of numbered random cases that a build uses: always the first one, so that a commit that passes today
/// passes tomorrow. `-Dordeal.window=N` uses part N, and `-Dordeal.nightly=true` all.
public record RotatingWindow(String name, int from, int to) {
    private static final boolean NIGHTLY = Boolean.getBoolean("ordeal.nightly");

    public RotatingWindow {
        if (from < 0 || to <= from) {
            throw new IllegalArgumentException(name + ": no cases from " + from + " to " + to);
        }
    }

    /// The part of a sequence for this build.
    ///
    /// @param all the number of cases in the sequence
    /// @param part the number of cases of a part
    public static RotatingWindow of(String name, int all, int part) {
        if (NIGHTLY) {
            return new RotatingWindow(name, 0, all);
        }
        int parts = Math.max(1, all / part);
        int number = Math.floorMod(Integer.getInteger("ordeal.window", 0), parts);
        return new RotatingWindow(name, number * part, Math.min(all, (number + 1) * part));
    }

    public IntStream numbers() {
        return IntStream.range(from, to);
    }

    public int size() {
        return to - from;
    }
}
