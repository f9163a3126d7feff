package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.checker.serial.SerialCheck.Request;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.search.serial.RequestSupply.Copy;
import dev.ordeal.workloads.search.serial.SerialLesson.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The first serial try, which sends each request alone, and the pairings that follow from it.
final class RequestSurvey {
    final SerialTry planned;

    /// Why a request is not paired.
    final Map<Request, String> unpaired = new LinkedHashMap<>();

    /// The requests that were seen to change nothing.
    final List<Request> harmless = new ArrayList<>();

    private final RequestSupply supply;
    private final Interferences faults;
    private final List<Request> requests;
    private final Map<Request, String> keysOfOtherUser = new HashMap<>();
    private final Map<Request, String> keysOfRepetitions = new HashMap<>();
    private final Map<Request, Sample> samples = new LinkedHashMap<>();
    private Map<String, Integer> successes = Map.of();
    private boolean hasLearned;

    RequestSurvey(RequestSupply supply, Interferences faults) {
        this.supply = supply;
        this.faults = faults;
        requests =
                supply.check.requests().stream()
                        .filter(request -> request.kind() != Request.Kind.READ)
                        .toList();
        planned = new SerialTry(supply);
        requests.forEach(request -> planned.addWarmUp(supply.upTo(request, Copy.FIRST)));
        List<List<Episode.Request>> sequences =
                requests.stream()
                        .flatMap(request ->
                                Stream.of(
                                        supply.preparing(request, Copy.FIRST),
                                        supply.upTo(request, Copy.FIRST)))
                        .toList();
        planned.addReferences(sequences);
        planned.addReferences(sequences);
        planned.readAgainAfter(supply.check.settleTime(false));
        // These come last, because they may use up a quota.
        for (Request request : requests) {
            if (supply.check.hasLogins()) {
                keysOfOtherUser.put(
                        request, planned.addWarmUp(supply.upTo(request, Copy.OF_OTHER_USER)));
            }
            keysOfRepetitions.put(
                    request,
                    planned.addWarmUp(supply.repeated(request, RequestSupply.MAX_REPETITIONS)));
        }
    }

    boolean isOver() {
        return hasLearned || requests.isEmpty();
    }

    void learn(SerialLesson lesson) {
        hasLearned = true;
        successes = lesson.successes();
        for (Request request : requests) {
            Sample sample =
                    lesson.samples().get(planned.keyOfReference(supply.upTo(request, Copy.FIRST)));
            if (sample == null) {
                unpaired.put(request, "its references did not run: " + lesson.problem());
            } else if (sample.trace().equals(StrikePoints.UNTRACED)) {
                unpaired.put(
                        request,
                        "the survey had too many events to keep the calls of %s: search fewer operations at a time, with  without  under serial"
                                .formatted(request.name()));
            } else if (!sample.effect().changedReads().isEmpty()
                    || (sample.effect().doubt().isEmpty() && limit(request) > 0)) {
                samples.put(request, sample);
            } else if (!sample.effect().doubt().isEmpty()) {
                unpaired.put(request, sample.effect().doubt());
            } else if (isDeclaredToChange(request) || sample.trace().writes()) {
                unpaired.put(request, SerialCheck.whyUnseen(request));
            } else {
                harmless.add(request);
            }
        }
        supply.rows.learn(samples.values().stream().map(Sample::grownTables).toList());
        samples.forEach((request, sample) -> {
            if (sample.trace().holds().isEmpty()) {
                unpaired.put(
                        request,
                        "%s calls no other service and writes no file, so it cannot be held: add  without: [%s]  under serial"
                                .formatted(request.name(), request.operation()));
            }
        });
    }

    private static boolean isDeclaredToChange(Request request) {
        return request.kind() == Request.Kind.CHANGE || request.kind() == Request.Kind.DELETE;
    }

    /// How often the request succeeds on one key; 0 if it was never refused, or an earlier step was.
    private int limit(Request request) {
        int steps = supply.upTo(request, Copy.FIRST).size();
        Integer done = successes.get(keysOfRepetitions.get(request));
        return done != null && done % steps == steps - 1 ? done / steps : 0;
    }

    /// Whether some effects come after the reads of their episodes.
    boolean isLate() {
        return samples.values().stream().anyMatch(sample -> sample.effect().isLate());
    }

