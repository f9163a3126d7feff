package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Purpose;
import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.nemesis.outside.OutsideFailure;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.search.serial.RequestSupply.Copy;
import dev.ordeal.workloads.search.serial.RequestSurvey.Surveyed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The experiments that follow from a [RequestSurvey], as far as it has come. Whatever touches the same data can race.
final class Pairings {
    private final RequestSupply supply;
    private final RequestSurvey survey;
    private final Holds holds;
    private final Interruptions interruptions;
    private final List<Surveyed> rivals;

    Pairings(RequestSupply supply, RequestSurvey survey, Holds holds, Interruptions interruptions) {
        this.supply = supply;
        this.survey = survey;
        this.holds = holds;
        this.interruptions = interruptions;
        rivals = survey.rivals();
    }

    /// Each request with itself comes first, since most races are of that kind.
    List<Interference> all() {
        List<List<Interference>> ofTwo =
                twoAtATime()
                        .filter(two -> conflict(two.getFirst(), two.getLast()))
                        .map(two -> racesOf(two.getFirst(), two.getLast()))
                        .collect(Collectors.toCollection(ArrayList::new));
        List<List<Interference>> alone =
                rivals.stream()
                        .filter(survey::isSeen)
                        .map(this::alone)
                        .collect(Collectors.toCollection(ArrayList::new));
        supply.rotate(ofTwo);
        supply.rotate(alone);
        return Stream.of(rivals.stream().map(this::racesWithItself), ofTwo.stream(), alone.stream())
                .flatMap(lists -> lists)
                .flatMap(List::stream)
                .toList();
    }

    private Stream<List<Surveyed>> twoAtATime() {
        return IntStream.range(0, rivals.size())
                .boxed()
                .flatMap(i ->
                        rivals.stream().skip(i + 1L).map(other -> List.of(rivals.get(i), other)))
                .filter(two -> two.stream().anyMatch(this::changesData));
    }

    /// How many pairs of requests are not raced, because neither writes what the other touches.
    long independentPairs() {
        return twoAtATime().filter(two -> !conflict(two.getFirst(), two.getLast())).count();
    }

    /// The requests that get no crash, because none of their calls leaves work undone, or because no read shows their effect.
    Stream<String> uninterrupted() {
        return rivals.stream()
                .filter(one ->
                        survey.isSeen(one)
                                && (one.trace().crashes().isEmpty()
                                        || one.changedReads().isEmpty()))
                .map(one -> one.request().name());
    }

    private boolean changesData(Surveyed one) {
        return one.trace().writes() || survey.isSeen(one);
    }

    private static boolean changeSameRead(Surveyed a, Surveyed b) {
        return !Collections.disjoint(a.changedReads(), b.changedReads());
    }

    private static boolean conflict(Surveyed a, Surveyed b) {
        return changeSameRead(a, b)
                || a.changedReads().contains(b.request().operation())
                || b.changedReads().contains(a.request().operation())
                || a.footprint().conflictsWith(b.footprint());
    }

    private List<Interference> racesOf(Surveyed a, Surveyed b) {
        // Two steps of one flow belong to two executions of it.
        boolean isOneFlow = a.request().operation().equals(b.request().operation());
        Pairing pairing =
                pairing(
                        List.of(),
                        a,
                        isOneFlow ? Copy.SECOND_BESIDE : Copy.FIRST,
                        b,
                        Copy.FIRST_BESIDE);
        boolean fillsCache =
                Stream.of(a, b).anyMatch(one -> one.request().reads() && one.trace().writes())
                        && Stream.of(a, b).anyMatch(survey::isSeen);
        List<Interference> races =
                new ArrayList<>(races(pairing, a, b, changeSameRead(a, b) || fillsCache));
        races.addAll(withWarmCache(pairing, a, b));
        sequels(a, b)
                .forEach(sequel ->
                        races.addAll(
                                races(pairing.followedBy(sequel), a, b, changeSameRead(a, b))));
        return races;
    }

    /// The cache of a fresh key is empty, and a change may take another path once a read has filled it.
    private List<Interference> withWarmCache(Pairing pairing, Surveyed a, Surveyed b) {
        List<Request> reads =
                rivals.stream()
                        .filter(read ->
                                read.request().reads()
                                        && read.request().step() == 0
                                        && read.enabling().isEmpty()
                                        && read.trace().writes())
                        .filter(read ->
                                Stream.of(a, b)
                                        .allMatch(one ->
                                                survey.isSeen(one) && !one.request().reads()))
                        .filter(read ->
                                read.footprint()
                                        .calls()
                                        .anyMatch(fill ->
                                                fill.role().isEffect()
                                                        && a.footprint()
                                                                .calls()
                                                                .anyMatch(fill::affects)))
                        .map(read -> supply.of(read.request(), Copy.FIRST))
                        .toList();
        return reads.isEmpty()
                ? List.of()
                : races(
                        Pairing.race(
                                        Stream.concat(
                                                        pairing.preparation().stream(),
                                                        reads.stream())
                                                .toList(),
                                        pairing.a(),
                                        pairing.b())
                                .withDetail("after a read"),
                        a,
                        b,
                        false);
    }

    /// What one of the two puts to work may reveal their damage, as a restore shows what was archived.
    private Stream<List<Request>> sequels(Surveyed a, Surveyed b) {
        return rivals.stream()
                .filter(next ->
                        survey.isSeen(a)
                                && survey.isSeen(b)
                                && !next.request().reads()
                                && !next.equals(a)
                                && !next.equals(b))
                .filter(next ->
                        next.enablers().contains(a.request())
                                || next.enablers().contains(b.request()))
                .map(next -> supply.upTo(next.request(), Copy.FIRST));
    }

