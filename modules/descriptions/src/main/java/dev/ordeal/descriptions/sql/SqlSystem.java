package dev.ordeal.descriptions.sql;

import dev.ordeal.descriptions.DescribedSystem;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A database with SQL, which promises the level of isolation for which its clients ask. Weaker levels are modes.
public abstract class SqlSystem extends DescribedSystem implements Downloaded {
    private final String usual;

    /// @param usual the level in the usual mode
    protected SqlSystem(
            String name, String licence, int nodes, List<String> versions, String usual) {
        super(name, licence, nodes, versions);
        this.usual = usual;
    }

    protected final String level() {
        return mode.equals(USUAL) ? usual : mode;
    }

    @Override
    public final Claims claims() {
        return new Claims(new TreeMap<>(Map.of("list-append", level(), "rw-register", level())));
    }

    protected abstract Connection connect(Address node) throws IOException, SQLException;

    /// The statement that adds a row, or changes the text of the one that has the key.
    ///
    /// @param appends whether to put the text behind what is there
    protected abstract String upsert(String table, boolean appends);

    /// Whether a statement before the commit failed because of other transactions.
    protected boolean isConflict(SQLException e) {
        return Jdbc.isRolledBack(e);
    }

    @Override
    public final Client open(Placement node, long process) throws IOException, SQLException {
        return new SqlClient(connect(node.address(CLIENT)), this);
    }

    @Override
    public final void prepare(Client client) throws SQLException {
        ((SqlClient) client).prepare();
    }
}
