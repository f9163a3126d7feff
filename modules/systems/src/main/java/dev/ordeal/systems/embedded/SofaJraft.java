package dev.ordeal.systems.embedded;

import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.SelfContained;
import java.util.List;
import java.util.Set;

/// A map that SOFAJRaft replicates. Each node is a small program of ours with the library.
public final class SofaJraft extends JavaSystem
        implements Leadership, SelfContained, RunPreferences {
    public SofaJraft() {
        super("sofa-jraft", List.of("1.4.1"));
        mode("local-reads", "a member answers reads from its own state");
    }

    @Override
    public Launch launch(Placement node) {
        return program(
                node,
                List.of("sofajraft/Node.java", "sofajraft/JavaLog.java"),
                node.address(PEER).toString(),
                node.peers(PEER, "%2$s", ","),
                node.data().toString(),
                mode,
                node.listen(PEER).host(),
                Integer.toString(node.listen(PEER).port()));
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }

    /// A member deserializes Java objects from whoever connects.
    @Override
    public Set<String> unprotectedPorts() {
        return Set.of(PEER);
    }
}
