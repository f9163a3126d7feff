package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage.Fate;
import java.util.List;

/// An operation that did not see a write, although that had been acknowledged or seen before it began. Operations are given by their
/// index in the history.
///
/// @param reader a read, or a compare-and-set that found an old value
/// @param writes those that it has missed and that have this fate; at least one
/// @param core operations that no order explains; empty if only an engine can find them
record Miss(Fate fate, int reader, List<Integer> writes, List<Integer> core) {
    Miss with(Fate other) {
        return new Miss(other, reader, writes, core);
    }
}
