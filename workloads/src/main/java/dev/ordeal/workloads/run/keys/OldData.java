package dev.ordeal.workloads.run.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.plan.OldDataRisk;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.KeyTag;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.workload.Bank;
import dev.ordeal.workloads.workload.Ids;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.KeyLifetime;
import dev.ordeal.workloads.workload.KeyValue;
import dev.ordeal.workloads.workload.Lock;
import dev.ordeal.workloads.workload.QueueWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Keeps data from before a run out of its history, where the checks would take it for values that nobody wrote.
///
/// Before the first operation it [reads the planned keys][KeyProbe]. If they are empty, nothing else happens. Otherwise it takes the
/// first of these ways that works:
///
/// 1. It gives all keys a [KeyTag], after a [FreshKeyTrial] has shown that the system has such keys.
/// 2. It [resets][KeyReset] the planned keys.
/// 3. It refuses the run.
///
/// No check is weakened by that: the history always begins with keys that are empty, or with writes that it contains.
public final class OldData {
    /// The field of that event which says that the keys may still have old data.
    private static final String IS_UNKNOWN = "unknown";

    /// How long a change may take to show in the trial of a fresh key, if the system does not claim that reads may lag.
    private static final long SHORT_LAG_NANOS = 2_000_000_000L;

    /// So many keys with old data are watched during that trial, in case the system stores a fresh key in the place of one of them.
    private static final int WATCHED_KEYS = 10;

    private final Scenario scenario;
    private final RunSpec spec;
    private final Workload workload;
    private final Cluster cluster;
    private final Clients clients;
    private final Recorder recorder;
    private final Polling polling;
    private final SetupCalls calls;
    private final KeyReset reset;
    private final RandomGenerator tags;
    private @Nullable String note;
    private int acquires;

    /// Which keys the run uses.
    enum Keys {
        PLANNED,
        /// Keys with a tag. A trial has shown that the system has them.
        TAGGED,
        /// The planned ones after a reset. Other keys may still have old data.
        RESET
    }

