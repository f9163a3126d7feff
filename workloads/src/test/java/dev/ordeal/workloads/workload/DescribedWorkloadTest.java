package dev.ordeal.workloads.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.OwnLoad;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DescribedWorkloadTest {
    private static final OwnLoad.Kind PAY =
            new OwnLoad.Kind(
                    "pay",
                    9,
                    true,
                    Map.of(
                            "to",
                            new OwnLoad.Drawn.OtherKey(),
                            "amount",
                            new OwnLoad.Drawn.Between(1, 2)));
    private static final OwnLoad.Kind LOOK = new OwnLoad.Kind("look", 1, false, Map.of());
    private static final OwnLoad LOAD =
            new OwnLoad(List.of(), List.of(PAY, LOOK), List.of(LOOK), Duration.ZERO, null);

    @Test
    void operationsAreDrawnByWeightWithTheirValues() {
        Workload workload = new DescribedWorkload(OwnLoad.OPERATIONS, LOAD, 3);
        RandomGenerator random = new SplittableRandom(1);
        List<Operation> payments =
                Stream.generate(() -> workload.next("k2", "7", OperationMix.NONE, random))
                        .limit(1_000)
                        .filter(it -> it.f().equals("pay"))
                        .toList();
        assertThat(payments).hasSizeBetween(870, 930);
        assertThat(payments).extracting(it -> it.text("to")).containsOnly("k1", "k3");
        assertThat(payments).extracting(it -> it.number("amount")).containsOnly(1L, 2L);
        assertThat(payments).extracting(it -> it.text("value")).containsOnly("7");
    }

    @Test
    void anOperationOfTheEndIsForEachKeyAndACommandRunsOnce() {
        assertThat(new DescribedWorkload(OwnLoad.OPERATIONS, LOAD, 3).finalReads("k2"))
                .containsExactly(new Operation("look", "k2", null));
        Workload tests = new DescribedWorkload(OwnLoad.TESTS, LOAD, 3);
        assertThat(Stream.of("k1", "k2").map(tests::finalReads).flatMap(List::stream))
                .containsExactly(new Operation("look", null, null));
    }

    @Test
    void textsHaveEveryLengthOfTheirRangeAndAllSizesOfCharacters() {
        RandomGenerator random = new SplittableRandom(1);
        List<String> texts =
                Stream.generate(() -> RandomText.draw(new OwnLoad.Drawn.Text(0, 3, false), random))
                        .limit(200)
                        .toList();
        assertThat(texts)
                .extracting(text -> text.codePoints().count())
                .containsOnly(0L, 1L, 2L, 3L);
        assertThat(String.join("", texts)).contains("a", "é", "€", "😀");
        assertThat(RandomText.draw(new OwnLoad.Drawn.Text(9_000, 9_000, true), random))
                .matches("[a-z]{9000}");
    }
}
