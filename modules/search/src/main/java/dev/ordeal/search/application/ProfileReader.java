package dev.ordeal.search.application;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static dev.ordeal.checker.history.Outcome.OK;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.Role;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.search.trace.Step;
import dev.ordeal.search.trace.SurveyTraces;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.DescribedWorkload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes the [Profile] of a [Survey]. An event belongs to a kind of operation if two of its requests have caused it.
final class ProfileReader {
    /// Of a longer series of equal events, only these and the last one are in the first pass. The others are points if they may write
    /// to another service, or sync a file.
    static final int FIRST_OCCURRENCES = 8;

    /// About what a thread does when a timer wakes it.
    private static final long CALLS_PER_WAKE_UP = 5;

    private final Outcome outcome;
    private final Services services;
    private final List<String> kinds;

    private final SurveyTraces traces;

    private final List<Request> requests = new ArrayList<>();

    /// The events of the episodes with whole operations, without those that open a key.
    private final List<Step> underLoad = new ArrayList<>();

    /// How many operations the serial episodes of the same try have sent.
    private int serialOperations;

    /// One request of the survey.
    ///
    /// @param trace without the polls
    record Request(
            String purpose, String kind, boolean isOk, RequestTrace trace, List<Step> withPolls) {

        List<Step> steps() {
            return trace.steps();
        }

        long count(Site site) {
            return steps().stream().map(Site::of).filter(site::equals).count();
        }

        boolean changesData() {
            return steps().stream().anyMatch(step -> step.role().changesData());
        }

        /// See [EventPoint].
        boolean followsPoll(Step step) {
            return step.isCall()
                    && withPolls.subList(0, withPolls.indexOf(step)).reversed().stream()
                            .filter(earlier ->
                                    earlier.isCall() && earlier.service().equals(step.service()))
                            .takeWhile(earlier -> !trace.has(earlier))
                            .anyMatch(poll -> poll.role().isEffect());
        }
    }

    /// Empty unless the plan is a survey, and has run to its end.
    static Optional<Profile> read(
            Scenario survey, Outcome outcome, List<EpisodeRecord> episodes, RunTrace run) {
        return episodes.stream()
                .filter(episode -> episode.purpose().equals(Survey.IDLE))
                .filter(idle ->
                        outcome.cut() == null && idle.ending() == EpisodeRecord.Ending.COMPLETED)
                .findFirst()
                .map(idle -> new SurveyTraces(survey.plan().episodes(), List.of(idle), run))
                .map(traces -> new ProfileReader(survey, outcome, episodes, traces).profile());
    }

    private ProfileReader(
            Scenario survey, Outcome outcome, List<EpisodeRecord> episodes, SurveyTraces traces) {
        this.outcome = outcome;
        this.traces = traces;
        services = survey.spec().services();
        kinds = Survey.kinds((DescribedWorkload) survey.spec().workload());
        for (EpisodeRecord episode : episodes) {
            Episode planned = survey.plan().episodes().get(episode.number());
            if (Purpose.ofLabel(episode.purpose()).isEmpty()) {
                underLoad.addAll(traces.withPolls(episode).steps());
                addRequest(episode.purpose(), episode);
                continue;
            }
            serialOperations += planned.requests().size();
            Episode.Request traced = planned.first();
            if (traced != null
                    && planned.before().stream()
                            .noneMatch(earlier -> planned.key().equals(earlier.operation().key()))
                    && kinds.contains(traced.operation().f())
                    && Survey.isWholeInReferences(survey.spec(), traced.operation().f())) {
                addRequest(Survey.ALONE, episode);
            }
        }
    }

    /// A reference may pause for longer than the first pass waits for an event, so its later steps are left out.
    private void addRequest(String purpose, EpisodeRecord episode) {
        RequestTrace trace = traces.of(episode);
        episode.requests(outcome.history()).stream()
                .findFirst()
                .ifPresent(sent ->
                        requests.add(
                                new Request(
                                        purpose,
                                        sent.f(),
                                        sent.outcome() == OK,
                                        trace.keeping(step ->
                                                trace.lateNanos(step) <= Survey.PAUSE_NANOS),
                                        traces.withPolls(episode).steps())));
    }

    private List<Request> requests(String purpose) {
        return requests.stream().filter(request -> request.purpose().equals(purpose)).toList();
    }

    private Profile profile() {
        boolean takesFreshKeys = takesFreshKeys();
        if (!takesFreshKeys) {
            requests.removeIf(request ->
                    request.purpose().equals(Survey.FRESH_KEY)
                            || request.purpose().equals(Survey.ALONE));
        }
        List<EventPoint> points = new ArrayList<>();
        kinds.forEach(kind -> points.addAll(pointsOf(kind, takesFreshKeys)));
        points.addAll(pointsOfLogIn());
        long lateNanos =
                regular()
                        .flatMapToLong(request ->
                                request.steps().stream()
                                        .filter(step -> step.isCall() && isRepeated(request, step))
                                        .mapToLong(request.trace::lateNanos))
                        .max()
                        .orElse(0);
        Map<String, List<String>> callers = callers(points);
        points.addAll(otherPoints(points));
        Map<String, List<Site>> backgroundWork = new TreeMap<>();
        kinds.forEach(kind -> backgroundWork.put(kind, backgroundWork(kind)));
        return new Profile(
                points, takesFreshKeys, backgroundWork, lateNanos, callers, peers(), costs());
    }

