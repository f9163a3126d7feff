package dev.ordeal.checker.linear;

import java.util.List;

/// The result of an engine for a part. Operations are given by their index in the history.
// The arrays may have ten million elements, and decisions are never compared.
@SuppressWarnings("ArrayRecordComponent")
public sealed interface Decision {
    /// The part has an order: this one.
    record Linearizable(int[] order) implements Decision {}

    /// The part has no order.
    ///
    /// @param sentence the evidence in words; empty if the core says it best
    /// @param core operations that no order can contain, whatever all others did, as few as the engine knows; empty for all.
    /// A bank may have a [BankWindow] instead
    record NotLinearizable(String sentence, int[] core) implements Decision {
        /// Without evidence.
        NotLinearizable() {
            this("", new int[0]);
        }
    }

    /// A bound was reached.
    ///
    /// @param why a clause
    record Open(String why, Progress progress) implements Decision {
        /// Without a known order.
        public Open(String why) {
            this(why, Progress.NONE);
        }
    }

    /// This engine cannot decide the part, but another may.
    ///
    /// @param why a clause
    record Unfit(String why) implements Decision {}

    /// The longest order.
    ///
    /// @param order the longest order that was found; it contains every operation that returned before those in `stuck`
    /// @param stuck for each operation that could come next, why it cannot
    record Progress(int[] order, List<String> stuck) {
        static final Progress NONE = new Progress(new int[0], List.of());
    }
}
