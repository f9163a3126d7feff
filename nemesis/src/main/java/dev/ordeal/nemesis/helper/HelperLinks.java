package dev.ordeal.nemesis.helper;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.fault.Control;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// The faults of links whose nodes each have a helper, and the probes between those helpers. The helper of the sender cuts a link,
/// delays its packets, or drops some of them. Thread-safe.
public final class HelperLinks {
    public static final Set<Control> IMPAIRMENTS =
            Set.of(Control.DELAY, Control.LOSE, Control.NO_ROUTE);

    private static final int ALL_LOST = 1_000_000;

    /// Makes the helper answer each packet with "host unreachable"; see `links.c`.
    private static final int UNREACHABLE = 2 * ALL_LOST;

    /// The time for packets to arrive after their delay.
    private static final long MARGIN_NANOS = 20_000_000;

    private final Topology topology;

    /// Held while packets are sent and counted.
    private final ReentrantLock counting = new ReentrantLock();

    private volatile Set<Link> cut = Set.of();
    private volatile LinkTrouble trouble = LinkTrouble.of(List.of());

    /// Knows the helpers at both ends of each link.
    public interface Topology {
        /// Returns the helpers and the addresses with which a link is probed.
        ///
        /// @throws IOException if the link cannot be probed, for example because a node is down
        Ends findEnds(Link link) throws IOException;

        /// Waits until the packets that the sender's helper has passed on have arrived. On one machine they arrive at once.
        default void awaitDelivery(Link link) throws IOException {}
    }

    /// The two ends of a link that can be probed.
    ///
    /// @param senderNumber tells the sender's probes from those of other nodes
    /// @param destinations each address of the receiver, with its scope and the port for probes
    public record Ends(
            HelperProcess sender,
            int senderNumber,
            HelperProcess receiver,
            List<String> destinations) {
        int countArrived() throws IOException {
            return Integer.parseInt(receiver.ask("count " + senderNumber));
        }
    }

    public HelperLinks(Topology topology) {
        this.topology = topology;
    }

    public Set<Link> cut() {
        return cut;
    }

    public LinkTrouble trouble() {
        return trouble;
    }

    /// Notes which links are to be cut. The caller then sends each helper its [impairments][#formatImpairment].
    public void setCut(Set<Link> links) {
        cut = Set.copyOf(links);
    }

    /// The same for delays and losses.
    public void setTrouble(LinkTrouble now) {
        trouble = now;
    }

    /// Returns the delay and the loss of a link, as the request "links" takes them; empty if it has neither.
    public String formatImpairment(Link link) {
        long late = trouble.lateNanos(link);
        long lostIfCut = trouble.unreachable().contains(link) ? UNREACHABLE : ALL_LOST;
        long lost =
                cut.contains(link)
                        ? lostIfCut
                        : Math.round(ALL_LOST * trouble.lost().getOrDefault(link, 0.0));
        return late == 0 && lost == 0 ? "" : late + " " + lost;
    }

    /// Whether a packet over the link is answered in time.
    public boolean reaches(Link link, Duration timeout) throws IOException {
        Ends ends = topology.findEnds(link);
        return ends.sender.ask("ping " + ends.destinations.getFirst(), timeout).isPresent();
    }

    /// Sends packets over those of the links that can be probed, and returns how many arrived.
    public Map<Link, Integer> countArrivals(Set<Link> links, int packets) {
        Map<Link, Integer> arrived = new TreeMap<>();
        counting.lock();
        try {
            Workers.ofEach(links, link -> countArrivals(link, packets))
                    .forEach((link, count) -> count.ifPresent(number -> arrived.put(link, number)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            counting.unlock();
        }
        return arrived;
    }

    /// Empty if one of the link's nodes is down, or ends meanwhile.
    private OptionalInt countArrivals(Link link, int packets) {
        try {
            Ends ends = topology.findEnds(link);
            int before = ends.countArrived();
            // A cut must hold at every address.
            for (String to :
                    cut.contains(link) ? ends.destinations : ends.destinations.subList(0, 1)) {
                ends.sender.ask("send %s %s %s".formatted(to, ends.senderNumber, packets));
            }
            Thread.sleep(Duration.ofNanos(trouble.lateNanos(link) + MARGIN_NANOS));
            ends.sender.ask("count 0"); // It sends what is due before it responds.
            topology.awaitDelivery(link);
            return OptionalInt.of(ends.countArrived() - before);
        } catch (IOException e) {
            return OptionalInt.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }
}
