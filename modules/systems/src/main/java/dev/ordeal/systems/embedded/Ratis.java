package dev.ordeal.systems.embedded;

import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.SelfContained;
import java.util.List;
import java.util.Set;

/// A map that Apache Ratis replicates. Each node is a small program of ours with the library.
public final class Ratis extends JavaSystem implements Leadership, SelfContained, RunPreferences {
    public Ratis() {
        super("ratis", List.of("3.2.2", "3.3.0"));
        mode("stale-reads", "a server answers reads from its own state");
    }

    @Override
    public Launch launch(Placement node) {
        return program(
                node,
                List.of("ratis/Node.java"),
                node.id().name(),
                node.listen(PEER).host(),
                Integer.toString(node.listen(PEER).port()),
                node.peers(PEER, "%s=%s", ","),
                node.data().toString(),
                mode);
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }

    /// A member writes the files of a snapshot for whoever connects.
    @Override
    public Set<String> unprotectedPorts() {
        return Set.of(PEER);
    }
}
