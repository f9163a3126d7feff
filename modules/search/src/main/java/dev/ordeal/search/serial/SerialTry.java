package dev.ordeal.search.serial;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.serial.Pairing.JobOrder;
import dev.ordeal.search.serial.Pairing.Sequence;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Recovery;
import dev.ordeal.workloads.plan.Episode.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The episodes of one try, with what each was planned for.
///
/// ```
/// warm-up   references   tests and controls   references   [wait, and read every key again]
/// ```
///
/// The references come before and after, so that a value that only depends on the time differs between them if it differs anywhere.
final class SerialTry {
    /// For jobs that are repeated with a backoff, or picked up by a sweep. Their effects at stubs must come within their episode.
    private static final long AFTER_RETRY_NANOS = 60 * SECOND;

    /// The leases of most job queues expire within ten minutes. Only a confirmation waits for longer ones, at its end.
    private static final long JOB_LEASE_NANOS = 11 * 60 * SECOND;

    /// An interrupted request may have left a lock with a lease, so a confirmation retries it only after this time.
    private static final long LEASE_NANOS = 120 * SECOND;

    /// Each round of a confirmation delays a job or its request so much longer, which tells a duration from damage.
    private static final long LONGER_HOLD_NANOS = SECOND * 6 / 10;

    /// A pool may hand out a connection that a fault has broken. So many reads or requests use those up.
    private static final int STALE_CONNECTIONS = 2;

    /// One more than needed, since a hold may be missed.
    private static final int CONFIRMING_ROUNDS =
            Math.max(SerialCheck.CONFIRMING_EPISODES + 1, SerialCheck.CONFIRMING_CONTROLS);

    final List<Episode> episodes = new ArrayList<>();

    /// The tests, by their keys.
    final Map<String, Interference> tested = new LinkedHashMap<>();

    private final RequestSupply supply;

    /// The pause before a request, in which the job of the one before ends.
    private final long gapNanos;

    private final Map<List<?>, String> firstReferences = new HashMap<>();

    /// The keys that have not been read again yet.
    private final List<String> comparedKeys = new ArrayList<>();

    /// The pause of its references and controls; null if they have all workers.
    private final @Nullable Disruption oneWorker;

    private SerialTry(RequestSupply supply, List<Interference> interferences) {
        this(
                supply,
                supply.gapNanos(),
                interferences.stream()
                        .flatMap(one -> Stream.ofNullable(one.pairing().further().oneWorker()))
                        .max(Comparator.comparingLong(pause -> pause.strike().durationNanos()))
                        .orElse(null));
    }

    private SerialTry(RequestSupply supply, long gapNanos, @Nullable Disruption oneWorker) {
        this.oneWorker = oneWorker;
        this.supply = supply;
        this.gapNanos = gapNanos;
        // Its reads make the first client the first user.
        addWarmUp(List.of());
    }

    /// An empty try, for requests of which it is not known yet whether they have jobs.
    static SerialTry survey(RequestSupply supply) {
        return new SerialTry(
                supply,
                Math.max(supply.gapNanos(), Math.min(SECOND, supply.settleNanos()) / 2),
                null);
    }

    /// Tries each interference once. It can show an anomaly, but not confirm it.
    ///
    /// @param isLate whether the requests have effects that come after the reads of their episodes
    /// @param awaitsEachLease whether each episode waits for a delayed job, which costs more than one wait at the end
    /// @param retriesLate whether each retry is sent once more at the end, when a lease that refused it has expired
    static SerialTry screening(
            RequestSupply supply,
            List<Interference> interferences,
            boolean isLate,
            boolean awaitsEachLease,
            boolean retriesLate) {
        SerialTry planned = new SerialTry(supply, interferences);
        boolean waits =
                isLate || interferences.stream().anyMatch(one -> one.pairing().awaitsSlowJob());
        Duration lateWork = waits ? supply.check.settleTime(false) : Duration.ZERO;
        List<Sequence> sequences = sequences(interferences);
        planned.warmUp(interferences);
        planned.addReferences(sequences);
        if (crashesStore(interferences)) {
            planned.readAgainAfter(lateWork);
        }
        interferences.forEach(
                interference -> planned.addTest(interference, SECOND, 0, awaitsEachLease));
        planned.addReferences(sequences);
        boolean awaitsLease =
                retriesLate
                        || (supply.check.waits()
                                && interferences.stream().anyMatch(Interference::mayDelayJob));
        planned.readAgainAfter(awaitsLease ? Duration.ofNanos(JOB_LEASE_NANOS) : lateWork);
        if (retriesLate) {
            planned.addLateRetries();
        }
        return planned;
    }

