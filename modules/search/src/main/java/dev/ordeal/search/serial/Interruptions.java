package dev.ordeal.search.serial;

import static dev.ordeal.checker.history.Nanos.MILLI;
import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.outside.OutsideFailure;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.serial.Footprint.Call;
import dev.ordeal.search.serial.StrikePoints.Point;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the faults that interrupt one request: those after which it is retried, and those that it must survive once it is acknowledged.
///
/// @param allowed the faults that the search may inject
/// @param settleNanos for how long after its request a job may begin
record Interruptions(Services services, List<Fault> allowed, long settleNanos) {
    /// Outlasts the quick retries of a driver.
    private static final long DOWN_NANOS = 10 * SECOND;

    /// Outlasts the usual timeouts and leases of 30 s.
    private static final long SILENT_NANOS = 40 * SECOND;

    private static final int CALLS_PER_RANK = 6;

    private static final String KILL = "kill one";

    /// Kills the caller after each of these calls, for a retry.
    List<Interference> crashes(Pairing retry, List<Point> points) {
        return points.stream()
                .flatMap(point -> killCaller(retry, point, true, point.rank()))
                .toList();
    }

    private Stream<Interference> killCaller(
            Pairing pairing, Point point, boolean isAfter, int rank) {
        return fault(KILL, point.service())
                .map(kill ->
                        new Interference(pairing, false, at(point, isAfter, kill, MILLI), rank));
    }

    /// The route fails every request, until the request and its job have had time to call it.
    Stream<Interference> atRoute(
            Pairing pairing, OutsideFailure failure, String route, StrikePoints trace) {
        Course always = Course.of(new Injection.AtOutside(failure, route, 100));
        long nanos = (failure == OutsideFailure.LATE ? SILENT_NANOS : SECOND) + trace.nanos();
        Strike strike =
                new Strike(1, 0, nanos, new OutsideFault(failure, route), 1).resolved(0, always);
        return allowed.stream()
                .filter(fault ->
                        fault instanceof OutsideFault outside
                                && outside.failure() == failure
                                && List.of("", route).contains(outside.target()))
                .limit(1)
                .map(fault ->
                        new Interference(
                                pairing,
                                false,
                                new Disruption(strike, settleNanos, false),
                                pairing.isRetry() || failure == OutsideFailure.UNAVAILABLE
                                        ? 0
                                        : 2));
    }

    /// All faults after which the request must be done if it was acknowledged.
    ///
    /// @param routes the stubs that it calls
    List<Interference> afterAcknowledgement(
            List<Request> preparation, Request request, StrikePoints trace, List<String> routes) {
        Footprint footprint = trace.footprint();
        Pairing pairing = Pairing.single(Purpose.FAULT, preparation, request, "");
        List<Interference> all = new ArrayList<>();
        Map<String, Interference> crashesAtRest = new HashMap<>();
        for (String store : footprint.stores()) {
            atRest(KILL, store, pairing, footprint, 0)
                    .forEach(crash -> {
                        crashesAtRest.put(store, crash);
                        all.add(crash);
                    });
            atRest("power one", store, pairing, footprint, 1)
                    .forEach(power -> all.add(power.after(crashesAtRest.get(store))));
        }
        footprint.own().stream()
                .map(call -> call.point().service())
                .distinct()
                .filter(caller -> !footprint.stores().contains(caller))
                .flatMap(caller -> fault(KILL, caller))
                .map(kill -> new Disruption(new Strike(1, 0, MILLI, kill, 1), 0, false))
                .forEach(kill -> all.add(new Interference(pairing, false, kill, 0)));
        // A job may be lost when it has been taken, or be done again after any of its effects.
        footprint.job().stream()
                .limit(1)
                .flatMap(first -> killCaller(pairing, first.point(), false, 0))
                .forEach(all::add);
        all.addAll(
                crashes(
                        pairing,
                        footprint.job().stream()
                                .filter(call -> call.role().isEffect())
                                .map(Call::point)
                                .toList()));
        List<Call> calls =
                footprint
                        .calls()
                        .filter(call -> !call.peer().isEmpty())
                        .sorted(Comparator.comparing(call -> !call.role().isEffect()))
                        .toList();
        for (int i = 0; i < calls.size(); i++) {
            int ranks = i / CALLS_PER_RANK;
            atCall(pairing, calls.get(i), crashesAtRest.get(calls.get(i).peer()))
                    .forEach(one -> all.add(one.postponedBy(ranks)));
        }
        for (String route : routes) {
            Stream.of(OutsideFailure.values())
                    .flatMap(failure -> atRoute(pairing, failure, route, trace))
                    .forEach(all::add);
        }
        return all;
    }

    private Stream<Interference> atRest(
            String crash, String store, Pairing of, Footprint footprint, int rank) {
        return fault(crash, store)
                .map(fault ->
                        new Interference(
                                Pairing.single(
                                        Purpose.STORE_CRASH,
                                        of.preparation(),
                                        of.a(),
                                        fault.text()),
                                false,
                                new Disruption(
                                        new Strike(1, 2 * footprint.jobNanos(), MILLI, fault, 1),
                                        0,
                                        false),
                                rank));
    }

    /// The server is down at the call. If the call has an effect, the server may also be unreachable, or crash before its reply, and the
    /// caller may be paused.
    private Stream<Interference> atCall(
            Pairing pairing, Call call, @Nullable Interference crashAtRest) {
        Point point = call.point();
        BiFunction<Disruption, Integer, Interference> ranked =
                (disruption, rank) -> new Interference(pairing, false, disruption, rank);
        Stream<Interference> down =
                fault(KILL, call.peer())
                        .map(kill ->
                                ranked.apply(
                                                at(point, false, kill, DOWN_NANOS),
                                                call.role().isEffect() ? 0 : 1)
                                        .after(crashAtRest));
        if (!call.role().isEffect()) {
            return down;
        }
        return Stream.of(
                        down,
                        fault("partition one", call.peer())
                                .map(cut -> ranked.apply(at(point, false, cut, SILENT_NANOS), 1)),
                        fault("pause one", point.service())
                                .map(pause ->
                                        ranked.apply(at(point, false, pause, SILENT_NANOS), 2)),
                        Stream.ofNullable(call.reply())
                                .flatMap(reply ->
                                        fault(KILL, call.peer())
                                                .map(kill -> at(reply, false, kill, MILLI)))
                                .map(crash -> ranked.apply(crash, 2).after(crashAtRest)))
                .flatMap(some -> some);
    }

    private Disruption at(Point point, boolean isAfter, Fault fault, long nanos) {
        return new Disruption(
                new Strike(1, 0, nanos, fault, 1).triggeredBy(point.trigger(services, isAfter)),
                settleNanos,
                false);
    }

    /// The fault with this kind and variant, aimed at a service, if the search may inject it there.
    private Stream<Fault> fault(String text, String service) {
        List<NodeId> nodes = services.named(service).nodes();
        return allowed.stream()
                .filter(fault -> (fault.text() + ":").startsWith(text + ":"))
                .map(fault ->
                        fault instanceof AtService || !services.areNamed()
                                ? fault
                                : new AtService(fault, service))
                .filter(fault ->
                        !(fault instanceof AtService aimed)
                                || Service.nodesNamed(aimed.service(), services.nodes())
                                        .containsAll(nodes))
                .limit(1);
    }
}
