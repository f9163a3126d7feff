package dev.ordeal.workloads.search.application;

import static dev.ordeal.workloads.search.strategy.Window.MILLI;

import dev.ordeal.checker.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.application.EventPoint.Role;
import dev.ordeal.workloads.search.application.SurveyedRequest.Step;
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
    private static final long SECOND = 1_000 * MILLI;

    /// Of a longer series of equal events, such as the parts of a stream, only these and the last one are points.
    private static final int FIRST_OCCURRENCES = 8;

    /// About what a thread does when a timer wakes it.
    private static final long CALLS_PER_WAKE_UP = 5;

    private final Outcome outcome;
    private final Services services;
    private final List<String> kinds;
    private final List<SiteEvent> events;
    private final Set<Site> polls;
    private final LastingFiles files;
    private final List<SurveyedRequest> requests = new ArrayList<>();

    /// The events of all episodes, without those that open a key.
    private final List<SiteEvent> underLoad = new ArrayList<>();

    static Optional<Profile> read(Scenario survey, Outcome outcome) {
        List<EpisodeRecord> episodes = EpisodeRecord.allIn(outcome.history());
        boolean isWhole =
                outcome.cut() == null
                        && !episodes.isEmpty()
                        && episodes.getLast().purpose().equals(Survey.IDLE)
                        && episodes.getLast().ending() == EpisodeRecord.Ending.COMPLETED;
        return isWhole
                ? Optional.of(new ProfileReader(survey, outcome, episodes).profile())
                : Optional.empty();
    }

    private ProfileReader(Scenario survey, Outcome outcome, List<EpisodeRecord> episodes) {
        this.outcome = outcome;
        services = survey.spec().services();
        kinds = Survey.kinds((DescribedWorkload) survey.spec().workload());
        events = SiteEvent.allOf(outcome.trace().events(), services);
        files = LastingFiles.of(events.stream().map(SiteEvent::site).toList());
        EpisodeRecord idle = episodes.getLast();
        polls =
                between(idle.beginNanos(), idle.endNanos()).stream()
                        .map(SiteEvent::site)
                        .collect(Collectors.toSet());
        History history = outcome.history();
        for (EpisodeRecord episode : episodes) {
            List<Operation> sent = episode.requests(history);
            List<SiteEvent> caused =
                    between(
                            sent.isEmpty()
                                    ? episode.requestsNanos()
                                    : sent.getFirst().invokedNanos(),
                            episode.endNanos());
            underLoad.addAll(caused);
            if (sent.size() == 1) {
                requests.add(
                        SurveyedRequest.of(
                                episode.purpose(), sent.getFirst(), caused, polls, files));
            }
        }
    }

    private List<SiteEvent> between(long fromNanos, long toNanos) {
        return events.stream()
                .filter(event -> event.nanos() >= fromNanos && event.nanos() <= toNanos)
                .toList();
    }

    private List<SurveyedRequest> requests(String purpose) {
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
                        .flatMap(request ->
                                request.steps().stream()
                                        .filter(step -> step.isCall() && isRepeated(request, step)))
                        .mapToLong(Step::lateNanos)
                        .max()
                        .orElse(0);
        Map<String, List<String>> callers = callers(points);
        points.addAll(otherPoints(points));
        Map<String, List<Site>> backgroundWork = new TreeMap<>();
        kinds.forEach(kind -> backgroundWork.put(kind, backgroundWork(kind, callers.keySet())));
        return new Profile(
                points, takesFreshKeys, backgroundWork, lateNanos, callers, peers(), costs());
    }

    /// Whether the requests on the fresh key ended as those on the known one, and changed as much. The first round may have done work that
    /// is needed only once.
    private boolean takesFreshKeys() {
        List<SurveyedRequest> known = requests(Survey.KNOWN_KEY);
        List<SurveyedRequest> fresh = requests(Survey.FRESH_KEY);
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
                                                step.lateNanos() == 0
                                                        && step.role().isEffect()
                                                        && known.get(kinds.indexOf(second.kind()))
                                                                .has(step))
                                        .allMatch(step ->
                                                fresh.stream()
                                                        .anyMatch(request ->
                                                                request.count(step.site()) > 0)));
    }

    private static Predicate<SurveyedRequest> isOkOf(String kind) {
        return request -> request.kind().equals(kind) && request.isOk();
    }

    /// The requests of clients that had logged in.
    private Stream<SurveyedRequest> regular() {
        return requests.stream().filter(request -> !request.purpose().equals(Survey.NEW_CLIENT));
    }

    private boolean isRepeated(SurveyedRequest request, Step step) {
        return regular()
                        .filter(other -> other.kind().equals(request.kind()) && other.has(step))
                        .count()
                > 1;
    }

    /// Each with the shortest preparation with which it was seen.
    private List<EventPoint> pointsOf(String kind, boolean takesFreshKeys) {
        List<SurveyedRequest> inOrder =
                requests(takesFreshKeys ? Survey.FRESH_KEY : Survey.KNOWN_KEY);
        Map<List<?>, EventPoint> points = new LinkedHashMap<>();
        for (SurveyedRequest request :
                Stream.concat(requests(Survey.ALONE).stream(), inOrder.stream()).toList()) {
            if (!request.kind().equals(kind)) {
                continue;
            }
            List<String> preparation =
                    inOrder
                            .subList(0, takesFreshKeys ? Math.max(0, inOrder.indexOf(request)) : 0)
                            .stream()
                            .filter(SurveyedRequest::changesData)
                            .map(SurveyedRequest::kind)
                            .toList();
            request.steps().stream()
                    .filter(step -> step.role() != Role.INCIDENTAL && isRepeated(request, step))
                    .filter(step ->
                            step.nth() <= FIRST_OCCURRENCES
                                    || step.nth() == request.count(step.site()))
                    .forEach(step ->
                            points.putIfAbsent(
                                    List.of(step.site(), step.nth()),
                                    point(step, kind, preparation, false)));
        }
        return List.copyOf(points.values());
    }

    /// A log-in comes before the operation, so it has the first occurrences of an event that both cause.
    private List<EventPoint> pointsOfLogIn() {
        List<SurveyedRequest> newClients = requests(Survey.NEW_CLIENT);
        if (newClients.isEmpty()) {
            return List.of();
        }
        SurveyedRequest last = newClients.getLast();
        return last.steps().stream()
                .filter(step ->
                        step.role() != Role.INCIDENTAL
                                && step.lateNanos() == 0
                                && step.nth() <= FIRST_OCCURRENCES)
                .filter(step -> {
                    long ofOperation =
                            regular()
                                    .filter(request -> request.kind().equals(last.kind()))
                                    .mapToLong(request -> request.count(step.site()))
                                    .max()
                                    .orElse(0);
                    return newClients.stream()
                            .allMatch(request ->
                                    step.nth() <= request.count(step.site()) - ofOperation);
                })
                .map(step -> point(step, last.kind(), List.of(), true))
                .toList();
    }

    private static EventPoint point(
            Step step, String kind, List<String> preparation, boolean needsNewClient) {
        return new EventPoint(
                step.site(),
                kind,
                step.nth(),
                step.role(),
                step.isReply(),
                step.peer(),
                preparation,
                needsNewClient,
                step.lateNanos() > 0,
                step.followsPoll());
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
        Map<Site, List<SiteEvent>> bySite =
                underLoad.stream()
                        .filter(event -> !taken.contains(event.site()))
                        .collect(
                                Collectors.groupingBy(
                                        SiteEvent::site, LinkedHashMap::new, Collectors.toList()));
        List<EventPoint> points = new ArrayList<>();
        bySite.forEach((site, all) -> {
            SiteEvent first = all.getFirst();
            boolean isLateWork =
                    first.isCall()
                            && all.size() > 1
                            && !polls.contains(site)
                            && requests.stream()
                                    .flatMap(request -> request.steps().stream())
                                    .noneMatch(step ->
                                            step.site().equals(site) && step.lateNanos() == 0)
                            && requests.stream().anyMatch(request -> request.count(site) > 0)
                            && Set.of(CallEffect.WRITE, CallEffect.PUBLISH, CallEffect.COMMIT)
                                    .contains(SurveyedRequest.effectOf(site));
            boolean isSync =
                    site.kind() == Site.Kind.DISK
                            && files.roleOf(site) == Role.SYNC
                            && all.size() > 1;
            Role role = isSync ? Role.SYNC : isLateWork ? Role.WRITE : Role.INCIDENTAL;
            points.add(
                    new EventPoint(
                            site,
                            kind,
                            1,
                            role,
                            first.isReply(),
                            first.peer(),
                            List.of(),
                            false,
                            true,
                            false));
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

    private List<Site> backgroundWork(String kind, Set<String> onTheWay) {
        List<SurveyedRequest> done = requests.stream().filter(isOkOf(kind)).toList();
        Map<String, Site> lastByService = new TreeMap<>();
        if (done.size() > 1) {
            done.getLast().steps().stream()
                    .filter(step ->
                            step.isCall()
                                    && !onTheWay.contains(step.site().service())
                                    && !polls.contains(step.site()))
                    .filter(step ->
                            done.stream().allMatch(request -> request.count(step.site()) > 0))
                    .forEach(step -> lastByService.put(step.site().service(), step.site()));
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
                        / Math.max(1, requests.size());
        return new Profile.Costs(
                calls.inStart(), calls.inStart() / services.nodes().size(), perOperation, idle);
    }
}
