package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Purpose;
import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.checker.serial.SerialKeys;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Recovery;
import dev.ordeal.workloads.plan.Episode.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The episodes of one try, with what each was planned for.
///
/// ```
/// warm-up   references   races, retries and controls   references   [wait, and read every key again]
/// ```
///
/// The references come before and after, so that a value that only depends on the time differs between them if it differs anywhere.
final class SerialTry {
    private static final long SECOND = 1_000_000_000L;

    /// For jobs that are repeated with a backoff, or picked up by a sweep. Their effects at stubs must come within their episode.
    private static final long AFTER_RETRY_NANOS = 60 * SECOND;

    /// An interrupted request may have left a lock with a lease, so a confirmation retries it only after this time.
    private static final long LEASE_NANOS = 120 * SECOND;

    /// One more than needed, since a hold may be missed.
    private static final int CONFIRMING_ROUNDS =
            Math.max(SerialCheck.CONFIRMING_EPISODES + 1, SerialCheck.CONFIRMING_CONTROLS);

    final List<Episode> episodes = new ArrayList<>();

    /// The races and retries, by their keys.
    final Map<String, Interference> tested = new LinkedHashMap<>();

    private final RequestSupply supply;
    private final Map<List<Operation>, String> firstReferences = new HashMap<>();
    private final List<String> comparedKeys = new ArrayList<>();

    SerialTry(RequestSupply supply) {
        this.supply = supply;
        // Its reads make the first client the first user.
        addWarmUp(List.of());
    }

    /// Tries each interference once. It can show an anomaly, but not confirm it.
    ///
    /// @param isLate whether the requests have effects that come after the reads of their episodes
    static SerialTry screening(
            RequestSupply supply, List<Interference> interferences, boolean isLate) {
        SerialTry planned = new SerialTry(supply);
        List<List<Request>> sequences = sequences(interferences);
        planned.warmUp(interferences);
        planned.addReferences(sequences);
        interferences.forEach(interference -> planned.addTest(interference, SECOND));
        planned.addReferences(sequences);
        planned.readAgainAfter(isLate ? supply.check.settleTime(false) : Duration.ZERO);
        return planned;
    }

