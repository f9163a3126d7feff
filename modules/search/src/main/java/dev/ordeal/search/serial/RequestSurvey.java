package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import dev.ordeal.search.serial.Pairing.Sequence;
import dev.ordeal.search.serial.RequestSupply.Copy;
import dev.ordeal.search.serial.SerialLesson.Sample;
import dev.ordeal.search.trace.Step;
import dev.ordeal.workloads.plan.Episode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part of the survey that has references: it traces each request on a new key, after itself, and after the other writing requests.
/// The first try has the new keys. The used keys follow, so that the first races do not wait for them.
///
/// A request that does nothing on a new key, such as a restore, is *idle*. It is tried after each of the others, for as long as that puts one
/// more to work.
final class RequestSurvey {
    private static final int MAX_SEQUENCES_PER_TRY = 60;

    /// A request, and what it does.
    ///
    /// @param enablers the requests after each of which it works; empty if it needs none
    /// @param enabling what has to be sent first, for the first of these
    record Surveyed(
            Request request,
            Sample sample,
            List<Request> enablers,
            List<Episode.Request> enabling) {
        StrikePoints trace() {
            return sample.trace();
        }

        Footprint footprint() {
            return sample.trace().footprint();
        }

        List<String> changedReads() {
            return sample.effect().changedReads();
        }

        /// The same, after other requests than those that put it to work.
        Surveyed after(List<Episode.Request> earlier) {
            return new Surveyed(request, sample, enablers, earlier);
        }

        boolean changesSameReadAs(Surveyed other) {
            return !Collections.disjoint(changedReads(), other.changedReads());
        }

        /// Whether one of the two changes what the other touches.
        boolean conflictsWith(Surveyed other) {
            return changesSameReadAs(other)
                    || changedReads().contains(other.request.operation())
                    || other.changedReads().contains(request.operation())
                    || footprint().conflictsWith(other.footprint());
        }
    }

    /// A key that one request has changed.
    ///
    /// @param requests those that work on it, with their paths there
    /// @param idle those that are refused or change nothing on it, with their paths there
    record UsedKey(Request changedBy, List<Surveyed> requests, List<Surveyed> idle) {}

    /// A request that is traced after another one.
    private record Probe(Surveyed earlier, Request request) {
        List<Request> names() {
            return List.of(earlier.request, request);
        }
    }

    private final RequestSupply supply;
    private final List<Request> requests;
    private final Map<Request, String> keysOfOtherUser = new HashMap<>();
    private final Map<Request, String> keysOfRepetitions = new HashMap<>();
    private final Map<Request, Surveyed> surveyed = new LinkedHashMap<>();

    /// By the [names][Probe#names] of their probes.
    private final Map<List<Request>, Sample> samplesOnUsedKeys = new HashMap<>();

    /// The writing requests after which the others have been traced.
    private final List<Surveyed> followedWriters = new ArrayList<>();

    /// Those that wait for a try, and those of the planned one.
    private final Deque<Surveyed> waitingWriters = new ArrayDeque<>();

    private final List<Surveyed> plannedWriters = new ArrayList<>();
    private final Set<Probe> plannedProbes = new LinkedHashSet<>();
    private final Set<RivalWorkers> rivalWorkers = new LinkedHashSet<>();
    private final Set<Step.Name> periodicCalls = new HashSet<>();

    /// Null when the survey is over.
    private @Nullable SerialTry planned;

    /// Those after which the planned try sends the idle requests.
    private List<Surveyed> enablers = List.of();

    private SerialLesson first = SerialLesson.NONE;
    private boolean hasBegun;
    private boolean hasRepeated;

    /// @param wholeOperations episodes that send each operation, and so warm the system up; may be empty
    RequestSurvey(RequestSupply supply, List<Episode> wholeOperations) {
        this.supply = supply;
        requests = supply.check.requests();
        if (requests.stream().anyMatch(request -> !request.reads())) {
            planned = onFreshKeys(wholeOperations);
        }
    }

    private SerialTry onFreshKeys(List<Episode> wholeOperations) {
        SerialTry survey = SerialTry.survey(supply);
        List<Request> changing = requests.stream().filter(request -> !request.reads()).toList();
        if (wholeOperations.isEmpty()) {
            changing.forEach(request -> survey.addWarmUp(supply.upTo(request, Copy.FIRST)));
        } else {
            survey.addWholeOperations(wholeOperations);
        }
        addReferences(survey, requests.stream().map(request -> supply.upTo(request, Copy.FIRST)));
        // These come last, because they may use up a quota.
        for (Request request : changing) {
            if (supply.check.hasLogins()) {
                keysOfOtherUser.put(
                        request, survey.addWarmUp(supply.upTo(request, Copy.OF_OTHER_USER)));
            }
            keysOfRepetitions.put(
                    request,
                    survey.addWarmUp(supply.repeated(request, RequestSupply.MAX_REPETITIONS)));
        }
        return survey;
    }

