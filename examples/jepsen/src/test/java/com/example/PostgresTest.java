package com.example;

import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import dev.ordeal.junit.TestClient;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.systems.RunPassword;
import java.sql.*;
import java.time.Duration;
import java.util.List;

class PostgresTest {
    static final String TABLE =
            "create table if not exists lists (id text primary key, val text[])";
    static final String READ = "select val from lists where id = ?";
    static final String APPEND =
            "insert into lists values (?, array[?])"
                    + " on conflict (id) do update set val = lists.val || excluded.val";

    static final TestClient<Connection> JDBC =
            TestClient.of(PostgresTest::connect)
                    .setup(db -> db.createStatement().execute(TABLE))
                    .operation("txn", PostgresTest::runTransaction);

    static Connection connect(Placement node) throws SQLException {
        String url = "jdbc:postgresql://" + node.address("client") + "/postgres";
        return DriverManager.getConnection(url, "postgres", RunPassword.get());
    }

    static Object runTransaction(Connection db, Operation txn) throws Exception {
        try (Statement sql = db.createStatement()) {
            try {
                sql.execute("begin isolation level " + System.getProperty("level", "serializable"));
                Object result = txn.runSteps(step -> runStep(db, step));
                sql.execute("commit");
                return result;
            } catch (SQLException e) {
                // Only a serialization failure or a deadlock is certain to have had no effect.
                if (!"40001".equals(e.getSQLState()) && !"40P01".equals(e.getSQLState())) {
                    throw e;
                }
                sql.execute("rollback");
                return Completion.refused();
            }
        }
    }

    static Object runStep(Connection db, Operation.Step step) throws SQLException {
        try (PreparedStatement sql = db.prepareStatement(step.reads() ? READ : APPEND)) {
            sql.setString(1, step.key());
            if (!step.reads()) {
                sql.setString(2, step.value());
                return sql.executeUpdate();
            }
            ResultSet rows = sql.executeQuery();
            return rows.next() ? List.of((Object[]) rows.getArray(1).getArray()) : null;
        }
    }

    @OrdealTest(seeds = 1)
    void transactionsAreSerializable(Ordeal ordeal) {
        ordeal.system("postgres")
                .client(JDBC)
                .workload("list-append")
                .claim("serializable")
                .faults("kill")
                .time(Duration.ofSeconds(10))
                .run();
    }
}
