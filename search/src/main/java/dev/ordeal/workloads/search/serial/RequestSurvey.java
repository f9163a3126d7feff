package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.checker.serial.SerialCheck.Request;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.search.serial.Pairing.Sequence;
import dev.ordeal.workloads.search.serial.RequestSupply.Copy;
import dev.ordeal.workloads.search.serial.SerialLesson.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The serial tries that send each request alone. The first sends them on fresh keys. Those that do nothing there, such as a restore, get
/// another try after each of the others, for as long as that puts one more to work.
final class RequestSurvey {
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
    }

    private final RequestSupply supply;
    private final List<Request> requests;
    private final Map<Request, String> keysOfOtherUser = new HashMap<>();
    private final Map<Request, String> keysOfRepetitions = new HashMap<>();
    private final Map<Request, Surveyed> surveyed = new LinkedHashMap<>();

    /// Null when the survey is over.
    private @Nullable SerialTry planned;

    /// Those after which the planned try sends the idle requests; empty in the first one.
    private List<Surveyed> enablers = List.of();

    private SerialLesson first = SerialLesson.NONE;
    private boolean hasRepeated;

    RequestSurvey(RequestSupply supply) {
        this.supply = supply;
        requests = supply.check.requests();
        if (requests.stream().anyMatch(request -> !request.reads())) {
            planned = onFreshKeys();
        }
    }

    private SerialTry onFreshKeys() {
        SerialTry survey = SerialTry.survey(supply);
        List<Request> changing = requests.stream().filter(request -> !request.reads()).toList();
        changing.forEach(request -> survey.addWarmUp(supply.upTo(request, Copy.FIRST)));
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

    private SerialTry afterEnablers() {
        SerialTry survey = SerialTry.survey(supply);
        enablers.forEach(enabler -> survey.addWarmUp(enabling(enabler)));
        addReferences(
                survey,
                idle().stream()
                        .flatMap(request ->
                                enablers.stream().map(enabler -> after(enabler, request))));
        return survey;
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
                        supply.upTo(enabler.request, Copy.ENABLING).stream())
                .toList();
    }

    private List<Episode.Request> after(Surveyed enabler, Request request) {
        return Stream.concat(enabling(enabler).stream(), supply.upTo(request, Copy.FIRST).stream())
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
        return isOver() || !enablers.isEmpty();
    }

    /// Takes the result of the [planned][#planned] try. One that ended too early is repeated once.
    void learn(SerialLesson lesson) {
        SerialTry survey = Objects.requireNonNull(planned);
        if (!lesson.problem().isEmpty() && !hasRepeated) {
            hasRepeated = true;
            return;
        }
        List<Surveyed> found =
                enablers.isEmpty() ? learnFirst(survey, lesson) : learnEnabled(survey, lesson);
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
        planned = enablers.isEmpty() || idle().isEmpty() ? null : afterEnablers();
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

    private List<Surveyed> learnEnabled(SerialTry survey, SerialLesson lesson) {
        List<Surveyed> found = new ArrayList<>();
        for (Request request : idle()) {
            Map<Surveyed, Sample> working = new LinkedHashMap<>();
            for (Surveyed enabler : enablers) {
                Sample sample =
                        lesson.samples().get(survey.keyOfReference(after(enabler, request)));
                if (sample != null
                        && isTraced(sample)
                        && (request.reads()
                                ? sample.effect().isDone()
                                : !sample.effect().changedReads().isEmpty())) {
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
                                || (isOver()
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
                    "the survey had too many events to keep the calls of %s: search fewer operations at a time, with  without  under serial"
                            .formatted(request.name()));
        } else if (isSeen(one)) {
            return Optional.of(
                            "%s calls no other service and writes no file, so it cannot be held: add  without: [%s]  under serial"
                                    .formatted(request.name(), request.operation()))
                    .filter(why -> one.trace().holds().isEmpty() && !one.footprint().hasJob());
        } else if (!isOver() && idle().contains(request)) {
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

    Traces.OtherJobs otherJobs() {
        return first.otherJobs();
    }

    /// Whether some effects come after the reads of their episodes.
    boolean isLate() {
        return surveyed.values().stream().anyMatch(one -> one.sample.effect().isLate());
    }
}
