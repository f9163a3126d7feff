package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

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
}
