package dev.ordeal.junit;

import dev.ordeal.nemesis.system.Address;
import java.util.List;

/// The nodes of a repeatable test ([Ordeal#nodes]). They run until the test method ends.
public final class Nodes {
    private final Programs programs;
    private final Chaos chaos;

    Nodes(Programs programs, Chaos chaos) {
        this.programs = programs;
        this.chaos = chaos;
    }

    /// Injects faults while the clients of [Ordeal#run(Ordeal.Step)] work, as [Ordeal#chaos(String, ChaosNode...)] does.
    ///
    /// @param faults as `ordeal run --faults` takes them: `partition,kill:one,power`
    public Nodes faults(String faults) {
        chaos.request(faults);
        return this;
    }

    /// The addresses of the nodes' ports for clients, which stay the same.
    public List<Address> addresses() {
        return List.copyOf(programs.addresses.values());
    }
}
