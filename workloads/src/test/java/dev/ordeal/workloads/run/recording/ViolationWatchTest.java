package dev.ordeal.workloads.run.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ViolationWatchTest {
    /// A scheduler whose time never changes. The recorder must still give each event its own time.
    private static final Scheduler STOPPED =
            new Scheduler() {
                @Override
                public long nanos() {
                    return 500;
                }

                @Override
                public Cancellable after(long delayNanos, Runnable task) {
                    throw new IllegalStateException("nothing is to be done later");
                }
            };

    private final Deque<Runnable> judgements = new ArrayDeque<>();
    private final List<ViolationWatch.Seen> seen = new ArrayList<>();
    private final Recorder recorder = new Recorder(new HistoryInMemory(), STOPPED, 0);
    private int operations;

    private void watch(String... checks) {
        recorder.watchedBy(new ViolationWatch(List.of(checks), judgements::add, seen::add));
    }

    private void happens(Operation operation, Completion completion) {
        recorder.invoke(operations++, operation, "n1", Optional.empty());
        recorder.complete(
                operations - 1,
                operation,
                new CallResult(completion, Responses.NONE),
                Recorder.NOW);
    }

    private void reads(int times, String value) {
        for (int time = 0; time < times; time++) {
            happens(Operation.read("x"), Completion.saw(value, 1));
        }
    }

    @Test
    void judgesTheHistorySoFarWheneverItIsHalfAsLongAgain() {
        watch("linearizable register");
        happens(Operation.write("x", "a"), Completion.done(1));
        List<Integer> judgedAfter = new ArrayList<>();
        while (operations < 1_000) {
            reads(1, "a");
            if (!judgements.isEmpty()) {
                judgedAfter.add(operations);
                judgements.remove().run();
            }
        }
        assertThat(judgedAfter).containsExactly(50, 75, 113, 169, 253, 379, 568, 851);
        assertThat(seen).isEmpty();
    }

    @Test
    void reportsTheLastOperationOfTheFirstViolationOnce() {
        watch("linearizable register");
        happens(Operation.write("x", "a"), Completion.done(1));
        happens(Operation.write("x", "b"), Completion.done(2));
        happens(Operation.read("x"), Completion.saw("a", 1));
        reads(60, "b");
        assertThat(judgements).as("one at a time").hasSize(1);
        judgements.remove().run();
        reads(1_000, "b");
        assertThat(judgements).isEmpty();
        assertThat(seen)
                .singleElement()
                .satisfies(violation -> {
                    assertThat(violation.operation()).isEqualTo(2);
                    assertThat(violation.sentence()).startsWith("stale read of x");
                });
    }

    @Test
    void anElementThatALaterDequeueMayGetIsNotLostYet() {
        happens(Operation.enqueue("x", "a"), Completion.done(1));
        watch("queue");
        happens(Operation.enqueue("x", "b"), Completion.done(1));
        while (judgements.isEmpty()) {
            happens(Operation.dequeue("x"), Completion.saw(null, 1));
        }
        judgements.remove().run();
        assertThat(seen).isEmpty();
    }
}
