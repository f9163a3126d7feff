package dev.ordeal.search.application;

import static dev.ordeal.search.strategy.Window.MILLI;
import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.trace.Step;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the survey has measured of a healthy application on fast machines. The first three are the medians of the most demanding kind of
/// operation.
///
/// @param wakeUpsPerSecond how often a timer woke one of its threads, which is the price of idle time
/// @param callers the services that sent messages on connections that they had opened
/// @param completed the services that ended before the load, such as a migration
/// @param replicated the services with three nodes or more that send messages to each other
public record Calibration(
        long operationNanos,
        long messages,
        long syncs,
        long startNanos,
        long wakeUpsPerSecond,
        List<Cause> causes,
        List<String> callers,
        List<String> completed,
        List<String> replicated,
        List<Primary> primaries)
        implements Serializable {
    /// Until a survey has reached its end.
    public static final Calibration ASSUMED =
            new Calibration(
                    20 * MILLI,
                    20,
                    2,
                    SECOND,
                    20,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of());

    /// What slow links may add to an operation, and slow disks again. A healthy stack has no timeouts that short.
    private static final long MAX_ADDED_NANOS = 100 * MILLI;

    private static final long MAX_DELAY_NANOS = 10 * MILLI;

    /// The kind of operation after which a site first showed.
    ///
    /// @param onlyReads whether none of its calls could write, so that a fault there is less likely to matter
    public record Cause(Site site, String operation, boolean onlyReads) implements Serializable {}

    /// @param isMeasured whether an operation that begins at this time counts
    static Calibration of(
            Outcome survey, Services services, List<Step> steps, LongPredicate isMeasured) {
        Map<Site, List<Step>> sites =
                steps.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Site::of, LinkedHashMap::new, Collectors.toList()));
        History history = survey.history();
        long loadNanos = Features.phaseNanos(history, RunPhase.LOAD);
        long healNanos = Features.phaseNanos(history, RunPhase.HEAL);
        NavigableMap<Long, Operation> load = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.invokedNanos() >= loadNanos
                    && operation.invokedNanos() < healNanos
                    && isMeasured.test(operation.invokedNanos())) {
                load.put(operation.invokedNanos(), operation);
            }
        }
        List<Cause> causes = new ArrayList<>();
        sites.forEach((site, equal) -> {
            var latest = load.floorEntry(equal.getFirst().nanos());
            if (latest != null) {
                causes.add(
                        new Cause(
                                site,
                                latest.getValue().f(),
                                equal.stream().allMatch(Step::onlyReads)));
            }
        });
        // The first operations of each kind ran alone.
        Collection<List<Operation>> kinds =
                load.values().stream()
                        .filter(operation -> operation.returnedNanos() != Operation.NEVER)
                        .collect(Collectors.groupingBy(Operation::f))
                        .values();
        List<Event> events = survey.trace().events();
        long wakeUps = survey.trace().timers().stream().mapToLong(ProgramTimers.Count::fired).sum();
        return new Calibration(
                Math.max(
                        MILLI,
                        highestMedian(
                                kinds,
                                operation -> operation.returnedNanos() - operation.invokedNanos())),
                highestMedian(kinds, operation -> during(operation, events, Event.SEND)),
                highestMedian(kinds, operation -> during(operation, events, "fsync")),
                loadNanos,
                wakeUps * SECOND / Math.max(SECOND, history.endNanos()),
                causes,
                callers(events, services),
                completed(history, services, sites.keySet()),
                services.all().stream()
                        .filter(service -> replicates(service, events))
                        .map(Service::name)
                        .toList(),
                Primaries.in(services, events, load.values()));
    }

    /// The role that one of these nodes has.
    Optional<Primary> primaryAmong(List<NodeId> nodes) {
        return primaries.stream()
                .filter(primary -> nodes.contains(new NodeId(primary.node())))
                .findFirst();
    }

    /// Aims a strike at the role that this service had in the survey, as a primary or as its standby. The strikes at a service with several
    /// nodes need none, because they hit whichever node reaches their event.
    Strike byRole(Strike strike, String service) {
        return primaries.stream()
                .filter(primary -> primary.nodes().contains(Service.nodeName(service)))
                .findFirst()
                .map(strike::following)
                .orElse(strike);
    }

    private static List<String> callers(List<Event> events, Services services) {
        Map<String, String> serviceOf = Site.servicesByNode(services);
        return events.stream()
                .filter(Event::isFromClient)
                .flatMap(event -> Stream.ofNullable(serviceOf.get(event.machine())))
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean replicates(Service service, List<Event> events) {
        List<String> nodes = service.nodes().stream().map(NodeId::name).toList();
        return nodes.size() >= 3
                && events.stream()
                        .anyMatch(event ->
                                nodes.contains(event.machine()) && nodes.contains(event.peer()));
    }

    private static List<String> completed(History history, Services services, Set<Site> sites) {
        return history.nemesis(NemesisEvent.NodeFailed.class)
                .filter(end -> end.hasEnded() && end.isRoutine())
                .map(end -> services.of(new NodeId(end.node())).name())
                .filter(service -> sites.stream().noneMatch(site -> site.service().equals(service)))
                .distinct()
                .toList();
    }

    private static long highestMedian(
            Collection<List<Operation>> kinds, Function<Operation, Long> measure) {
        return kinds.stream()
                .map(kind ->
                        kind.stream()
                                .limit(BurstPlan.SURVEYED_OF_KIND)
                                .map(measure)
                                .sorted()
                                .toList())
                .mapToLong(values -> values.get(values.size() / 2))
                .max()
                .orElse(0);
    }

    private static long during(Operation operation, List<Event> events, String verb) {
        return events.stream()
                .filter(event ->
                        event.nanos() >= operation.invokedNanos()
                                && event.nanos() <= operation.returnedNanos()
                                && event.kind().startsWith(verb))
                .count();
    }

    /// Draws speeds with which the application still answers in about its usual time.
    public Timing drawTiming(Rng rng) {
        return new Timing(
                        drawDelay(messages, rng),
                        drawDelay(syncs, rng),
                        rng.percent(Weights.APPLICATION_CUTS_RESET_PERCENT),
                        List.of())
                .forApplication(0);
    }

    private static long drawDelay(long timesPerOperation, Rng rng) {
        return rng.logBetween(
                MILLI / 10,
                Math.min(MAX_DELAY_NANOS, MAX_ADDED_NANOS / Math.max(1, timesPerOperation)));
    }

    /// About how long an operation takes at these speeds.
    public long operationNanosAt(Timing timing) {
        return operationNanos
                + messages * Math.max(0, timing.latencyNanos() - Timing.CALM.latencyNanos())
                + syncs * Math.max(0, timing.syncNanos() - Timing.CALM.syncNanos());
    }

    /// A timeout for clients that a burst of operations stays within, even if they are served one by one.
    public long drawTimeout(Timing timing, Rng rng) {
        return Math.min(
                RunSpec.MAX_TIMEOUT.toNanos(),
                15 * operationNanosAt(timing) + rng.logBetween(SECOND, 8 * SECOND));
    }

    /// The kinds that were the first to cause a call that may write, or a change of a file.
    List<String> writingOperations() {
        return causes.stream()
                .filter(cause -> !cause.onlyReads && cause.site.kind() != Site.Kind.ANSWER)
                .map(Cause::operation)
                .distinct()
                .toList();
    }

    boolean onlyReads(Site site) {
        return causes.stream().anyMatch(cause -> cause.onlyReads && cause.site.equals(site));
    }

    Optional<String> operationBefore(Site site) {
        return causes.stream()
                .filter(cause -> cause.site.equals(site))
                .map(Cause::operation)
                .findFirst();
    }
}
