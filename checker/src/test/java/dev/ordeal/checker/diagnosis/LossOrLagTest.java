package dev.ordeal.checker.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.lag.FinalRound;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Each operation takes a second. The first one writes x, and the reads of x do not find that value.
final class LossOrLagTest {
    private static final long SECOND = 1_000_000_000L;

    private final HistoryBuilder builder = new HistoryBuilder();
    private long nanos;

    private void call(String node, String f, String key, Result argument, Result result) {
        builder.invoke(nanos + 1, 0L, f, key, argument, node, null);
        nanos += SECOND;
        builder.ok(nanos, 0L, result);
    }

    private void write(String node, String key, String value) {
        call(node, "write", key, new Result.Value(value), new Result.Unknown());
    }

    private void read(String node, String key, @Nullable String value) {
        call(node, "read", key, new Result.Unknown(), new Result.Value(value));
    }

    private void missWriteOnEveryNode() {
        write("n1", "x", "1");
        List.of("n1", "n2", "n3").forEach(node -> read(node, "x", null));
    }

    private void showLag() {
        write("n1", "y", "2");
        read("n2", "y", null);
        read("n2", "y", "2");
    }

    private void beginFinalReads() {
        builder.nemesis(FinalRound.beginningAt(nanos));
    }

    private boolean isLoss() {
        History history = builder.build();
        List<Operation> ofX =
                history.operations().stream().filter(call -> "x".equals(call.key())).toList();
        return new LossOrLag(history).isLoss(ofX.getFirst(), ofX.subList(1, ofX.size()));
    }

    @Test
    void aWriteThatEveryNodeLacksIsLost() {
        missWriteOnEveryNode();
        beginFinalReads();

        assertThat(isLoss()).isTrue();
    }

    @Test
    void allNodesMayBeBehindInAStoreWhoseReadsLag() {
        missWriteOnEveryNode();
        showLag();
        beginFinalReads();

        assertThat(isLoss()).isFalse();
    }

    @Test
    void theLossOfAnotherKeyIsNoSignOfLag() {
        missWriteOnEveryNode();
        write("n1", "y", "2");
        write("n1", "y", "3");
        read("n2", "y", "3");
        read("n2", "y", "2");
        beginFinalReads();

        assertThat(isLoss()).isTrue();
    }

    @Test
    void finalReadsShowALossInSuchAStore() {
        missWriteOnEveryNode();
        showLag();
        beginFinalReads();
        read("n1", "x", null);

        assertThat(isLoss()).isTrue();
    }
}