    /// Has all that the check needs for a violation. The interferences come early, because the record of a long run lacks the calls in its middle.
    ///
    /// @param isIrreversible whether it only has to confirm anomalies that no recovery can repair
    static SerialTry confirming(
            RequestSupply supply, List<Interference> interferences, boolean isIrreversible) {
        SerialTry planned = new SerialTry(supply);
        List<List<Request>> sequences = sequences(interferences);
        planned.warmUp(interferences);
        planned.addReferences(sequences);
        for (int round = 0; round < CONFIRMING_ROUNDS; round++) {
            for (List<Interference> ofPairing : byPairing(interferences)) {
                ofPairing.forEach(interference -> planned.addTest(interference, LEASE_NANOS));
                planned.addControl(ofPairing.get(round % ofPairing.size()));
            }
        }
        for (int i = 1; i < SerialCheck.CONFIRMING_REFERENCES; i++) {
            planned.addReferences(sequences);
        }
        planned.readAgainAfter(
                supply.check.settleTime(
                        interferences.getFirst().pairing().isRetry() && !isIrreversible));
        return planned;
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

    private static List<List<Request>> sequences(List<Interference> interferences) {
        return distinct(interferences.stream().flatMap(one -> one.pairing().sequences().stream()));
    }

    /// The check does not care which client has sent a request.
    private static List<List<Request>> distinct(Stream<List<Request>> sequences) {
        Map<List<Operation>, List<Request>> distinct = new LinkedHashMap<>();
        sequences.forEach(sequence -> distinct.putIfAbsent(operations(sequence), sequence));
        return List.copyOf(distinct.values());
    }

    /// The requests of a reference, on the common key.
    static List<Operation> sequenceOf(Episode reference) {
        return Stream.concat(reference.before().stream(), Stream.ofNullable(reference.first()))
                .map(request -> RequestSupply.moved(request, SerialKeys.COMMON_KEY).operation())
                .toList();
    }

    SerialSearch.Turn turn() {
        Map<String, String> experiments = new LinkedHashMap<>();
        tested.forEach((key, interference) -> experiments.put(key, interference.id()));
        return new SerialSearch.Turn(episodes, experiments);
    }

    static List<Operation> operations(List<Request> sequence) {
        return sequence.stream().map(Request::operation).toList();
    }

    private void warmUp(List<Interference> interferences) {
        Stream<List<Request>> singles =
                interferences.stream()
                        .map(Interference::pairing)
                        .flatMap(pairing ->
                                Stream.of(pairing.then(pairing.a()), pairing.then(pairing.b())));
        distinct(singles).forEach(this::addWarmUp);
    }

    /// Returns its key.
    String addWarmUp(List<Request> sequence) {
        return add(
                Purpose.WARM_UP,
                supply.settleNanos(),
                episode -> episode.withBefore(on(episode, sequence)));
    }

    void addReferences(List<List<Request>> sequences) {
        for (List<Request> sequence : distinct(sequences.stream())) {
            String key =
                    add(
                            Purpose.REFERENCE,
                            supply.settleNanos(),
                            episode -> {
                                List<Request> requests = on(episode, sequence);
                                return requests.isEmpty()
                                        ? episode
                                        : episode.withBefore(
                                                        requests.subList(0, requests.size() - 1))
                                                .withFirst(requests.getLast());
                            });
            firstReferences.putIfAbsent(operations(sequence), key);
        }
    }

    String keyOfReference(List<Request> sequence) {
        return Objects.requireNonNull(firstReferences.get(operations(sequence)));
    }

    private void addTest(Interference interference, long retryDelayNanos) {
        String key =
                interference.pairing().isRetry()
                        ? add(
                                Purpose.RETRY,
                                supply.check.waits() ? AFTER_RETRY_NANOS : supply.settleNanos(),
                                episode -> retry(episode, interference, retryDelayNanos))
                        : add(
                                Purpose.RACE,
                                supply.settleNanos(),
                                episode ->
                                        begin(episode, interference)
                                                .withDisruption(
                                                        new Disruption(
                                                                interference.strike(), 0, true))
                                                .withDuring(
                                                        List.of(second(episode, interference, 0))));
        tested.put(key, interference);
    }

    private Episode retry(Episode episode, Interference interference, long delayNanos) {
        List<Request> after = new ArrayList<>(on(episode, allReads()));
        after.add(second(episode, interference, delayNanos));
        return begin(episode, interference)
                .withDisruption(new Disruption(interference.strike(), supply.settleNanos(), false))
                .withRecovery(
                        on(episode, supply.reads()).stream()
                                .findFirst()
                                .map(read -> new Recovery(read, List.of(), 0))
                                .orElse(null))
                .withAfter(after);
    }

    /// A control has the same hold, delay and reads, so that whatever depends on durations or counts the reads differs in it, too.
    private void addControl(Interference interference) {
        add(
                Purpose.CONTROL,
                supply.settleNanos(),
                episode ->
                        interference.pairing().isRetry()
                                ? retry(episode, interference, LEASE_NANOS).withDisruption(null)
                                : begin(episode, interference)
                                        .withDisruption(
                                                new Disruption(interference.strike(), 0, false))
                                        .withAfter(List.of(second(episode, interference, 0))));
    }

    private static Request second(Episode episode, Interference interference, long delayNanos) {
        Request moved = RequestSupply.moved(interference.other(), episode.key());
        return new Request(moved.client(), moved.operation(), delayNanos);
    }

    private static Episode begin(Episode episode, Interference interference) {
        return episode.withBefore(on(episode, interference.pairing().preparation()))
                .withFirst(RequestSupply.moved(interference.hit(), episode.key()));
    }

    private String add(Purpose purpose, long pauseNanos, Function<Episode, Episode> design) {
        Episode empty = Episode.of(purpose.label(), SerialKeys.key(episodes.size()));
        episodes.add(design.apply(empty).withReads(pauseNanos, on(empty, allReads())));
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
    }

    private static List<Request> on(Episode episode, List<Request> requests) {
        return requests.stream()
                .map(request -> RequestSupply.moved(request, episode.key()))
                .toList();
    }
}
