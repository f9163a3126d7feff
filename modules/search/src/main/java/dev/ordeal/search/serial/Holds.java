package dev.ordeal.search.serial;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.serial.Footprint.Call;
import dev.ordeal.search.serial.Pairing.JobOrder;
import dev.ordeal.search.serial.StrikePoints.Point;
import dev.ordeal.search.trace.Role;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the holds for requests that overlap each other or a job. Holds are always allowed, since they only fix an order that the
/// requests can have anyway.
///
/// @param settleNanos for how long after its request a job may begin
record Holds(Services services, long settleNanos) {
    /// A hold ends with the other request, or when that has probably been waiting for a lock.
    private static final int REQUESTS_PER_HOLD = 4;

    private static final int READS_PER_RANK = 12;

    /// Most workers poll at least every ten seconds.
    private static final long POLL_NANOS = 11 * SECOND;

    /// The survey has seen a slow job within the two minutes for late work.
    static final long SLOW_JOB_NANOS = 125 * SECOND;

    /// Holds each of the two requests while the other one runs, or only the first if they are alike.
    List<Interference> ofRace(Pairing race, StrikePoints ofA, StrikePoints ofB, boolean areAlike) {
        List<JobOrder> orders = new ArrayList<>();
        deferral(false, ofA.footprint(), ofB).forEach(orders::add);
        deferral(true, ofB.footprint(), ofA).forEach(orders::add);
        if (orders.size() == 2) {
            // If one request waits for a lock of the other, both jobs come afterwards, in their own
            // order.
            orders.addAll(List.of(new JobOrder(false, null), new JobOrder(true, null)));
        }
        Pairing pairing = race.withJobOrders(orders);
        return Stream.concat(
                        of(pairing, false, ofA, ofB),
                        areAlike ? Stream.empty() : of(pairing, true, ofB, ofA))
                .toList();
    }

    private Stream<JobOrder> deferral(boolean isOfB, Footprint held, StrikePoints rival) {
        return held.job().stream()
                .limit(1)
                .map(first -> new JobOrder(isOfB, hold(first.point(), settleNanos, rival)));
    }

    private Stream<Interference> of(
            Pairing pairing, boolean hitsB, StrikePoints held, StrikePoints rival) {
        Footprint footprint = held.footprint();
        // A request that writes nothing may still keep its data in memory, so its points are kept
        // unless a better one is known.
        boolean isPureRead = !held.writes() && !footprint.own().isEmpty() && rival.writes();
        Stream<Point> own =
                Stream.of(
                                isPureRead ? Stream.<Point>empty() : held.holds().stream(),
                                unlikely(
                                        Footprint.overtakenReads(footprint.own(), rival.footprint())
                                                .map(Call::point)
                                                .toList()),
                                // What it does after its last call, such as filling a cache in its
                                // own memory, shows in no trace.
                                unlikely(
                                        footprint.own().reversed().stream()
                                                .limit(1)
                                                .flatMap(last -> Stream.ofNullable(last.reply()))
                                                .toList()))
                        .flatMap(points -> points);
        Stream<Point> ofJob =
                Stream.concat(
                        footprint.holdsOfJob(),
                        unlikely(
                                Footprint.overtakenReads(footprint.job(), rival.footprint())
                                        .map(Call::point)
                                        .toList()));
        return Stream.concat(
                own.map(point ->
                        new Interference(pairing, hitsB, hold(point, 0, rival), point.rank())),
                ofJob.map(point ->
                        new Interference(
                                pairing, hitsB, hold(point, settleNanos, rival), point.rank())));
    }

    private static Stream<Point> unlikely(List<Point> points) {
        return IntStream.range(0, points.size())
                .mapToObj(i -> points.get(i).ranked(Interference.UNLIKELY + i / READS_PER_RANK));
    }

    /// Lets the job of a request overtake the rest of that request, and the other way round.
    List<Interference> againstOwnJob(
            List<Request> preparation, Request request, StrikePoints trace) {
        Footprint footprint = trace.footprint();
        if (!footprint.hasJob()) {
            return List.of();
        }
        Pairing pairing = Pairing.single(Purpose.WITH_JOB, preparation, request, "");
        Stream<Point> afterFirstEffect =
                footprint.own().stream()
                        .dropWhile(call -> !call.role().isEffect())
                        .skip(1)
                        .filter(call ->
                                call.role() != Role.READ
                                        || footprint.job().stream()
                                                .anyMatch(other -> other.affects(call)))
                        .map(Call::point);
        return Stream.concat(afterFirstEffect, footprint.holdsOfJob())
                .map(point -> new Interference(pairing, false, hold(point, settleNanos, trace), 0))
                .toList();
    }

    /// Lets a request overtake the job that follows the creation of its key.
    List<Interference> ofJobOfStart(Request request, StrikePoints trace, Footprint start) {
        Pairing pairing =
                Pairing.single(Purpose.WITH_JOB, List.of(), request, "")
                        .withDetail("of a new key")
                        .withJobOrders(deferral(false, start, trace).toList());
        return start.holdsOfJob()
                .filter(point -> start.conflictsWith(trace.footprint()))
                .map(point -> new Interference(pairing, false, hold(point, settleNanos, trace), 1))
                .toList();
    }

    /// Lets a request overtake a periodic job, or one that comes long after the preparation.
    List<Interference> ofSlowJobs(
            List<Request> preparation,
            String detail,
            Request request,
            StrikePoints trace,
            List<Call> writes) {
        Pairing pairing =
                Pairing.single(Purpose.WITH_JOB, preparation, request, "")
                        .withDetail(("slow " + detail).strip())
                        .withJobOrders(List.of(new JobOrder(false, null)));
        return writes.stream()
                .filter(trace.footprint()::conflictsWith)
                .map(write ->
                        new Interference(
                                pairing,
                                false,
                                holdOfSlowJob(write.point(), trace),
                                Interference.UNLIKELY))
                .toList();
    }

    /// Compares a request with references in which only one node of a service works.
    ///
    /// @param isSlow whether its job may begin after `settle`
    Interference withAllWorkers(
            List<Request> preparation,
            Request request,
            StrikePoints trace,
            String service,
            boolean isSlow) {
        long nanos = isSlow ? SLOW_JOB_NANOS : SECOND + 2 * settleNanos + trace.nanos();
        Disruption oneWorker = RivalWorkers.pauseOthers(services.named(service), nanos);
        return new Interference(
                Pairing.withAllWorkers(preparation, request, oneWorker), false, null, 0);
    }

    /// If another instance could take the same work, it gets the time to poll for it.
    private Disruption holdOfSlowJob(Point point, StrikePoints rival) {
        Disruption hold = hold(point, SLOW_JOB_NANOS, rival);
        return services.named(point.service()).nodes().size() == 1
                ? hold
                : new Disruption(hold.strike().lasting(POLL_NANOS), SLOW_JOB_NANOS, false);
    }

    /// If the rival has a job, the hold lasts until that is done too.
    private Disruption hold(Point point, long waitNanos, StrikePoints rival) {
        long nanos =
                SECOND / 2 + REQUESTS_PER_HOLD * rival.nanos() + 2 * rival.footprint().jobNanos();
        Strike strike =
                new Strike(1, 0, nanos, point.isOfDisk() ? CallFault.STARVE : CallFault.HOLD, 1);
        return new Disruption(
                strike.triggeredBy(point.trigger(services, false)),
                waitNanos,
                !rival.footprint().hasJob());
    }
}
