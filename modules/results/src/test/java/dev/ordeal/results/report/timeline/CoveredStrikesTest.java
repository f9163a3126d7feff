package dev.ordeal.results.report.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CoveredStrikesTest {
    @Test
    void findsTheSameStrikesAsAComparisonOfAllPairs() {
        Random random = new Random(1);
        int coveredCount = 0;
        for (int round = 0; round < 500; round++) {
            List<Timeline.Strike> strikes =
                    IntStream.range(0, 12).mapToObj(id -> drawStrike(id, random)).toList();
            List<Integer> expected =
                    strikes.stream()
                            .filter(inner ->
                                    strikes.stream().anyMatch(outer -> covers(outer, inner)))
                            .map(Timeline.Strike::id)
                            .toList();

            assertThat(CoveredStrikes.findIds(strikes)).containsExactlyElementsOf(expected);
            coveredCount += expected.size();
        }
        assertThat(coveredCount).isGreaterThan(100);
    }

    private static boolean covers(Timeline.Strike outer, Timeline.Strike inner) {
        return !inner.kind().equals("clock")
                && !inner.where().isEmpty()
                && outer.fault().equals(inner.fault())
                && outer.where().equals(inner.where())
                && Boolean.TRUE.equals(outer.effective())
                && outer.fromNanos() <= inner.fromNanos()
                && inner.toNanos() <= outer.toNanos()
                && (outer.lastedNanos() > inner.lastedNanos() || outer.id() < inner.id());
    }

    private static Timeline.Strike drawStrike(int id, Random random) {
        String kind = List.of("partition", "kill", "clock").get(random.nextInt(3));
        String where = List.of("n1", "n2", "").get(random.nextInt(3));
        long from = random.nextInt(4);
        long to = from + random.nextInt(4);
        boolean isEffective = random.nextInt(4) > 0;
        return new Timeline.Strike(
                id,
                kind,
                /* isAdded= */ false,
                kind,
                "",
                StrikeEffects.parse(EffectsMigration.findEffects(kind, "", false)),
                "",
                from,
                from,
                to,
                List.of(),
                Set.of(),
                null,
                where,
                isEffective,
                List.of(),
                null,
                List.of(),
                Timeline.Heal.HEALED);
    }
}
