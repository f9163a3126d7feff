package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.outside.CallLog;
import dev.ordeal.nemesis.outside.CertificateAuthority;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.outside.StubRoute;
import dev.ordeal.nemesis.outside.StubServer;
import dev.ordeal.nemesis.outside.TrustStores;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.virtual.agent.VirtualNode;
import dev.ordeal.virtual.world.Equipment;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The simulated machines of the outside services, one for each host. They are not nodes, so no crash or partition hits them.
final class StubMachines {
    /// In the directory of the nodes.
    private static final String CALLS = "outside.jsonl";

    private final ClusterSpec spec;
    private final OutsideServices services;
    private final List<String> hosts;
    private final CallLog log = new CallLog();
    private final List<VirtualNode> processes = new ArrayList<>();
    private @Nullable TrustStores trustStores;

    StubMachines(ClusterSpec spec) {
        this.spec = spec;
        services = CallsOutside.of(spec.system());
        hosts = services.routes().stream().map(StubRoute::host).distinct().toList();
    }

    /// Returns when all stubs listen.
    void start() {
        if (hosts.isEmpty()) {
            return;
        }
        OptionalLibraries.CERTIFICATES.require();
        requireFreeNames();
        CertificateAuthority authority =
                Machine.outside(() -> new CertificateAuthority(spec.seed(), hosts));
        trustStores = Machine.outside(() -> new TrustStores(authority.certificate()));
        hosts.forEach(host -> startStub(host, authority));
    }

    /// Otherwise some requests would go to a mock in the compose file, and checks would miss their effects.
    private void requireFreeNames() {
        if (spec.system() instanceof FromImages system) {
            for (NodeId node : spec.system().services(spec.nodes()).nodes()) {
                for (String alias : system.aliases(node)) {
                    if (hosts.contains(alias.toLowerCase(Locale.ROOT))) {
                        throw new ClusterException(
                                "%s is under outside, and also a name of %s: list that service in compose.without"
                                        .formatted(alias, node));
                    }
                }
            }
        }
    }

    private void startStub(String host, CertificateAuthority authority) {
        VirtualNode process = VirtualHost.simulation().node(host);
        process.makeObserver();
        processes.add(process);
        StubServer server = new StubServer(host, services, log, process.random.split());
        CompletableFuture<Void> listening = new CompletableFuture<>();
        process.start(
                "stub",
                () -> {
                    try {
                        server.listen(process.host.address, authority.newServerContext());
                        listening.complete(null);
                    } catch (IOException | GeneralSecurityException | RuntimeException e) {
                        listening.completeExceptionally(
                                new ClusterException(
                                        "the stub for " + host + " cannot start: " + e, e));
                    }
                });
        listening.join();
    }

    /// Adds what a machine needs to trust the stubs.
    Equipment withTrust(Equipment equipment) {
        return trustStores == null ? equipment : new TrustEquipment(equipment, trustStores);
    }

    /// See [CallLog#findDistrust].
    Map<String, String> findDistrust() {
        return log.findDistrust();
    }

    /// Ends the stubs, and adds their requests to the record. Returns the notes for the verdict.
    List<String> close() {
        if (processes.isEmpty()) {
            return List.of();
        }
        processes.forEach(VirtualHost.simulation().world::crash);
        processes.clear();
        Program.append(spec.directory().resolve(CALLS), log.jsonLines());
        return log.notes(services.names());
    }
}
