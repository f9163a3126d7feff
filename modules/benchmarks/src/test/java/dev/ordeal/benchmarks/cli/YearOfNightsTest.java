package dev.ordeal.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.benchmarks.cli.YearOfNights.Spell;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
@Timeout(900)
final class YearOfNightsTest {
    private final Set<Long> seeds = new HashSet<>();

    @TempDir Path results;

    @Test
    void bugsComeAndGoWhileSeedsStayFreshAndTheResultsSmall() throws IOException {
        YearOfNights year = new YearOfNights();
        Map<Spell, Set<String>> idsOfSpells = new LinkedHashMap<>();
        Set<String> everSeen = new HashSet<>();
        Set<String> open = new HashSet<>();
        for (int number = 1; number <= YearOfNights.NIGHTS; number++) {
            Night night = year.play(number, results);
            Spell spell = YearOfNights.spellOf(number).orElse(null);
            assertFreshSeeds(night.campaigns().getFirst(), open.isEmpty() ? 2 : 1);
            assertThat(Folders.list(results.resolve("runs")))
                    .hasSizeLessThanOrEqualTo(YearOfNights.KEPT_RUNS);
            if (spell != null || open.isEmpty()) {
                assertThat(night.exitCode()).as("%s", night).isEqualTo(spell == null ? 0 : 1);
            }
            if (spell != null && spell.firstNight() == number) {
                assertThat(open).as("%s", night).isEmpty();
                assertThat(night.signatures().getFirst().details())
                        .hasFieldOrPropertyWithValue("period.since.revision", "r" + number)
                        .hasFieldOrPropertyWithValue(
                                "period.lastWithout.revision", "r" + (number - 1));
            }
            // A planted bug may break another rule, and so get another id, on a later night.
            for (Bug bug : night.bugs()) {
                String id = bug.lead().id();
                if (bug.members().stream().anyMatch(seen -> seen.runs() > 0)) {
                    State unexpected = everSeen.add(id) ? State.NEW : State.BACK;
                    assertThat(bug.state())
                            .as("%s", night)
                            .isEqualTo(open.add(id) ? unexpected : State.KNOWN);
                    idsOfSpells
                            .computeIfAbsent(
                                    Objects.requireNonNull(spell), first -> new HashSet<>())
                            .add(id);
                } else if (bug.state() == State.GONE) {
                    assertThat(spell).as("%s", night).isNull();
                    open.remove(id);
                }
            }
        }

        List<Set<String>> ids = List.copyOf(idsOfSpells.values());
        assertThat(ids).hasSameSizeAs(YearOfNights.SPELLS);
        assertThat(ids.getLast()).containsAnyElementsOf(ids.getFirst());
        assertThat(Night.all(results))
                .hasSize(YearOfNights.NIGHTS)
                .allMatch(night ->
                        night.campaigns().getFirst().tested().medians().containsKey("okPerSecond"));
        assertThat(Signatures.read(results).all())
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(this::assertGoneWithThreeRuns);
    }

    /// The record of a violated run may already be deleted, but then its bug has its seed.
    private void assertFreshSeeds(Night.Campaign campaign, int expected) {
        int before = seeds.size();
        campaign.tested().records().stream()
                .map(this::run)
                .filter(Files::exists)
                .filter(run -> !run.toString().contains("-shrunk-"))
                .forEach(run -> seeds.add(new RunDirectory(run).facts().seed()));
        Signatures.read(results).all().forEach(bug -> seeds.addAll(bug.seeds()));

        assertThat(campaign.runs()).isEqualTo(2);
        assertThat(seeds.size() - before).as("%s", campaign).isEqualTo(expected);
    }

    private void assertGoneWithThreeRuns(Sightings bug) {
        List<String> records = bug.trail().records();

        assertThat(bug.count().gone()).isTrue();
        assertThat(bug.recordsByValue().stream().filter(name -> Files.exists(run(name))))
                .hasSizeLessThanOrEqualTo(3)
                .contains(
                        records.getFirst(),
                        records.getLast(),
                        bug.recordsOfSmallest().findFirst().orElseThrow());
    }

    private Path run(String name) {
        return results.resolve("runs").resolve(name);
    }
}
