package dev.ordeal.systems.postgres;

import dev.ordeal.descriptions.fetch.DebianImage;
import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.descriptions.sql.SqlSystem;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ContainerImage;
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

/// One node of PostgreSQL, as it is published for tests on Maven Central.
public final class Postgres extends SqlSystem implements ContainerImage, SelfContained {
    /// Makes the data of a primary in a simulation, where only the run reaches it.
    private static final String INITDB_WITHOUT_PASSWORD =
            """
            $as "$0/bin/initdb" -D data -U postgres -A trust -E UTF8 --locale=C
            echo 'host all,replication all all trust' >> data/pg_hba.conf
            sync data/pg_hba.conf
            """;

    /// The password is in no command line, which all users can read. The pipe must belong to the user who runs `initdb`.
    private static final String INITDB_WITH_PASSWORD =
            """
            $as sh -c 'printenv PGPASSWORD | "$0/bin/initdb" -D data -U postgres -A md5 --pwfile=/dev/stdin -E UTF8 --locale=C' "$0"
            echo 'host all,replication all all md5' >> data/pg_hba.conf
            sync data/pg_hba.conf
            """;

    /// The path of the program in a container.
    private static final Path INSIDE = Path.of("/opt/postgres");

    /// Each pinned archive has programs for Linux on one architecture.
    private static final List<String> VERSIONS =
            System.getProperty("os.arch").equals("aarch64")
                    ? List.of("15.20")
                    : List.of("15.18", "12.22", "12.3");

    public Postgres() {
        super("postgres", "PostgreSQL", 1, VERSIONS, "serializable");
        ports = List.of(new Port(CLIENT, 5432));
        mode(
                "repeatable-read",
                "the level of that name; PostgreSQL documents that it is snapshot isolation, which is not the same");
        mode("snapshot-isolation", "repeatable read, checked as snapshot isolation");
        mode("read-committed", "the level of that name");
    }

    @Override
    public Optional<String> whyNotNodes(int nodes) {
        String why = "postgres is tested as one node: leave --nodes out, or use 1";
        return Optional.of(why).filter(it -> nodes != 1);
    }

    @Override
    public Launch launch(Placement node) {
        return launch(node, initdb());
    }

    /// The commands that make the data of a primary.
    static String initdb() {
        return RunPassword.get().isEmpty() ? INITDB_WITHOUT_PASSWORD : INITDB_WITH_PASSWORD;
    }

    /// PostgreSQL refuses to run as root, so root becomes nobody.
    Launch launch(Placement node, String makeData, String... settings) {
        if (!node.container() && !System.getProperty("os.name").equals("Linux")) {
            throw new ClusterException(
                    "the download of PostgreSQL runs only on Linux: test postgres with --cluster docker");
        }
        Path program = node.container() ? INSIDE : download().place();
        String nobody =
                node.container()
                        ? "setpriv --reuid=65534 --regid=65534 --clear-groups"
                        : "unshare --user --map-user=65534 --map-group=65534";
        String script =
                """
                set -e
                cd FOLDER
                as=
                [ "$(id -u)" != 0 ] || as='NOBODY'
                [ -s data/PG_VERSION ] || {
                DATA}
                exec $as "$0/bin/postgres" -D data -c unix_socket_directories= \\
                  -c max_connections=200 -c max_pred_locks_per_transaction=256 "$@"
                """
                        .replace("FOLDER", node.directory().toString())
                        .replace("NOBODY", nobody)
                        .replace("DATA", (node.container() ? "chown 65534 data\n" : "") + makeData);
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, program.toString()));
        Address listen = node.listen(CLIENT);
        command.addAll(List.of("-c", "listen_addresses=" + listen.host()));
        command.addAll(List.of("-c", "port=" + listen.port()));
        List.of(settings).forEach(setting -> command.addAll(List.of("-c", setting)));
        Launch launch =
                Launch.of(command).env("LD_LIBRARY_PATH", program.resolve("lib").toString());
        // A standby logs in at its primary with this variable, too.
        return RunPassword.get().isEmpty() ? launch : launch.env("PGPASSWORD", RunPassword.get());
    }

    @Override
    public Path imageFolder() {
        return DebianImage.copied(download(), INSIDE);
    }

    @Override
    protected Connection connect(Address node) throws IOException, SQLException {
        return Jdbc.connect(
                download().folder().resolve("postgresql-42.7.15.jar"),
                "org.postgresql.Driver",
                "jdbc:postgresql://" + node + "/postgres",
                "postgres",
                RunPassword.get(),
                "5");
    }

    @Override
    protected String upsert(String table, boolean appends) {
        return "insert into %s as old (id, val) values (?, ?) on conflict (id) do update set val = %sexcluded.val"
                .formatted(table, appends ? "old.val || " : "");
    }
}