    /// Has all that the check needs for a violation. The interferences come early, because the record of a long run lacks the calls in its middle.
    ///
    /// @param isIrreversible whether it only has to confirm anomalies that no recovery can repair
    static SerialTry confirming(
            RequestSupply supply, List<Interference> interferences, boolean isIrreversible) {
        SerialTry planned = new SerialTry(supply, interferences);
        List<Sequence> sequences = sequences(interferences);
        List<List<Interference>> pairings = byPairing(interferences);
        boolean crashesStore = crashesStore(interferences);
        planned.warmUp(interferences);
        planned.addReferences(sequences);
        if (crashesStore) {
            // A store that loses its data would also take that of the earlier keys.
            for (int round = 0; round < CONFIRMING_ROUNDS; round++) {
                pairings.forEach(ofPairing -> planned.addControl(ofPairing.getFirst()));
            }
            planned.readAgainAfter(supply.check.settleTime(false));
        }
        for (int round = 0; round < CONFIRMING_ROUNDS; round++) {
            for (List<Interference> ofPairing : pairings) {
                for (Interference interference : ofPairing) {
                    planned.addTest(
                            interference,
                            planned.leaseNanos(),
                            round * LONGER_HOLD_NANOS,
                            /* awaitsLease= */ true);
                }
                if (!crashesStore) {
                    planned.addControl(ofPairing.get(round % ofPairing.size()));
                }
            }
        }
        pairings.forEach(ofPairing -> planned.addJobOrders(ofPairing.getFirst().pairing()));
        for (int i = 1; i < SerialCheck.CONFIRMING_REFERENCES; i++) {
            planned.addReferences(sequences);
        }
        boolean mayRecover = interferences.getFirst().purpose().needsRecovery() && !isIrreversible;
        planned.readAgainAfter(supply.check.settleTime(mayRecover));
        if (mayRecover && supply.check.waits()) {
            planned.addLateRetries();
        }
        return planned;
    }

    private static boolean crashesStore(List<Interference> interferences) {
        return interferences.stream().anyMatch(one -> one.purpose() == Purpose.STORE_CRASH);
    }

    private long leaseNanos() {
        return Math.max(LEASE_NANOS, supply.settleNanos());
    }

    /// The number of episodes of a [#screening], without its warm-up.
    static int size(List<Interference> interferences) {
        return interferences.size() + 2 * sequences(interferences).size();
    }

    /// The same for a [confirmation][#confirming].
    static int sizeOfConfirmation(List<Interference> interferences) {
        return CONFIRMING_ROUNDS * (interferences.size() + byPairing(interferences).size())
                + SerialCheck.CONFIRMING_REFERENCES * sequences(interferences).size();
    }

    static List<List<Interference>> byPairing(Collection<Interference> interferences) {
        return List.copyOf(
                interferences.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Interference::pairing,
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values());
    }

    private static List<Sequence> sequences(List<Interference> interferences) {
        return distinct(
                interferences.stream()
                        .map(Interference::pairing)
                        .distinct()
                        .flatMap(pairing -> pairing.sequences().stream()));
    }