    /// Null if no request is left to trace.
    private @Nullable SerialTry onUsedKeys() {
        plannedProbes.clear();
        plannedWriters.clear();
        idle().forEach(request ->
                enablers.forEach(enabler -> plannedProbes.add(new Probe(enabler, request))));
        while (!waitingWriters.isEmpty() && plannedProbes.size() < MAX_SEQUENCES_PER_TRY) {
            Surveyed writer = waitingWriters.remove();
            plannedWriters.add(writer);
            affectedBy(writer)
                    .map(one -> new Probe(writer, one.request))
                    .filter(probe -> !samplesOnUsedKeys.containsKey(probe.names()))
                    .forEach(plannedProbes::add);
        }
        if (plannedProbes.isEmpty()) {
            followedWriters.addAll(plannedWriters);
            plannedWriters.clear();
            return null;
        }
        SerialTry survey = SerialTry.survey(supply);
        plannedProbes.stream()
                .map(Probe::earlier)
                .distinct()
                .forEach(earlier -> survey.addWarmUp(enabling(earlier)));
        addReferences(survey, plannedProbes.stream().map(this::sequence));
        return survey;
    }

    /// The requests that may take another path after this one, because they touch what it changes.
    private Stream<Surveyed> affectedBy(Surveyed writer) {
        return surveyed.values().stream()
                .filter(one -> isTraced(one.sample) && one.sample.effect().isDone())
                .filter(one -> one.equals(writer) || one.conflictsWith(writer));
    }

    /// Each sequence with and without its last request.
    private void addReferences(SerialTry survey, Stream<List<Episode.Request>> sent) {
        List<Sequence> sequences =
                Stream.concat(
                                Stream.of(List.<Episode.Request>of()),
                                sent.flatMap(all -> Stream.of(all.subList(0, all.size() - 1), all)))
                        .map(Sequence::new)
                        .toList();
        survey.addReferences(sequences);
        survey.addReferences(sequences);
        survey.readAgainAfter(supply.check.settleTime(false));
    }

    private List<Episode.Request> enabling(Surveyed enabler) {
        return Stream.concat(
                        enabler.enabling.stream(),
                        supply.upTo(enabler.request, Copy.EARLIER).stream())
                .toList();
    }

    private List<Episode.Request> sequence(Probe probe) {
        return Stream.concat(
                        enabling(probe.earlier).stream(),
                        supply.upTo(probe.request, Copy.FIRST).stream())
                .toList();
    }

    /// Its next try; empty if it is over.
    Optional<SerialTry> planned() {
        return Optional.ofNullable(planned);
    }

    boolean isOver() {
        return planned == null;
    }

    /// Whether it has a result for the requests on fresh keys.
    boolean hasBegun() {
        return isOver() || hasBegun;
    }

    /// Whether no idle request waits for a try after the others.
    boolean hasTriedIdleRequests() {
        return isOver() || (hasBegun && (enablers.isEmpty() || idle().isEmpty()));
    }

    /// About how many tries it still needs.
    int remainingTries() {
        long waitingProbes = waitingWriters.stream().flatMap(this::affectedBy).count();
        return isOver() ? 0 : 1 + (int) (waitingProbes / MAX_SEQUENCES_PER_TRY);
    }

    /// Takes the result of the [planned][#planned] try. One that ended too early is repeated once.
    void learn(SerialLesson lesson) {
        SerialTry survey = Objects.requireNonNull(planned);
        if (!lesson.problem().isEmpty() && !hasRepeated) {
            hasRepeated = true;
            return;
        }
        List<Surveyed> found =
                hasBegun ? learnUsedKeys(survey, lesson) : learnFirst(survey, lesson);
        hasBegun = true;
        rivalWorkers.addAll(lesson.otherJobs().rivals());
        Stream.concat(
                        lesson.otherJobs().slow().stream(),
                        lesson.otherJobs().ofStart().job().stream())
                .forEach(call -> periodicCalls.add(call.name()));
        found.forEach(one -> {
            surveyed.put(one.request, one);
            supply.awaitJobs(one.footprint().jobNanos());
        });
        supply.rows.learn(
                surveyed.values().stream()
                        .filter(this::isSeen)
                        .map(one -> one.sample.grownTables())
                        .toList());
        enablers =
                found.stream()
                        .filter(one -> !one.request.reads() && !one.changedReads().isEmpty())
                        .toList();
        found.stream()
                .filter(one ->
                        !one.request.reads()
                                && isTraced(one.sample)
                                && one.sample.effect().isDone())
                .filter(one -> one.trace().writes() || isSeen(one))
                .forEach(waitingWriters::add);
        planned = onUsedKeys();
    }

