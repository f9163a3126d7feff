package dev.ordeal.search.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ReactionsTest {
    private static final RunSpec CALM = Specs.ofRegisters("etcd", 3);
    private static final RunSpec SPEC = CALM.with(Tolerance.faults(CALM));

    private static Reactions newReactions(int seed) {
        return new Reactions(
                new Window(
                        SPEC,
                        0,
                        10 * Window.SECOND,
                        Window.SECOND,
                        Timing.CALM,
                        null,
                        new EventCatalog(),
                        Rng.of(seed, 0)));
    }

    /// Returns a corpus of 20 tries. All have shown 15 lines, and one has shown 5 more.
    private static Corpus countTries() {
        Corpus corpus = new Corpus();
        for (int index = 0; index < 20; index++) {
            List<Feature> shown = new ArrayList<>();
            for (int line = 0; line < (index == 7 ? 20 : 15); line++) {
                shown.add(Feature.Kind.EVENT.of((line < 15 ? "log usual " : "log rare ") + line));
            }
            corpus.count(shown);
        }
        return corpus;
    }

    private static long countAwaiting(List<List<Strike>> windows, String event) {
        return windows.stream()
                .flatMap(List::stream)
                .filter(strike -> Objects.requireNonNull(strike.trigger()).event().equals(event))
                .count();
    }

    @Test
    void mostWindowsWaitForEachRareEventAndFewForAUsualOne() {
        Corpus corpus = countTries();
        List<List<Strike>> windows =
                IntStream.range(0, 100).mapToObj(seed -> newReactions(seed).draw(corpus)).toList();

        assertThat(countAwaiting(windows, "log rare 17")).isGreaterThan(50);
        assertThat(countAwaiting(windows, "log usual 3")).isLessThan(20);
    }

    @Test
    void mostReactionsToADiskCallFailItOrCrashItsNode() {
        List<Strike> strikes =
                IntStream.range(0, 300)
                        .mapToObj(seed -> newReactions(seed).drawAt("unlink old", 5).orElseThrow())
                        .toList();

        assertThat(strikes).allMatch(strike -> strike.course() == null);
        assertThat(strikes)
                .filteredOn(strike -> strike.fault() == CallFault.FAIL)
                .hasSizeGreaterThan(100);
        assertThat(strikes)
                .filteredOn(strike -> EventRule.isCrash(strike.fault()))
                .hasSizeGreaterThan(70);
    }

    @Test
    void withoutEventsThereAreNone() {
        assertThat(newReactions(1).draw(new Corpus())).isEmpty();
    }

    @Test
    void aReactionPausesCrashesCutsOffOrDeposesOneNodeOrItsPeer() {
        List<Strike> strikes =
                IntStream.range(0, 300)
                        .mapToObj(seed -> newReactions(seed).drawAt("log rare", 5).orElseThrow())
                        .toList();

        assertThat(strikes)
                .allMatch(strike -> strike.atNanos() == 5)
                .map(strike -> strike.fault().text())
                .contains(
                        "pause one",
                        "kill one",
                        "power one",
                        "partition one",
                        "membership transfer",
                        "pause leader",
                        "kill leader",
                        "partition leader")
                .doesNotContain("kill all", "fail call", "hold message");
        assertThat(strikes)
                .anyMatch(strike -> strike.course() != null)
                .anyMatch(strike -> Objects.requireNonNull(strike.trigger()).diskCalls() > 0);
    }
}