    private static List<Sequence> distinct(Stream<Sequence> sequences) {
        Map<List<?>, Sequence> distinct = new LinkedHashMap<>();
        sequences.forEach(sequence -> distinct.putIfAbsent(sequence.operations(), sequence));
        return List.copyOf(distinct.values());
    }

    /// The requests of an episode up to its recovery, on the common key.
    static List<Request> requestsOf(Episode episode) {
        return Stream.of(
                        episode.before().stream(),
                        Stream.ofNullable(episode.first()),
                        episode.during().stream())
                .flatMap(requests -> requests)
                .filter(request -> episode.key().equals(request.operation().key()))
                .map(request -> RequestSupply.moved(request, SerialKeys.COMMON_KEY))
                .toList();
    }

    SerialSearch.Turn turn() {
        Map<String, String> experiments = new LinkedHashMap<>();
        tested.forEach((key, interference) -> experiments.put(key, interference.id()));
        return new SerialSearch.Turn(episodes, experiments);
    }

    private void warmUp(List<Interference> interferences) {
        Stream<Sequence> singles =
                interferences.stream()
                        .map(Interference::pairing)
                        .flatMap(pairing ->
                                Stream.of(pairing.then(pairing.a()), pairing.then(pairing.b())))
                        .map(sequence -> new Sequence(sequence.requests()));
        distinct(singles).forEach(single -> addWarmUp(single.requests()));
    }

    /// Returns its key.
    String addWarmUp(List<Request> requests) {
        return add(
                Purpose.WARM_UP,
                supply.settleNanos(),
                List.of(),
                episode -> episode.withBefore(inTurn(episode, requests)));
    }

    /// Adds episodes that are not those of the serial check, at the beginning of a try. They read nothing, so the first key is read again
    /// and takes the rows and the effects at stubs that they leave. The warm-up after that follows a complete read, as a reference must.
    void addWholeOperations(List<Episode> others) {
        episodes.addAll(others);
        episodes.add(episodes.getFirst().withBefore(List.of()));
        addWarmUp(List.of());
    }

    void addReferences(List<Sequence> sequences) {
        for (Sequence sequence : distinct(sequences.stream())) {
            String key =
                    add(
                            Purpose.REFERENCE,
                            supply.settleNanos(),
                            sequence.sequel(),
                            episode -> serially(episode, sequence.requests()));
            firstReferences.putIfAbsent(sequence.operations(), key);
        }
    }

    /// The last request is the one that a survey traces. Before a slow job, it comes first, since a paused node may serve requests too.
    private Episode serially(Episode episode, List<Request> sequence) {
        List<Request> requests = inTurn(episode, sequence);
        Episode paused = episode.withDisruption(oneWorker);
        return requests.isEmpty()
                        || (oneWorker != null
                                && oneWorker.strike().durationNanos() >= Holds.SLOW_JOB_NANOS)
                ? paused.withBefore(requests)
                : paused.withBefore(requests.subList(0, requests.size() - 1))
                        .withFirst(requests.getLast());
    }

    String keyOfReference(List<Request> requests) {
        return Objects.requireNonNull(firstReferences.get(new Sequence(requests).operations()));
    }

    private void addTest(
            Interference interference,
            long retryDelayNanos,
            long longerNanos,
            boolean awaitsLease) {
        Pairing pairing = interference.pairing();
        if (pairing.awaitsSlowJob()) {
            // The job is to find only the new key when it is held.
            add(Purpose.WARM_UP, Holds.SLOW_JOB_NANOS, List.of(), episode -> episode);
        }
        String key =
                add(
                        interference.purpose(),
                        awaitsLease && supply.mayMisplaceLateWork(interference)
                                ? JOB_LEASE_NANOS
                                : pauseAfterTest(pairing),
                        pairing.sequel(),
                        episode -> {
                            Episode test = design(episode, interference, retryDelayNanos);
                            return pairing.purpose() == Purpose.WITH_JOB
                                    ? test.changingStrike(hold ->
                                            hold.lasting(hold.durationNanos() + longerNanos))
                                    : test;
                        });
        tested.put(key, interference);
        if (interference.kind() == ListedExperiment.Kind.COMPARED_FAULT) {
            for (int i = 0; i < STALE_CONNECTIONS; i++) {
                addWarmUp(pairing.then(pairing.a()).requests());
            }
        }
    }