    private List<Surveyed> learnFirst(SerialTry survey, SerialLesson lesson) {
        first = lesson;
        supply.awaitJobs(lesson.otherJobs().ofStart().jobNanos());
        return requests.stream()
                .flatMap(request ->
                        Stream.ofNullable(
                                        lesson.samples()
                                                .get(
                                                        survey.keyOfReference(
                                                                supply.upTo(request, Copy.FIRST))))
                                .map(sample -> new Surveyed(request, sample, List.of(), List.of())))
                .toList();
    }

    /// @return the idle requests that another one has put to work
    private List<Surveyed> learnUsedKeys(SerialTry survey, SerialLesson lesson) {
        for (Probe probe : plannedProbes) {
            Sample sample = lesson.samples().get(survey.keyOfReference(sequence(probe)));
            if (sample != null && isTraced(sample)) {
                samplesOnUsedKeys.put(probe.names(), sample);
                supply.awaitJobs(sample.trace().footprint().jobNanos());
            }
        }
        followedWriters.addAll(plannedWriters);
        List<Surveyed> found = new ArrayList<>();
        for (Request request : idle()) {
            Map<Surveyed, Sample> working = new LinkedHashMap<>();
            for (Surveyed enabler : enablers) {
                Sample sample = samplesOnUsedKeys.get(new Probe(enabler, request).names());
                if (sample != null && works(request, sample)) {
                    working.put(enabler, sample);
                }
            }
            working.entrySet().stream()
                    .findFirst()
                    .ifPresent(one ->
                            found.add(
                                    new Surveyed(
                                            request,
                                            one.getValue(),
                                            working.keySet().stream()
                                                    .map(Surveyed::request)
                                                    .toList(),
                                            enabling(one.getKey()))));
        }
        return found;
    }

    private static boolean works(Request request, Sample sample) {
        return request.reads()
                ? sample.effect().isDone()
                : !sample.effect().changedReads().isEmpty();
    }

    /// The keys on which the requests have been traced so far.
    List<UsedKey> usedKeys() {
        return followedWriters.stream().map(this::keyChangedBy).toList();
    }

    private UsedKey keyChangedBy(Surveyed writer) {
        List<Surveyed> traced =
                rivals().stream().flatMap(one -> after(writer, one).stream()).toList();
        return new UsedKey(
                writer.request,
                traced.stream().filter(one -> works(one.request, one.sample)).toList(),
                traced.stream().filter(RequestSurvey::isIdle).toList());
    }

    /// Whether it is refused, or certainly changes nothing.
    private static boolean isIdle(Surveyed one) {
        return !works(one.request, one.sample)
                && (!one.sample.effect().isDone() || one.sample.effect().doubt().isEmpty());
    }

    /// A request with the path that it takes after another one; empty if it was not traced there.
    private Optional<Surveyed> after(Surveyed writer, Surveyed one) {
        boolean isUnaffected =
                one.enabling.isEmpty() && !one.equals(writer) && !one.conflictsWith(writer);
        return Optional.ofNullable(samplesOnUsedKeys.get(new Probe(writer, one.request).names()))
                .or(() -> Optional.of(one.sample).filter(sample -> isUnaffected))
                .map(sample -> new Surveyed(one.request, sample, one.enablers, enabling(writer)));
    }

    /// The names of the writing requests after which some request has not been traced.
    List<String> unfollowedWriters() {
        Stream<Surveyed> incomplete =
                followedWriters.stream()
                        .filter(writer ->
                                affectedBy(writer)
                                        .anyMatch(one ->
                                                one.enabling.isEmpty()
                                                        && !samplesOnUsedKeys.containsKey(
                                                                new Probe(writer, one.request)
                                                                        .names())));
        return Stream.of(incomplete, plannedWriters.stream(), waitingWriters.stream())
                .flatMap(writers -> writers)
                .map(writer -> writer.request.name())
                .toList();
    }

    private static boolean isTraced(Sample sample) {
        return !sample.trace().equals(StrikePoints.UNTRACED);
    }