    private List<Interference> races(Pairing pairing, Surveyed a, Surveyed b, boolean isLikely) {
        return holds.ofRace(pairing, a.trace(), b.trace(), a.equals(b)).stream()
                .map(race -> race.postponedBy(isLikely ? 0 : Interference.UNLIKELY))
                .toList();
    }

    private List<Interference> racesWithItself(Surveyed one) {
        if (!changesData(one)) {
            return List.of();
        }
        boolean isSeen = survey.isSeen(one);
        List<Interference> races = new ArrayList<>();
        // A double click. In a later step, both copies use what the same earlier steps have kept.
        Pairing identical = pairing(List.of(), one, Copy.FIRST, one, Copy.FIRST_BESIDE);
        Pairing distinct = pairing(List.of(), one, Copy.FIRST, one, Copy.SECOND);
        if (!identical.equals(distinct)) {
            races.addAll(races(identical, one, one, isSeen && one.request().step() > 1));
        }
        int limit = survey.limit(one);
        boolean isLimitedEarlier = survey.isLimitedEarlier(one);
        boolean hasWholeFlows = isLimitedEarlier && limit == 1;
        races.addAll(races(distinct.withWholeFlows(hasWholeFlows), one, one, isSeen));
        if (survey.worksForOtherUser(one)) {
            Pairing ofTwoUsers = pairing(List.of(), one, Copy.FIRST, one, Copy.OF_OTHER_USER);
            races.addAll(races(ofTwoUsers.withWholeFlows(hasWholeFlows), one, one, isSeen));
        }
        if (limit > 1) {
            Pairing atLimit =
                    pairing(
                            supply.repeated(one.request(), limit - 1),
                            one,
                            Copy.repetition(limit - 1),
                            one,
                            Copy.repetition(limit));
            races.addAll(races(atLimit.withWholeFlows(isLimitedEarlier), one, one, true));
        }
        races.addAll(withWarmCache(distinct, one, one));
        sequels(one, one)
                .forEach(sequel ->
                        races.addAll(races(distinct.followedBy(sequel), one, one, false)));
        return races;
    }

    private Pairing pairing(List<Request> earlier, Surveyed a, Copy ofA, Surveyed b, Copy ofB) {
        List<Request> preparation =
                Stream.concat(a.enabling().stream(), b.enabling().stream())
                        .distinct()
                        .collect(Collectors.toCollection(ArrayList::new));
        boolean isEnabled = !preparation.isEmpty();
        preparation.addAll(earlier);
        preparation.addAll(supply.preparing(a.request(), ofA));
        if (!a.request().operation().equals(b.request().operation())
                || ofA.number() != ofB.number()) {
            preparation.addAll(supply.preparing(b.request(), ofB));
        }
        return Pairing.race(preparation, supply.of(a.request(), ofA), supply.of(b.request(), ofB))
                .withDetail(isEnabled ? "prepared" : "");
    }

    private List<Request> preparation(Surveyed one) {
        return Stream.concat(
                        one.enabling().stream(),
                        supply.preparing(one.request(), Copy.FIRST).stream())
                .toList();
    }

    /// Its retries, its overlaps with jobs, its second copy, and the faults that it must survive.
    private List<Interference> alone(Surveyed one) {
        // Without a read, only a second success would show, and a retry may have one.
        if (one.changedReads().isEmpty() || one.request().reads()) {
            return List.of();
        }
        List<Request> preparation = preparation(one);
        Request sent = supply.of(one.request(), Copy.FIRST);
        List<String> routes =
                supply.check.stubs().stream()
                        .filter(route ->
                                one.changedReads().contains(SerialCheck.OUTSIDE + "/" + route))
                        .toList();
        Pairing retry = Pairing.single(Purpose.RETRY, preparation, sent, "");
        List<Interference> all = new ArrayList<>();
        routes.forEach(route ->
                interruptions
                        .atRoute(retry, OutsideFailure.LOST, route, one.trace())
                        .forEach(all::add));
        all.addAll(interruptions.crashes(retry, one.trace().crashes()));
        if (one.request().twice()) {
            all.add(
                    new Interference(
                            Pairing.single(Purpose.REPEAT, preparation, sent, ""), false, null, 0));
        }
        all.addAll(holds.againstOwnJob(preparation, sent, one.trace()));
        all.addAll(againstOtherJobs(one, preparation, sent));
        all.addAll(interruptions.afterAcknowledgement(preparation, sent, one.trace(), routes));
        return all;
    }

    /// A slow job finds its work on any new key, or only after a request whose effect is late.
    private List<Interference> againstOtherJobs(
            Surveyed one, List<Request> preparation, Request sent) {
        Traces.OtherJobs jobs = survey.otherJobs();
        List<Interference> all =
                new ArrayList<>(holds.ofSlowJobs(preparation, "", sent, one.trace(), jobs.slow()));
        if (preparation.isEmpty()) {
            all.addAll(holds.ofJobOfStart(sent, one.trace(), jobs.ofStart()));
        }
        for (Surveyed late : rivals) {
            if (late.sample().effect().isLate() && !one.enablers().contains(late.request())) {
                List<Request> earlier =
                        Stream.of(
                                        late.enabling(),
                                        supply.upTo(late.request(), Copy.ENABLING),
                                        preparation)
                                .flatMap(List::stream)
                                .distinct()
                                .toList();
                all.addAll(
                        holds.ofSlowJobs(
                                earlier,
                                "after " + late.request().name(),
                                sent,
                                one.trace(),
                                jobs.slow()));
            }
        }
        return all;
    }
}
