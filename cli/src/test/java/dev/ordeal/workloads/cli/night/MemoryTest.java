package dev.ordeal.workloads.cli.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Sightings.Sight;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryTest {
    private static final LocalDate DATE = LocalDate.of(2026, 3, 1);
    private static final Signatures NOTHING = new Signatures("", List.of());

    @TempDir Path folder;

    private int goneAfter = 1;

    private Memory after(Signatures before, Sightings... found) throws IOException {
        Path suite = folder.resolve("suite.yaml");
        Files.writeString(
                suite,
                "gone_after: %s\ncampaigns: {seeds: {sim: register}, others: {sim: append}}"
                        .formatted(goneAfter));
        Night tonight = night(DATE.toString(), "", "sim", 10, 10);
        Absences absences = new Absences(List.of(), tonight);
        return Memory.after(before, List.of(found), absences, Suite.read(suite));
    }

    private static Night night(String name, String revision, String kind, long runs, long valid) {
        Night.Campaign campaign =
                new Night.Campaign("seeds", kind, runs, valid, runs - valid, 0, 0, 1, 1, Map.of());
        return new Night(
                name,
                "",
                revision,
                name + "T00:00:00Z",
                "",
                0,
                "",
                List.of(campaign),
                List.of(),
                List.of());
    }

    /// One of four runs on real nodes showed the fault, so that ten valid ones can be luck.
    @ParameterizedTest
    @CsvSource({
        "new, run, 11, 11, true",
        "new, run, 11, 10, false",
        "old, run, 10, 10, false",
        "new, run, 3, 3, false",
        "'', run, 12, 12, true",
        "old, sim, 3, 2, true"
    })
    void aFaultOfRealNodesIsGoneOnlyIfItsAbsenceIsNoLuck(
            String revision, String kind, long runs, long valid, boolean gone) {
        Sightings rare =
                Sightings.once(
                        new Signature("", "commit", "", "", List.of()),
                        "seeds",
                        "",
                        new Sight("2026-02-27", "old"),
                        "",
                        List.of(),
                        List.of());
        Absences absences =
                new Absences(
                        List.of(night("2026-02-27", "old", "run", 4, 3)),
                        night(DATE.toString(), revision, kind, runs, valid));
        assertThat(absences.tested(rare) && absences.lasts(rare)).isEqualTo(gone);
    }

    private static Sightings seen(String campaign, int runs, String rule, String... others) {
        Sightings once =
                Sightings.once(
                        new Signature("", "commit", "", rule, List.of()),
                        campaign,
                        rule,
                        new Sight(DATE.toString(), ""),
                        "./ordeal sim",
                        List.of(1L),
                        Stream.concat(Stream.of(rule), Stream.of(others))
                                .map(it -> "commit: " + it)
                                .toList());
        return Stream.generate(() -> once).limit(runs).reduce(Sightings::and).orElseThrow();
    }

    @Test
    void aViolationThatMayBeGoneIsNamed() throws IOException {
        Signatures before = new Signatures("2026-02-28", List.of(seen("seeds", 1, "rare")));
        assertThat(after(before).notes()).isEmpty();
        goneAfter = 2;
        assertThat(after(before).seen()).isEmpty();
        assertThat(after(before).notes())
                .singleElement()
                .asString()
                .endsWith("(commit: rare) did not recur, which does not yet prove that it is gone");
    }

    @Test
    void otherViolationsHaveLinesOfTheirOwn() throws IOException {
        Sightings frequent = seen("seeds", 9, "frequent", "rare", "less rare");
        Sightings alone = seen("seeds", 1, "alone");
        Sightings lessRare = seen("seeds", 4, "less rare");
        Sightings elsewhere = seen("others", 1, "rare");
        assertThat(after(NOTHING, frequent, alone, lessRare, elsewhere).seen()).hasSize(4);

        Sightings rare = seen("seeds", 1, "rare");
        assertThat(after(new Signatures("2026-02-28", List.of(rare)), frequent, rare).seen())
                .extracting(Seen::title, Seen::state)
                .containsExactly(
                        tuple("commit: frequent", State.NEW), tuple("commit: rare", State.KNOWN));
    }
}
