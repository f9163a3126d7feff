package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.failure.FailureOutput;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;

/// The excuses that faults offer for the failures of one node. An offer excuses a failure only if the node's output has [its
/// evidence][Excuse#findEvidence]. Thread-safe.
final class NodeExcuses {
    /// @param fault tells apart the faults that offer the same excuse at one time
    record Offer(Excuse excuse, String fault, long sinceNanos) {}

    /// @param evidence the line that shows it; empty if it needs none
    record Granted(Excuse excuse, String evidence) {}

    private final List<Offer> offers = new CopyOnWriteArrayList<>();

    synchronized void offer(Excuse excuse, String fault) {
        if (offers.stream().noneMatch(offer -> isOf(offer, excuse, fault))) {
            offers.add(new Offer(excuse, fault, System.nanoTime()));
        }
    }

    synchronized void withdraw(Excuse excuse, String fault) {
        offers.removeIf(offer -> isOf(offer, excuse, fault));
    }

    private static boolean isOf(Offer offer, Excuse excuse, String fault) {
        return offer.excuse == excuse && offer.fault.equals(fault);
    }

    /// The offers that hold now, in the order of [Excuse].
    List<Offer> current() {
        return offers.stream().sorted(Comparator.comparing(Offer::excuse)).toList();
    }

    /// Returns the first of these offers that has its evidence.
    ///
    /// @param outputSince gives what the node wrote about the failure since a time
    static Optional<Granted> grant(List<Offer> offers, LongFunction<FailureOutput> outputSince) {
        return offers.stream()
                .flatMap(offer ->
                        offer
                                .excuse
                                .findEvidence(outputSince.apply(offer.sinceNanos))
                                .map(evidence -> new Granted(offer.excuse, evidence))
                                .stream())
                .findFirst();
    }
}
