package dev.ordeal.search.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CorpusTest {
    private static final RunSpec SPEC = Specs.ofRegisters("etcd", 1);
    private static final Scenario PLAN = Scenario.of(SPEC, Simulation.calm(SPEC));
    private static final Feature USUAL = Feature.Kind.EVENT.of("fsync wal");
    private static final Feature RARE = Feature.Kind.EVENT.of("log truncates");

    private final Corpus corpus = new Corpus();

    CorpusTest() {
        corpus.count(List.of(USUAL));
        corpus.count(List.of(USUAL, RARE));
        corpus.count(List.of(USUAL));
        corpus.count(List.of(USUAL));
    }

    private static Corpus.Entry newEntry(Feature feature, long atNanos) {
        return new Corpus.Entry(feature, atNanos, new Candidate(PLAN, atNanos));
    }

    @Test
    void eventsAreRankedByTheTriesThatHaveShownThem() {
        assertThat(corpus.computeShare(RARE)).isEqualTo(0.25);
        assertThat(corpus.drawRarest(corpus.listEvents(), 20, Rng.of(1, 1))).contains(RARE);
    }

    @Test
    void aRareFeatureKeepsThePlanThatShowsItMuchEarlier() {
        assertThat(corpus.wants(USUAL, 1)).isFalse();
        assertThat(corpus.wants(RARE, 100)).isTrue();

        corpus.keep(List.of(newEntry(RARE, 100)));
        assertThat(corpus.wants(RARE, 60)).isFalse();
        corpus.keep(List.of(newEntry(RARE, 40)));
        corpus.keep(List.of(newEntry(RARE, 30)));

        assertThat(corpus.rarestPlans(9)).containsExactly(List.of(newEntry(RARE, 40)));
    }
}