    /// Whether the requests on the fresh key ended as those on the known one, and changed as much. The first round may have done work that
    /// is needed only once.
    private boolean takesFreshKeys() {
        List<Request> known = requests(Survey.KNOWN_KEY);
        List<Request> fresh = requests(Survey.FRESH_KEY);
        if (known.size() != 2 * kinds.size() || fresh.size() != known.size()) {
            return false;
        }
        // The known key may have had a request when the run began.
        Predicate<String> worksOnBoth =
                kind ->
                        known.stream().noneMatch(isOkOf(kind))
                                || fresh.stream().anyMatch(isOkOf(kind));
        return kinds.stream().allMatch(worksOnBoth)
                && known.subList(kinds.size(), known.size()).stream()
                        .allMatch(second ->
                                second.steps().stream()
                                        .filter(step ->
                                                !second.trace.isLate(step)
                                                        && step.role().isEffect()
                                                        && known.get(kinds.indexOf(second.kind()))
                                                                .trace
                                                                .has(step))
                                        .allMatch(step ->
                                                fresh.stream()
                                                        .anyMatch(request ->
                                                                request.count(Site.of(step)) > 0)));
    }

    private static Predicate<Request> isOkOf(String kind) {
        return request -> request.kind().equals(kind) && request.isOk;
    }

    /// The requests of clients that had logged in.
    private Stream<Request> regular() {
        return requests.stream().filter(request -> !request.purpose().equals(Survey.NEW_CLIENT));
    }

    private boolean isRepeated(Request request, Step step) {
        return regular()
                        .filter(other ->
                                other.kind().equals(request.kind()) && other.trace.has(step))
                        .count()
                > 1;
    }

    /// Each with the shortest preparation with which it was seen.
    private List<EventPoint> pointsOf(String kind, boolean takesFreshKeys) {
        List<Request> inOrder = requests(takesFreshKeys ? Survey.FRESH_KEY : Survey.KNOWN_KEY);
        Map<List<?>, EventPoint> points = new LinkedHashMap<>();
        for (Request request :
                Stream.concat(requests(Survey.ALONE).stream(), inOrder.stream()).toList()) {
            if (!request.kind().equals(kind)) {
                continue;
            }
            List<String> preparation =
                    inOrder
                            .subList(0, takesFreshKeys ? Math.max(0, inOrder.indexOf(request)) : 0)
                            .stream()
                            .filter(Request::changesData)
                            .map(Request::kind)
                            .toList();
            request.steps().stream()
                    .filter(step -> step.role() != Role.INCIDENTAL && isRepeated(request, step))
                    .filter(step -> isPoint(step) || step.nth() == request.count(Site.of(step)))
                    .forEach(step ->
                            points.putIfAbsent(
                                    List.of(Site.of(step), step.nth()),
                                    point(step, request, preparation, false)));
        }
        return List.copyOf(points.values());
    }

    /// A log-in comes before the operation, so it has the first occurrences of an event that both cause.
    private List<EventPoint> pointsOfLogIn() {
        List<Request> newClients = requests(Survey.NEW_CLIENT);
        if (newClients.isEmpty()) {
            return List.of();
        }
        Request last = newClients.getLast();
        return last.steps().stream()
                .filter(step ->
                        step.role() != Role.INCIDENTAL && !last.trace.isLate(step) && isPoint(step))
                .filter(step -> {
                    long ofOperation =
                            regular()
                                    .filter(request -> request.kind().equals(last.kind()))
                                    .mapToLong(request -> request.count(Site.of(step)))
                                    .max()
                                    .orElse(0);
                    return newClients.stream()
                            .allMatch(request ->
                                    step.nth() <= request.count(Site.of(step)) - ofOperation);
                })
                .map(step -> point(step, last, List.of(), true))
                .toList();
    }

    private static boolean isPoint(Step step) {
        return step.nth() <= FIRST_OCCURRENCES
                || step.access().mayWrite()
                || step.role() == Role.SYNC;
    }

    static EventPoint point(
            Step step, Request request, List<String> preparation, boolean needsNewClient) {
        return new EventPoint(
                Site.of(step),
                request.kind(),
                step.nth(),
                step.role(),
                step.kind() == Step.Kind.REPLY,
                step.peer(),
                preparation,
                needsNewClient,
                request.trace.isLate(step),
                request.followsPoll(step),
                step.access());
    }

