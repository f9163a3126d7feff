package dev.ordeal.systems.mariadb;

import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.descriptions.sql.SqlSystem;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One node of MariaDB, as Debian has it.
public sealed class MariaDb extends SqlSystem implements SelfContained permits Galera {
    /// That others have changed what was read; that others held a lock for too long.
    private static final Set<Integer> CONFLICTS = Set.of(1020, 1205);

    static {
        // Else the driver writes to the terminal; this log is silent.
        System.setProperty("mariadb.logging.fallback", "JDK");
    }

    public MariaDb() {
        this("mariadb", 1, "serializable");
        ports = List.of(new Port(CLIENT, 3306));
        mode("repeatable-read", "the level of that name; MariaDB loses updates in it");
        mode("snapshot-isolation", "repeatable read with innodb_snapshot_isolation");
        mode("read-committed", "the level of that name");
    }

    MariaDb(String name, int nodes, String usual) {
        super(name, "GPL-2.0", nodes, List.of(), usual);
    }

    @Override
    public Optional<String> whyNotNodes(int nodes) {
        String why = "mariadb is one node: leave --nodes out, or test galera";
        return Optional.of(why).filter(it -> nodes != 1);
    }

    @Override
    public Launch launch(Placement node) {
        return launch(node, node.firstStart(), level().equals("snapshot-isolation"), List.of());
    }

    /// Users and their rights are left out, and with them all that an installation would make. In a cluster, what comes from another node
    /// is written by a daemon that is nobody.
    ///
    /// @param makesData whether another server first makes the data, and ends: MariaDB does not start again if it is killed soon after
    /// it made them
    final Launch launch(Placement node, boolean makesData, boolean snapshots, List<String> more) {
        Path root = download().place().resolve("usr");
        String start = "chmod -R a+rwX data && PATH=$0/bin:$0/sbin:$PATH exec \"$@\"";
        String bootstrap = "\"$@\" --bootstrap < /dev/null && ";
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                makesData ? bootstrap + start : start,
                                root.toString(),
                                root.resolve("sbin/mariadbd").toString(),
                                "--no-defaults",
                                "--user=" + System.getProperty("user.name"),
                                "--basedir=" + root,
                                "--datadir=" + node.data(),
                                "--plugin-dir=" + root.resolve("lib/mysql/plugin"),
                                "--socket=" + node.id() + ".sock",
                                "--bind-address=" + node.listen(CLIENT).host(),
                                "--port=" + node.listen(CLIENT).port(),
                                "--skip-name-resolve",
                                "--skip-grant-tables",
                                "--innodb-lock-wait-timeout=1",
                                "--innodb-snapshot-isolation=" + (snapshots ? "ON" : "OFF")));
        command.addAll(more);
        return Launch.of(command)
                .env("LD_LIBRARY_PATH", download().libraries())
                .file("data/mysql/db.opt", "")
                .file("data/ordeal/db.opt", "default-character-set=utf8mb4\n");
    }

    @Override
    protected final Connection connect(Address node) throws IOException, SQLException {
        return Jdbc.connect(
                download().folder().resolve("mariadb-java-client-3.4.1.jar"),
                "org.mariadb.jdbc.Driver",
                "jdbc:mariadb://" + node + "/ordeal",
                "root",
                "5000");
    }

    @Override
    protected final String upsert(String table, boolean appends) {
        return "insert into %s (id, val) values (?, ?) on duplicate key update val = %s"
                .formatted(table, appends ? "concat(val, values(val))" : "values(val)");
    }

    @Override
    protected final boolean isConflict(SQLException e) {
        return CONFLICTS.contains(e.getErrorCode()) || super.isConflict(e);
    }
}
