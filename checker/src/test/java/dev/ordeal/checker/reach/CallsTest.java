package dev.ordeal.checker.reach;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Holds the selections of calls against the same operations on plain lists.
final class CallsTest {
    private static final Goal GOAL =
            new Goal(List.of(), Goal.Answers.READS_AND_WRITES, 7, false, Probing.NONE);
    private static final List<String> KINDS =
            List.of("read", "write", "cas", Operation.OF_CHECK + "total");

    private static History drawHistory(Random random) {
        HistoryBuilder builder = new HistoryBuilder();
        long now = 0;
        for (int process = random.nextInt(60); process > 0; process--) {
            String f = KINDS.get(random.nextInt(KINDS.size()));
            builder.invoke(
                    now, process, f, "k", new Result.Unknown(), "n" + random.nextInt(3), null);
            now += random.nextInt(10);
            switch (random.nextInt(5)) {
                case 0 -> builder.fail(now, process, "not the leader " + random.nextInt(3));
                case 1 -> builder.unknown(now, process, "timed out");
                default -> builder.ok(now, process, new Result.Unknown());
            }
        }
        return builder.build();
    }

    @Test
    void selectionsHaveTheSameCallsAsFilteredLists() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            History history = drawHistory(random);
            long from = random.nextInt(100);
            long to = from + random.nextInt(200);
            List<Call> expected =
                    IntStream.range(0, history.size())
                            .mapToObj(i -> Call.of(history, i, GOAL))
                            .filter(call -> !call.f().startsWith(Operation.OF_CHECK))
                            .filter(call -> from <= call.fromNanos() && call.fromNanos() < to)
                            .toList();

            Calls calls = Calls.allIn(history, GOAL).between(from, to);

            assertThat(calls.list()).as("seed %s", seed).isEqualTo(expected);
            List<Call> served = expected.stream().filter(Call::isServed).toList();
            assertThat(calls.where(Call::isServed).list()).isEqualTo(served);
            assertThat(calls.any(Call::isServed)).isEqualTo(!served.isEmpty());
            assertThat(calls.dropWhile(Call::isServed).list())
                    .isEqualTo(expected.stream().dropWhile(Call::isServed).toList());
            assertThat(calls.inAnyOf(calls.runsOf(Call::isServed)).list()).isEqualTo(served);
            assertThat(calls.inAnyOf(List.copyOf(calls.byNodeAndKind())).list())
                    .isEqualTo(expected);
            Map<String, List<Call>> byNode = new TreeMap<>();
            calls.by(Call::node).forEach((node, group) -> byNode.put(node, group.list()));
            assertThat(byNode).isEqualTo(expected.stream().collect(groupingBy(Call::node)));
        }
    }
}
