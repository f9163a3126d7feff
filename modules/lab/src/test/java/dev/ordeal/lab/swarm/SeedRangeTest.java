package dev.ordeal.lab.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.Search;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.campaign.Units;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.sim.Simulated;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class SeedRangeTest {
    private static final long SECOND = 1_000_000_000L;

    private static SeedRange seeds(boolean keepGoing) {
        return new SeedRange("register", 1, 9, SECOND, "quorum-half", List.of(), keepGoing);
    }

    private static SeedResults onThreads(SeedRange range, Duration unit)
            throws InterruptedException {
        Campaign workers =
                new Campaign() {
                    @Override
                    public Duration unit() {
                        return unit;
                    }

                    @Override
                    public <R> void run(
                            Iterator<? extends Unit<R>> units, Predicate<? super R> results)
                            throws InterruptedException {
                        new Threads().run(units, results);
                    }
                };
        List<SeedResults> results = new ArrayList<>(List.of(SeedResults.NONE));
        new Search(ClusterKind.SIM)
                .on(workers)
                .run(
                        range,
                        range,
                        next -> {
                            results.set(0, results.getFirst().plus(next));
                            return next.goesOn(range.keepGoing());
                        });
        return results.getFirst();
    }

    @Test
    void unitsOfAnySizeGiveTheSameResults() throws InterruptedException {
        for (boolean keepGoing : List.of(true, false)) {
            SeedRange range = seeds(keepGoing);
            SeedResults expected = Simulated.run(range).in(0);
            assertThat(expected.violated()).isPositive();
            assertThat(onThreads(range, Duration.ZERO).in(0)).isEqualTo(expected);
            assertThat(onThreads(range, Duration.ofMillis(1)).in(0)).isEqualTo(expected);
            SeedResults merged = SeedResults.NONE;
            for (int number = 1; number <= 4 && merged.goesOn(keepGoing); number++) {
                merged = merged.plus(Simulated.run(range.of(new Shard(number, 4))));
            }
            assertThat(merged.in(0)).isEqualTo(expected);
        }
    }

    @Test
    void unitsTakeAsLongAsAsked() {
        SeedRange all = new SeedRange("register", 1, 1_000, null, null, List.of(), true);
        Units<SeedRange> units =
                new Units<>(
                        all.size(),
                        Duration.ofSeconds(2),
                        (from, to) -> all.from(all.first() + from, all.first() + to - 1));
        SeedRange first = units.next();
        long seeds = first.last() - first.first() + 1;
        units.took(seeds, seeds * SECOND / 50);
        SeedRange second = units.next();
        assertThat(second.first()).isEqualTo(first.last() + 1);
        assertThat(second.last() - second.first() + 1).isEqualTo(100);
    }
}
