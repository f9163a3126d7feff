package dev.ordeal.checker.sufficiency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.NemesisEvent.FaultSkipped;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FaultCountsTest {
    @TempDir Path folder;

    private FaultCounts counts(NemesisEvent... events) {
        Path file = folder.resolve("history.jsonl");
        try (HistoryWriter writer = new HistoryWriter(file)) {
            for (NemesisEvent event : events) {
                writer.nemesis(event);
            }
        }
        return FaultCounts.of(Histories.read(file));
    }

    private static FaultRef fault(int id, String kind) {
        return new FaultRef(id, kind, kind + " one", "", "");
    }

    private static FaultInjected struck(int id, String kind) {
        return new FaultInjected(
                1,
                fault(id, kind),
                StrikeEffects.parse(EffectsMigration.findEffects(kind, "one", false)),
                List.of("n1"),
                List.of(),
                List.of());
    }

    private static FaultProbed probed(int id, String kind, boolean effective) {
        return new FaultProbed(2, fault(id, kind), effective, "");
    }

    @Test
    void aStrikeThatWasAddedForAProbeSaysSo() {
        FaultRef added = fault(1004, "kill").forProbe();
        FaultCounts counts =
                counts(
                        struck(1, "kill"),
                        probed(1, "kill", true),
                        new FaultInjected(
                                3,
                                added,
                                StrikeEffects.parse(
                                        EffectsMigration.findEffects(
                                                added.kind(), added.variant(), false)),
                                List.of("n2"),
                                List.of(),
                                List.of()),
                        new FaultProbed(4, added, true, ""));

        assertThat(counts.sentence("kill"))
                .isEqualTo("kill: 2 of 2 effective, 1 of them added by Ordeal to provoke bugs");
    }

    @Test
    void everyPlannedStrikeWasStruckOrSkipped() {
        FaultCounts counts =
                counts(
                        struck(1, "kill"),
                        probed(1, "kill", true),
                        struck(2, "kill"),
                        probed(2, "kill", false),
                        new FaultSkipped(3, fault(3, "kill"), "the load was over"),
                        new FaultSkipped(3, fault(4, "kill"), "the load was over"),
                        new FaultSkipped(3, fault(5, "pause"), "no node says that it leads"));
        assertThat(counts.planned()).isEqualTo(5);
        assertThat(counts.countDue()).isEqualTo(3);
        assertThat(counts.struck()).isEqualTo(2);
        assertThat(counts.effective()).isEqualTo(1);
        assertThat(counts.sentence("kill"))
                .isEqualTo("kill: 1 of 2 effective, 2 more dropped (the load was over)");
        assertThat(counts.sentence("pause"))
                .isEqualTo("pause: 0 of 1 effective, 1 skipped (no node says that it leads)");
        assertThat(counts.sentence("clock")).isEqualTo("clock: the run was too short to plan one");
        assertThat(counts.isEffective("kill")).isTrue();
        assertThat(counts.isEffective("pause")).isFalse();
    }

    @Test
    void theBoundOfMostlySkippedStrikesSaysWhyTheyWereSkipped() {
        FaultCounts counts =
                counts(
                        struck(1, "kill"),
                        new FaultSkipped(3, fault(2, "kill"), "its event did not come"),
                        new FaultSkipped(3, fault(3, "pause"), "the load was over"));
        NemesisEvent.LoadEnded load = new NemesisEvent.LoadEnded(4, 4, 4, 10, 0, "on time");

        assertThat(LoadBounds.findUntriedStrikes(load, counts).orElseThrow().sentence())
                .isEqualTo(
                        "2 of 3 planned faults were skipped (its event did not come; the load was over)");
    }

    @Test
    void aStrikeOfSeveralInjectionsIsOneAndEffectiveWhenOneOfThemWas() {
        FaultCounts counts =
                counts(
                        struck(1, "gc-pause"),
                        probed(1, "gc-pause", false),
                        struck(1, "gc-pause"),
                        probed(1, "gc-pause", true),
                        struck(1, "gc-pause"),
                        probed(1, "gc-pause", true));
        assertThat(counts.sentence("gc-pause")).isEqualTo("gc-pause: 1 of 1 effective");
    }

    @Test
    void whatFailedHalfWayWasStruck() {
        FaultCounts counts =
                counts(
                        struck(1, "kill"),
                        new FaultSkipped(3, fault(1, "kill"), "it failed: no such process"));
        assertThat(counts.planned()).isEqualTo(1);
        assertThat(counts.struck()).isEqualTo(1);
    }
}
