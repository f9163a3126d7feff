package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches an application on MySQL 8 that has no read. Its quota looks like a time, and is an invisible column of a partitioned table.
@Tag("nightly")
final class MySqlRowsIT {
    private static final Path SERVER = Path.of("/opt/mysql/bin/mysqld");
    private static final String START =
            SERVER
                    + " --no-defaults --user=root --innodb-buffer-pool-size=16M --innodb-redo-log-capacity=8M --performance-schema=OFF --skip-log-bin";
    private static final String EXPLORE =
            "explore operations --system DIR/ordeal.yaml --results DIR/results --seed 1 --faults hold --tries 6 --shrink 0s";

    private static final String SCHEMA =
            """
            create database drive;
            create user app, reader identified by 'secret';
            grant all on drive.* to app, reader;
            create table drive.quotas (id varchar(40) primary key, settings json, free bigint invisible, changed timestamp(6) default current_timestamp(6) on update current_timestamp(6)) partition by key (id) partitions 4;
            create table drive.files (id int auto_increment primary key, owner varchar(40), expires bigint);
            """;

    @TempDir private static Path directory;

    /// That takes long in simulation, so each run starts with a copy.
    @BeforeAll
    static void createDatabase() throws IOException {
        assumeTrue(Files.isExecutable(SERVER), "no MySQL here: run .ci/install mysql");
        Path schema = Files.writeString(directory.resolve("schema.sql"), SCHEMA);
        String command =
                "%s --initialize-insecure --datadir=%s/data --init-file=%s"
                        .formatted(START, directory, schema);
        var _ = Commands.run(List.of("sh", "-c", command), directory);
    }

    private DescribedService drive(String mode) throws IOException {
        Files.writeString(
                directory.resolve("db.sh"),
                """
                [ -d "$1/data" ] || cp -R %s/data "$1"
                exec %s --datadir="$1/data" --socket="$1/socket" --mysqlx=OFF --skip-name-resolve
                """
                        .formatted(directory, START));
        DescribedService service = new DescribedService(directory);
        service.write(
                "quotas.py",
                """
                name: drive
                services:
                  db: {start: [sh, db.sh, "{data}"], ports: [3306]}
                  web: {start: [python3, quotas.py, %s], ports: {client: 8000}, after: [db]}
                database: {service: db, name: drive, user: reader, password: secret}
                serial: {rows: true}
                settle: 500ms
                operations:
                  create: {at: start, http: "POST /create/{key}"}
                  upload: {http: "POST /upload/{key}"}
                """
                        .formatted(mode));
        return service;
    }

    @Test
    void aLostUpdateIsFound() throws IOException {
        assertThat(drive("race").ordeal(1, EXPLORE)).contains("quotas.free is 2147479552");
    }

    @Test
    void withALockOnlyItsTimesAreLeftOut() throws IOException {
        assertThat(drive("locked").ordeal(0, EXPLORE))
                .contains("serial runs: the times in files.expires, the times in quotas.changed\n");
    }
}