    OldData(Scenario scenario, Cluster cluster, Clients clients, Recorder recorder) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.workload = spec.workload();
        this.cluster = cluster;
        this.clients = clients;
        this.recorder = recorder;
        polling = new Polling(cluster.scheduler());
        calls = new SetupCalls(spec, clients, recorder, polling);
        reset = new KeyReset(scenario, cluster, calls);
        // A simulation must repeat itself, and real nodes may have seen the same seed before.
        tags = spec.cluster().isRealTime() ? new SecureRandom() : new SplittableRandom(spec.seed());
    }

    /// The sentence in which a recorded run says what it has done about old data.
    public static Optional<String> noteIn(History history) {
        return OwnEvent.OLD_DATA
                .streamIn(history)
                .map(event -> String.valueOf(event.value().get("sentence")))
                .findFirst();
    }

    /// Finds the bound of a recorded run that could not rule out old data, which may stand in for data that the run has lost.
    public static Optional<Bound> findBound(History history) {
        return OwnEvent.OLD_DATA
                .streamIn(history)
                .filter(event -> event.value().containsKey(IS_UNKNOWN))
                .map(event ->
                        Bound.Kind.OLD_DATA.saying(String.valueOf(event.value().get("sentence"))))
                .findFirst();
    }

    /// Returns what this run has done about old data; empty if it has found none so far.
    Optional<String> note() {
        return Optional.ofNullable(note);
    }

    /// Chooses the keys of the run. Call it when the nodes have started, before any other operation. It fails with a [RunException]
    /// if there is old data that the run cannot avoid.
    ///
    /// @param startPatience returns a test of whether the time for a step of the start is over
    CompletableFuture<Keys> avoid(Supplier<LongPredicate> startPatience) {
        OldDataRisk risk = OldDataRisk.of(scenario);
        boolean wasRunning = risk == OldDataRisk.FROM_EARLIER_RUNS;
        if (wasRunning && workload.own().isEmpty()) {
            renumberClients();
        }
        if (risk == OldDataRisk.NONE || workload instanceof Ids) {
            return completedFuture(Keys.PLANNED);
        }
        if (workload instanceof Lock) {
            return wasRunning ? avoidHeldLocks() : completedFuture(Keys.PLANNED);
        }
        if (workload instanceof Bank) {
            return wasRunning ? avoidOpenedBanks() : completedFuture(Keys.PLANNED);
        }
        if (KeyLifetime.of(workload).isEmpty()) {
            Optional<JavaTest> test = wasRunning ? JavaTest.named(spec.system()) : Optional.empty();
            if (test.flatMap(JavaTest::testWorkload).isPresent()) {
                return avoidDataOfTest(test.orElseThrow(), startPatience.get());
            }
            if (wasRunning && (workload.own().isEmpty() || !spec.userChecks().isEmpty())) {
                tellCannotTell();
            }
            return completedFuture(Keys.PLANNED);
        }
        // An earlier run of another workload may have left a value of a type that cannot be read.
        List<String> fresh =
                wasRunning ? List.of(KeyTag.draw(tags).apply(workload.key(1))) : List.of();
        return new KeyProbe(scenario, calls, polling)
                .run(fresh, startPatience.get())
                .thenCompose(found -> chooseKeys(found, wasRunning));
    }

    /// Chooses the keys for the own operations of a Java test. A read may not show all of a key's state, so it prefers tagged keys even
    /// if the planned ones look empty, unless the test has checks of its own, which may rely on the names of the keys.
    private CompletableFuture<Keys> avoidDataOfTest(JavaTest test, LongPredicate isStartOver) {
        List<String> planned =
                IntStream.rangeClosed(1, spec.keys()).mapToObj(workload::key).toList();
        KeyTag tag = KeyTag.draw(tags).alsoInArguments(planned);
        boolean prefersTags = test.testModel().isPresent() && test.addedChecks().isEmpty();
        if (workload.read(planned.getFirst()).isEmpty()) {
            if (prefersTags) {
                clients.tagKeys(tag);
            }
            tellCannotTell();
            return completedFuture(prefersTags ? Keys.TAGGED : Keys.PLANNED);
        }
        return new OwnKeyProbe(test, workload, calls, polling)
                .run(planned.stream().limit(WATCHED_KEYS).toList(), tag, isStartOver)
                .thenApply(found -> {
                    if (found.isTaggedKeyEmpty() && (prefersTags || found.withData().isPresent())) {
                        clients.tagKeys(tag);
                        tell(
                                "these nodes were already running, so the run uses new keys, such as "
                                        + tag.apply(planned.getFirst()));
                        return Keys.TAGGED;
                    }
                    if (found.withData().isPresent()) {
                        throw new RunException(
                                "%s does not have the initial state of the test's model before the run, and neither has a new key such as %s, so the check would blame the system for that: let the client use the key of each operation, or restore the initial state in its setup(…)"
                                        .formatted(
                                                found.withData().get(),
                                                tag.apply(planned.getFirst())));
                    }
                    tellCannotTell();
                    return Keys.PLANNED;
                });
    }

    private void tellCannotTell() {
        tellUnknown(
                "these nodes were already running, and Ordeal cannot tell whether they have data of the workload %s from earlier runs: if a check reports data that this run did not write, delete the old data and run again"
                        .formatted(workload.name()));
    }

    private CompletableFuture<Keys> chooseKeys(KeyProbe.Findings found, boolean wasRunning) {
        if (!found.withData().isEmpty()) {
            return avoid(found.withData());
        }
        if (found.unanswered().isEmpty() || !wasRunning) {
            return completedFuture(keepPlannedKeys(found, wasRunning));
        }
        return useTaggedKeys(
                        found.unanswered().getFirst() + " could not be read before the run",
                        List.of())
                .thenApply(works -> works ? Keys.TAGGED : keepPlannedKeys(found, wasRunning));
    }

    private Keys keepPlannedKeys(KeyProbe.Findings found, boolean wasRunning) {
        found.unconfirmed().forEach(calls::recordLate);
        calls.takePendingChanges().forEach(calls::recordLate);
        if (!found.unanswered().isEmpty()) {
            tellUnknown(
                    "%s could not be read before the run, so Ordeal assumes that it was empty"
                            .formatted(found.unanswered().getFirst()));
        }
        // These keys can become empty again, so the later keys of an earlier run may have data
        // although its first ones have none.
        if (wasRunning
                && scenario.rules().settings().retiresKeys()
                && (workload instanceof KeyValue || workload instanceof QueueWorkload)) {
            clients.tagKeys(KeyTag.draw(tags).sparing(spec.keys()));
        }
        return Keys.PLANNED;
    }

    /// Uses tagged keys or resets the planned ones. It prefers the reset if the user's checks may rely on the names of the keys.
    private CompletableFuture<Keys> avoid(List<String> withData) {
        String cause = withData.getFirst() + " has data from before this run";
        renumberClients();
        if (!spec.userChecks().isEmpty() && reset.describe().isPresent()) {
            return resetOrRefuse(cause + ", and your checks may rely on the names of the keys")
                    .thenCompose(wasReset -> tagFurtherKeys());
        }
        // Reading a queue would change it.
        List<String> watched =
                workload instanceof QueueWorkload
                        ? List.of()
                        : withData.stream().limit(WATCHED_KEYS).toList();
        return useTaggedKeys(cause, watched)
                .thenCompose(works ->
                        works
                                ? completedFuture(Keys.TAGGED)
                                : resetOrRefuse(
                                        cause + ", and other keys do not work on this system"));
    }

    /// Gives probes and retiring keys tagged keys beside the planned ones, if the system has such keys.
    private CompletableFuture<Keys> tagFurtherKeys() {
        KeyTag tag = KeyTag.draw(tags).sparing(spec.keys());
        return tryKeys(tag, List.of())
                .thenApply(outcome -> {
                    if (outcome != FreshKeyTrial.Outcome.WORKS) {
                        return Keys.RESET;
                    }
                    clients.tagKeys(tag);
                    return Keys.TAGGED;
                });
    }

    private CompletableFuture<Keys> resetOrRefuse(String cause) {
        return reset.run()
                .thenApply(hasWorked -> {
                    if (!hasWorked) {
                        throw new RunException(
                                "%s. %s, so the checks would blame the system for that data: delete it before each run, for example in the operation setup"
                                        .formatted(
                                                cause,
                                                reset.describe().isPresent()
                                                        ? "Resetting the keys has failed"
                                                        : "The workload "
                                                                + workload.name()
                                                                + " cannot reset a key"));
                    }
                    calls.takePendingChanges().forEach(calls::recordLate);
                    tell(
                            "%s, so the run first %s its keys"
                                    .formatted(cause, reset.describe().orElseThrow()));
                    return Keys.RESET;
                });
    }

    /// Tries keys with a new tag, and lets the run use them if they work. Completes with whether it does.
    ///
    /// @param watched planned keys that must not change when a tagged one does
    private CompletableFuture<Boolean> useTaggedKeys(String cause, List<String> watched) {
        KeyTag first = KeyTag.draw(tags);
        KeyTag second = KeyTag.draw(tags);
        return tryKeys(first, watched)
                .thenCompose(outcome ->
                        // An earlier run may have drawn the same tag.
                        outcome == FreshKeyTrial.Outcome.NOT_EMPTY
                                ? tryKeys(second, watched)
                                        .thenCompose(again -> switchTo(second, again, cause))
                                : switchTo(first, outcome, cause));
    }

    private CompletableFuture<FreshKeyTrial.Outcome> tryKeys(KeyTag tag, List<String> watched) {
        long lagNanos =
                scenario.staleReadsCheck().isPresent() ? RunKeys.LAG_NANOS : SHORT_LAG_NANOS;
        return new FreshKeyTrial(spec, clients, recorder, polling, lagNanos)
                .runOnTaggedKeys(tag, this::creationsOf, watched);
    }

    private CompletableFuture<Boolean> switchTo(
            KeyTag tag, FreshKeyTrial.Outcome outcome, String cause) {
        if (outcome == FreshKeyTrial.Outcome.FAILS) {
            return completedFuture(false);
        }
        return createKeys(tag)
                .thenCompose(created -> {
                    if (!created) {
                        return completedFuture(false);
                    }
                    clients.tagKeys(tag);
                    String example = workload.keys(scenario.plan().demands().getFirst()).getFirst();
                    if (outcome == FreshKeyTrial.Outcome.NOT_EMPTY) {
                        // Nobody can have written these keys, so the checks must see what they
                        // hold.
                        return calls.sendUntilAnswered(
                                        () -> workload.read(example).orElseThrow(), 0)
                                .thenApply(read -> true);
                    }
                    tell(
                            "%s, so the run uses new keys, such as %s"
                                    .formatted(cause, tag.apply(example)));
                    return completedFuture(true);
                });
    }

    /// Creates the tagged keys, if the description of the system has operations for that.
    private CompletableFuture<Boolean> createKeys(KeyTag tag) {
        if (creationsOf(workload.key(1)).isEmpty()) {
            return completedFuture(true);
        }
        return calls.outsideHistory(() ->
                SetupCalls.forAll(
                        clients.builtInKeys(scenario.plan()), key -> create(tag.apply(key))));
    }

    private CompletableFuture<Boolean> create(String key) {
        CompletableFuture<Boolean> created = completedFuture(true);
        for (Operation creation : creationsOf(key)) {
            created =
                    created.thenCompose(soFar ->
                            soFar
                                    ? calls.sendUntilAnswered(() -> creation, 0)
                                            .thenApply(Optional::isPresent)
                                    : completedFuture(false));
        }
        return created;
    }

    private List<Operation> creationsOf(String key) {
        return cluster.sessions().map(sessions -> sessions.creationsOf(key)).orElse(List.of());
    }

    /// A bank cannot be read before it is opened, and opening it again may fail. So banks get tags whenever those work. Otherwise the
    /// openings overwrite the old balances.
    private CompletableFuture<Keys> avoidOpenedBanks() {
        return useTaggedKeys("earlier runs may have opened banks on these nodes", List.of())
                .thenApply(works -> works ? Keys.TAGGED : Keys.PLANNED);
    }

    /// An earlier run may have ended while it held locks. They accuse nobody, but a run that cannot acquire its locks tests nothing.
    /// These acquires are in the history, like their releases.
    private CompletableFuture<Keys> avoidHeldLocks() {
        List<Integer> numbers =
                IntStream.rangeClosed(1, Math.min(spec.keys(), WATCHED_KEYS)).boxed().toList();
        KeyTag tag = KeyTag.draw(tags);
        String tagged = tag.apply(workload.key(1));
        return SetupCalls.forAll(numbers, number -> acquire(workload.key(number), number))
                .thenCompose(areFree ->
                        areFree
                                ? completedFuture(false)
                                : create(tagged)
                                        .thenCompose(created ->
                                                created
                                                        ? acquire(tagged, 0)
                                                        : completedFuture(false)))
                .thenCompose(works ->
                        works
                                ? switchTo(
                                        tag,
                                        FreshKeyTrial.Outcome.WORKS,
                                        "a lock is still held from before this run")
                                : completedFuture(false))
                .thenApply(hasSwitched -> hasSwitched ? Keys.TAGGED : Keys.PLANNED);
    }

    private CompletableFuture<Boolean> acquire(String lock, int client) {
        return calls.sendUntilAnswered(
                        () -> workload.change(lock, LoadPlan.valueBeforeLoad(++acquires)), client)
                .thenApply(call -> call.flatMap(SetupCalls.Call::seen).isPresent());
    }

    private void renumberClients() {
        int firstId = KeyTag.draw(tags).digits() * RunSpec.MAX_CLIENTS;
        cluster.sessions().ifPresent(sessions -> sessions.renumberClients(firstId));
    }

    private void tell(String sentence) {
        record(sentence, Map.of("sentence", sentence));
    }

    /// The same if the run goes on although its keys may have old data.
    private void tellUnknown(String sentence) {
        record(sentence, new TreeMap<>(Map.of("sentence", sentence, IS_UNKNOWN, true)));
    }

    private void record(String sentence, Map<String, @Nullable Object> fields) {
        note = sentence;
        recorder.add(now -> OwnEvent.OLD_DATA.at(now, fields));
    }
}
