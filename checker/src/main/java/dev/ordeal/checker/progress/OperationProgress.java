package dev.ordeal.checker.progress;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.KeyProbe;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.DeletedObjects;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.nodes.TestCommands;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// [Progress] for operations whose meaning only the user knows: after healing each kind is answered again, and so is each operation of the
/// end, and each key that was [probed][KeyProbe]. A replicated service also [serves during faults][ServiceDuringFaults] if it promises that.
///
/// Only a kind that had worked before can be a violation. One that never did is more likely described wrongly.
public final class OperationProgress {
    public static final String NAME = "progress of operations";

    private static final int SHOWN = 3;

    /// A recovery that takes longer gets a note.
    private static final long SLOW_NANOS = 60_000_000_000L;

    private final RunRecord run;
    private final History history;
    private final long healedNanos;
    private final List<Evidence> violated = new ArrayList<>();
    private final Set<String> open = new LinkedHashSet<>();

    /// What was answered only after failed attempts, by the time since healing.
    private final TreeMap<Long, String> recoveries = new TreeMap<>();

    public OperationProgress(RunRecord run) {
        this.run = run;
        this.history = run.history();
        this.healedNanos =
                history.nemesis(NemesisEvent.FaultLifted.class)
                        .mapToLong(NemesisEvent::timeNanos)
                        .reduce(history.enteredNanos(RunPhase.HEAL), Math::max);
    }

