package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Bank.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class MissingTransfersTest {
    private static final Map<String, Long> OPENING = Map.of("a", 20L, "b", 20L, "c", 20L, "d", 20L);

    private static List<Transfer> draw(SplittableRandom random, int count) {
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new Transfer(
                                "" + "abcd".charAt(random.nextInt(4)),
                                "" + "abcd".charAt(random.nextInt(4)),
                                1 + random.nextInt(5)))
                .toList();
    }

    private static Map<String, Long> apply(List<Transfer> some, List<Transfer> others) {
        Map<String, Long> balances = new TreeMap<>(OPENING);
        for (List<Transfer> transfers : List.of(some, others)) {
            for (Transfer transfer : transfers) {
                balances.merge(transfer.from(), -transfer.amount(), Long::sum);
                balances.merge(transfer.to(), transfer.amount(), Long::sum);
            }
        }
        return balances;
    }

    private static boolean lacksATransfer(
            List<Transfer> acknowledged, List<Transfer> unknown, Map<String, Long> balances) {
        HistoryBuilder log = new HistoryBuilder();
        List<Transfer> all = new ArrayList<>(acknowledged);
        all.addAll(unknown);
        for (int i = 0; i < all.size(); i++) {
            Transfer transfer = all.get(i);
            Map<String, Object> order =
                    Map.of(
                            "from",
                            transfer.from(),
                            "to",
                            transfer.to(),
                            "amount",
                            transfer.amount());
            log.invoke(2L * i, "p" + i, "transfer", "k", new Result.Value(order), null, null);
            if (i < acknowledged.size()) {
                log.ok(2L * i + 1, "p" + i, new Result.Unknown());
            }
        }
        log.invoke(10_000, "reader", "read", "k", new Result.Unknown(), null, null);
        log.ok(10_001, "reader", new Result.Value(balances));
        History history = log.build();
        return !new MissingTransfers(
                        history, OPENING, Bounds.defaults().withSteps(1_000_000).start())
                .findMissing(all.size(), history.keyId(0))
                .isEmpty();
    }

    @Test
    void agreesWithAllSubsetsOfTheUnknownTransfers() {
        int lacking = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Transfer> acknowledged = draw(random, 4);
            List<Transfer> unknown = draw(random, random.nextInt(7));
            Map<String, Long> balances =
                    apply(
                            acknowledged.subList(random.nextInt(2), 4),
                            unknown.stream().filter(transfer -> random.nextBoolean()).toList());
            boolean isExplained =
                    IntStream.range(0, 1 << unknown.size())
                            .mapToObj(subset ->
                                    IntStream.range(0, unknown.size())
                                            .filter(i -> (subset >> i & 1) == 1)
                                            .mapToObj(unknown::get)
                                            .toList())
                            .anyMatch(some -> apply(acknowledged, some).equals(balances));

            assertThat(lacksATransfer(acknowledged, unknown, balances))
                    .as("seed %s", seed)
                    .isEqualTo(!isExplained);
            lacking += isExplained ? 0 : 1;
        }
        assertThat(lacking).isBetween(300, 1_000);
    }

    @Test
    void manyUnknownTransfersNeedFewSteps() {
        for (int seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Transfer> acknowledged = draw(random, 10);
            List<Transfer> unknown = draw(random, 10 + 10 * seed);
            List<Transfer> applied = unknown.stream().filter(each -> random.nextBoolean()).toList();

            assertThat(lacksATransfer(acknowledged, unknown, apply(acknowledged, applied)))
                    .isFalse();
        }
    }
}
