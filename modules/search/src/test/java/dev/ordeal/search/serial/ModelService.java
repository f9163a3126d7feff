package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.PairResult;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialHistory;
import dev.ordeal.applicationchecks.serial.Variant;
import dev.ordeal.search.Specs;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.trace.Step;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives the lessons of serial tries without running them. Its operations change the same read with three writes each, of which the last
/// is beyond the limit of a first batch, and can be interrupted after the first.
public final class ModelService {
    public static final List<String> WRITES =
            List.of("call UPDATE items", "call INSERT events", "call INSERT audit");

    public enum Behaviour {
        CORRECT,
        LOSES_UPDATE,
        DUPLICATES,
        /// Looks like a lost update, but not in a confirmation.
        FLICKERS,
        /// The same, but another field of the repetitions changes late.
        IS_LATE,
        /// The same, and the controls of a confirmation show it too.
        VARIES_IN_CONTROL,
        /// Loses an update, but the fault never comes in a confirmation.
        ELUSIVE,
        /// Loses an update, but a confirmation gets HTTP 429 unless it waits.
        RATE_LIMITED,
        /// Refuses the retry, so that only a late one completes the work.
        HOLDS_LEASE,
        /// Refuses the late retry too.
        STAYS_LOCKED,
        MISSED,
        ENDS_THE_TRY
    }

    private final BiFunction<String, String, Behaviour> behaviours;

    /// A service that behaves as `behaviours` says for each pair and call.
    public ModelService(BiFunction<String, String, Behaviour> behaviours) {
        this.behaviours = behaviours;
    }

    public static RunSpec describe(Path directory, List<String> operations) throws IOException {
        String description =
                """
                services:
                  db: {start: [sleep, "1"], ports: [5000]}
                  api: {start: [sleep, "1"], ports: {client: 8000}}
                serial: true
                checks: {names are unique: {unique: /name, http: GET /users}}
                operations:
                  item: {http: "GET /{key}", at: end}
                """
                        + operations.stream()
                                .map("  %1$s: {http: \"POST /{key}/%1$s\"}\n"::formatted)
                                .collect(Collectors.joining());
        RunSpec calm =
                Specs.ofOperations(
                        Files.writeString(directory.resolve("ordeal.yaml"), description), 2);
        return calm.with(Space.defaultFaults(calm));
    }

    public SerialLesson run(List<Episode> episodes) {
        List<Episode> tests = testsIn(episodes);
        if (tests.isEmpty()) {
            return surveyed(episodes);
        }
        boolean confirms = episodes.stream().anyMatch(episode -> has(Purpose.CONTROL, episode));
        if (!with(tests, Behaviour.ENDS_THE_TRY).isEmpty()) {
            return SerialLesson.NONE.withProblem("the system did not recover");
        }
        boolean isThrottled =
                confirms
                        && !with(tests, Behaviour.RATE_LIMITED).isEmpty()
                        && tests.getFirst().pauseNanos() < Duration.ofMinutes(1).toNanos();
        boolean retriesLate =
                episodes.stream().anyMatch(episode -> has(Purpose.LATE_RETRY, episode));
        List<PairResult> results = new ArrayList<>();
        tests.stream()
                .collect(
                        Collectors.groupingBy(
                                ModelService::pair, TreeMap::new, Collectors.toList()))
                .forEach((pair, own) ->
                        results.add(
                                isThrottled
                                        ? PairResult.notCompared(
                                                pair,
                                                with(own, Behaviour.values()),
                                                "it got different answers")
                                        : result(pair, own, confirms, retriesLate)));
        return new SerialLesson(
                "", results, Map.of(), Map.of(), Traces.OtherJobs.NONE, isThrottled);
    }

    private static SerialLesson surveyed(List<Episode> episodes) {
        List<StrikePoints.Point> holds =
                WRITES.stream()
                        .map(call ->
                                new StrikePoints.Point("api", call, 1, WRITES.indexOf(call) / 2))
                        .toList();
        SerialLesson.Sample sample =
                new SerialLesson.Sample(
                        new SerialHistory.Effect(List.of("item"), false, true, ""),
                        new StrikePoints(
                                holds,
                                holds.subList(0, 1),
                                true,
                                1,
                                Footprint.NONE,
                                WRITES.stream().map(call -> new Step.Name("api", call)).toList()),
                        List.of());
        return new SerialLesson(
                "",
                List.of(),
                episodes.stream()
                        .filter(episode -> has(Purpose.REFERENCE, episode))
                        .filter(episode -> episode.first() != null && !hit(episode).equals("item"))
                        .collect(Collectors.toMap(Episode::key, episode -> sample)),
                Map.of(),
                Traces.OtherJobs.NONE,
                false);
    }

