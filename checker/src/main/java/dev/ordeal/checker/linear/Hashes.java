package dev.ordeal.checker.linear;

/// Hashes for sets that change by one element at a time: the hash of a set is the exclusive or of its mixed elements.
final class Hashes {
    private Hashes() {}

    /// Spreads a number over all bits, with the finalizer of SplitMix64. Only 0 stays 0.
    static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
