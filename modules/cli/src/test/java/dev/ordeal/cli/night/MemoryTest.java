package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Sightings.Sight;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.night.Trail.Symptom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryTest {
    private static final LocalDate DATE = LocalDate.of(2026, 3, 1);
    private static final Signatures NOTHING = new Signatures("", List.of());

    @TempDir Path folder;

    private boolean hasEnded = true;
    private int goneAfter = 1;
    private String failOn = "new";
    private Night tonight = night(DATE.toString(), "", "sim", 10, 10);

    private final Map<String, Boolean> repetitions = new HashMap<>();

    private Memory after(Signatures before, Sightings... found) throws IOException {
        Path suite = folder.resolve("suite.yaml");
        Files.writeString(
                suite,
                "fail_on: %s\ngone_after: %s\ncampaigns: {seeds: {sim: register}, others: {sim: append}}"
                        .formatted(failOn, goneAfter));
        Absences absences = new Absences(List.of(), tonight);
        Progress progress =
                new Progress(
                        "",
                        before,
                        tonight,
                        Map.of(),
                        List.of(),
                        List.of(found),
                        repetitions,
                        List.of());
        return new Memory(progress, absences, Suite.read(suite), hasEnded);
    }

    private static Night night(String name, String revision, String kind, long runs, long valid) {
        Night.Campaign campaign =
                new Night.Campaign(
                        "seeds",
                        kind,
                        runs,
                        valid,
                        runs - valid,
                        0,
                        0,
                        1,
                        1,
                        Map.of(),
                        Night.Tested.UNKNOWN);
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
                List.of(),
                List.of(),
                List.of());
    }

    /// One of four runs on real nodes showed the fault, so that ten valid ones can be luck.
    @ParameterizedTest
    @CsvSource({
        "new, run, 11, 11, true",
        "new, run, 10, 10, false",
        "new, run, 11, 5, true",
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
        repetitions.put(before.all().getFirst().signature().id(), true);
        assertThat(after(before).notes()).isEmpty();
        goneAfter = 2;
        assertThat(after(before).seen())
                .extracting(Seen::state, Seen::failsJob)
                .containsExactly(tuple(State.KNOWN, false));
        assertThat(after(before).notes())
                .singleElement()
                .asString()
                .contains("rare")
                .endsWith(") did not recur, which does not yet prove that it is gone");
    }

    @Test
    void anUnfinishedNightAddsItsBugsButDeclaresNoneGone() throws IOException {
        Sightings old = seen("seeds", 1, "old");
        repetitions.put(old.signature().id(), true);
        hasEnded = false;

        Memory memory =
                after(new Signatures("2026-02-28", List.of(old)), seen("seeds", 1, "fresh"));

        assertThat(memory.signatures().all()).hasSize(2).noneMatch(bug -> bug.count().gone());
    }

    @Test
    void aBugIsGoneOnlyAfterItsRepetitionHasPassed() throws IOException {
        Sightings bug = seen("seeds", 1, "rare");
        Signatures before = new Signatures("2026-02-28", List.of(bug));
        assertThat(after(before).seen())
                .extracting(Seen::state, Seen::failsJob)
                .containsExactly(tuple(State.KNOWN, false));

        failOn = "unlisted";
        assertThat(after(before).seen())
                .extracting(Seen::state, Seen::failsJob)
                .containsExactly(tuple(State.KNOWN, true));

        repetitions.put(bug.signature().id(), true);
        assertThat(after(before).seen())
                .extracting(Seen::state, Seen::failsJob)
                .containsExactly(tuple(State.GONE, false));
    }

    @Test
    void aBugOfASearchFailsTheJobUntilANightHasHadRoomForItsPlan() throws IOException {
        failOn = "unlisted";
        Signature signature = new Signature("", "commit", "", "rare", List.of());
        Sight yesterday = new Sight("2026-02-28", "");
        Sightings withoutSeed =
                Sightings.once(signature, "seeds", "", yesterday, "", List.of(), List.of());
        Signatures before = new Signatures(yesterday.night(), List.of(withoutSeed));
        assertThat(after(before).seen()).singleElement().matches(Seen::failsJob);

        repetitions.put(signature.id(), false);
        assertThat(after(before).seen())
                .extracting(Seen::state, Seen::failsJob)
                .containsExactly(tuple(State.KNOWN, false));
        assertThat(after(before).notes()).singleElement().asString().contains("stays open");
    }

    /// A bug whose runs have also broken these other rules.
    private Sightings seenWith(int runs, String rule, String... others) {
        Sightings bug = seen("seeds", runs, rule);
        List<Symptom> symptoms =
                Stream.concat(Stream.of(rule), Stream.of(others))
                        .map(name ->
                                new Symptom(
                                        new Signature("", "commit", "", name, List.of()),
                                        name,
                                        "run " + rule,
                                        null))
                        .toList();
        return bug.with(bug.trail().showing(symptoms));
    }

    @ParameterizedTest
    @CsvSource({"old, true", "new, false"})
    void aBugWhosePlanNoLongerFitsFailsTheJobUntilTheSystemHasChanged(
            String revision, boolean fails) throws IOException {
        failOn = "unlisted";
        tonight = night(DATE.toString(), revision, "explore", 10, 10);
        Signature signature = new Signature("", "commit", "", "rare", List.of());
        Sight yesterday = new Sight("2026-02-28", "old");
        Sightings bug = Sightings.once(signature, "seeds", "", yesterday, "", List.of(), List.of());
        repetitions.put(signature.id(), false);

        assertThat(
                        after(new Signatures(yesterday.night(), List.of(bug))).seen().stream()
                                .anyMatch(Seen::failsJob))
                .isEqualTo(fails);
    }

    @Test
    void violationsOfTheSameRunsAreOneGroupThatBeginsWithTheLostData() throws IOException {
        Sightings alone = seenWith(20, "alone");
        Sightings counter = seenWith(9, "counter", "digest");
        Sightings early = seenWith(1, "early answer", "digest", CommitRules.ACKNOWLEDGED);
        String leader = early.signature().id();

        List<Seen> seen = after(NOTHING, alone, counter, early).seen();

        assertThat(seen)
                .extracting(Seen::id, Seen::group)
                .containsExactly(
                        tuple(leader, leader),
                        tuple(counter.signature().id(), leader),
                        tuple(alone.signature().id(), alone.signature().id()));
        assertThat(seen.getFirst().title()).isEqualTo("commit: an acknowledged write was lost");
        assertThat(seen.getFirst().details())
                .hasFieldOrPropertyWithValue("command", "run early answer");

        Signatures remembered = after(NOTHING, counter, early).signatures();
        remembered.all().forEach(bug -> repetitions.put(bug.signature().id(), true));
        assertThat(after(remembered).seen())
                .extracting(Seen::state, Seen::group)
                .containsExactly(tuple(State.GONE, leader), tuple(State.GONE, leader));
    }

    @Test
    void aKnownViolationNeitherHidesNorJoinsNewOnes() throws IOException {
        Sightings known = seenWith(9, "known", "one", "other");

        List<Seen> seen =
                after(
                                new Signatures("2026-02-28", List.of(known)),
                                known,
                                seenWith(1, "one", "known"),
                                seenWith(1, "other", "known"))
                        .seen();

        assertThat(seen).extracting(Seen::state).containsExactly(State.NEW, State.NEW, State.KNOWN);
        assertThat(seen).extracting(Seen::group).doesNotHaveDuplicates();
    }

    @Test
    void oldSeedsAlternateWithFreshOnes() {
        SeedOrder seeds = new SeedOrder(List.of(1L, 2L), 100, false);

        assertThat(LongStream.range(0, 8).map(seeds::at))
                .containsExactly(100L, 1L, 101L, 102L, 2L, 103L, 104L, 105L);
    }

    @Test
    void anOldSeedThatWasSkippedComesFirst() {
        SeedOrder seeds =
                SeedOrder.of(
                        List.of(seen("seeds", 1, "rare")),
                        100,
                        List.of("ordeal run register --seed 1"));

        assertThat(LongStream.range(0, 3).map(seeds::at)).containsExactly(1L, 100L, 101L);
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
                .extracting(Seen::id, Seen::state)
                .containsExactly(
                        tuple(frequent.signature().id(), State.NEW),
                        tuple(rare.signature().id(), State.KNOWN));
    }
}
