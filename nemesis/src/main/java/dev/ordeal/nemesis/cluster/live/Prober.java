package dev.ordeal.nemesis.cluster.live;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.DesiredState;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ElectionTimeouts;
import dev.ordeal.nemesis.system.LinkEcho;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.WallClocks;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;

/// Probes the behaviour of nodes and links, not the commands that were sent to them. It takes less than a second for any number of them,
/// unless nodes have to reconnect.
record Prober(TestedSystem system, NodeHost host, DesiredState desired) {
    private static final Duration PING_WAIT = Duration.ofMillis(300);
    private static final Duration SILENCE = Duration.ofMillis(300);

    /// How long a message that must arrive is sent again. The last attempt still ends in time.
    private static final Duration PATIENCE = Duration.ofMillis(500);

    /// The same after a cut was lifted. Nodes may keep a stalled connection for a second or more before they open a new one.
    private static final Duration TIME_TO_RECONNECT = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration LATE_PING_WAIT = Duration.ofMillis(800);
    private static final long CLOCK_TOLERANCE_NANOS = 20_000_000;
    private static final long NEVER = Long.MAX_VALUE;

    /// So many packets that even the smallest loss shows.
    private static final int PACKETS = 60;

    /// The longest time for a whole probe.
    private static final Duration LOOK = Duration.ofMillis(950);

    /// The result for one link or node. The report begins with unexpected ones.
    enum Observation {
        CONTRARY,
        AS_EXPECTED,
        NONE
    }

    record Finding(Observation sight, String subject, String seen) {
        Finding(boolean asExpected, String subject, String seen) {
            this(asExpected ? Observation.AS_EXPECTED : Observation.CONTRARY, subject, seen);
        }
    }

    /// Sends pings in both directions of each link.
    ProbeResult atLinks(SortedSet<Link> links) throws InterruptedException {
        return atLinks(links, PATIENCE);
    }

    /// As [#atLinks], for links that were cut until now. It gives their nodes the time to reconnect.
    ProbeResult atHealedLinks(SortedSet<Link> links) throws InterruptedException {
        return atLinks(links, TIME_TO_RECONNECT);
    }

    private ProbeResult atLinks(SortedSet<Link> links, Duration patience)
            throws InterruptedException {
        SortedSet<Link> pings = new TreeSet<>(links);
        links.forEach(link -> pings.add(link.reverse()));
        Optional<Map<Link, Integer>> arrived =
                system instanceof LinkEcho ? Optional.empty() : host.arrivals(pings, PACKETS);
        Set<Link> cut = desired.cut();
        return arrived.isPresent()
                ? atPackets(arrived.get(), (link, count) -> cut.contains(link) == (count == 0))
                : atEach(pings, link -> ping(link, patience));
    }

    /// Sends packets over each link that is not cut. Of those on `impaired` links some are lost or still wait; `repeated` ones arrive
    /// twice.
    private ProbeResult atLosses(SortedSet<Link> links, Set<Link> impaired, Set<Link> repeated) {
        return atPackets(
                arrivals(links),
                (link, count) ->
                        impaired.contains(link)
                                == (count < (repeated.contains(link) ? 2 : 1) * PACKETS));
    }

    private Map<Link, Integer> arrivals(SortedSet<Link> links) {
        SortedSet<Link> whole = new TreeSet<>(links);
        whole.removeAll(desired.cut());
        return host.arrivals(whole, PACKETS).orElseThrow();
    }

    private static ProbeResult atPackets(
            Map<Link, Integer> arrived, BiPredicate<Link, Integer> asExpected) {
        if (arrived.isEmpty()) {
            return new ProbeResult(false, "not probed, its links are cut or their nodes are down");
        }
        Map<Link, Finding> findings = new TreeMap<>();
        arrived.forEach((link, count) -> {
            String seen = count + " packets arrived of " + PACKETS;
            findings.put(link, new Finding(asExpected.test(link, count), link.toString(), seen));
        });
        return result(findings);
    }

