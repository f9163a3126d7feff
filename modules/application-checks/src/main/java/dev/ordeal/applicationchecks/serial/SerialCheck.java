package dev.ordeal.applicationchecks.serial;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Details;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.StoredWarnings;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The serial check as a description configures it. It compares what the reads show after a race, or after a fault and a retry, with what
/// they show after the same requests one after the other. Records store it as JSON.
///
/// An anomaly is a violation only if the history confirms it. Otherwise the check is undecided, and a search plans the confirmation.
///
/// @param requests those of the load and the HTTP reads, with each step of a flow apart
/// @param starts and `reads`: the names of the operations with `at: start` and `at: end`
/// @param stubs the routes of outside services that may change something. Their effects count as reads
/// @param hasSessions whether clients keep something, so that it matters which one sends a request
/// @param hasLogins whether clients may be different users
/// @param waits whether work may be late, because the description has no `settle`
/// @param ignored the fields that are never compared
/// @param accepted by the name of a pair, with or without its [Variant], the fields in which it may differ
/// @param rows null unless the rows of the database are compared
public record SerialCheck(
        List<Request> requests,
        List<String> starts,
        List<String> reads,
        List<String> stubs,
        boolean hasSessions,
        boolean hasLogins,
        boolean waits,
        List<String> ignored,
        Map<String, List<String>> accepted,
        @Nullable Rows rows) {
    public static final String NAME = "serial";

    /// In the argument of a request, the one step of its flow to send, from 1.
    public static final String ONLY_STEP = "only-step";

    /// In the argument of such a step, a number that it shares with the earlier steps whose kept values it uses.
    public static final String FLOW = "of-flow";

    /// In the argument of a request, 1 for the session of the first client that sent such a request, and 2 for that of its own client.
    public static final String AS_USER = "as-user";

    /// In the argument of an operation with `at: end`, that it is one of the requests of its episode, and not one of the reads.
    public static final String AS_REQUEST = "as-request";

    /// In the argument of a request, that it only gives the key a past for the requests after it, and does not count towards a limit.
    public static final String AS_PAST = "as-past";

    /// The field of an anomaly in which a race has only caused a server error. No read can have this name.
    public static final String SERVER_ERRORS = "server errors";

    /// Stands for the name of every pair under `accept`.
    public static final String ALL_PAIRS = "all";

    /// Begins the paths of the fields of stubs.
    public static final String OUTSIDE = "outside";

    /// Before such a path under `accept`, that a fault may lose effects there. A duplicate or a wrong one still counts.
    public static final String MISSING = "missing ";

    /// The field of an anomaly in the answers to the pair itself.
    public static final String ANSWERS = "answers";

    /// The key of the figures of a violation that has its [Anomaly]s.
    public static final String ANOMALIES = "anomalies";

    /// The key of the figures that has the [PairResult]s.
    static final String PAIRS = "pairs";

    /// What confirms an anomaly: episodes that show it, references of each sequence, and controls.
    public static final int CONFIRMING_EPISODES = 2;

    public static final int CONFIRMING_REFERENCES = 4;
    public static final int CONFIRMING_CONTROLS = 3;

    private static final Duration LATE_WORK = Duration.ofMinutes(2);

    /// Some queues hand out the job of a killed worker again after an hour.
    private static final Duration LATE_WORK_AFTER_FAULT = Duration.ofMinutes(70);

    public SerialCheck {
        requests = List.copyOf(requests);
        accepted = Collections.unmodifiableMap(new TreeMap<>(accepted));
    }

    /// How the rows of the database are compared.
    ///
    /// @param compared the tables that count even if they look like logs, or change by themselves
    public record Rows(List<String> compared) {}

    /// An operation, or one step of it.
    ///
    /// @param step from 1; 0 if the operation has only one
    /// @param twice whether the description promises that two copies do what one does
    public record Request(String operation, int step, Kind kind, boolean twice) {
        public Request(String operation, int step, Kind kind) {
            this(operation, step, kind, false);
        }

        public enum Kind {
            READ,
            CHANGE,
            DELETE,
            /// The description does not say whether these two change anything.
            SQL,
            PROGRAM
        }

        /// `buy`, or `buy#2` for a step.
        public String name() {
            return requestName(operation, step);
        }

        public boolean reads() {
            return kind == Kind.READ;
        }

        boolean deletes() {
            return kind == Kind.DELETE;
        }
    }

    /// The request that an operation of an episode sends.
    public Request requestOf(String f, @Nullable Object argument) {
        int step = stepOf(argument);
        return requests.stream()
                .filter(request -> request.operation.equals(f) && request.step == step)
                .findFirst()
                .orElseGet(() -> new Request(f, step, Request.Kind.CHANGE));
    }

    /// The one step of its flow that a request with this argument sends; 0 if it is no flow.
    public static int stepOf(@Nullable Object argument) {
        return mark(argument, ONLY_STEP);
    }

    /// The number that the argument of a request has under a name such as [#AS_USER]; 0 if it has none.
    public static int mark(@Nullable Object argument, String name) {
        return argument instanceof Map<?, ?> fields && fields.get(name) instanceof Number number
                ? number.intValue()
                : 0;
    }

    /// The requests of a race, with all steps of the second request's flow after the first request. The search plans references in this
    /// order, and the check looks them up by it.
    public static <T> List<T> asWholeFlows(
            List<T> preparation, T first, T second, ToIntFunction<T> flow) {
        return Stream.concat(preparation.stream(), Stream.of(first, second))
                .sorted(
                        Comparator.comparing(
                                step -> flow.applyAsInt(step) == flow.applyAsInt(second)))
                .toList();
    }

    public static String requestName(String operation, int step) {
        return step == 0 ? operation : operation + "#" + step;
    }

    public static String pairName(String one, String other) {
        return one.compareTo(other) <= 0 ? one + " + " + other : other + " + " + one;
    }

    public static String retryName(String request) {
        return "interrupted " + request;
    }

    /// The name of a test in summaries, in the ids of bugs and under `accept`, so the wording must not change.
    ///
    /// @param fault in words, as in `kill one:redis`. The crash of a store is named as `tolerates` names it: `kill:redis`
    public static String testName(Purpose purpose, String a, String b, String fault) {
        return switch (purpose) {
            case RACE, JOB_RACE -> pairName(a, b);
            case RETRY, FAULT -> retryName(a);
            case WITH_JOB, ALL_WORKERS -> a + " + background job";
            case REPEAT -> "repeated " + a;
            case STORE_CRASH -> fault.replaceFirst(" \\w+", "");
            case WARM_UP, REFERENCE, CONTROL, JOB_ORDER, LATE_READS, LATE_RETRY ->
                    throw new IllegalArgumentException(purpose + " is no test");
        };
    }

    /// The `f` of the operation that reads the effects at a route.
    public static String readOfStub(String route) {
        return Operation.OF_CHECK + OUTSIDE + "/" + route;
    }

    /// For a request whose effect no read shows. `without` would also leave out the other steps of a flow, so a step does not advise it.
    public static String whyUnseen(Request request) {
        return "no read shows an effect of %s: add an operation with  at: end  that returns what it changes%s"
                .formatted(
                        request.name(),
                        request.step() > 0
                                ? ""
                                : ", or add  without: [%s]  under serial"
                                        .formatted(request.operation()));
    }

    /// How long the reads must still be wrong.
    ///
    /// @param mayRecover whether the recovery from a fault could still repair them
    public Duration settleTime(boolean mayRecover) {
        if (!waits) {
            return Duration.ZERO;
        }
        return mayRecover ? LATE_WORK_AFTER_FAULT : LATE_WORK;
    }

    /// Judges a history with [exact values][History#hasStrictTypes].
    public Finding judge(History history) {
        SerialHistory serial = new SerialHistory(this, history);
        return finding(serial.results(), serial.partitions());
    }

    private static Finding finding(List<PairResult> results, Partitions partitions) {
        List<Anomaly> anomalies =
                results.stream()
                        .flatMap(result -> result.anomalies().stream())
                        .sorted(Anomaly.GRAVEST_FIRST)
                        .toList();
        List<Anomaly> confirmed = anomalies.stream().filter(Anomaly::isConfirmed).toList();
        long passed = results.stream().filter(PairResult::hasPassed).count();
        if (!confirmed.isEmpty()) {
            Map<String, Object> figures = new LinkedHashMap<>(Map.of(ANOMALIES, confirmed));
            if (!partitions.byTable().isEmpty()) {
                figures.put(Partitions.FIGURE, partitions.byTable());
            }
            return new Finding(
                    NAME,
                    new Verdict.Violated(confirmed.getFirst().sentence(), evidence(confirmed)),
                    confirmed.stream()
                            .map(anomaly -> new Rule(Rule.Kind.DATA, anomaly.kind().words()))
                            .distinct()
                            .toList(),
                    details(results, figures, null));
        }
        if (!anomalies.isEmpty()) {
            return new Finding(
                    NAME,
                    new Verdict.Undecided(
                            "this run is too small to confirm it: "
                                    + anomalies.getFirst().sentence(),
                            evidence(anomalies)),
                    List.of(),
                    details(results, Map.of(), UndecidedReason.UNCONFIRMED));
        }
        if (passed == 0) {
            String why =
                    notCompared(results).findFirst().orElse("the run has no race and no retry");
            return new Finding(
                    NAME,
                    new Verdict.Undecided(NAME + " had nothing to check: " + why),
                    List.of(),
                    details(results, Map.of(), UndecidedReason.NOTHING_TO_CHECK));
        }
        return new Finding(
                        NAME,
                        new Verdict.Valid(
                                "%s of %s pairs were compared, and ended like serial requests"
                                        .formatted(passed, results.size())),
                        List.of(),
                        details(results, Map.of(), null))
                .comparing(Compared.of(passed, Unit.PAIR))
                .withBounds(listBounds(results));
    }

    private static List<Evidence> evidence(List<Anomaly> anomalies) {
        return anomalies.stream()
                .map(anomaly ->
                        new Evidence(
                                anomaly.symptom(),
                                anomaly.sentence(),
                                anomaly.operations(),
                                List.of(),
                                List.of(),
                                List.of(),
                                anomaly.site(),
                                null))
                .toList();
    }

    private static Stream<String> notCompared(List<PairResult> results) {
        return results.stream()
                .filter(result -> !result.hasPassed() && result.anomalies().isEmpty())
                .map(result -> result.pair() + " was not compared: " + result.whyNotCompared())
                .distinct();
    }

    private static List<Bound> listBounds(List<PairResult> results) {
        List<String> noise =
                results.stream()
                        .flatMap(result -> result.noise().stream())
                        .distinct()
                        .sorted()
                        .toList();
        Stream<String> aboutNoise =
                noise.isEmpty()
                        ? Stream.empty()
                        : Stream.of(
                                "fields that differ between equal serial runs were not compared: "
                                        + String.join(", ", noise));
        return Stream.concat(notCompared(results), aboutNoise)
                .map(Bound.Kind.NOT_COMPARABLE::saying)
                .toList();
    }

    private static Details details(
            List<PairResult> results,
            Map<String, Object> figures,
            @Nullable UndecidedReason reason) {
        Map<String, Object> withPairs = new LinkedHashMap<>(figures);
        withPairs.put(PAIRS, results);
        return new Details(
                null,
                new TreeMap<>(),
                null,
                List.of(),
                withPairs,
                StoredWarnings.NONE,
                reason,
                null);
    }
}
