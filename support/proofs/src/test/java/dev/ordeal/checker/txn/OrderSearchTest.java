package dev.ordeal.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.txn.SerialOrders.Txn;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Histories of registers in which the order of two writes has to be tried.
final class OrderSearchTest {
    /// No order explains these as parallel snapshot isolation, and the rules alone do not show that.
    private static final String IMPOSSIBLE =
            "a:1; b:1 c:1; c=1 d:1; b:2; c=1 a=1 c:2 e:1; b=2 a:2; b=2 d=1; b:3 c=1 e:2 a=2; c:3 a=2";

    /// @param text `x:1` is a write, `x=1` a read
    private static TransactionReport judge(String text, ConsistencyModel level) {
        List<Txn> history = new ArrayList<>();
        for (String line : text.split("; ", -1)) {
            List<MicroOp> steps = new ArrayList<>();
            for (String step : line.split(" ", -1)) {
                String[] parts = step.split("[:=]", -1);
                steps.add(
                        step.contains(":")
                                ? new MicroOp.Write(parts[0], parts[1])
                                : new MicroOp.ReadValue(parts[0], parts[1]));
            }
            history.add(new Txn("p" + history.size(), steps, Outcome.OK, 0, 100));
        }
        TransactionReport report =
                TransactionChecker.readWriteRegister(
                        SerialOrders.columns(history),
                        TransactionChecker.Keys.INDEPENDENT,
                        level,
                        Bounds.defaults().withSteps(50_000_000).start());
        assertThat(report.undecided()).isEmpty();
        return report;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void writesOfOtherKeysAreNotTriedInAllOrders(int keys) {
        StringBuilder others = new StringBuilder();
        for (int key = 0; key < keys; key++) {
            others.append("k%s:1; k%s:2; ".formatted(key, key));
        }
        assertThat(
                        judge(others + IMPOSSIBLE, ConsistencyModel.PARALLEL_SNAPSHOT_ISOLATION)
                                .counts())
                .containsOnlyKeys(Anomaly.Kind.G_SINGLE);
    }

    /// The last one sees x = 3 by way of the third, but the first may have replaced it.
    @Test
    void aCauseNeedNotBeTheLastWriteThatIsSeen() {
        String history = "x:1 y:2; x:3; x=3 y:4; y=4 x=1";
        assertThat(judge(history, ConsistencyModel.CAUSAL_CERONE).counts()).isEmpty();
        String after = history.replace("x:3", "x=1 x:3");
        assertThat(judge(after, ConsistencyModel.CAUSAL_CERONE).counts())
                .containsKey(Anomaly.Kind.CAUSALITY);
    }
}
