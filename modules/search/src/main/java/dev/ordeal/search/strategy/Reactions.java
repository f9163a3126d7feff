package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Draws *reactions*: strikes that wait for the kinds of event that few tries have shown. Code that runs seldom is tested least, and a
/// program usually logs, writes or sends something when it gets there. A reaction whose event does not come costs nothing.
public record Reactions(Window window) {
    private static final int MAX_DRAWS = 48;

    /// A group is drawn first, so that hundreds of kinds of message do not crowd out a few files. Lines of the log say most.
    private static final List<Predicate<String>> GROUPS =
            List.of(
                    EventCatalog::isLine,
                    EventCatalog::isLine,
                    EventCatalog::isLine,
                    Event::isOfDisk,
                    Event::isOfDisk,
                    kind -> Event.isMessage(kind) && !EventCatalog.verb(kind).equals(Event.ANSWER));

    /// Draws reactions until a few of them can be expected to come. So the rarer its events are, the more a window has.
    public List<Strike> draw(Corpus corpus) {
        Rng rng = window.rng();
        List<Feature> events = corpus.listEvents();
        List<List<Feature>> groups =
                GROUPS.stream()
                        .map(group ->
                                events.stream().filter(it -> group.test(it.subject())).toList())
                        .filter(group -> !group.isEmpty())
                        .toList();
        List<Strike> strikes = new ArrayList<>();
        Set<Feature> awaited = new HashSet<>();
        double hitsLeft = rng.logBetween(1, Weights.MAX_EXPECTED_REACTIONS);
        for (int i = 0; i < MAX_DRAWS && hitsLeft > 0 && !groups.isEmpty(); i++) {
            int draws = (int) rng.logBetween(2, Weights.MAX_RIVALS_OF_RARE_EVENT);
            Feature event = corpus.drawRarest(rng.oneOf(groups), draws, rng).orElseThrow();
            if (awaited.add(event)) {
                hitsLeft -= corpus.computeShare(event);
                Window part =
                        rng.percent(Weights.REACTION_IN_WHOLE_WINDOW_PERCENT)
                                ? window
                                : window.part();
                drawAt(event.subject(), part.fromNanos()).ifPresent(strikes::add);
            }
        }
        return strikes;
    }

    /// Draws a reaction to the first event of this kind from a time on; empty if the search has no fault for that.
    public Optional<Strike> drawAt(String event, long fromNanos) {
        Rng rng = window.rng();
        boolean isOfDisk = Event.isOfDisk(event);
        boolean hitsPeer =
                !isOfDisk
                        && window.spec().nodes() > 1
                        && rng.percent(Weights.REACTION_AT_PEER_PERCENT);
        // The peer of a follower is the leader, and that of the leader is a follower.
        List<Fault> ofLeader =
                window.faults(Weights.REACTIONS, fault -> fault.variant().equals("leader"));
        if (hitsPeer && !ofLeader.isEmpty() && rng.percent(Weights.PEER_IS_LEADER_PERCENT)) {
            return Optional.of(
                    EventRule.drawn(window, event, rng.oneOf(ofLeader))
                            .hittingAnyNode(false)
                            .strike(fromNanos, 1));
        }
        Window ofOneNode =
                window.narrowed(window.faults(Reactions::canHitOneNode), window.replicas());
        return EventRule.drawn(
                        ofOneNode, event, isOfDisk ? Weights.DISK_REACTIONS : Weights.REACTIONS)
                .map(rule -> rule.hittingAnyNode(hitsPeer && !(rule.fault() instanceof CallFault)))
                .map(rule -> maybeDeferToDiskCall(rule.strike(fromNanos, 1)));
    }

    /// A transfer of leadership deposes the node if it leads.
    private static boolean canHitOneNode(Fault fault) {
        return EventRule.hitsOne(fault)
                || fault instanceof CallFault
                || fault.equals(Membership.TRANSFER)
                || !MemberChanges.listRemovalsAndDemotions(List.of(fault)).isEmpty();
    }

    /// Defers some crashes by a few disk calls. The work that follows a rare event has calls of usual kinds, which no other trigger
    /// tells apart.
    private Strike maybeDeferToDiskCall(Strike strike) {
        Rng rng = window.rng();
        return EventRule.isCrash(strike.fault())
                        && rng.percent(Weights.REACTION_AT_LATER_DISK_CALL_PERCENT)
                ? strike.triggeredBy(
                        Objects.requireNonNull(strike.trigger())
                                .undelayed()
                                .atDiskCall((int) rng.logBetween(1, 8)))
                : strike;
    }
}
