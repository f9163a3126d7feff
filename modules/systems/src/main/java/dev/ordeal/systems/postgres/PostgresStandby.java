package dev.ordeal.systems.postgres;

import dev.ordeal.descriptions.DescribedSystem;
import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// PostgreSQL with standbys, which replay the changes of the first node. There is no fail-over.
public final class PostgresStandby extends DescribedSystem
        implements Leadership, Downloaded, SelfContained {
    private static final String STANDBY_READS = "standby-reads";

    private final Postgres postgres = new Postgres();

    /// Standbys are clients of the primary.
    public PostgresStandby() {
        super("postgres-standby", "PostgreSQL", 3, List.of());
        ports = ports(5432, 5432);
        mode(
                STANDBY_READS,
                "each node answers reads; PostgreSQL documents that a standby is behind the primary");
    }

    @Override
    public Fetched download() {
        return postgres.download();
    }

    private static NodeId primary(Placement node) {
        return node.members().first();
    }

    /// A standby starts with a copy of the primary's data from before the primary's first start, because the package has no program that
    /// copies the data of a running server.
    @Override
    public Launch launch(Placement node) {
        NodeId primary = primary(node);
        if (node.id().equals(primary)) {
            return postgres.launch(
                    node,
                    Postgres.initdb() + "cp -r data first-data\nsync -f first-data\n",
                    "wal_keep_size=1GB");
        }
        Address source = node.address(primary, CLIENT);
        String copy = "cp -r ../" + primary + "/first-data/. data\nchmod 700 data\n";
        String connection =
                "primary_conninfo=host=%s port=%s user=postgres connect_timeout=2"
                        .formatted(source.host(), source.port());
        String retry = "wal_retrieve_retry_interval=100";
        return postgres.launch(
                        node, copy + "touch data/standby.signal\nsync -f data\n", retry, connection)
                .after(Set.of(primary));
    }

    @Override
    public Client open(Placement node, long process) throws IOException, SQLException {
        Address primary = node.address(primary(node), CLIENT);
        return new RegisterClient(
                postgres.connect(primary),
                postgres.connect(mode.equals(STANDBY_READS) ? node.address(CLIENT) : primary));
    }

    @Override
    public void prepare(Client client) throws SQLException {
        ((RegisterClient) client).prepare();
    }

    @Override
    public NodeStatus status(Placement node, Duration timeout) {
        return NodeStatus.of(node.id(), node.id().equals(primary(node)), 0, 0);
    }

    /// A client whose operations are one statement each, and so one transaction. After an error the outcome of a change is unknown.
    ///
    /// @param reads the connection for reads, perhaps to another server
    private record RegisterClient(Connection primary, Connection reads) implements Client {
        private static final String SELECT = "select val from register where id = ?";
        private static final String INSERT = "insert into register values (?, ?) on conflict ";
        private static final String UPDATE = "update register set val = ? where id = ? and val = ?";

        void prepare() throws SQLException {
            try (Statement statement = primary.createStatement()) {
                statement.execute(
                        "create table if not exists register (id text primary key, val text)");
            }
            Jdbc.select(reads, SELECT, ""); // fails until it is there too
        }

        @Override
        public Completion invoke(Operation operation, Duration timeout) throws SQLException {
            String key = operation.requiredKey();
            Connection server = operation.reads() ? reads : primary;
            server.setNetworkTimeout(
                    Runnable::run, Math.max(1, Math.toIntExact(timeout.toMillis())));
            return switch (operation.f()) {
                case Operation.READ -> Completion.saw(Jdbc.select(reads, SELECT, key));
                case Operation.WRITE ->
                        change(
                                INSERT + "(id) do update set val = excluded.val",
                                key,
                                operation.text());
                case Operation.CAS -> {
                    String expected = operation.expected();
                    String value = operation.replacement();
                    yield expected == null
                            ? change(INSERT + "do nothing", key, value)
                            : change(UPDATE, value, key, expected);
                }
                default -> throw new UnsupportedOperationException("no " + operation.f());
            };
        }

        private Completion change(String sql, String... parameters) throws SQLException {
            return Jdbc.change(primary, sql, parameters) == 0
                    ? new Completion.Refused(Completion.NO_VERSION)
                    : Completion.done();
        }

        @Override
        public void close() {
            Jdbc.close(primary);
            Jdbc.close(reads);
        }
    }

    @Override
    public Failover failover() {
        return Failover.NONE;
    }
}