    /// With all workers, the job must be done before the next reference pauses some.
    private long pauseAfterTest(Pairing pairing) {
        return oneWorker == null ? pauseAfter(pairing) : oneWorker.strike().durationNanos();
    }

    private long pauseAfter(Pairing pairing) {
        boolean waits =
                pairing.purpose().needsRecovery() && (supply.check.waits() || !pairing.isRetry());
        return Math.max(waits ? AFTER_RETRY_NANOS : 0, supply.settleNanos());
    }

    private Episode design(Episode episode, Interference interference, long retryDelayNanos) {
        Pairing pairing = interference.pairing();
        Episode prepared = episode.withBefore(inTurn(episode, pairing.preparation()));
        if (interference.followsAnswer()) {
            return prepared.withBefore(inTurn(episode, pairing.then(pairing.a()).requests()))
                    .withDisruption(interference.disruption());
        }
        if (pairing.overtakesOtherJob()) {
            return prepared.withDisruption(interference.disruption())
                    .withDuring(List.of(delayed(episode, pairing.a(), 0)));
        }
        // The trigger is armed with the request, so that the job of an earlier one does not reach
        // it.
        Episode begun =
                prepared.withFirst(
                                delayed(
                                        episode,
                                        interference.hit(),
                                        isArmedByTime(interference) ? 0 : gapNanos))
                        .withDisruption(interference.disruption())
                        .changingStrike(strike -> strike.beginningAt(gapNanos));
        if (pairing.isRace()) {
            return begun.withDuring(List.of(delayed(episode, interference.other(), 0)));
        }
        if (pairing.purpose() == Purpose.REPEAT) {
            return begun.withAfter(List.of(delayed(episode, pairing.a(), gapNanos)));
        }
        if (!pairing.isRetry()) {
            return begun;
        }
        List<Request> after = new ArrayList<>(on(episode, allReads()));
        after.add(delayed(episode, pairing.a(), retryDelayNanos));
        return begun.withRecovery(
                        on(episode, supply.reads()).stream()
                                .findFirst()
                                .map(read -> new Recovery(read, List.of(), 0))
                                .orElse(null))
                .withAfter(after);
    }

    /// The request waits for such a fault, which comes after the gap.
    private static boolean isArmedByTime(Interference interference) {
        Disruption disruption = interference.disruption();
        return disruption != null && disruption.strike().trigger() == null;
    }

    /// A control has the same hold, delay and reads, so that whatever depends on durations or counts the reads differs in it, too.
    private void addControl(Interference interference) {
        Pairing pairing = interference.pairing();
        add(
                Purpose.CONTROL,
                pauseAfter(pairing),
                pairing.sequel(),
                episode -> {
                    if (!pairing.isRace() && !pairing.isRetry()) {
                        return serially(episode, pairing.then(pairing.a()).requests());
                    }
                    Episode test = design(episode, interference, leaseNanos());
                    Disruption hold = Objects.requireNonNull(test.disruption());
                    return pairing.isRetry()
                            ? test.withDisruption(null)
                                    .withFirst(delayed(episode, pairing.a(), gapNanos))
                            : test.withDisruption(
                                            new Disruption(hold.strike(), hold.waitNanos(), false))
                                    .withDuring(List.of())
                                    .withAfter(
                                            List.of(
                                                    delayed(
                                                            episode,
                                                            interference.other(),
                                                            gapNanos)));
                });
    }

