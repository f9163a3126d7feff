package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.system.ClientSessions;

/// The further clients of a run on real nodes whose user has set no number. The plan gives them no operations. One
/// connects only when the regular clients are busy, as they are while a node is silent.
public final class SpareClients {
    /// Well below the usual connection limits of servers, such as PostgreSQL's 100.
    private static final int MAX_CLIENTS_PER_NODE = 20;

    private SpareClients() {}

    /// Adds enough clients to keep up the rate while each operation waits for its timeout.
    ///
    /// @param scenario one with the default number of clients
    public static Scenario addedTo(Scenario scenario) {
        RunSpec spec = scenario.spec();
        if (!RunDefaults.fitsLoadToMachine(spec)
                || (KnownSystems.named(spec.system()).orElse(null)
                                instanceof ClientSessions sessions
                        && sessions.hasAccounts())) {
            return scenario;
        }
        int nodes = Math.max(1, spec.services().clientNodes().size());
        double waiting = spec.rate() * spec.timeout().toMillis() / 1000;
        int perNode = (int) Math.min(MAX_CLIENTS_PER_NODE, Math.ceil(waiting / nodes));
        int clients = Math.clamp((long) perNode * nodes, spec.clients(), RunSpec.MAX_CLIENTS);
        return scenario.with(spec.withSize(spec.nodes(), clients), scenario.plan());
    }

    /// The specification with only the regular clients, from which further operations are drawn.
    public static RunSpec removedFrom(Scenario scenario) {
        RunSpec spec = scenario.spec();
        boolean hasSpares =
                spec.clients() > RunDefaults.CLIENTS
                        && RunDefaults.fitsLoadToMachine(spec)
                        && scenario.plan().arrivals().stream()
                                .allMatch(arrival -> arrival.slot() < RunDefaults.CLIENTS);
        return hasSpares ? spec.withSize(spec.nodes(), RunDefaults.CLIENTS) : spec;
    }
}
