package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.site.SearchPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `ordeal explore` on small applications, in which episodes find each kind of bug.
final class EpisodeSearchIT {
    private static final String EXPLORE =
            "explore operations --system DIR/ordeal.yaml --results DIR/results --seed 1 --shrink 0s ";

    @TempDir private Path directory;

    private String exploreLists(int exitCode, String bug, String options) throws IOException {
        return Lists.in(directory, bug).ordeal(exitCode, EXPLORE + options);
    }

    @Test
    void aMissingFsyncIsFoundInTheFirstGeneration() throws IOException {
        assertThat(exploreLists(1, "no-sync", "--tries 9"))
                .contains("VIOLATED: no element is lost", "power");
    }

    @Test
    void aLateAnswerOfAnOutsideServiceTakesEffect() throws IOException {
        assertThat(exploreLists(2, "none", "--faults outside:late --tries 2"))
                .contains("Planned fault scenarios: 1 of 1 done");
    }

    @Test
    void theEpisodesAfterAFailedRecoveryArePlannedAgain() throws IOException {
        assertThat(exploreLists(0, "gives-up", "--faults kill:store --tries 5"))
                .contains(
                        "did not recover from kill one:store",
                        "worker no longer gets to \"call POST /send\"")
                .contains("note on try 1", "note on try 4", "Planned fault scenarios: 2 of 6 done");
    }

    @Test
    void shardsDivideTheEpisodesAndANightContinuesWithThoseThatAreLeft() throws IOException {
        DescribedService service = Lists.in(directory, "none");
        Files.writeString(
                directory.resolve("suite.yaml"),
                "undecided_percent: 100\ncampaigns: {search: {explore: operations, system: %s/ordeal.yaml, faults: 'hold,kill', runs: 2}}"
                        .formatted(directory));
        Set<String> tried = new HashSet<>();
        for (String date : List.of("2027-03-01", "2027-03-02")) {
            for (int shard = 1; shard <= 2; shard++) {
                service.ordeal(
                        0,
                        "nightly DIR/suite.yaml --revision r --date %s --shard %s/2 --results DIR/shard-%2$s"
                                .formatted(date, shard));
            }
            assertThat(service.ordeal(0, "merge DIR/shard-1 DIR/shard-2 --results DIR/" + date))
                    .containsOnlyOnce("Combinations of service");
            List<SearchPage.Cell> cells =
                    SearchPage.read(Folders.list(directory.resolve(date + "/searches")).getFirst())
                            .orElseThrow()
                            .grid();
            assertThat(cells)
                    .filteredOn(cell -> cell.tries() > 0)
                    .isNotEmpty()
                    .allMatch(cell -> cell.tries() == 1)
                    .allMatch(cell -> tried.add(cell.service() + cell.event() + cell.fault()));
        }
    }

    @Test
    void aCrashEndsNoTryBeforeItsOtherEpisodes() throws IOException {
        DescribedService service = Lists.in(directory, "none");
        Path program = directory.resolve("lists.py");
        Files.writeString(
                program,
                Files.readString(program)
                        .replace("time.sleep(86400 if bug == \"gives-up\" else 1)", "raise"));

        assertThat(service.ordeal(1, EXPLORE + "--faults kill:store --tries 2 --keep-going"))
                .containsOnlyOnce("\nbug ")
                .doesNotContain("planned again");
        assertThat(
                        SearchPage.read(
                                        Folders.list(directory.resolve("results/searches"))
                                                .getFirst())
                                .orElseThrow()
                                .grid())
                .filteredOn(cell -> cell.violated() > 0)
                .hasSizeGreaterThan(3);
    }

    @Test
    void episodesShareTheKeysOfAnApplicationThatKnowsNoOthers() throws IOException {
        assertThat(exploreLists(2, "fixed-keys", "--faults hold --tries 2"))
                .contains("a new key does not behave like the first ones", "2 valid")
                .doesNotContain("not comparable");
    }

    @Test
    void aPrimaryThatIsCutOffFromItsReplicaLosesWhatItAcknowledgedAlone() throws IOException {
        assertThat(exploreSentinel(1, 0)).contains("VIOLATED: no element is lost");
    }

    @Test
    void aPrimaryThatWaitsForItsReplicaLosesNothing() throws IOException {
        assertThat(exploreSentinel(2, 1)).contains("2 valid");
        assertThat(
                        SearchPage.read(
                                        Folders.list(directory.resolve("results/searches"))
                                                .getFirst())
                                .orElseThrow()
                                .bounds())
                .anyMatch(bound -> bound.startsWith("Longest fault: 90 s"));
    }

    @Test
    void aHolderIsPausedForLongerThanALeaseThatIsOnlyANumberInAStore() throws IOException {
        assertThat(exploreTickets(1, "unfenced")).contains("VIOLATED: no ticket is lost");
    }

    @Test
    void aFencedLeasePassesOnceItHasBeenOutlasted() throws IOException {
        assertThat(exploreTickets(0, "fenced")).contains("Planned fault scenarios: 5 of 5 done");
    }

    private String exploreTickets(int exitCode, String mode) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "tickets.py",
                """
                name: tickets
                services:
                  store: {start: [python3, tickets.py, store, MODE], ports: [7000]}
                  web: {start: [python3, tickets.py, web], count: 2, ports: {client: 8000}, after: [store]}
                operations:
                  add: {http: "POST /{key}/{value}", refused: [423]}
                checks:
                  no ticket is lost: {each: add, http: "GET /{key}", where: {/: "{value}"}, wait: false}
                """
                        .replace("MODE", mode));
        return service.ordeal(exitCode, EXPLORE + "--faults pause:web --tries 6");
    }

    private String exploreSentinel(int exitCode, int copies) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "sentinel.py",
                """
                name: sets
                services:
                  primary: {start: [python3, sentinel.py, primary, "{data}", "0"], ports: [6379]}
                  replica: {start: [python3, sentinel.py, replica, "{data}", "0"], ports: [6379], after: [primary]}
                  sentinel: {start: [python3, sentinel.py, sentinel, "{data}", "0"], ports: [6379], after: [replica]}
                  web: {start: [python3, sentinel.py, web, "{data}", "COPIES"], ports: {client: 8000}, after: [sentinel]}
                operations:
                  add: {http: "POST /{key}/{value}"}
                checks:
                  no element is lost: {each: add, http: "GET /{key}", where: {/: "{value}"}, wait: false}
                """
                        .replace("COPIES", Integer.toString(copies)));
        return service.ordeal(exitCode, EXPLORE + "--faults partition:primary --tries 2");
    }
}
