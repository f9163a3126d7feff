package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The serial check beyond two writing requests: jobs, second keys, and the faults that an acknowledged request must survive.
final class SerialJobsIT {
    private static final String EXPLORE =
            "explore operations --system DIR/ordeal.yaml --results DIR/results --seed 1 --shrink 0s ";
    private static final String RETEST = "retest DIR/kept.json --results DIR/results";

    private static final String SCANS = "scans: {at: end, http: \"GET /{key}/scans\"}";

    @TempDir private Path directory;

    private DescribedService parcels(String bug, String operation) throws IOException {
        return parcels(bug, operation, "");
    }

    private DescribedService parcels(String bug, String operation, String worker)
            throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "parcels.py",
                """
                name: parcels
                services:
                  redis: {start: [redis-server, --protected-mode, "no", --dir, "{data}", --save, "", --appendonly, "%s", --appendfsync, always, --hz, "1"], ports: [6379]}
                  api: {start: [python3, -S, parcels.py, %s], ports: {client: 8000}, after: [redis]}
                  %s
                serial: true
                settle: %s
                operations:
                  %s
                  parcel: {at: end, http: "GET /{key}"}
                """
                        .formatted(
                                bug.equals("volatile") ? "no" : "yes",
                                bug,
                                worker,
                                worker.isEmpty() ? "1s" : "3s",
                                operation));
        return service;
    }

    @Test
    void aJobMayComeAfterTheNextRequestButMustNotUndoIt() throws IOException {
        String operations =
                "send: {http: \"POST /{key}/send\"}\n  recall: {http: \"POST /{key}/recall\", refused: [409]}";
        DescribedService faulty = parcels("unchecked", operations);

        assertThat(faulty.ordeal(1, EXPLORE + "--faults hold --tries 6"))
                .containsPattern("VIOLATED.*recall . send")
                .contains("while the job of `send` is held back");
        faulty.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        assertThat(parcels("none", operations).ordeal(0, RETEST)).contains("not found again");
    }

    @Test
    void anUpdateThatOnlyAUsedKeyGetsIsRaced() throws IOException {
        assertThat(
                        parcels("none", "scan: {http: \"POST /{key}/scan\"}\n  " + SCANS)
                                .ordeal(1, EXPLORE + "--faults hold --tries 8"))
                .containsPattern(
                        "VIOLATED: lost update: in scan . scan.*scans/count is .2.. One at a time, it is .3.")
                .contains("accept: {scan + scan (identical): scans/count}");
    }

    @Test
    void twoWorkersThatTakeTheSameJobAreComparedWithOne() throws IOException {
        DescribedService service =
                parcels(
                        "none",
                        "announce: {http: \"POST /{key}/announce\"}\n  " + SCANS,
                        "courier: {start: [python3, -S, parcels.py, courier], count: 2, after: [api]}");

        assertThat(service.ordeal(1, EXPLORE + "--faults hold --tries 2"))
                .containsPattern("VIOLATED.*announce . background job.*With only one worker")
                .contains(
                        "Each job read `announced` before the `DEL announced` by the other took effect.");
        service.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        service.ordeal(1, RETEST);
    }

    @Test
    void aStoreWithoutPersistenceIsOneFindingAfterTheRaces() throws IOException {
        String printed =
                parcels(
                                "volatile",
                                "weigh: {http: \"PUT /{key}/weights/{uuid}/{to}\", values: {to: key}}")
                        .ordeal(1, EXPLORE + "--faults hold,kill:redis --tries 7 --keep-going");

        assertThat(printed)
                .contains(
                        "lost data: after kill:redis",
                        "parcel@2/weighings",
                        "tolerates: {\"kill:redis\": false}")
                .containsPattern("Races: (\\d+) of \\1 done");
        assertThat(Folders.list(directory.resolve("results/runs"))).hasSize(1);
    }

    @Test
    void aSwallowedErrorIsFoundAndItsFixPassesTheRetest() throws IOException {
        String operation = "weigh: {http: \"PUT /{key}/weights/{uuid}/{key}\"}";
        DescribedService faulty = parcels("swallowing", operation);

        assertThat(faulty.ordeal(1, EXPLORE + "--faults hold,kill:redis --tries 10"))
                .containsPattern("VIOLATED.*lost update: after interrupted weigh");
        assertThat(directory.resolve("results/latest/finding.md"))
                .content()
                .containsPattern("/weights/7\\d{7}-\\w{4}-4");
        faulty.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        assertThat(parcels("none", operation).ordeal(0, RETEST)).contains("not found again");
    }
}