    /// The sites that belong to no kind. A change that came several times, but never in idle time, is work that a slow poll has picked up.
    /// A database may sync its log by a timer, too.
    private List<EventPoint> otherPoints(List<EventPoint> ofKinds) {
        Set<Site> taken = ofKinds.stream().map(EventPoint::site).collect(Collectors.toSet());
        String kind =
                ofKinds.stream()
                        .filter(point -> point.role().changesData())
                        .map(EventPoint::operation)
                        .findFirst()
                        .orElse(kinds.getFirst());
        Map<Site, List<Step>> bySite =
                underLoad.stream()
                        .filter(event -> !taken.contains(Site.of(event)))
                        .collect(
                                Collectors.groupingBy(
                                        Site::of, LinkedHashMap::new, Collectors.toList()));
        List<EventPoint> points = new ArrayList<>();
        bySite.forEach((site, all) -> {
            Step first = all.getFirst();
            boolean isLateWork =
                    first.isCall()
                            && all.size() > 1
                            && !traces.isPoll(first)
                            && requests.stream()
                                    .flatMap(request ->
                                            request.steps().stream()
                                                    .filter(step -> !request.trace.isLate(step)))
                                    .map(Site::of)
                                    .noneMatch(site::equals)
                            && requests.stream().anyMatch(request -> request.count(site) > 0)
                            && all.stream().anyMatch(step -> step.role() != Role.READ);
            boolean isSync = first.role() == Role.SYNC && all.size() > 1;
            Role role = isSync ? Role.SYNC : isLateWork ? Role.WRITE : Role.INCIDENTAL;
            points.add(
                    new EventPoint(
                            site,
                            kind,
                            1,
                            role,
                            first.kind() == Step.Kind.REPLY,
                            first.peer(),
                            List.of(),
                            false,
                            true,
                            false,
                            first.access()));
        });
        return points;
    }

    /// Follows the calls that come before an answer, from the services to which clients connect.
    private Map<String, List<String>> callers(List<EventPoint> points) {
        Map<String, List<String>> callers = new TreeMap<>();
        Deque<String> reached = new ArrayDeque<>();
        services.clientNodes().stream()
                .map(node -> services.of(node).name())
                .distinct()
                .forEach(reached::add);
        reached.forEach(service -> callers.put(service, new ArrayList<>()));
        while (!reached.isEmpty()) {
            String caller = reached.remove();
            points.stream()
                    .filter(point ->
                            point.service().equals(caller) && !point.isReply() && !point.isLate())
                    .map(EventPoint::peer)
                    .filter(peer -> !peer.isEmpty() && !peer.equals(caller))
                    .distinct()
                    .forEach(peer -> {
                        if (!callers.containsKey(peer)) {
                            reached.add(peer);
                        }
                        callers.computeIfAbsent(peer, first -> new ArrayList<>()).add(caller);
                    });
        }
        return callers;
    }

    private List<Site> backgroundWork(String kind) {
        List<Request> done = requests.stream().filter(isOkOf(kind)).toList();
        Map<String, Site> lastByService = new TreeMap<>();
        if (done.size() > 1) {
            done.getLast().steps().stream()
                    .filter(done.getLast().trace::isOfWorker)
                    .filter(step ->
                            done.stream().allMatch(request -> request.count(Site.of(step)) > 0))
                    .forEach(step -> lastByService.put(step.service(), Site.of(step)));
        }
        return List.copyOf(lastByService.values());
    }

    private Map<String, List<String>> peers() {
        Map<String, String> serviceOf = Site.servicesByNode(services);
        Map<String, List<String>> peers = new TreeMap<>();
        outcome.trace().events().stream()
                .filter(event ->
                        Event.isMessage(event.kind())
                                && serviceOf.containsKey(event.machine())
                                && serviceOf.containsKey(event.peer()))
                .map(event ->
                        List.of(
                                serviceOf.getOrDefault(event.machine(), ""),
                                serviceOf.getOrDefault(event.peer(), "")))
                .flatMap(link -> Stream.of(link, link.reversed()))
                .distinct()
                .forEach(link ->
                        peers.computeIfAbsent(link.getFirst(), first -> new ArrayList<>())
                                .add(link.getLast()));
        return peers;
    }

    private Profile.Costs costs() {
        SyscallCounter.Counts calls = outcome.trace().syscalls();
        long seconds = Math.max(1, outcome.history().endNanos() / SECOND);
        long idle =
                CALLS_PER_WAKE_UP
                        * outcome.trace().timers().stream()
                                .mapToLong(ProgramTimers.Count::fired)
                                .sum()
                        / seconds;
        long perOperation =
                Math.max(calls.inLoad() / 10, calls.inLoad() - idle * seconds)
                        / Math.max(1, requests.size() + serialOperations);
        return new Profile.Costs(
                calls.inStart(), calls.inStart() / services.nodes().size(), perOperation, idle);
    }
}
