package dev.ordeal.cli.run;

import static dev.ordeal.checker.io.Json.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs that find no violation, but have left something out. They are undecided, or name a bound in every report.
final class DoubtsIT {
    private static final String OPTIONS =
            " --time 2s --rate 30 --keys 3 --faults none --cluster virtual --system DIR/ordeal.yaml --results DIR/results";

    private static final String SERIAL =
            """
            name: locks
            nodes: 1
            ports: {client: 8000}
            start: [python3, locks.py, "{client}", "0", "503", none]
            serial: true
            operations:
              work: {http: "POST /work/{key}"}
              count: {http: GET /count, at: end}
            """;

    private static final String TOTAL = "checks: {all count: {total: work, http: GET /count}}\n";

    private static final String FRAGILE =
            """
            name: fragile
            ports: {client: 8000}
            start: [python3, -S, fragile.py, "{client}", %s, "{id}", "{data}"]
            operations:
              work: {http: "POST /{key}"}
            """;

    @TempDir private Path directory;

    @Test
    void runThatSkipsItsOnlyCheckOfTheDataIsUndecided() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write("locks.py", SERIAL);

        assertThat(service.ordeal(2, "run operations --seed 1" + OPTIONS))
                .contains(
                        "UNDECIDED: nothing has checked the data: this run did not make the serial check");
        assertThat(service.ordeal(2, "check DIR/results/latest"))
                .contains("nothing has checked the data");
        assertThat(service.ordeal(0, "verify DIR/results/latest")).startsWith("CONFIRMED");
    }

    @Test
    void skippedCheckBesideAnotherIsABoundInEveryReport() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write("locks.py", SERIAL + TOTAL);
        Path record = directory.resolve("results/latest");

        assertThat(service.ordeal(0, "run operations --seeds 1..2" + OPTIONS))
                .contains("Bound (skipped-check): seed 1: this run did not make the serial check");
        assertThat(service.ordeal(0, "check DIR/results/latest"))
                .contains("Bound (skipped-check): this run");
        assertThat(record.resolve("report.html")).content().contains("Bound (skipped-check)");
        assertThat(record.resolve("verdict.json")).content().contains("\"skipped-check\"");
        assertThat(record.resolve("junit.xml")).content().contains("ordeal.bound.skipped-check");
    }

    @Test
    void readWhoseAnswerNoCheckSeesIsUndecided() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "forgetful.py",
                """
                name: forgetful
                nodes: 1
                ports: {client: 8000}
                start: [python3, forgetful.py, "{client}"]
                claims: {register: linearizable}
                lacks: [cas]
                operations:
                  read: {http: "GET /{key}", absent: [404]}
                  write: {http: "PUT /{key}/{value}"}
                """);

        assertThat(service.ordeal(2, "run register --seed 1" + OPTIONS))
                .contains("got an answer that the description does not explain (HTTP 410)");
    }

    @Test
    void segmentationFaultAtTheFirstStartIsAViolation() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write("fragile.py", FRAGILE.formatted("n2"));

        assertThat(service.ordeal(1, "run operations --seed 1 --nodes 2" + OPTIONS))
                .contains("VIOLATED: n2 ended by itself: exit code 139");
    }

    /// The strike that fails the disk ends while the disk is full. Then the node starts again, and exits because it is still full.
    @Test
    void fullDiskKeepsItsExcuseWhenItsFailureEnds() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write("fragile.py", FRAGILE.formatted("none"));
        service.ordeal(0, "run operations --seed 1 --nodes 1" + OPTIONS);
        ObjectNode plan =
                (ObjectNode) JSON.readTree(directory.resolve("results/latest/plan.json").toFile());
        plan.set(
                "strikes",
                JSON.readTree(
                        """
                        [{"id": 1, "atNanos": 100000000, "durationNanos": 400000000, "fault": "disk fail", "choice": 1, "course": null, "moment": null},
                         {"id": 2, "atNanos": 300000000, "durationNanos": 1500000000, "fault": "disk full", "choice": 1, "course": null, "moment": null}]
                        """));
        JSON.writeValue(directory.resolve("overlap.json").toFile(), plan);

        assertThat(service.ordeal(0, "replay DIR/overlap.json --results DIR/results"))
                .contains(
                        "excused (its disk failed): n1 ended by itself: exit code 1",
                        "No space left");
    }
}
