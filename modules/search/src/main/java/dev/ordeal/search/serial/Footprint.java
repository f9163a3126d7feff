package dev.ordeal.search.serial;

import dev.ordeal.search.serial.StrikePoints.Point;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.Role;
import dev.ordeal.search.trace.Step;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The data that a request and its background job touch, call by call. A journal stores these components.
///
/// @param own the calls before its answer
/// @param job the calls of workers, and those after its answer; empty unless one of them has an effect
/// @param stores the services that keep its data
/// @param writesFiles whether it changes the files of an embedded database, whose reads no trace shows
/// @param jobNanos how long after the answer the job ends; 0 if it has none
record Footprint(
        List<Call> own, List<Call> job, List<String> stores, boolean writesFiles, long jobNanos)
        implements Serializable {
    static final Footprint NONE = new Footprint(List.of(), List.of(), List.of(), false, 0);

    /// @param peer empty for an outside service
    /// @param reply null unless it is decoded
    record Call(Point point, String peer, Access access, Role role, @Nullable Point reply)
            implements Serializable {
        static Call of(Step call, List<Step> steps) {
            Point reply =
                    steps.stream()
                            .filter(step ->
                                    step.kind() == Step.Kind.REPLY && step.nanos() >= call.nanos())
                            .filter(step ->
                                    step.service().equals(call.peer())
                                            && step.peer().equals(call.service()))
                            .findFirst()
                            .filter(step ->
                                    call.isDecodedCall()
                                            && step.event().startsWith(Event.REPLY + " "))
                            .map(Point::of)
                            .orElse(null);
            return new Call(Point.of(call), call.peer(), call.access(), call.role(), reply);
        }

        boolean affects(Call other) {
            return role != Role.READ
                    && !peer.isEmpty()
                    && peer.equals(other.peer)
                    && access.affects(other.access);
        }

        Step.Name name() {
            return new Step.Name(point.service(), point.event());
        }
    }

    /// @param ofDisk the steps in which it changes files itself
    static Footprint of(RequestTrace trace, List<Step> ofDisk) {
        List<Step> calls = trace.steps().stream().filter(Step::isCall).toList();
        List<Step> own = calls.stream().filter(call -> !trace.isOfJob(call)).toList();
        // What is not decoded may be the traffic of a replica, unless the request's own calls to
        // that server look the same.
        List<Step> late =
                calls.stream()
                        .filter(trace::isOfJob)
                        .filter(call ->
                                call.isDecodedCall()
                                        || own.stream()
                                                .anyMatch(other ->
                                                        !other.isDecodedCall()
                                                                && other.peer()
                                                                        .equals(call.peer())))
                        .toList();
        List<Step> job = late.stream().anyMatch(call -> call.role().isEffect()) ? late : List.of();
        Set<String> callers =
                calls.stream()
                        .filter(call -> !call.peer().isEmpty())
                        .map(Step::service)
                        .collect(Collectors.toSet());
        Stream<String> servers =
                Stream.concat(own.stream(), job.stream())
                        .filter(call ->
                                !call.peer().isEmpty()
                                        && ((call.isDecodedCall() && !call.isHttpCall())
                                                || !callers.contains(call.peer())))
                        .map(Step::peer);
        return new Footprint(
                own.stream().map(call -> Call.of(call, trace.steps())).toList(),
                job.stream().map(call -> Call.of(call, trace.steps())).toList(),
                Stream.concat(
                                servers,
                                ofDisk.stream()
                                        .map(Step::service)
                                        .filter(service -> !callers.contains(service)))
                        .distinct()
                        .toList(),
                !ofDisk.isEmpty(),
                job.isEmpty() ? 0 : 1 + trace.lateNanos(job.getLast()));
    }

    Stream<Call> calls() {
        return Stream.concat(own.stream(), job.stream());
    }

    boolean hasJob() {
        return !job.isEmpty();
    }

    boolean affects(Call other) {
        return calls().anyMatch(call -> call.affects(other));
    }

    /// Whether one of the two writes what the other reads or writes.
    boolean conflictsWith(Footprint other) {
        return (writesFiles && other.writesFiles)
                || other.calls().anyMatch(this::affects)
                || calls().anyMatch(other::affects);
    }

    boolean conflictsWith(Call other) {
        return calls().anyMatch(call -> call.affects(other) || other.affects(call));
    }

    /// The reads at which a hold differs from one at the next call, because the rival writes their data. Nothing has happened yet at the
    /// first call.
    static Stream<Call> overtakenReads(List<Call> calls, Footprint rival) {
        return calls.stream().skip(1).filter(call -> call.role == Role.READ && rival.affects(call));
    }

    /// The first call of the job, at which all of it is held, and each call with an effect.
    Stream<Point> holdsOfJob() {
        return Stream.concat(
                        job.stream().limit(1), job.stream().filter(call -> call.role.isEffect()))
                .map(Call::point)
                .distinct();
    }
}
