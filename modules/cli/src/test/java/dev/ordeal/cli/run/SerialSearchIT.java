package dev.ordeal.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.serial.SerialSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The serial check from `explore` to `retest`, on services that `generated.py` makes from a seed.
final class SerialSearchIT {
    private static final String PROGRAM = "generated.py";
    private static final String EXPLORE =
            "explore operations --system DIR/ordeal.yaml --results DIR/results --seed 1 ";
    private static final String RETEST = "retest DIR/kept.json --results DIR/results";

    @TempDir private Path directory;

    private DescribedService generate(int seed, String unlocked) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(PROGRAM, "");
        Process describing =
                new ProcessBuilder("python3", PROGRAM, "describe", Integer.toString(seed), unlocked)
                        .directory(directory.toFile())
                        .start();
        service.write(PROGRAM, new String(describing.getInputStream().readAllBytes(), UTF_8));
        return service;
    }

    /// The calls of the program then have other names.
    private void renameDatabase() throws IOException {
        Path program = directory.resolve(PROGRAM);
        Files.writeString(program, Files.readString(program).replace("data.db", "moved.db"));
    }

    @Test
    void aRaceIsFoundCheckedKeptAndRetestedAtTheCallsOfToday() throws IOException {
        DescribedService service = generate(3, "voucher");
        String sentence = "both accepted: in redeem + redeem";

        assertThat(service.ordeal(1, EXPLORE + "--tries 8"))
                .contains(
                        sentence,
                        "done and refused (HTTP 409)",
                        "accept: {redeem + redeem (distinct): answers}");
        assertThat(directory.resolve("results/latest/finding.md"))
                .content()
                .contains("It fails if a second `redeem` runs while the first is held back before")
                .containsOnlyOnce("── a thread of api was stalled");
        assertThat(service.ordeal(1, "check DIR/results/latest")).contains(sentence);
        service.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        renameDatabase();
        assertThat(service.ordeal(1, RETEST)).contains("still there, in try 2");
        generate(3, "none");
        renameDatabase();
        assertThat(service.ordeal(0, RETEST)).contains("not found again in 2 tries");
    }

    @Test
    void oneRunConfirmsAMildAndAGraveBugOfOnePairAndTheIdOf030MatchesBoth() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "seats.py",
                """
                name: app
                services: {api: {start: [python3, seats.py, "{data}"], ports: {client: 8000}}}
                serial: true
                settle: 1s
                operations:
                  book: {steps: [{http: GET /guest, keep: {guest: /id}}, {http: "PUT /{key}/{guest}", refused: [409]}]}
                  room: {at: end, http: "GET /{key}"}
                """);
        String grave = "book#2 + book#2 (at the limit): both accepted in room/taken";
        String mild = "book#2 + book#2 (identical): both accepted in answers";

        assertThat(service.ordeal(1, EXPLORE + "--tries 2"))
                .containsSubsequence("unconfirmed: ", "room/taken is 3", grave, mild);
        assertThat(Folders.list(directory.resolve("results/runs"))).hasSize(2);
        assertThat(service.ordeal(1, "replay DIR/results/latest/plan.json --results DIR/replayed"))
                .contains("the replay is the same as the recorded run", "(at the limit)")
                .doesNotContain("(identical)");
        assertThat(service.ordeal(1, EXPLORE + "--tries 2 --resume"))
                .contains(grave, mild)
                .doesNotContain("unconfirmed");
        assertThat(service.ordeal(2, EXPLORE + "--tries 2 --known fc068fa357"))
                .contains("known as fc068fa357: " + grave, "known as fc068fa357: " + mild);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void twoBuyersOfTheLastItemAreFoundIfOnlyAnEarlierStepChecksTheStock(int stock)
            throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "checkout.py",
                """
                name: shop
                services: {api: {start: [python3, checkout.py, "{data}", "%s"], ports: {client: 8000}}}
                serial: true
                settle: 1s
                operations:
                  buy:
                    steps:
                      - {http: "POST /{key}", keep: {cart: /cart}, refused: [200 SOLD_OUT]}
                      - {http: "PUT /{key}/{cart}", refused: [409]}
                  item: {at: end, http: "GET /{key}"}
                """
                        .formatted(stock));

        assertThat(service.ordeal(1, EXPLORE + "--tries 2"))
                .contains(
                        "VIOLATED: both accepted: in buy#2 + buy#2, both requests succeeded, and item/sold is %s."
                                .formatted(stock + 1),
                        "the second is refused, and it is %s. Only buy#1 checks that limit"
                                .formatted(stock),
                        "buy A, then buy B");
        service.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        Files.createFile(directory.resolve("fixed"));
        assertThat(service.ordeal(0, RETEST)).contains("not found again");
    }

    @Test
    void theShardThatOwnsARaceAtALimitFindsIt() throws IOException {
        DescribedService service = generate(9, "stock");
        int owner = SerialSearch.shardOf("take + take", 2) + 1;

        service.ordeal(1, EXPLORE + "--tries 3 --shard %s/2".formatted(owner));
        assertThat(service.ordeal(2, EXPLORE + "--tries 2 --shard %s/2".formatted(3 - owner)))
                .doesNotContain("take + take");

        assertThat(service.ordeal(1, "merge --results DIR/results"))
                .contains("take + take (at the limit): both accepted", " passed, 1 violated");
    }

    @Test
    void aNightReportsARace() throws IOException {
        DescribedService service = generate(4, "counter");
        Files.writeString(
                directory.resolve("suite.yaml"),
                "budget: 10m\ncampaigns: {races: {explore: operations, system: %s, runs: 3}}\n"
                        .formatted(directory.resolve("ordeal.yaml")));

        assertThat(
                        service.ordeal(
                                1,
                                "nightly DIR/suite.yaml --date 2027-01-09 --results DIR/results"))
                .contains("lost update: in like + like");
        assertThat(
                        SearchPage.read(
                                        Folders.list(directory.resolve("results/searches"))
                                                .getFirst())
                                .orElseThrow()
                                .head()
                                .verdict())
                .isEqualTo("violated");
    }

    @Test
    void aCorrectServicePassesExceptForTheOperationThatNoReadSees() throws IOException {
        DescribedService service = generate(4, "none");
        Path file = directory.resolve("ordeal.yaml");
        ObjectMapper json = new ObjectMapper();
        ObjectNode description = json.readValue(file.toFile(), ObjectNode.class);
        description.withObjectProperty("operations").remove(List.of("counter"));
        json.writeValue(file.toFile(), description);

        assertThat(service.ordeal(2, EXPLORE + "--tries 7 --faults kill"))
                .contains(
                        " passed, 0 violated, ",
                        "UNDECIDED: serial could not compare like with anything: no read shows an effect of like",
                        "without: [like]");
    }
}
