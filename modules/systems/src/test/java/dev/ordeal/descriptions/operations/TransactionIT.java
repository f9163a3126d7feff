package dev.ordeal.descriptions.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.descriptions.fetch.Needed;
import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.systems.RunPassword;
import dev.ordeal.systems.RunningSystem;
import dev.ordeal.systems.mariadb.MariaDb;
import dev.ordeal.systems.postgres.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Described statements against the real databases.
final class TransactionIT {
    private static final Completion REFUSED = new Completion.Refused(Completion.NO_VERSION);

    @TempDir private Path folder;

    private record Login(RunningSystem server, Database database) {
        Login {
            Needed.require(database.driver().download());
        }

        Completion run(String... statements) throws IOException {
            return invoke("order", statements);
        }

        Completion invoke(String name, String... statements) throws IOException {
            Call call =
                    new SqlCall(
                            List.of(statements),
                            SqlCall.Shape.VALUE,
                            List.of("23", "42S01", SqlCall.NO_ROWS));
            try (var client =
                    new DescribedClient(
                            Map.of(name, new DescribedOperation(call, null, "", false, false)),
                            database,
                            Endpoint.plain(server.clientAddress("n1")))) {
                return client.invoke(new Operation(name, "k1", "5"), Duration.ofMinutes(1));
            }
        }
    }

    @Test
    void postgresqlRunsStatementsAsTheyAreWritten() throws IOException {
        try (var server = new RunningSystem(new Postgres(), 1, folder, ProcessCluster::create)) {
            Login sql =
                    new Login(
                            server,
                            new Database(
                                    Database.Driver.POSTGRESQL,
                                    "postgres",
                                    "postgres",
                                    RunPassword.get()));

            assertThat(
                            sql.run(
                                    "create table t (k text unique deferrable initially deferred); insert into t values ({key}); select k from t"))
                    .isEqualTo(Completion.saw("k1"));
            assertThat(sql.run("insert into t values ({key})")).isEqualTo(REFUSED);
            assertThat(sql.run("select 1; delete from t where false")).isEqualTo(REFUSED);
            assertThat(sql.run("drop table t", "select 1/0")).isInstanceOf(Completion.Failed.class);
            assertThat(
                            sql.run(
                                    "select /* it's */ E'\\'?' where '[\"k1\"]'::jsonb ? {key} and '[\"a\"]'::jsonb ??| array['a']"))
                    .isEqualTo(Completion.saw("'?"));
            assertThat(sql.run("select array['a,\"b'] as ids", "select unnest({ids})"))
                    .isEqualTo(Completion.saw("a,\"b"));
            assertThat(sql.run("select array[1,2] as ids", "select {ids}::jsonb ->> 1"))
                    .isEqualTo(Completion.saw("2"));
        }
    }

    @Test
    void anErrorAfterAnImplicitCommitOfMariaDbIsUnknown() throws IOException {
        try (var server = new RunningSystem(new MariaDb(), 1, folder, ProcessCluster::create)) {
            Login sql =
                    new Login(
                            server,
                            new Database(
                                    Database.Driver.MARIADB, "ordeal", "root", RunPassword.get()));
            String create = "create table t (k char(9) primary key)";
            String insert = "insert into t values ({key})";

            assertThat(sql.invoke("setup", create)).isEqualTo(Completion.done());
            assertThat(sql.invoke("setup", create)).isEqualTo(REFUSED);
            assertThat(sql.run(insert, "select '; call x'", insert)).isEqualTo(REFUSED);
            assertThat(sql.run(insert, "/* now */ lock tables t write", insert))
                    .isInstanceOf(Completion.Unknown.class);
            assertThat(sql.run("do 1; select k from t")).isEqualTo(Completion.saw("k1"));
        }
    }
}
