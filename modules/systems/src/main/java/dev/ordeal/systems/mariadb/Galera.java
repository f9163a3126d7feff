package dev.ordeal.systems.mariadb;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunPreferences;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// MariaDB's cluster, as Debian has it: clients write on every node, and a transaction is certified against those of the others when it commits.
public final class Galera extends MariaDb implements RunPreferences {
    /// The ports on which a node that joins receives what it lacks, as a whole or by transactions.
    private static final String STATE = "state";

    private static final String INCREMENT = "increment";

    public Galera() {
        super("galera", 3, "snapshot-isolation");
        ports =
                List.of(
                        new Port(CLIENT, 3306),
                        new Port(PEER, 4567),
                        new Port(INCREMENT, 4568),
                        new Port(STATE, 4444));
        mode("read-committed", "the level of that name");
        mode(
                "repeatable-read",
                "as it is installed: MariaDB documents that repeatable read loses updates");
    }

    @Override
    public Optional<String> whyNotNodes(int nodes) {
        return Optional.empty();
    }

    /// Whoever joins the cluster can replicate any statement, and a node that joins accepts any files.
    @Override
    public Set<String> unprotectedPorts() {
        return Set.of(PEER, INCREMENT, STATE);
    }

    /// A joining node receives its files with the daemon of rsync. Started by root, that becomes nobody, who cannot reach the private
    /// directory of a run.
    @Override
    String serverScript() {
        return "[ \"$(id -u)\" != 0 ] || set -- unshare --user --map-user=65534 --map-group=65534 \"$@\"; "
                + super.serverScript();
    }

    /// One node after the other: each gets the state of those before it.
    @Override
    public Launch launch(Placement node) {
        Set<NodeId> before = node.members().headSet(node.id());
        boolean founds = node.firstStart() && before.isEmpty();
        String root = download().place().resolve("usr").toString();
        String members = founds ? "" : node.peers(PEER, "%2$s", ",");
        String provider =
                "gcache.size=64M;gmcast.listen_addr=tcp://%s;ist.recv_addr=%s"
                        .formatted(node.listen(PEER), node.address(INCREMENT));
        return launch(
                        node,
                        founds,
                        !level().equals("repeatable-read"),
                        List.of(
                                "--binlog-format=ROW",
                                "--innodb-autoinc-lock-mode=2",
                                "--wsrep-on=ON",
                                "--wsrep-provider=" + root + "/lib/galera/libgalera_smm.so",
                                "--wsrep-cluster-name=ordeal",
                                "--wsrep-cluster-address=gcomm://" + members,
                                "--wsrep-node-name=" + node.id(),
                                "--wsrep-node-address=" + node.address(PEER),
                                "--wsrep-sst-method=rsync",
                                "--wsrep-sst-receive-address=" + node.address(STATE),
                                "--wsrep-provider-options=" + provider))
                .after(before);
    }
}