    public Finding check() {
        long finalPhase = history.enteredNanos(RunPhase.FINAL);
        Set<String> worked = new HashSet<>();
        Map<String, List<Operation>> tries = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.f().startsWith(Operation.OF_CHECK)) {
                continue; // Their check knows which of them need an answer.
            }
            if (operation.invokedNanos() >= healedNanos) {
                boolean byKey = operation.invokedNanos() >= finalPhase && operation.key() != null;
                String what = operation.f() + (byKey ? " of " + operation.key() : "");
                tries.computeIfAbsent(what, first -> new ArrayList<>()).add(operation);
            } else if (isAnswered(history, operation)) {
                worked.add(operation.f());
            }
        }
        if (tries.isEmpty()) {
            open.add("no operation was tried after healing");
        }
        tries.forEach((what, tried) -> judge(what, tried, worked.contains(tried.getFirst().f())));
        KeyProbe.allIn(history).forEach(this::judge);
        Compared compared =
                Compared.of(tries.values().stream().mapToInt(List::size).sum(), Unit.OPERATION);
        Followers followers = new Followers(run, healedNanos);
        open.addAll(followers.open);
        // Its evidence comes last, so that a service that never recovers keeps the id of that bug.
        ServiceDuringFaults service = new ServiceDuringFaults(run);
        return service.review(
                followers.review(
                        Finding.of(
                                NAME,
                                Stream.of(
                                                withVanishedConnection(),
                                                followers.violated,
                                                service.violated)
                                        .flatMap(List::stream)
                                        .toList(),
                                open.stream().limit(SHOWN).toList(),
                                "each kind of operation was answered after healing, in "
                                        + compared.words(Unit.OPERATION)
                                        + followers.agreement(),
                                compared,
                                List.of(),
                                Map.of())));
    }

    /// Returns a note if the run has this check, and an operation needed long to recover. That breaks no promise.
    public static Optional<String> findSlowRecovery(RunRecord run) {
        if (!run.checks().contains(NAME) || !run.history().hasEnded()) {
            return Optional.empty();
        }
        OperationProgress progress = new OperationProgress(run);
        progress.check();
        return progress.slowestRecovery();
    }

    public static boolean isAnswered(History history, Operation operation) {
        return operation.outcome() == Outcome.OK
                || operation.hasMismatch()
                || history.errorKind(operation.index()) == ErrorKind.REFUSED_HALFWAY
                || TestCommands.hasFailed(operation);
    }

    private void judge(String what, List<Operation> tried, boolean hadWorked) {
        Operation answered =
                tried.stream()
                        .filter(operation -> isAnswered(history, operation))
                        .findFirst()
                        .orElse(null);
        if (answered == null) {
            unanswered(what, tried, hadWorked);
        } else if (answered.index() != tried.getFirst().index()) {
            recoveries.put(answered.invokedNanos() - healedNanos, what);
        }
    }

    private void unanswered(String what, List<Operation> tried, boolean hadWorked) {
        // The runner may have given up on the very last one.
        Operation telling = tried.get(Math.max(0, tried.size() - 2));
        long waited = tried.getLast().invokedNanos() - tried.getFirst().invokedNanos();
        String sentence = sentence(what, tried.size(), String.valueOf(telling.error()));
        if (history.errorKind(telling.index()) == ErrorKind.REJECTED
                || isAboutDeletedObject(telling)) {
            open.add(sentence + " (if that is a regular answer, list it under refused)");
        } else if (hadWorked && waited >= run.expectations().progressNanos() / 2) {
            List<Operation> last = tried.subList(Math.max(0, tried.size() - SHOWN), tried.size());
            violated.add(
                    new Evidence(
                                    "",
                                    sentence + afterWaiting(tried.getLast().invokedNanos()),
                                    last.stream().map(Operation::index).toList())
                            .at(site(tried.getFirst().f())));
        } else {
            open.add(sentence);
        }
    }

    private boolean isAboutDeletedObject(Operation failed) {
        DeletedObjects deleted = new DeletedObjects();
        for (int i = 0; i < history.size(); i++) {
            deleted.add(
                    history.f(i),
                    history.key(i),
                    history.outcome(i) == Outcome.OK,
                    history.responses(i));
        }
        return deleted.explain(failed.key(), history.responses(failed.index()));
    }

    private void judge(KeyProbe probe) {
        String what = probe.operation() + " of " + probe.key();
        if (probe.error() != null) {
            violated.add(
                    new Evidence(
                                    "",
                                    sentence(what, probe.attempts(), probe.error())
                                            + afterWaiting(probe.timeNanos()),
                                    firstFailures(probe))
                            .at(site(probe.operation())));
        } else if (probe.attempts() > 1) {
            recoveries.put(probe.timeNanos() - healedNanos, what);
        }
    }

    /// The first operations of the key after the last one that was answered. The cause is most likely among them.
    private List<Integer> firstFailures(KeyProbe probe) {
        List<Integer> failures = new ArrayList<>();
        for (Operation operation : history.operations()) {
            if (operation.f().equals(probe.operation()) && probe.key().equals(operation.key())) {
                if (!isAnswered(history, operation)) {
                    failures.add(operation.index());
                } else {
                    failures.clear();
                }
            }
        }
        return failures.stream().limit(SHOWN).toList();
    }

    private static FailureSite site(String operation) {
        return new FailureSite("", operation + " gets no answer", "", "");
    }

    private static String sentence(String what, int attempts, String error) {
        return "\"%s\" did not succeed after healing, in %s: %s"
                .formatted(what, Plural.plain(attempts, "attempt"), error);
    }

    private String afterWaiting(long untilNanos) {
        return " (after waiting " + Descriptions.length(untilNanos - healedNanos) + ")";
    }

    private Optional<String> slowestRecovery() {
        return Optional.ofNullable(recoveries.lastEntry())
                .filter(slowest -> slowest.getKey() > SLOW_NANOS)
                .map(slowest ->
                        "recovery was slow: \"%s\" was only answered %s after healing"
                                .formatted(
                                        slowest.getValue(), Descriptions.length(slowest.getKey())));
    }

    /// The violations, of which the first says so if a connection has vanished without a reset since its operation last worked.
    private List<Evidence> withVanishedConnection() {
        if (violated.isEmpty()) {
            return violated;
        }
        long workedNanos = lastAnsweredNanos(violated.getFirst());
        Optional<String> fault =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .filter(struck -> struck.timeNanos() >= workedNanos)
                        .filter(struck -> struck.effects().has(StrikeEffect.DROPS_CONNECTIONS))
                        .map(NemesisEvent.FaultInjected::fault)
                        .map(struck -> struck.kind() + ":" + struck.variant().split(":", 2)[0])
                        .findFirst();
        if (fault.isEmpty()) {
            return violated;
        }
        List<Evidence> explained = new ArrayList<>(violated);
        Evidence first = violated.getFirst();
        explained.set(
                0,
                new Evidence(
                                first.kind(),
                                first.sentence() + ". " + vanishedClient(fault.get()),
                                first.operations())
                        .at(first.site()));
        return explained;
    }

    /// When the last operation of the same kind and key began that got an answer; 0 if none did.
    private long lastAnsweredNanos(Evidence failure) {
        return failure.operations().stream()
                .limit(1)
                .map(history::operation)
                .flatMap(failed ->
                        history.operations().stream()
                                .filter(other ->
                                        other.f().equals(failed.f())
                                                && Objects.equals(other.key(), failed.key())))
                .filter(other -> isAnswered(history, other))
                .mapToLong(Operation::invokedNanos)
                .max()
                .orElse(0);
    }

    private static String vanishedClient(String fault) {
        return "A connection had vanished without a reset. If you accept what follows from that, write  tolerates: {\"%1$s\": false}; in Java, tolerates(\"%1$s\", false)"
                .formatted(fault);
    }
}
