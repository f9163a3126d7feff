package dev.ordeal.virtual.world;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The ports of all machines that accept connections.
final class Listeners {
    private final List<Listener> all = new ArrayList<>();

    void add(Listener listener) {
        all.add(listener);
    }

    void remove(Listener listener) {
        all.remove(listener);
        listener.close();
    }

    /// Closes those of a process that has ended.
    void removeAllOf(Node node) {
        List.copyOf(all).stream().filter(each -> each.node.equals(node)).forEach(this::remove);
    }

    List<Integer> publicPorts(Host host) {
        return all.stream()
                .filter(each ->
                        each.node.host == host
                                && (host.exposesLoopback
                                        || !each.local.getAddress().isLoopbackAddress()))
                .map(each -> each.local.getPort())
                .distinct()
                .sorted()
                .toList();
    }

    /// Whether nobody else can listen at an address.
    boolean isTaken(Host host, Binding wanted) {
        return at(host, wanted).stream()
                .anyMatch(each -> !wanted.shared() || !each.binding.shared());
    }

    /// Who gets a connection; null if nobody does. Among those that share a port it depends on the client's port.
    @Nullable Listener of(Host host, InetSocketAddress to, int clientPort) {
        List<Listener> found = at(host, Binding.of(to));
        if (found.isEmpty() && host.exposesLoopback && host.isAt(to.getAddress())) {
            found = at(host, Binding.of(new InetSocketAddress(Host.LOOPBACK, to.getPort())));
        }
        InetAddress address = to.getAddress();
        if (found.stream().anyMatch(each -> each.local.getAddress().equals(address))) {
            found.removeIf(each -> !each.local.getAddress().equals(address));
        }
        return found.isEmpty() ? null : found.get(clientPort % found.size());
    }

    private List<Listener> at(Host host, Binding wanted) {
        List<Listener> found = new ArrayList<>(1);
        for (Listener each : all) {
            if (each.node.host == host && each.binding.overlaps(wanted)) {
                found.add(each);
            }
        }
        return found;
    }
}
