package dev.ordeal.workloads.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CampaignTest {
    @Test
    void resultsComeInTheOrderOfTheUnits() throws InterruptedException {
        CountDownLatch second = new CountDownLatch(1);
        List<Integer> results = new ArrayList<>();
        Stream<Campaign.Unit<Integer>> units =
                Stream.of(
                        () -> {
                            await(second);
                            return 1;
                        },
                        () -> {
                            second.countDown();
                            return 2;
                        });
        new Threads().run(units.iterator(), results::add);
        assertThat(results).containsExactly(1, 2);
    }

    @Test
    void stopsEarly() throws InterruptedException {
        List<Integer> results = new ArrayList<>();
        new Threads()
                .run(
                        IntStream.iterate(1, number -> number + 1)
                                .<Campaign.Unit<Integer>>mapToObj(number -> () -> number)
                                .iterator(),
                        (Integer number) -> results.add(number) && number < 3);
        assertThat(results).containsExactly(1, 2, 3);
    }

    @Test
    void unitsInTurnWaitForThePreviousResult() throws InterruptedException {
        List<String> order = Collections.synchronizedList(new ArrayList<>());
        Threads.inTurn()
                .run(
                        IntStream.rangeClosed(1, 9)
                                .<Campaign.Unit<Integer>>mapToObj(number ->
                                        () -> {
                                            order.add("begin " + number);
                                            return number;
                                        })
                                .iterator(),
                        (Integer number) -> order.add("end " + number) && number < 3);
        assertThat(order)
                .containsExactly("begin 1", "end 1", "begin 2", "end 2", "begin 3", "end 3");
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
