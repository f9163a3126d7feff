package dev.ordeal.virtual.world;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All machines of a world: their names and addresses, which of them a packet reaches, and the links between them.
final class Machines {
    private static final int FIRST_FREE_PORT = 32_768;
    private static final int PORTS = 28_232;
    private static final long LOCAL_NANOS = 30_000;
    private static final long USUAL_NANOS = 300_000;

    private final Scheduler scheduler;
    private final long seed;
    private final Instant start;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Map<String, Link> links = new HashMap<>();

    /// Who has ever opened a port.
    private final Map<Integer, List<Host>> owners = new HashMap<>();

    /// The addresses that the user has chosen, by machine.
    final Map<String, List<HostAddress>> fixed = new TreeMap<>();

    record Forward(String machine, int port) {}

    final Map<InetSocketAddress, Forward> published = new HashMap<>();

    private int ports;

    Machines(Scheduler scheduler, long seed, Instant start) {
        this.start = start;
        this.scheduler = scheduler;
        this.seed = seed;
    }

    Host host(String name) {
        return hosts.computeIfAbsent(name, this::newHost);
    }

    private Host newHost(String name) {
        MachineClock clock = new MachineClock(start, scheduler::nanos);
        Disk disk = new Disk(scheduler::nanos, seed ^ name.hashCode());
        return new Host(name, hosts.size(), fixed, clock, disk);
    }

    /// What the name means to the node that asks. No real name server is ever asked.
    InetAddress resolve(String name) throws UnknownHostException {
        String lower = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (lower.equals("localhost") || lower.endsWith(".localhost")) {
            return Host.named(name, Host.LOOPBACK.getAddress());
        }
        Host host = host(each -> each.isNamed(lower));
        if (host == null) {
            throw new UnknownHostException(name + ": Name or service not known");
        }
        return Host.named(name, host.address.getAddress());
    }

    /// The name of an address, or the address itself if it has none.
    String name(InetAddress address) {
        if (address.isLoopbackAddress()) {
            return "localhost";
        }
        Host host = at(address);
        return host == null ? address.getHostAddress() : host.name;
    }

    @Nullable Host at(InetAddress address) {
        return host(each -> each.isAt(address));
    }

    private @Nullable Host host(Predicate<Host> wanted) {
        return hosts.values().stream().filter(wanted).findFirst().orElse(null);
    }

    List<Host> all() {
        return List.copyOf(hosts.values());
    }

    /// The machine that packets to this address and port reach.
    @Nullable Host target(Host from, InetSocketAddress to) {
        if (!from.has(to.getAddress())) {
            Host first = at(to.getAddress());
            return first == null ? null : ownerAtAddressOf(first, to.getPort());
        }
        if (from.resolver != null) {
            return to.equals(Resolver.ADDRESS) ? from : ownerAtAddressOf(from, to.getPort());
        }
        List<Host> owner = owners.getOrDefault(to.getPort(), List.of());
        return to.getAddress().isLoopbackAddress() && owner.size() == 1 ? owner.getFirst() : from;
    }

    /// Containers that share a network namespace are machines with the same address. A port leads to the one that has opened it.
    private Host ownerAtAddressOf(Host host, int port) {
        List<Host> candidates = owners.getOrDefault(port, List.of());
        return candidates.contains(host)
                ? host
                : candidates.stream()
                        .filter(other -> other.address.equals(host.address))
                        .findFirst()
                        .orElse(host);
    }

    /// Where a connection ends: at another machine if the port is published for it.
    InetSocketAddress forwarded(Host from, InetSocketAddress to) {
        InetAddress address = from.has(to.getAddress()) ? from.address : to.getAddress();
        Forward forward = published.get(new InetSocketAddress(address, to.getPort()));
        return forward == null || to.equals(Resolver.ADDRESS)
                ? to
                : new InetSocketAddress(host(forward.machine).address, forward.port);
    }

    List<Host> targets(Host from, InetSocketAddress to) {
        Host target = target(from, to);
        return target == null ? List.of() : List.of(target);
    }

    void owns(Host host, int port) {
        List<Host> all = owners.computeIfAbsent(port, each -> new ArrayList<>(1));
        if (!all.contains(host)) {
            all.add(host);
        }
    }

    int nextPort() {
        return FIRST_FREE_PORT + ports++ % PORTS;
    }

    /// The address to bind to.
    ///
    /// @param taken whether a port is in use
    Binding free(Host host, Binding wanted, Predicate<Binding> taken) throws CodedException {
        InetAddress at = wanted.at().isUnresolved() ? Host.ANY : wanted.at().getAddress();
        if (!host.has(at)) {
            throw new CodedException(ErrorCode.EADDRNOTAVAIL);
        }
        int port = wanted.at().getPort();
        if (port != 0) {
            Binding exact = wanted.movedTo(new InetSocketAddress(at, port));
            if (taken.test(exact)) {
                throw new CodedException(ErrorCode.EADDRINUSE);
            }
            return exact;
        }
        while (true) {
            Binding next = wanted.movedTo(new InetSocketAddress(at, nextPort()));
            if (!taken.test(next)) {
                return next;
            }
        }
    }

    Link link(Host from, Host to) {
        String name = from.name + ">" + to.name;
        long own = seed ^ ((long) name.hashCode() << 20);
        long usual = from == to ? LOCAL_NANOS : USUAL_NANOS;
        return links.computeIfAbsent(name, each -> new Link(scheduler, own, usual));
    }

    Stream<SplittableRandom> generators() {
        return Stream.concat(
                hosts.values().stream().flatMap(host -> host.disk.generators()),
                new TreeMap<>(links).values().stream().map(link -> link.random));
    }
}
