package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.nemesis.outside.OutsideFailure;
import dev.ordeal.search.serial.RequestSupply.Copy;
import dev.ordeal.search.serial.RequestSurvey.Surveyed;
import dev.ordeal.search.serial.RequestSurvey.UsedKey;
import dev.ordeal.search.trace.Step;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
                        .filter(two -> two.getFirst().conflictsWith(two.getLast()))
                        .map(two -> racesOf(two.getFirst(), two.getLast()))
                        .collect(Collectors.toCollection(ArrayList::new));
        List<List<Interference>> alone =
                rivals.stream()
                        .filter(survey::isSeen)
                        .map(one -> alone(one, ""))
                        .collect(Collectors.toCollection(ArrayList::new));
        supply.rotate(ofTwo);
        supply.rotate(alone);
        return Stream.of(
                        rivals.stream().map(this::racesWithItself),
                        ofTwo.stream(),
                        alone.stream(),
                        Stream.of(onUsedKeys()))
                .flatMap(lists -> lists)
                .flatMap(List::stream)
                .toList();
    }

    /// Each further path gets its own experiments, and each further combination of two paths its race, on the first key that has it.
    private List<Interference> onUsedKeys() {
        Set<Set<List<?>>> raced = new HashSet<>();
        rivals.forEach(a -> rivals.forEach(b -> raced.add(paths(a, b))));
        Set<Set<List<?>>> racedWhileIdle = new HashSet<>();
        List<Interference> all = new ArrayList<>();
        for (UsedKey key : survey.usedKeys()) {
            String detail = "after " + key.changedBy().name();
            List<Surveyed> requests = key.requests();
            for (int i = 0; i < requests.size(); i++) {
                Surveyed a = requests.get(i);
                if (changesData(a) && raced.add(paths(a, a))) {
                    all.addAll(racesOfCopies(a, detail));
                    all.addAll(alone(a, detail));
                }
                for (Surveyed b : requests.subList(i + 1, requests.size())) {
                    if ((changesData(a) || changesData(b))
                            && a.conflictsWith(b)
                            && raced.add(paths(a, b))) {
                        all.addAll(races(pairing(a, b).withDetail(detail), a, b, isLikely(a, b)));
                    }
                }
                for (Surveyed idle : key.idle()) {
                    if (changesData(a) && racedWhileIdle.add(paths(a, idle))) {
                        all.addAll(racesWithIdle(a, idle, detail));
                    }
                }
            }
        }
        return all;
    }

    /// A read that writes nothing counts as having one path, whatever it finds.
    private Set<List<?>> paths(Surveyed a, Surveyed b) {
        return Stream.of(a, b)
                .<List<?>>map(one ->
                        List.of(
                                one.request(),
                                changesData(one)
                                        ? one.trace().path(survey.periodicCalls())
                                        : Set.of()))
                .collect(Collectors.toSet());
    }

    Untried untried() {
        List<Surveyed> paths =
                Stream.concat(
                                rivals.stream(),
                                survey.usedKeys().stream().flatMap(key -> key.requests().stream()))
                        .toList();
        return new Untried(
                uninterrupted(paths),
                survey.unfollowedWriters(),
                Stream.concat(
                                paths.stream().flatMap(one -> one.trace().writeNames().stream()),
                                survey.otherJobs().writeNames().stream())
                        .collect(Collectors.toSet()),
                survey.rivalWorkers().stream()
                        .filter(RivalWorkers::areThreads)
                        .map(rivals -> rivals.write().service())
                        .distinct()
                        .toList(),
                independentPairs(),
                !supply.check.starts().isEmpty());
    }

    private Stream<List<Surveyed>> twoAtATime() {
        return IntStream.range(0, rivals.size())
                .boxed()
                .flatMap(i ->
                        rivals.stream().skip(i + 1L).map(other -> List.of(rivals.get(i), other)))
                .filter(two -> two.stream().anyMatch(this::changesData));
    }

    /// How many pairs of requests are not raced, because neither writes what the other touches.
    private long independentPairs() {
        return twoAtATime().filter(two -> !two.getFirst().conflictsWith(two.getLast())).count();
    }

    /// The requests that get no crash, because none of their calls leaves work undone, or because no read shows their effect.
    private List<String> uninterrupted(List<Surveyed> paths) {
        return rivals.stream()
                .filter(survey::isSeen)
                .map(Surveyed::request)
                .filter(request ->
                        paths.stream()
                                .filter(path -> path.request().equals(request))
                                .allMatch(path ->
                                        path.trace().crashes().isEmpty()
                                                || path.changedReads().isEmpty()))
                .map(SerialCheck.Request::name)
                .toList();
    }

    private boolean changesData(Surveyed one) {
        return one.trace().writes() || survey.isSeen(one);
    }

    private List<Interference> racesOf(Surveyed a, Surveyed b) {
        Pairing pairing = pairing(a, b);
        List<Interference> races = new ArrayList<>(races(pairing, a, b, isLikely(a, b)));
        races.addAll(withWarmCache(pairing, a, b));
        races.addAll(withEnablerHeld(a, b));
        races.addAll(withEnablerHeld(b, a));
        sequels(a, b)
                .forEach(sequel ->
                        races.addAll(
                                races(pairing.followedBy(sequel), a, b, a.changesSameReadAs(b))));
        return races;
    }

    /// On a new key, where the second request is idle until the first has run.
    private List<Interference> withEnablerHeld(Surveyed enabler, Surveyed idle) {
        return enabler.enabling().isEmpty() && idle.enablers().contains(enabler.request())
                ? whileHalfDone(pairing(enabler, idle.after(List.of())), enabler, idle)
                : List.of();
    }

    /// A request may be idle on a used key because it writes what is there already. It can then still overwrite the work of another one.
    private List<Interference> racesWithIdle(Surveyed active, Surveyed idle, String detail) {
        Pairing pairing = pairing(active, idle).withDetail(detail);
        List<Interference> races = new ArrayList<>();
        rivals.stream()
                .filter(working ->
                        working.request().equals(idle.request())
                                && survey.isSeen(working)
                                && active.conflictsWith(working))
                .forEach(working -> {
                    races.addAll(whileHalfDone(pairing, active, working));
                    if (idle.sample().effect().isDone() && idle.trace().writes()) {
                        races(pairing, active, idle, false).stream()
                                .filter(Interference::hitsB)
                                .forEach(races::add);
                    }
                });
        return races;
    }

    /// Holds only the first request of a pairing, if it has several effects. One of them may put an idle rival to work too early.
    ///
    /// @param rival with the path that it takes where it works
    private List<Interference> whileHalfDone(Pairing pairing, Surveyed held, Surveyed rival) {
        // A later step of a flow cannot be sent if an earlier one is refused.
        return held.trace().crashes().isEmpty() || rival.request().step() > 1
                ? List.of()
                : races(pairing, held, rival, false).stream()
                        .filter(race -> !race.hitsB())
                        .toList();
    }

    private Pairing pairing(Surveyed a, Surveyed b) {
        // Two steps of one flow belong to two executions of it.
        boolean isOneFlow = a.request().operation().equals(b.request().operation());
        return pairing(
                List.of(), a, isOneFlow ? Copy.SECOND_BESIDE : Copy.FIRST, b, Copy.FIRST_BESIDE);
    }

    /// Whether two different requests change the same read, or one of them fills a cache.
    private boolean isLikely(Surveyed a, Surveyed b) {
        return a.changesSameReadAs(b)
                || (Stream.of(a, b).anyMatch(one -> one.request().reads() && one.trace().writes())
                        && Stream.of(a, b).anyMatch(survey::isSeen));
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
        List<Interference> races = new ArrayList<>(racesOfCopies(one, ""));
        int limit = survey.limit(one);
        if (limit > 1) {
            Pairing atLimit =
                    pairing(
                            supply.repeated(one.request(), limit - 1),
                            one,
                            Copy.repetition(limit - 1),
                            one,
                            Copy.repetition(limit));
            races.addAll(
                    races(atLimit.withWholeFlows(survey.isLimitedEarlier(one)), one, one, true));
        }
        Pairing distinct = pairing(List.of(), one, Copy.FIRST, one, Copy.SECOND);
        races.addAll(withWarmCache(distinct, one, one));
        sequels(one, one)
                .forEach(sequel ->
                        races.addAll(races(distinct.followedBy(sequel), one, one, false)));
        return Collections.unmodifiableList(races);
    }

    /// The races of a request with an exact copy, with other values, and from a second user.
    ///
    /// @param detail empty on a new key
    private List<Interference> racesOfCopies(Surveyed one, String detail) {
        boolean isSeen = survey.isSeen(one);
        List<Interference> races = new ArrayList<>();
        // A double click. In a later step, both copies use what the same earlier steps have kept.
        Pairing identical = pairing(List.of(), one, Copy.FIRST, one, Copy.FIRST_BESIDE);
        Pairing distinct = pairing(List.of(), one, Copy.FIRST, one, Copy.SECOND);
        if (!identical.equals(distinct)) {
            races.addAll(
                    races(
                            identical.withDetail(detail),
                            one,
                            one,
                            isSeen && one.request().step() > 1));
        }
        boolean hasWholeFlows = survey.isLimitedEarlier(one) && survey.limit(one) == 1;
        races.addAll(
                races(distinct.withDetail(detail).withWholeFlows(hasWholeFlows), one, one, isSeen));
        if (survey.worksForOtherUser(one)) {
            Pairing ofTwoUsers = pairing(List.of(), one, Copy.FIRST, one, Copy.OF_OTHER_USER);
            races.addAll(
                    races(
                            ofTwoUsers.withDetail(detail).withWholeFlows(hasWholeFlows),
                            one,
                            one,
                            isSeen));
        }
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
    ///
    /// @param detail tells the retries of a further path apart. Its other experiments only get new ids at calls that no earlier path has
    private List<Interference> alone(Surveyed one, String detail) {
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
        Pairing retry = Pairing.single(Purpose.RETRY, preparation, sent, "").withDetail(detail);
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
        all.addAll(withAllWorkers(one, preparation, sent));
        all.addAll(interruptions.afterAcknowledgement(preparation, sent, one.trace(), routes));
        return all.stream().map(interference -> interference.withJobOf(one.footprint())).toList();
    }

    /// One for each service whose nodes were rivals in the job of this request, or in a slow job that may do its work.
    private List<Interference> withAllWorkers(
            Surveyed one, List<Request> preparation, Request sent) {
        List<Footprint.Call> slow = survey.otherJobs().slow();
        boolean mayHaveSlowJob =
                one.sample().effect().isLate()
                        || slow.stream().anyMatch(one.footprint()::conflictsWith);
        return survey.rivalWorkers().stream()
                .filter(rivals -> !rivals.areThreads())
                .map(RivalWorkers::write)
                .filter(write -> mayHaveSlowJob || one.trace().writeNames().contains(write))
                .map(Step.Name::service)
                .distinct()
                .map(service ->
                        holds.withAllWorkers(
                                preparation, sent, one.trace(), service, mayHaveSlowJob))
                .toList();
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
                                        supply.upTo(late.request(), Copy.EARLIER),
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
