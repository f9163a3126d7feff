package dev.ordeal.workloads.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("landing")
final class ArrivalListTest {
    /// Draws operations of all workloads, with all kinds of text, with retries, and with arguments that only other jars use.
    private static List<Arrival> draw(int count) {
        SplittableRandom random = new SplittableRandom(count);
        List<Workload> workloads = Workload.all();
        List<Texts> kinds = List.of(Texts.values());
        List<Operation> rare =
                List.of(
                        new Operation("own", null, 2.5),
                        new Operation("own", "", true),
                        new Operation("own", "\uD800", Long.MIN_VALUE),
                        Operation.cas("k", null, "1"));
        List<Arrival> arrivals = new ArrayList<>();
        long atNanos = 0;
        for (int number = 1; number <= count; number++) {
            Workload workload = workloads.get(random.nextInt(workloads.size()));
            Texts texts = kinds.get(random.nextInt(kinds.size()));
            String value = workload.longestText() == 0 ? "" + number : texts.value(number, 9_000);
            Operation operation =
                    number % 100 == 0
                            ? rare.get(random.nextInt(rare.size()))
                            : workload.next(workload.key(1), value, OperationMix.NONE, random);
            List<Retry> retries =
                    Collections.nCopies(random.nextInt(3), new Retry(random.nextInt(1_000), 2));
            atNanos += random.nextLong(1L << random.nextInt(30));
            arrivals.add(new Arrival(atNanos, random.nextInt(1_000), operation, retries));
        }
        return arrivals;
    }

    /// The sizes are the smallest one that is packed, and those around the end of a block.
    @ParameterizedTest
    @ValueSource(ints = {ArrivalList.MIN_SIZE, 50_176, 50_177, 51_000})
    void packedListEqualsTheListOfObjects(int count) {
        List<Arrival> objects = draw(count);

        List<Arrival> packed = ArrivalList.copyOf(objects);

        assertThat(packed).isInstanceOf(ArrivalList.class);
        assertThat(List.copyOf(packed).equals(objects)).isTrue();
        assertThat(packed.equals(objects)).isTrue();
        assertThat(packed.hashCode()).isEqualTo(objects.hashCode());
        for (int index : List.of(0, 255, 256, 1_000, count - 1)) {
            assertThat(packed.get(index)).isEqualTo(objects.get(index));
        }
        objects.set(count - 1, objects.getLast().by(1_000));
        assertThat(packed.equals(objects)).isFalse();
    }

    @Test
    void shortListStaysObjects() {
        assertThat(ArrivalList.of(draw(1_000).stream())).isNotInstanceOf(ArrivalList.class);
    }

    @Test
    void arrivalOutOfOrderIsKeptAndReported() {
        List<Arrival> objects = draw(51_000);
        objects.set(50_500, objects.get(50_500).at(7));

        List<Arrival> packed = ArrivalList.copyOf(objects);

        assertThat(packed.equals(objects)).isTrue();
        assertThatThrownBy(() -> ArrivalList.requireOrdered(packed))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at 7 ns");
    }
}