    /// A ping over a cut link must not arrive, and one over an intact pair must be answered. If only the response is blocked, the ping need
    /// not arrive: an old connection carries it, but the system may have closed that.
    ///
    /// @param patience how long a ping is sent again that must be answered
    private Finding ping(Link link, Duration patience) throws IOException {
        requireRunning(link.from(), link.from().name());
        requireRunning(link.to(), link.to().name());
        boolean arrives = !desired.cut().contains(link);
        boolean returns = arrives && !desired.cut().contains(link.reverse());
        Duration retryTime = returns ? patience : PATIENCE;
        Duration limit = retryTime.plus(LOOK).minus(PATIENCE);
        long began = System.nanoTime();
        while (true) {
            String token = UUID.randomUUID().toString();
            boolean answered = ping(link, token, PING_WAIT);
            boolean seen = answered || pinged(link.to(), token, leftOf(limit, began));
            boolean asExpected = answered == returns && (arrives || !seen);
            boolean tooMuch = (answered && !returns) || (seen && !arrives);
            boolean enough = tooMuch || (asExpected && seen == arrives);
            if (enough || leftOf(retryTime, began).isNegative()) {
                String fate = seen ? "ping seen but not" : "ping neither seen nor";
                String late = fate + " answered within " + PING_WAIT.toMillis() + " ms";
                return new Finding(asExpected, link.toString(), answered ? "ping answered" : late);
            }

            // A refused connection fails at once.
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /// Sends pings over the link until one returns after its least time, and at most so much later.
    private Finding delay(Link link, long least, long more) throws IOException {
        requireOpen(link);
        long began = System.nanoTime();
        while (true) {
            long took = roundTrip(link, LATE_PING_WAIT);
            boolean answered = took != NEVER;
            boolean asExpected =
                    answered ? took >= least && took - least - slackNanos(link) <= more : least > 0;
            if ((asExpected && answered) || leftOf(PATIENCE, began).isNegative()) {
                return new Finding(asExpected, link.toString(), described(took, LATE_PING_WAIT));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /// Sends pings over the link until one was delayed because the link was down, as it is for this time, again and again.
    private Finding flap(Link link, long downNanos) throws IOException {
        requireOpen(link);
        long began = System.nanoTime();
        while (true) {
            long took = roundTrip(link, PING_WAIT);
            boolean waited =
                    took - slackNanos(link) >= Math.min(downNanos / 2, PING_WAIT.toNanos());
            if (waited || leftOf(LOOK.minus(PING_WAIT), began).isNegative()) {
                return new Finding(waited, link.toString(), described(took, PING_WAIT));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /// Looks until a connection to a node has broken in the middle of a request, or, if none should, whether none does. A node that is down
    /// now may be back in time.
    private Finding reset(NodeId node, Map<NodeId, Double> expected) throws IOException {
        long began = System.nanoTime();
        if (!expected.containsKey(node)) {
            requireRunning(node, node.name());
            int before = host.resets(node);
            LockSupport.parkNanos(SILENCE.toNanos());
            boolean last = host.resets(node) == before;
            return new Finding(last, node.name(), last ? "connections last" : "connections break");
        }
        while (host.resets(node) == 0) {
            if (leftOf(LOOK, began).isNegative()) {
                throw new IOException("no request came");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return new Finding(true, node.name(), "connections broke in the middle of a request");
    }

    /// The time that a ping may take without any fault. It is twice the usual time, because real networks vary.
    private long slackNanos(Link link) {
        return 2 * host.usualRoundTripNanos(link);
    }

    /// The system sends the ping if it can; otherwise we open a connection.
    private boolean ping(Link link, String token, Duration usualWait) throws IOException {
        Duration wait = usualWait.plusNanos(slackNanos(link));
        return system instanceof LinkEcho echo
                ? echo.ping(host.outside(link.from()), link.to(), token, wait)
                : host.reaches(link, wait);
    }

    private boolean pinged(NodeId node, String token, Duration wait) throws IOException {
        return system instanceof LinkEcho echo && echo.pinged(host.outside(node), token, wait);
    }

    /// The round-trip time of a ping; [#NEVER] if there was no response in time.
    private long roundTrip(Link link, Duration wait) throws IOException {
        long began = System.nanoTime();
        boolean answered = ping(link, UUID.randomUUID().toString(), wait);
        return answered ? System.nanoTime() - began : NEVER;
    }

    /// Rounded, so that links with similar times are reported together.
    private static String described(long tookNanos, Duration wait) {
        return tookNanos == NEVER
                ? "ping not answered within " + wait.toMillis() + " ms"
                : "ping answered after %s ms or a little more"
                        .formatted(tookNanos / 50_000_000 * 50);
    }

    interface ProbeOf<T> {
        /// Throws an exception that says why the subject cannot be probed.
        Finding at(T subject) throws IOException;
    }

    /// Probes all of these that can be probed, and reports why the others cannot.
    static <T extends Comparable<T>> ProbeResult atEach(Collection<T> subjects, ProbeOf<T> probe)
            throws InterruptedException {
        return result(
                Workers.ofEach(
                        subjects,
                        subject -> {
                            try {
                                return probe.at(subject);
                            } catch (IOException e) {
                                String why = "not probed, " + ClientConnection.said(e);
                                return new Finding(Observation.NONE, subject.toString(), why);
                            }
                        }));
    }

    private void requireOpen(Link link) throws IOException {
        if (desired.cut().contains(link) || desired.cut().contains(link.reverse())) {
            throw new IOException("it is cut");
        }
        requireRunning(link.from(), link.from().name());
        requireRunning(link.to(), link.to().name());
    }

    private void requireRunning(NodeId node, String called) throws IOException {
        if (desired.life(node) != Life.RUNNING) {
            throw new IOException("another fault is in force on " + called);
        }
    }

    private static Duration leftOf(Duration time, long beganNanos) {
        return time.minusNanos(System.nanoTime() - beganNanos);
    }

    /// @param expected the expected state of every node; empty: as in the desired state
    ProbeResult atProcesses(SortedSet<NodeId> nodes, Optional<Life> expected)
            throws InterruptedException {
        return result(
                Workers.ofEach(nodes, node -> process(node, expected.orElse(desired.life(node)))));
    }

    private Finding process(NodeId node, Life expected) {
        Life life = host.life(node);
        // A machine without power refuses no connection.
        Address client =
                desired.silent().contains(node)
                        ? null
                        : host.outside(node).listen().get(TestedSystem.CLIENT);
        boolean isClear =
                switch (life) {
                    case RUNNING -> answers(node, Duration.ofMillis(800));
                    case PAUSED -> !system.readyIsAnAnswer(node) || !answers(node, SILENCE);
                    case DEAD -> client == null || refusesSoon(client);
                };
        String silent =
                system.readyIsAnAnswer(node) ? " and silent for " + SILENCE.toMillis() + " ms" : "";
        String seen =
                switch (life) {
                    case RUNNING ->
                            "runs and " + (isClear ? "answers" : "does not answer within 800 ms");
                    case PAUSED -> "is stopped" + (isClear ? silent : " and answers all the same");
                    case DEAD ->
                            client == null
                                    ? "is gone"
                                    : "is gone and %s %s connections"
                                            .formatted(
                                                    client,
                                                    isClear ? "refuses" : "does not refuse");
                };
        return new Finding(
                life == expected && isClear, node.name(), host.process(node) + " " + seen);
    }

    /// Asks a node from which range it draws its election time-outs.
    Finding timeouts(NodeId node) throws IOException {
        requireRunning(node, "it");
        boolean storms =
                system instanceof ElectionTimeouts timeouts
                        && timeouts.storms(host.outside(node), Duration.ofMillis(800));
        String times =
                storms ? "the shortest election timeouts" : "its election timeouts at random";
        return new Finding(
                storms == desired.inElectionStorm().contains(node),
                node.name(),
                "says that it draws " + times);
    }

    /// A clock with another speed is right at first, and a corrected clock is right at once.
    Finding clock(NodeId node) throws IOException {
        requireRunning(node, "it");
        boolean expectWrong = desired.skewed().contains(node);
        long began = System.nanoTime();
        while (true) {
            long ahead = aheadNanos(node, leftOf(LOOK, began));
            boolean wrong = Math.abs(ahead) > CLOCK_TOLERANCE_NANOS;
            if (wrong == expectWrong || leftOf(PATIENCE, began).isNegative()) {
                return new Finding(wrong == expectWrong, node.name(), described(ahead, wrong));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /// A lower bound, because the response took a while.
    private long aheadNanos(NodeId node, Duration wait) throws IOException {
        WallClocks clocks =
                host.wallClocks(system)
                        .orElseThrow(() ->
                                new IOException(system.name() + " does not tell what time it is"));
        return clocks.aheadNanos(host.outside(node), wait);
    }

    private static String described(long aheadNanos, boolean wrong) {
        return wrong
                ? String.format(
                        Locale.ROOT,
                        "says that it is %.3f s %s than it is",
                        Math.abs(aheadNanos) / 1e9,
                        aheadNanos > 0 ? "later" : "earlier")
                : "says what time it is";
    }

    /// Asks again if a connection breaks: another fault may do that.
    private boolean answers(NodeId node, Duration wait) {
        long began = System.nanoTime();
        while (true) {
            Duration left = leftOf(wait, began);
            try {
                return left.isPositive() && system.ready(host.outside(node), left);
            } catch (IOException e) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /// On a busy machine, a killed process keeps its sockets until its threads have run once more.
    private static boolean refusesSoon(Address address) {
        long began = System.nanoTime();
        while (!refuses(address)) {
            if (leftOf(PATIENCE, began).isNegative()) {
                return false;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }

    private static boolean refuses(Address address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), 300);
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false; // No response is not a refusal.
        }
    }

    /// Unexpected results come first, and equal ones together. One slow port on a busy machine does not matter, unless all are.
    private static ProbeResult result(Map<?, Finding> findings) {
        Map<String, String> bySight = new LinkedHashMap<>();
        findings.values().stream()
                .sorted(comparing(Finding::sight))
                .forEach(it -> {
                    String mark = it.sight == Observation.CONTRARY ? "unexpected: " : "";
                    bySight.merge(mark + it.seen, it.subject, (some, one) -> some + ", " + one);
                });
        Set<Observation> sights = findings.values().stream().map(Finding::sight).collect(toSet());
        return new ProbeResult(
                sights.contains(Observation.AS_EXPECTED) && !sights.contains(Observation.CONTRARY),
                bySight.entrySet().stream()
                        .map(it -> it.getKey() + ": " + it.getValue())
                        .collect(joining("; ")));
    }

    /// A small share of lost packets need not show on every link.
    ProbeResult atSized(Injection.Sized injection, LinkTrouble trouble, boolean expectEffect)
            throws InterruptedException {
        if (injection.lost() == 0) {
            long more =
                    expectEffect
                            ? Long.MAX_VALUE
                            : Math.max(injection.delayNanos(), PAUSE.toNanos());
            return atEach(injection.links(), link -> delay(link, trouble.roundNanos(link), more));
        }
        if (!expectEffect) {
            return atLosses(injection.links(), trouble.lost().keySet(), trouble.reordered());
        }
        Map<Link, Integer> arrived = arrivals(injection.links());
        int sent = arrived.size() * PACKETS;
        int lost = arrived.values().stream().mapToInt(count -> Math.max(0, PACKETS - count)).sum();
        return new ProbeResult(lost > 0, "%s of %s packets were lost".formatted(lost, sent));
    }

    ProbeResult atImpaired(Injection.Impaired injection, LinkTrouble trouble, boolean expectEffect)
            throws InterruptedException {
        SortedSet<Link> links = injection.links();
        Set<Link> reordered = trouble.reordered();
        return switch (injection.impairment()) {
            case FLAPPING ->
                    expectEffect
                            ? atEach(links, it -> flap(it, LinkTrouble.flapNanos(injection)))
                            : atHealedLinks(links);
            case LOSSY -> atLosses(links, trouble.lost().keySet(), reordered);
            case THROTTLED -> atLosses(links, trouble.bytesPerSecond().keySet(), reordered);
            // Even if another fault loses some packets, more arrive than were sent.
            case REORDER ->
                    atPackets(
                            arrivals(links),
                            (link, count) -> reordered.contains(link) == (count > PACKETS));
            case RESET -> atEach(injection.touched(), node -> reset(node, trouble.reset()));
            case SLOW, SLOW_LINK, DUPLICATE -> {
                long more = expectEffect ? Long.MAX_VALUE : LinkTrouble.lateNanos(injection);
                yield atEach(links, link -> delay(link, trouble.roundNanos(link), more));
            }
        };
    }
}