    /// Each request with itself comes first, since most races are of that kind.
    List<List<Interference>> races() {
        List<Request> paired = List.copyOf(samples.keySet());
        List<List<Interference>> races = new ArrayList<>();
        for (Request request : paired) {
            withItself(request)
                    .forEach(pairing -> races.add(holds(pairing, false, request, request)));
        }
        int withItself = races.size();
        for (int i = 0; i < paired.size(); i++) {
            for (Request b : paired.subList(i + 1, paired.size())) {
                Request a = paired.get(i);
                if (!Collections.disjoint(
                        sample(a).effect().changedReads(), sample(b).effect().changedReads())) {
                    // Two steps of one flow belong to two executions of it.
                    Pairing pairing =
                            pairing(
                                    List.of(),
                                    a,
                                    a.operation().equals(b.operation())
                                            ? Copy.SECOND_BESIDE
                                            : Copy.FIRST,
                                    b,
                                    Copy.FIRST_BESIDE);
                    races.add(
                            Stream.concat(
                                            holds(pairing, false, a, b).stream(),
                                            holds(pairing, true, b, a).stream())
                                    .toList());
                }
            }
        }
        supply.rotate(races.subList(withItself, races.size()));
        races.removeIf(List::isEmpty);
        return races;
    }

    private List<Interference> holds(Pairing pairing, boolean hitsB, Request held, Request other) {
        return faults.holds(pairing, hitsB, sample(held).trace(), sample(other).trace().nanos());
    }

    private List<Pairing> withItself(Request request) {
        List<Pairing> pairings = new ArrayList<>();
        if (request.step() > 1) {
            // A double click: both use what the same earlier steps have kept.
            pairings.add(pairing(List.of(), request, Copy.FIRST, request, Copy.FIRST_BESIDE));
        }
        pairings.add(pairing(List.of(), request, Copy.FIRST, request, Copy.SECOND));
        if (supply.check.hasLogins() && !successes.containsKey(keysOfOtherUser.get(request))) {
            pairings.add(pairing(List.of(), request, Copy.FIRST, request, Copy.OF_OTHER_USER));
        }
        int limit = limit(request);
        if (limit > 1) {
            pairings.add(
                    pairing(
                            supply.repeated(request, limit - 1),
                            request,
                            Copy.repetition(limit - 1),
                            request,
                            Copy.repetition(limit)));
        }
        return pairings;
    }

    private Pairing pairing(
            List<Episode.Request> earlier, Request a, Copy ofA, Request b, Copy ofB) {
        List<Episode.Request> preparation = new ArrayList<>(earlier);
        preparation.addAll(supply.preparing(a, ofA));
        if (!a.operation().equals(b.operation()) || ofA.number() != ofB.number()) {
            preparation.addAll(supply.preparing(b, ofB));
        }
        return new Pairing(
                SerialCheck.pairName(a.name(), b.name()),
                preparation,
                supply.of(a, ofA),
                supply.of(b, ofB),
                false);
    }

    /// The requests that get no crash, because none of their calls leaves work undone, or because no read shows their effect.
    List<Request> uninterrupted() {
        return samples.keySet().stream()
                .filter(request ->
                        sample(request).trace().crashes().isEmpty()
                                || sample(request).effect().changedReads().isEmpty())
                .toList();
    }

    /// For each request, its crashes and the lost answers of the outside services that it calls.
    List<List<Interference>> retries() {
        List<List<Interference>> retries = new ArrayList<>();
        samples.forEach((request, sample) -> {
            Episode.Request sent = supply.of(request, Copy.FIRST);
            Pairing pairing =
                    new Pairing(
                            SerialCheck.retryName(request.name()),
                            supply.preparing(request, Copy.FIRST),
                            sent,
                            sent,
                            true);
            retries.add(
                    supply.check.stubs().stream()
                            .filter(route ->
                                    sample.effect()
                                            .changedReads()
                                            .contains(SerialCheck.OUTSIDE + "/" + route))
                            .flatMap(route ->
                                    faults.lostAnswer(pairing, route, sample.trace()).stream())
                            .toList());
            // Without a read, only a second success would show, and a retry may have one.
            if (!sample.effect().changedReads().isEmpty()) {
                retries.add(faults.crashes(pairing, sample.trace().crashes()));
            }
        });
        retries.removeIf(List::isEmpty);
        supply.rotate(retries);
        return retries;
    }

    private Sample sample(Request request) {
        return Objects.requireNonNull(samples.get(request));
    }
}