    private PairResult result(
            String pair, List<Episode> tests, boolean confirms, boolean retriesLate) {
        List<String> keys = with(tests, Behaviour.values());
        List<String> refused = with(tests, Behaviour.HOLDS_LEASE, Behaviour.STAYS_LOCKED);
        if (!refused.isEmpty()) {
            boolean isCompleted = retriesLate && with(tests, Behaviour.STAYS_LOCKED).isEmpty();
            return new PairResult(
                    pair,
                    keys,
                    isCompleted ? keys : List.of(),
                    List.of(),
                    List.of(),
                    isCompleted ? "" : "nothing was done",
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    refused);
        }
        if (confirms && !with(tests, Behaviour.VARIES_IN_CONTROL).isEmpty()) {
            return new PairResult(
                    pair,
                    keys,
                    List.of(),
                    List.of(),
                    List.of(),
                    "it varies",
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of("item/n"),
                    List.of());
        }
        List<String> lost =
                confirms
                        ? with(tests, Behaviour.LOSES_UPDATE, Behaviour.RATE_LIMITED)
                        : with(
                                tests,
                                Behaviour.LOSES_UPDATE,
                                Behaviour.RATE_LIMITED,
                                Behaviour.FLICKERS,
                                Behaviour.IS_LATE,
                                Behaviour.VARIES_IN_CONTROL,
                                Behaviour.ELUSIVE);
        return new PairResult(
                pair,
                keys,
                confirms
                        ? with(tests, Behaviour.CORRECT, Behaviour.FLICKERS, Behaviour.IS_LATE)
                        : with(tests, Behaviour.CORRECT),
                confirms
                        ? with(tests, Behaviour.MISSED, Behaviour.ELUSIVE)
                        : with(tests, Behaviour.MISSED),
                Stream.of(
                                anomaly(
                                        pair,
                                        "item/rows",
                                        Anomaly.Kind.DUPLICATE,
                                        confirms,
                                        with(tests, Behaviour.DUPLICATES)),
                                anomaly(pair, "item/n", Anomaly.Kind.LOST_UPDATE, confirms, lost))
                        .filter(anomaly -> !anomaly.keys().isEmpty())
                        .toList(),
                "",
                List.of(),
                with(tests, Behaviour.IS_LATE).isEmpty() ? List.of() : List.of("item/total"),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private static Anomaly anomaly(
            String pair, String field, Anomaly.Kind kind, boolean isConfirmed, List<String> keys) {
        return new Anomaly(
                pair,
                Variant.NONE,
                field,
                kind,
                isConfirmed,
                keys,
                "",
                List.of(),
                List.of(),
                List.of(new Anomaly.Row(field, List.of("2", "2", "1"))),
                null);
    }

    private List<String> with(List<Episode> tests, Behaviour... wanted) {
        return tests.stream()
                .filter(test -> List.of(wanted).contains(behaviours.apply(pair(test), call(test))))
                .map(Episode::key)
                .toList();
    }

    /// The races and retries.
    public static List<Episode> testsIn(List<Episode> episodes) {
        return episodes.stream()
                .filter(episode -> has(Purpose.RACE, episode) || has(Purpose.RETRY, episode))
                .toList();
    }

    private static boolean has(Purpose purpose, Episode episode) {
        return episode.purpose().equals(purpose.label());
    }

    public static String pair(Episode test) {
        return has(Purpose.RETRY, test)
                ? SerialCheck.retryName(hit(test))
                : SerialCheck.pairName(hit(test), test.during().getFirst().operation().f());
    }

    /// The operation that meets the fault.
    public static String hit(Episode test) {
        return Objects.requireNonNull(test.first()).operation().f();
    }

    public static String call(Episode test) {
        return Objects.requireNonNull(test.strike().orElseThrow().trigger()).event();
    }
}
