package dev.ordeal.nemesis.ssh;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.cluster.Incidents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Watches the disks of the hosts and the network between them, and reports as incidents the failures that Ordeal did not inject.
final class HostWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /// A link that was silent for this long was interrupted. Shorter gaps are ordinary loss.
    private static final long INTERRUPTED_NANOS = Duration.ofSeconds(2).toNanos();

    /// A link that is silent for this long ends the run, well before `progress` would accuse the system.
    private static final long LOST_NANOS = Duration.ofSeconds(10).toNanos();

    /// A node may fail on a disk a moment before the watch finds it full.
    private static final long DISK_MARGIN_NANOS = Duration.ofSeconds(1).toNanos();

    private final TunnelNetwork network;
    private final Incidents incidents;
    private final Map<RemoteHost, HostDisk> disks = new ConcurrentHashMap<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("hosts").unstarted(this::watch);

    /// The silences that have not ended yet, by the hosts at the ends of their links. Only the watch's thread uses it.
    private final Map<String, Long> silentSinceNanos = new HashMap<>();

    HostWatch(TunnelNetwork network, Incidents incidents) {
        this.network = network;
        this.incidents = incidents;
    }

    void start() {
        thread.start();
    }

    /// Watches the disk of a host. Call it again after each upload of a node's files.
    void addDiskOf(RemoteHost host) {
        HostDisk known = disks.get(host);
        disks.put(
                host,
                host.attempt(
                        "measure its disk",
                        () -> known == null ? new HostDisk(host) : known.resetBaseline()));
    }

    private void watch() {
        while (!incidents.hasEndedRun()) {
            try {
                Thread.sleep(INTERVAL);
                Hosts.runInParallel(List.copyOf(disks.keySet()), this::checkDiskOf);
                checkLinks();
            } catch (InterruptedException | CancellationException closed) {
                return;
            } catch (UncheckedIOException e) {
                // A connection or a helper has ended, which is reported where it is used.
            }
        }
    }

    /// Reports the disk of a host if others have filled it. Any thread may call it.
    void checkDiskOf(RemoteHost host) {
        HostDisk disk = disks.get(host);
        if (disk == null) {
            return;
        }
        try {
            disk.findFilledByOthers()
                    .ifPresent(full ->
                            incidents.report(
                                    Kind.DISK_FULL,
                                    full.lastHadRoomNanos() - DISK_MARGIN_NANOS,
                                    full.sentence()));
        } catch (IOException e) {
            // The connection has ended, which is an incident of its own.
        }
    }

    /// All hosts have responded before a silence is reported, so a lost host is not taken for a lost link.
    private void checkLinks() {
        List<Link> links = network.listLinksBetweenHosts();
        List<Long> silences = Hosts.mapInParallel(links, this::measureSilenceNanos);
        Map<String, Long> longestByHosts = new TreeMap<>();
        for (int i = 0; i < links.size(); i++) {
            longestByHosts.merge(nameHosts(links.get(i)), silences.get(i), Math::max);
        }
        longestByHosts.forEach(this::noteSilence);
    }

    private long measureSilenceNanos(Link link) {
        try {
            return network.measureSilenceNanos(link);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String nameHosts(Link link) {
        return Stream.of(link.from(), link.to())
                .map(node -> network.machine(node).host.name())
                .sorted()
                .collect(joining(" and "));
    }

    /// An interruption is reported as soon as it is noticed, because the run may end before it does, and again with its whole length.
    private void noteSilence(String hosts, long silenceNanos) {
        long nowNanos = System.nanoTime();
        String subject = "the network between the hosts " + hosts;
        String interrupted = subject + " was interrupted";
        if (silenceNanos >= LOST_NANOS) {
            incidents.report(
                    Kind.LINK_LOST,
                    nowNanos - silenceNanos,
                    subject
                            + " has stopped carrying the nodes' UDP datagrams, without a fault of Ordeal");
        } else if (silenceNanos >= INTERRUPTED_NANOS) {
            if (silentSinceNanos.putIfAbsent(hosts, nowNanos - silenceNanos) == null) {
                incidents.report(Kind.LINK_INTERRUPTED, nowNanos - silenceNanos, interrupted);
            }
        } else if (silentSinceNanos.containsKey(hosts)) {
            incidents.report(Kind.LINK_INTERRUPTED, silentSinceNanos.remove(hosts), interrupted);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
