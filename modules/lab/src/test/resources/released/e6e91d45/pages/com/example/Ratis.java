package com.example;

import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.embedded.JavaSystem;
import java.util.List;
import java.util.Map;

/// A map that Apache Ratis replicates. Each node is a small program of ours with the library.
public final class Ratis extends JavaSystem implements Leadership {
    public Ratis() {
        this("3.2.2", USUAL);
    }

    private Ratis(String version, String mode) {
        super(version, mode);
    }

    @Override
    protected TestedSystem as(String otherVersion, String otherMode) {
        return new Ratis(otherVersion, otherMode);
    }

    @Override
    public String name() {
        return "ratis";
    }

    @Override
    public List<String> versions() {
        return List.of("3.2.2");
    }

    @Override
    public Map<String, String> modes() {
        return Map.of("stale-reads", "a server answers reads from its own state");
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
    public Claims claims() {
        return Claims.linearizable("register");
    }
}
