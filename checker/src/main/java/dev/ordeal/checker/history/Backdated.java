package dev.ordeal.checker.history;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// A copy of some operations of a history, in which they may begin earlier than they did. Only the order of its events
/// has a meaning; its times and processes have none.
public final class Backdated {
    /// In place of a rank: the operation is not copied.
    public static final int LEFT_OUT = -1;

    private final History history;
    private final int[] originals;

    /// @param invokeRanks for each operation, the rank of an invocation together with which it begins in the copy
    public Backdated(History original, int[] invokeRanks) {
        LongStream.Builder events = LongStream.builder();
        for (int i = 0; i < original.size(); i++) {
            if (invokeRanks[i] != LEFT_OUT) {
                events.add((long) invokeRanks[i] << 32 | i);
                if (original.returnRank(i) != History.NEVER) {
                    events.add((long) original.returnRank(i) << 32 | i);
                }
            }
        }
        HistoryCopy copy = new HistoryCopy(original);
        IntStream.Builder invoked = IntStream.builder();
        for (long event : events.build().sorted().toArray()) {
            int rank = (int) (event >> 32);
            int i = (int) event;
            if (rank == invokeRanks[i]) {
                copy.invoke(i, Integer.toString(i), original.f(i), rank);
                invoked.add(i);
            } else {
                copy.complete(i, Integer.toString(i), original.known(original.resultId(i)), rank);
            }
        }
        history = copy.copy.finished(original.ranks());
        originals = invoked.build().toArray();
    }

    public History history() {
        return history;
    }

    /// The indexes that these operations of the copy have in the original.
    public int[] originals(int... operations) {
        return Arrays.stream(operations).map(i -> originals[i]).toArray();
    }
}
