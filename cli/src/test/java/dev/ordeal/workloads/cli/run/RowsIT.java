package dev.ordeal.workloads.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches a forum on PostgreSQL that has no read. It has a log, a table that grows by itself, and a large one that nobody touches.
final class RowsIT {
    private static final String EXPLORE =
            "explore operations --system DIR/ordeal.yaml --results DIR/results --seed 1 --faults hold --tries 4 --keep-going";

    @TempDir private Path directory;

    private DescribedService forum(String mode) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "forum.py",
                """
                name: forum
                services:
                  db: {start: [sh, "%s", "{data}"], ports: [5432]}
                  web: {start: [/usr/bin/python3, forum.py, %s, "20000"], ports: {client: 8000}, after: [db]}
                database: {service: db}
                serial: {rows: true}
                settle: 200ms
                log: {allowed: [FATAL]}
                operations:
                  create: {at: start, http: "POST /topics/{key}", keep: {topic: /id}}
                  delete: {http: "DELETE /topics/{topic}", refused: [404]}
                  archive: {http: "POST /archive/{topic}"}
                """
                        .formatted(Path.of("../examples/wallet/postgres.sh").toRealPath(), mode));
        return service;
    }

    @Test
    void twoDeletesThatCountDownTwiceAreFoundCheckedAndRetested() throws IOException {
        DescribedService faulty = forum("race");
        String damage = "the change of board.topics is \"-1 in row 1\"";

        assertThat(faulty.ordeal(1, EXPLORE))
                .contains(
                        damage,
                        "archive + archive: it differs only in the table audit_log",
                        "rows/pulse");
        assertThat(faulty.ordeal(1, "check DIR/results/latest")).contains(damage);
        assertThat(Files.readString(directory.resolve("results/latest/history.jsonl")))
                .contains("api_token")
                .doesNotContain("Canary");
        assertThat(directory.resolve("results/latest/finding.md"))
                .content()
                .contains("sum(\"topics\")");

        faulty.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        assertThat(forum("locked").ordeal(0, "retest DIR/kept.json --results DIR/results"))
                .contains("not found again");
    }
}
