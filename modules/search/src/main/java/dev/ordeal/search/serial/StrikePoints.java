package dev.ordeal.search.serial;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.Role;
import dev.ordeal.search.trace.Step;
import dev.ordeal.search.trace.SurveyTraces;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Where the serial check holds and interrupts a request. Both lists are complete, and begin with the lowest rank.
///
/// @param holds before these events, the request has read something and not yet acted on it
/// @param crashes after these, a part of its work is done
/// @param writes whether it may change data
/// @param nanos how long it takes
/// @param writeNames its decoded writes and those of its job, including the call with which a proxy passes it on
public record StrikePoints(
        List<Point> holds,
        List<Point> crashes,
        boolean writes,
        long nanos,
        Footprint footprint,
        List<Step.Name> writeNames)
        implements Serializable {
    /// For a request that came after its run had stopped keeping events.
    static final StrikePoints UNTRACED =
            new StrikePoints(List.of(), List.of(), true, 0, Footprint.NONE, List.of());

    private static final int HOLDS_PER_RANK = 12;
    private static final int CRASHES_PER_RANK = 6;

    /// Most disk events of a request are alike.
    private static final int DISK_EVENTS_PER_RANK = 4;

    /// A [Step] as a trigger names it.
    ///
    /// @param rank from 0. A search tries one rank of all requests before the next
    public record Point(String service, String event, int nth, int rank) implements Serializable {
        static Point of(Step step) {
            return new Point(step.service(), step.event(), step.nth(), 0);
        }

        Point ranked(int other) {
            return new Point(service, event, nth, other);
        }

        Trigger trigger(Services services, boolean isAfter) {
            return new Trigger(event, nth, isAfter).at(services.named(service));
        }

        boolean isOfDisk() {
            return Event.isOfDisk(event);
        }
    }

    /// Chooses among the steps that equal references have in common, since periodic jobs make calls too.
    static StrikePoints of(List<EpisodeRecord> references, SurveyTraces traces) {
        List<EpisodeRecord> traced = references.stream().filter(traces::has).toList();
        if (traced.isEmpty()) {
            return UNTRACED;
        }
        List<RequestTrace> around =
                traced.stream().flatMap(one -> traces.around(one).stream()).toList();
        return of(
                traced.stream()
                        .map(traces::of)
                        .reduce((kept, other) -> kept.keeping(other::has))
                        .orElseThrow(),
                step -> around.stream().allMatch(other -> other.has(step)),
                traced.getFirst().recoveryNanos() - traces.sentNanos(traced.getFirst()));
    }

    /// Chooses among the steps of a trace.
    ///
    /// @param isRoutine whether the requests that create and read a key have this step too
    public static StrikePoints of(RequestTrace whole, Predicate<Step> isRoutine, long nanos) {
        RequestTrace trace = withoutProxy(whole);
        List<Step> own = trace.steps().stream().filter(step -> !trace.isOfJob(step)).toList();
        List<Step> calls = own.stream().filter(Step::isCall).toList();
        List<Step> effects = calls.stream().filter(call -> call.role().isEffect()).toList();
        List<Step> ofDisk = onOwnDisks(own);
        // Many applications begin every request by noting the use of its token or session.
        Predicate<Step> isBookkeeping =
                step ->
                        effects.size() > 1
                                && step.equals(effects.getFirst())
                                && step.isDecodedCall()
                                && isRoutine.test(step);
        Predicate<Step> isPromising = call -> call.role().isEffect() && !isBookkeeping.test(call);
        return new StrikePoints(
                byRank(
                        List.of(
                                effects.isEmpty()
                                        ? ranked(calls, HOLDS_PER_RANK, 0)
                                        : ranked(heldCalls(calls), HOLDS_PER_RANK, isPromising),
                                ranked(
                                        ofDisk.stream().filter(step -> step.nth() == 1).toList(),
                                        DISK_EVENTS_PER_RANK,
                                        0),
                                ranked(laterChanges(ofDisk), DISK_EVENTS_PER_RANK, 0))),
                byRank(
                        List.of(
                                ranked(interruptedCalls(trace), CRASHES_PER_RANK, isPromising),
                                ranked(
                                        ofDisk.stream().filter(Step::endsChangeOfFiles).toList(),
                                        DISK_EVENTS_PER_RANK,
                                        0))),
                !effects.isEmpty() || !ofDisk.isEmpty(),
                nanos,
                Footprint.of(trace, ofDisk),
                whole.steps().stream()
                        .filter(Step::isDecodedWrite)
                        .map(Step::name)
                        .distinct()
                        .toList());
    }

    /// Tells the paths of one request apart. Two paths are the same if they have the same calls and holds, and their jobs the same writes,
    /// so a loop that only reads more rows makes no new one.
    ///
    /// @param periodic the calls that workers also make unasked, which a trace has by chance
    Set<?> path(Set<Step.Name> periodic) {
        return Stream.<Stream<?>>of(
                        holds.stream().map(point -> point.ranked(0)),
                        footprint.own().stream().map(Footprint.Call::name),
                        writeNames.stream().filter(write -> !periodic.contains(write)))
                .flatMap(part -> part)
                .collect(Collectors.toSet());
    }

    /// Leaves out the call of a proxy. A proxy makes one call, which passes the request itself on. Nothing has happened yet at that call.
    private static RequestTrace withoutProxy(RequestTrace trace) {
        List<Step> calls =
                trace.steps().stream()
                        .filter(step -> step.isCall() && !trace.isOfJob(step))
                        .toList();
        if (calls.isEmpty()) {
            return trace;
        }
        Step first = calls.getFirst();
        List<String> laterCallers = calls.stream().skip(1).map(Step::service).toList();
        boolean forwards =
                !first.peer().isEmpty()
                        && !laterCallers.contains(first.service())
                        && (first.isHttpCall()
                                || (!first.isDecodedCall() && laterCallers.contains(first.peer())));
        return forwards && !isOwnWork(first, trace)
                ? trace.keeping(step -> !step.equals(first))
                : trace;
    }

    /// Whether a call is all that a request does, and is another request than the client's. A proxy may add or remove a prefix of the path.
    private static boolean isOwnWork(Step call, RequestTrace trace) {
        List<String> answered =
                trace.steps().stream()
                        .filter(step -> step.kind() == Step.Kind.ANSWER)
                        .map(step -> step.source().decoded())
                        .filter(name -> name.contains(" /"))
                        .toList();
        return trace.steps().stream().filter(step -> step.isCall() || step.isOfDisk()).count() == 1
                && !answered.isEmpty()
                && answered.stream()
                        .noneMatch(name ->
                                name.endsWith(pathOf(call.event()))
                                        || call.event().endsWith(pathOf(name)));
    }

    private static String pathOf(String httpEvent) {
        return httpEvent.substring(httpEvent.indexOf('/'));
    }

    /// Each call that may write. Within a transaction, a write stands for those that follow it without a read in between.
    private static List<Step> heldCalls(List<Step> calls) {
        return IntStream.range(0, calls.size())
                .filter(i ->
                        calls.get(i).role() != Role.LATER_IN_TRANSACTION
                                || i == 0
                                || !isPlainWrite(calls.get(i - 1).access()))
                .mapToObj(calls::get)
                .filter(call -> call.access().mayWrite())
                .toList();
    }

    private static boolean isPlainWrite(Access access) {
        return access.mayWrite() && !access.writes().contains(Access.ANY);
    }

    /// Returns the effects after which a crash leaves work undone: all but the last one of the request itself. Those of its job all count,
    /// since a job may be handed out again.
    private static List<Step> interruptedCalls(RequestTrace trace) {
        List<Step> effects =
                trace.steps().stream()
                        .filter(step ->
                                step.isCall()
                                        && (step.access().commits() || step.role() == Role.WRITE))
                        .collect(Collectors.toCollection(ArrayList::new));
        effects.reversed().stream()
                .filter(step -> !trace.isOfJob(step))
                .findFirst()
                .ifPresent(effects::remove);
        return effects;
    }

    /// Returns the disk events of services that keep their own files. Database servers are left out, since their callers are held instead.
    private static List<Step> onOwnDisks(List<Step> steps) {
        Set<String> stores =
                steps.stream()
                        .filter(step -> step.isDecodedCall() && !step.isHttpCall())
                        .map(Step::peer)
                        .collect(Collectors.toSet());
        return steps.stream()
                .filter(step -> step.isOfDisk() && !stores.contains(step.service()))
                .toList();
    }

    /// The disk events that may begin a later transaction of an embedded database.
    private static List<Step> laterChanges(List<Step> ofDisk) {
        return IntStream.range(1, ofDisk.size())
                .filter(i -> ofDisk.get(i - 1).endsChangeOfFiles())
                .mapToObj(ofDisk::get)
                .filter(step -> step.nth() > 1 && !step.endsChangeOfFiles())
                .toList();
    }

    private static List<Point> ranked(List<Step> steps, int perRank, Predicate<Step> isPromising) {
        return byRank(
                List.of(
                        ranked(steps.stream().filter(isPromising).toList(), perRank, 0),
                        ranked(steps.stream().filter(isPromising.negate()).toList(), perRank, 1)));
    }

    /// Each rank is spread evenly over the steps that are left, with the first and the last of them.
    private static List<Point> ranked(List<Step> steps, int perRank, int firstRank) {
        List<Step> left = new ArrayList<>(steps);
        List<Point> points = new ArrayList<>();
        for (int rank = firstRank; !left.isEmpty(); rank++) {
            int count = Math.min(perRank, left.size());
            List<Step> taken =
                    IntStream.range(0, count)
                            .mapToObj(i -> left.get(i * (left.size() - 1) / Math.max(1, count - 1)))
                            .toList();
            for (Step step : taken) {
                points.add(new Point(step.service(), step.event(), step.nth(), rank));
            }
            left.removeAll(taken);
        }
        return points;
    }

    private static List<Point> byRank(List<List<Point>> parts) {
        return parts.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt(Point::rank))
                .toList();
    }
}
