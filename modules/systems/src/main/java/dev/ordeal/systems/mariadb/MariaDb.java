package dev.ordeal.systems.mariadb;

import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.descriptions.sql.SqlSystem;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.systems.RunPassword;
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

    /// Makes the tables of users, with root as the only one. It reads the password from the environment, because all users can read a
    /// command line. The file with the tables is named after MySQL in MariaDB 10, and after MariaDB since 11.
    private static final String BOOTSTRAP_WITH_PASSWORD =
            """
            [ -e data/mysql/global_priv.frm ] || {
            { echo 'use mysql;'; cat "$0"/share/m*/m*_system_tables.sql; cat <<END
            delete from global_priv;
            insert into global_priv values ('%', 'root', json_object('access', ~0, 'plugin', 'mysql_native_password', 'authentication_string', password('$ROOT_PASSWORD')));
            END
            } | "$@" --bootstrap && sync -f data
            } &&
            """;

    private static final String RUN_SERVER = "PATH=$0/bin:$0/sbin:$0/../bin:$PATH exec \"$@\"";

    /// The password of the servers that this adapter has launched. Those of a description that borrows its client have none.
    private volatile String password = "";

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
        // With a password, the script itself sees whether the data is there, also after a wipe.
        boolean makesData = node.firstStart() || !RunPassword.get().isEmpty();
        return launch(node, makesData, level().equals("snapshot-isolation"), List.of());
    }

    /// Of all that an installation would make, it has only the user root, and in a simulation no users at all.
    ///
    /// @param makesData whether another server first makes the data, and ends: MariaDB does not start again if it is killed soon after
    /// it made them
    final Launch launch(Placement node, boolean makesData, boolean snapshots, List<String> more) {
        Path root = download().place().resolve("usr");
        password = RunPassword.get();
        // In a simulation, the daemon that receives the state of a cluster is nobody.
        String start =
                password.isEmpty()
                        ? "chmod -R a+rwX data && " + RUN_SERVER
                        : "{ " + serverScript() + "; }";
        String bootstrap =
                password.isEmpty() ? "\"$@\" --bootstrap < /dev/null && " : BOOTSTRAP_WITH_PASSWORD;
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
                                "--skip-grant-tables" + (password.isEmpty() ? "" : "=OFF"),
                                "--innodb-lock-wait-timeout=1",
                                "--innodb-snapshot-isolation=" + (snapshots ? "ON" : "OFF")));
        command.addAll(more);
        Launch launch =
                Launch.of(command)
                        .env("LD_LIBRARY_PATH", download().libraries())
                        .file("data/mysql/db.opt", "")
                        .file("data/ordeal/db.opt", "default-character-set=utf8mb4\n");
        return password.isEmpty() ? launch : launch.env("ROOT_PASSWORD", password);
    }

    /// The commands that run the server outside of a simulation. Their arguments are its command line.
    String serverScript() {
        return RUN_SERVER;
    }

    @Override
    protected final Connection connect(Address node) throws IOException, SQLException {
        return Jdbc.connect(
                download().folder().resolve("mariadb-java-client-4.0.0.jar"),
                "org.mariadb.jdbc.Driver",
                "jdbc:mariadb://" + node + "/ordeal?sslMode=disable",
                "root",
                password,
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