    /// Those that are refused, or change nothing although they are no reads. The steps of a flow prepare each other.
    private List<Request> idle() {
        return surveyed.values().stream()
                .filter(one ->
                        !one.sample.effect().isDone()
                                || (!one.request.reads() && one.sample.effect().doubt().isEmpty()))
                .map(Surveyed::request)
                .filter(request ->
                        surveyed.values().stream()
                                .noneMatch(step ->
                                        step.request.operation().equals(request.operation())
                                                && isSeen(step)))
                .toList();
    }

    boolean isSeen(Request request) {
        return Optional.ofNullable(surveyed.get(request)).filter(this::isSeen).isPresent();
    }

    /// Whether a read or a refusal shows its effect.
    boolean isSeen(Surveyed one) {
        return isTraced(one.sample)
                && (!one.changedReads().isEmpty()
                        || (one.sample.effect().doubt().isEmpty() && limit(one) > 0));
    }

    /// Those that can race. A request without a visible effect can still fail or make another one fail, but it may yet be put to work.
    List<Surveyed> rivals() {
        return surveyed.values().stream()
                .filter(one -> isTraced(one.sample))
                .filter(one ->
                        isSeen(one)
                                || one.request.reads()
                                || (hasTriedIdleRequests()
                                        && one.sample.effect().doubt().isEmpty()
                                        && one.trace().writes()))
                .toList();
    }

    /// Why the races of a request cannot show whether its data is right; empty if they can, or if it has no data.
    Optional<String> whyNotCompared(Request request) {
        Surveyed one = surveyed.get(request);
        if (request.reads()) {
            return Optional.empty();
        } else if (one == null) {
            return Optional.of("its references did not run: " + first.problem());
        } else if (!isTraced(one.sample)) {
            return Optional.of(
                    "the first run had too many events to keep the calls of %s: search fewer operations at a time, with  without  under serial"
                            .formatted(request.name()));
        } else if (isSeen(one)) {
            return Optional.of(
                            "%s calls no other service and writes no file, so it cannot be held: add  without: [%s]  under serial"
                                    .formatted(request.name(), request.operation()))
                    .filter(why -> one.trace().holds().isEmpty() && !one.footprint().hasJob());
        } else if (!hasTriedIdleRequests() && idle().contains(request)) {
            return Optional.of(
                    "%s does nothing on a fresh key, and was not yet tried after the other requests: resume the search"
                            .formatted(request.name()));
        } else if (!one.sample.effect().doubt().isEmpty()) {
            return Optional.of(one.sample.effect().doubt());
        }
        boolean isDeclaredToChange =
                request.kind() == Request.Kind.CHANGE || request.kind() == Request.Kind.DELETE;
        return Optional.of(SerialCheck.whyUnseen(request))
                .filter(why -> isDeclaredToChange || one.trace().writes());
    }

    /// How often the request succeeds on one key before it, or an earlier step of its flow, is refused; 0 if that never happened.
    int limit(Surveyed one) {
        // A step without a visible effect is only judged by its own refusal.
        return isLimitedEarlier(one) && one.changedReads().isEmpty()
                ? 0
                : successesOf(one).orElse(0) / stepsUpTo(one);
    }

    /// Whether its repetitions ended with the refusal of an earlier step of its flow.
    boolean isLimitedEarlier(Surveyed one) {
        return successesOf(one).filter(done -> (done + 1) % stepsUpTo(one) != 0).isPresent();
    }

    private int stepsUpTo(Surveyed one) {
        return supply.upTo(one.request, Copy.FIRST).size();
    }

    private Optional<Integer> successesOf(Surveyed one) {
        return Optional.ofNullable(
                first.successes().get(keysOfRepetitions.getOrDefault(one.request, "")));
    }

    boolean worksForOtherUser(Surveyed one) {
        String key = keysOfOtherUser.get(one.request);
        return key != null && !first.successes().containsKey(key);
    }

    /// The calls that some try of the survey has seen without a request that could have caused them.
    Set<Step.Name> periodicCalls() {
        return Collections.unmodifiableSet(periodicCalls);
    }

    List<RivalWorkers> rivalWorkers() {
        return List.copyOf(rivalWorkers);
    }

    Traces.OtherJobs otherJobs() {
        return first.otherJobs();
    }

    /// Whether some effects come after the reads of their episodes.
    boolean isLate() {
        return Stream.concat(
                        surveyed.values().stream().map(Surveyed::sample),
                        samplesOnUsedKeys.values().stream())
                .anyMatch(sample -> sample.effect().isLate());
    }
}
