package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.ReadReady;
import dev.ordeal.node.raft.Effect.Refused;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.TimeoutNow;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/// Checks that a leader serves reads as soon as it may. [CoreInvariants] checks that it does not do so earlier.
final class Reading {
    private static final long UNASKED = -1;

    private final Server server;
    private final Followers followers;
    private final LongSupplier clock;

    /// The open reads, with the read round whose answers they wait for.
    private final Map<Long, Long> open = new HashMap<>();

    /// With leases: the read rounds of its last heartbeats, and when it sent them.
    private final Deque<Asked> rounds = new ArrayDeque<>();

    /// Whether some of them came before the leader knew what is committed, and have no round yet.
    private boolean areUnasked;

    /// The newest read round up to the step before.
    private long asked;

    /// The newest term in which it has asked another server to take over, which ends its lease.
    private long handedOver = -1;

    private record Asked(long round, long nanos) {}

    /// @param clock the time in nanoseconds
    Reading(Server server, Followers followers, LongSupplier clock) {
        this.server = server;
        this.followers = followers;
        this.clock = clock;
    }

    void stepped(Event event, Effect[] effects) {
        if (!server.leads()) {
            open.clear();
            rounds.clear();
            return;
        }
        if (!server.leadsOn()) {
            open.clear();
            rounds.clear();
        }
        boolean changes = !server.core.members().equals(server.members);
        if (changes) {
            rounds.clear(); // the answers until now came from another majority
        }
        boolean isUnderLease = event instanceof Event.Read && server.leadsOn() && isUnderLease();
        if (event instanceof Event.Read(var requestIds)) {
            for (long id : requestIds) {
                open.put(id, UNASKED);
            }
            areUnasked = true;
        }
        for (Effect effect : effects) {
            switch (effect) {
                case ReadReady(long requestId, long index) -> open.remove(requestId);
                case Refused(long requestId, var leader) -> open.remove(requestId);
                case Send(var to, TimeoutNow(long term)) -> handedOver = term;
                default -> {}
            }
        }
        // Other messages may carry a round that began earlier.
        if (server.settings.leases() && event instanceof Event.Tick && asked < followers.asked()) {
            forgetOldRounds();
            rounds.add(new Asked(followers.asked(), clock.getAsLong()));
        }
        asked = followers.asked();
        if (open.isEmpty()) {
            return;
        }
        if (isUnderLease && event instanceof Event.Read(var requestIds)) {
            requestIds.stream().filter(open::containsKey).findFirst().ifPresent(id -> waits());
        }
        if (areUnasked && server.hasCommittedOwn()) {
            areUnasked = false;
            open.replaceAll((id, round) -> round == UNASKED ? (Long) followers.asked() : round);
        }
        // What a majority is may change at the end of a step. After that, perhaps nobody answers
        // any more.
        if ((followers.hasNews() && !changes) || event instanceof Event.Tick) {
            serves();
        }
    }

    /// Thesis §6.4: a read is served when a majority has answered a message that was sent after its arrival.
    private void serves() {
        long oldest = Long.MAX_VALUE;
        for (long round : open.values()) {
            oldest = round == UNASKED ? oldest : Math.min(oldest, round);
        }
        if (oldest < Long.MAX_VALUE && followers.haveAnswered(oldest)) {
            server.broken(
                    "reads are served when a majority has answered",
                    "%s leads term %s of %s, a majority has answered read round %s, and a read still waits for it"
                            .formatted(
                                    server.node,
                                    server.core.term(),
                                    server.core.members(),
                                    oldest));
        }
    }

    private void waits() {
        server.broken(
                "reads under a lease are served at once",
                "%s leads term %s of %s under a lease, and a read waits"
                        .formatted(server.node, server.core.term(), server.core.members()));
    }

    /// Thesis §6.4.1: whether its lease certainly lasts, even if its clock is fast.
    private boolean isUnderLease() {
        if (!server.settings.leases()
                || handedOver == server.core.term()
                || Ruler.term(server.core.log(), server.commit) != server.core.term()) {
            return false;
        }
        forgetOldRounds();
        return !rounds.isEmpty() && followers.haveAnswered(rounds.getFirst().round);
    }

    /// A lease lasts for the shortest election time-out without two ticks, on a clock that may be fast; a third one is lost to rounding.
    private void forgetOldRounds() {
        double drift = 1 + server.settings.clockDrift();
        double lasts =
                (server.settings.electionTicksMin() - 3)
                        * (double) server.settings.tickNanos()
                        / (drift * drift);
        while (!rounds.isEmpty() && clock.getAsLong() - rounds.getFirst().nanos >= lasts) {
            rounds.removeFirst();
        }
    }
}
