package dev.ordeal.workloads.search.serial;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.outside.OutsideFailure;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.workloads.search.serial.StrikePoints.Point;
import java.util.List;
import java.util.Optional;

/// Chooses the faults for pairings. Holds are always allowed, since they only fix an order that the requests can have anyway.
///
/// @param allowed the faults that the search may inject
record Interferences(Services services, List<Fault> allowed) {
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;

    /// A hold ends with the other request, or when that has probably been waiting for a lock.
    private static final int REQUESTS_PER_HOLD = 4;

    /// @param held the trace of the request to hold
    /// @param otherNanos how long the other one takes
    List<Interference> holds(Pairing pairing, boolean hitsB, StrikePoints held, long otherNanos) {
        long nanos = SECOND / 2 + REQUESTS_PER_HOLD * otherNanos;
        return held.holds().stream()
                .map(point ->
                        new Interference(
                                pairing,
                                hitsB,
                                strike(point.isOfDisk() ? CallFault.STARVE : CallFault.HOLD, nanos)
                                        .triggeredBy(trigger(point, false)),
                                point.rank()))
                .toList();
    }

    List<Interference> crashes(Pairing pairing, List<Point> points) {
        return points.stream()
                .flatMap(point ->
                        kill(point.service())
                                .map(fault ->
                                        strike(fault, MILLI).triggeredBy(trigger(point, true)))
                                .map(strike ->
                                        new Interference(pairing, false, strike, point.rank()))
                                .stream())
                .toList();
    }

    /// The route takes every request and answers none, until the request has had time to call it.
    Optional<Interference> lostAnswer(Pairing pairing, String route, StrikePoints trace) {
        Course always = Course.of(new Injection.AtOutside(OutsideFailure.LOST, route, 100));
        return allowed.stream()
                .filter(fault ->
                        fault instanceof OutsideFault outside
                                && outside.failure() == OutsideFailure.LOST
                                && List.of("", route).contains(outside.target()))
                .findFirst()
                .map(fault ->
                        strike(new OutsideFault(OutsideFailure.LOST, route), SECOND + trace.nanos())
                                .resolved(0, always))
                .map(strike -> new Interference(pairing, false, strike, 0));
    }

    private Optional<Fault> kill(String service) {
        List<NodeId> nodes = services.named(service).nodes();
        return allowed.stream()
                .filter(fault -> (fault.text() + ":").startsWith("kill one:"))
                .map(fault ->
                        fault instanceof AtService || !services.areNamed()
                                ? fault
                                : new AtService(fault, service))
                .filter(fault ->
                        !(fault instanceof AtService aimed)
                                || Service.nodesNamed(aimed.service(), services.nodes())
                                        .containsAll(nodes))
                .findFirst();
    }

    private Trigger trigger(Point point, boolean isAfter) {
        return new Trigger(point.event(), point.nth(), isAfter).at(services.named(point.service()));
    }

    private static Strike strike(Fault fault, long nanos) {
        return new Strike(1, 0, nanos, fault, 1);
    }
}
