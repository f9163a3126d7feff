package dev.ordeal.search.triage;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// Reduces a list that fails a test to a smaller one that still fails (ddmin: Zeller and Hildebrandt, Simplifying and Isolating
/// Failure-Inducing Input, 2002). It removes halves first, then smaller and smaller parts.
///
/// Unlike ddmin, it never tries a part alone, only the list without it: for halves that is the same, and for smaller parts it
/// rarely succeeds. After removing a part, it continues with the next one.
public final class DeltaDebugging {
    private DeltaDebugging() {}

    @FunctionalInterface
    public interface Test<T> {
        /// The index of the first candidate that fails; empty if none does. An implementation may try candidates in parallel.
        OptionalInt firstFailing(List<List<T>> candidates);
    }

    /// Returns a part of `items`, in the same order, that still fails. With a deterministic test, it passes as soon as any single
    /// element is removed. The method assumes that `items` fails and does not try it.
    public static <T> List<T> minimize(List<T> items, Test<T> test) {
        List<T> failing = List.copyOf(items);
        if (failing.isEmpty()) {
            return failing;
        }
        if (test.firstFailing(List.of(List.of())).isPresent()) {
            return List.of();
        }
        int parts = 2;
        int next = 0;
        while (failing.size() > 1) {
            parts = Math.min(parts, failing.size());
            List<List<T>> candidates = new ArrayList<>();
            for (int part = 0; part < parts; part++) {
                candidates.add(without(failing, (next + part) % parts, parts));
            }
            OptionalInt found = test.firstFailing(candidates);
            if (found.isPresent()) {
                failing = candidates.get(found.getAsInt());
                next = (next + found.getAsInt()) % parts;
                parts = Math.max(parts - 1, 2);
                next %= parts;
            } else if (parts == failing.size()) {
                break;
            } else {
                parts *= 2;
                next = 0;
            }
        }
        return failing;
    }

    private static <T> List<T> without(List<T> items, int part, int parts) {
        int from = (int) ((long) items.size() * part / parts);
        int to = (int) ((long) items.size() * (part + 1) / parts);
        List<T> rest = new ArrayList<>(items.subList(0, from));
        rest.addAll(items.subList(to, items.size()));
        return List.copyOf(rest);
    }
}
