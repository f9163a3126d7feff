package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches a forum on PostgreSQL that has no read. It has a log, a table that grows by itself, and a large one that nobody touches.
/// Its topics are partitioned, and their count looks like a time, and is in a table with row-level security.
final class RowsIT {
    private static final String EXPLORE =
            "explore operations --system DIR/ordeal.yaml --results DIR/results --seed 1 --faults hold --tries 4 --keep-going";

    @TempDir private Path directory;

    private DescribedService forum(String mode) throws IOException {
        return forum(mode, "postgres");
    }

    private DescribedService forum(String mode, String user) throws IOException {
        // Only the script can create a role: the user of the application may not.
        Files.writeString(
                directory.resolve("postgres.sh"),
                Files.readString(Path.of("../../examples/wallet/postgres.sh"))
                        .replace(
                                "\nEND\n",
                                "\ncreate role reader login in role pg_read_all_data\nEND\n"));
        DescribedService service = new DescribedService(directory);
        service.write(
                "forum.py",
                """
                name: forum
                services:
                  db: {start: [sh, postgres.sh, "{data}"], ports: [5432]}
                  web: {start: [/usr/bin/python3, forum.py, %s, "20000"], ports: {client: 8000}, after: [db]}
                database: {service: db, name: postgres, user: %s}
                serial: {rows: true}
                settle: 200ms
                log: {allowed: [FATAL]}
                operations:
                  create: {at: start, http: "POST /topics/{key}", keep: {topic: /id}}
                  delete: {http: "DELETE /topics/{topic}", refused: [404]}
                  archive: {http: "POST /archive/{topic}"}
                """
                        .formatted(mode, user));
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
                        "rows/pulse",
                        "the times in topic.created")
                .doesNotContain("topic_0");
        assertThat(faulty.ordeal(1, "check DIR/results/latest")).contains(damage);
        assertThat(Files.readString(directory.resolve("results/latest/history.jsonl")))
                .contains("api_token")
                .containsOnlyOnce("\"topic\":[\"topic_0\",\"topic_1\"]")
                .doesNotContain("Canary");
        assertThat(directory.resolve("results/latest/finding.md"))
                .content()
                .contains("sum(\"topics\")");

        faulty.ordeal(0, "keep DIR/results/latest DIR/kept.json");
        assertThat(forum("locked").ordeal(0, "retest DIR/kept.json --results DIR/results"))
                .contains("not found again");
    }

    @Test
    void rowsThatAPolicyHidesLeaveTheSearchUndecided() throws IOException {
        assertThat(forum("race", "reader").ordeal(2, EXPLORE))
                .contains("row-level security may hide rows of the table board");
    }
}