    private void addJobOrders(Pairing pairing) {
        for (JobOrder order : pairing.further().ofJobs()) {
            add(
                    Purpose.JOB_ORDER,
                    supply.settleNanos(),
                    pairing.sequel(),
                    episode ->
                            inOrder(
                                    episode,
                                    new Interference(pairing, order.isOfB(), order.hold(), 0)));
        }
    }

    private Episode inOrder(Episode episode, Interference jobOrder) {
        Pairing pairing = jobOrder.pairing();
        if (jobOrder.disruption() != null) {
            return design(episode, jobOrder, 0);
        }
        return episode.withBefore(
                        inTurn(
                                episode,
                                pairing.isRace()
                                        ? pairing.then(jobOrder.hit()).requests()
                                        : pairing.preparation()))
                .withFirst(
                        delayed(
                                episode,
                                jobOrder.other(),
                                pairing.isRace() ? 0 : Holds.SLOW_JOB_NANOS));
    }

    private void addLateRetries() {
        tested.forEach((key, interference) -> {
            if (interference.pairing().isRetry()) {
                Episode late = Episode.of(Purpose.LATE_RETRY.label(), key);
                episodes.add(
                        late.withFirst(delayed(late, interference.hit(), 0))
                                .withReads(AFTER_RETRY_NANOS, on(late, allReads())));
            }
        });
    }

    private String add(
            Purpose purpose, long pauseNanos, List<Request> sequel, UnaryOperator<Episode> design) {
        Episode empty = Episode.of(purpose.label(), SerialKeys.key(episodes.size()));
        Episode designed = design.apply(empty);
        List<Request> reads = new ArrayList<>(inTurn(empty, sequel));
        // No request proves the recovery of a single one, since it could repair the damage.
        if (pauseNanos >= AFTER_RETRY_NANOS
                && (purpose.needsRecovery() || purpose == Purpose.CONTROL)
                && designed.after().isEmpty()) {
            Collections.nCopies(STALE_CONNECTIONS, on(empty, supply.reads()))
                    .forEach(reads::addAll);
        }
        for (Request read : allReads()) {
            reads.add(
                    delayed(
                            empty,
                            read,
                            !sequel.isEmpty() && reads.size() == sequel.size()
                                    ? supply.settleNanos()
                                    : 0));
        }
        episodes.add(
                designed.withBefore(
                                Stream.concat(
                                                on(empty, supply.openingsOfSecondKey()).stream(),
                                                designed.before().stream())
                                        .toList())
                        .withReads(pauseNanos, reads));
        if (purpose != Purpose.WARM_UP) {
            comparedKeys.add(empty.key());
        }
        return empty.key();
    }

    private List<Request> allReads() {
        return Stream.of(supply.reads(), supply.stubReads(), supply.rows.reads())
                .flatMap(List::stream)
                .toList();
    }

    /// The last reference comes first, and takes the effects that have reached the stubs meanwhile. If there are any, it differs from its
    /// equals, and the check says that it cannot compare these effects.
    void readAgainAfter(Duration wait) {
        if (wait.isZero()) {
            return;
        }
        for (String key : comparedKeys.reversed()) {
            Episode late = Episode.of(Purpose.LATE_READS.label(), key);
            episodes.add(
                    key.equals(comparedKeys.getLast())
                            ? late.withReads(wait.toNanos(), on(late, allReads()))
                            : late.withReads(0, on(late, supply.reads())));
        }
        comparedKeys.clear();
    }

    private static Request delayed(Episode episode, Request request, long delayNanos) {
        return new Request(
                request.client(),
                RequestSupply.moved(request, episode.key()).operation(),
                delayNanos);
    }

    private List<Request> inTurn(Episode episode, List<Request> requests) {
        return requests.stream().map(request -> delayed(episode, request, gapNanos)).toList();
    }

    private static List<Request> on(Episode episode, List<Request> requests) {
        return requests.stream().map(request -> delayed(episode, request, 0)).toList();
    }
}
