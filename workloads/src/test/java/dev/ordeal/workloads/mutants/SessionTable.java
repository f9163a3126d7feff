package dev.ordeal.workloads.mutants;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.workloads.mutants.Amnesia.Loss;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The latest request of each client of a [RaftNode], with its answer. It recognizes no older one, as the promise allows.
final class SessionTable {
    private record Applied(long number, String f, Completion answer) {}

    private final Amnesia flaw;
    private final Map<String, Applied> bySession = new HashMap<>();

    /// The requests that a mutant has proposed as the leader since its start.
    private final Set<OperationId> proposed = new HashSet<>();

    SessionTable(Amnesia flaw) {
        this.flaw = flaw;
    }

    SessionTable copy() {
        SessionTable copy = new SessionTable(flaw);
        copy.bySession.putAll(bySession);
        return copy;
    }

    private Optional<Completion> findAnswer(OperationId id) {
        return Optional.ofNullable(bySession.get(id.session()))
                .filter(latest -> latest.number == id.sequence())
                .map(Applied::answer);
    }

    /// Finds the answer that a mutant gives without a further entry in its log.
    Optional<Completion> findOnArrival(Operation operation, OperationId id) {
        return findAnswer(id)
                .filter(answer -> flaw.has(Loss.CHECKS_ONLY_ON_ARRIVAL, operation.f()));
    }

    /// Whether a mutant acknowledges a request only because it has proposed it before, although a later leader has removed that entry.
    boolean mistakesForDuplicate(Operation operation, OperationId id, BooleanSupplier isInLog) {
        return flaw.has(Loss.REMEMBERS_LOST_REQUESTS, operation.f())
                && !proposed.add(id)
                && !isInLog.getAsBoolean();
    }

    /// Applies a request unless it is a repetition, and returns the answer; empty if the client gets none.
    ///
    /// @param isReplayed whether the node had it in its log when it started
    Optional<Completion> applyOnce(
            Operation operation, OperationId id, boolean isReplayed, Supplier<Completion> apply) {
        Optional<Completion> first = findAnswer(id);
        if (first.isPresent() && !flaw.has(Loss.CHECKS_ONLY_ON_ARRIVAL, operation.f())) {
            return switch (flaw.loss()) {
                case FAILS_REPETITIONS ->
                        Optional.of(new Completion.Failed("the session has expired"));
                case REFUSES_REPETITIONS ->
                        Optional.of(new Completion.Refused(Completion.NO_VERSION));
                case IGNORES_REPETITIONS -> Optional.empty();
                default -> first;
            };
        }
        Completion answer = apply.get();
        if (!flaw.has(Loss.IGNORES_NUMBERS, operation.f())
                && !(isReplayed && flaw.has(Loss.RESTART_DROPS_SESSIONS, operation.f()))) {
            bySession.put(id.session(), new Applied(id.sequence(), operation.f(), answer));
        }
        return Optional.of(answer);
    }

    void noteElected() {
        bySession.values().removeIf(applied -> flaw.has(Loss.NEW_LEADER_DROPS_SESSIONS, applied.f));
    }

    void install(SessionTable snapshot) {
        snapshot.bySession.forEach((session, applied) -> {
            if (flaw.has(Loss.SNAPSHOT_DROPS_SESSIONS, applied.f)) {
                bySession.remove(session);
            } else if (!flaw.has(Loss.SNAPSHOT_KEEPS_OLD_SESSIONS, applied.f)) {
                bySession.put(session, applied);
            }
        });
    }
}
