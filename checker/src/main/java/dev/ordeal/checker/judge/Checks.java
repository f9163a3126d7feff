package dev.ordeal.checker.judge;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.CheckFamily;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.commit.ClusterFacts;
import dev.ordeal.checker.commit.Committed;
import dev.ordeal.checker.data.BankSnapshots;
import dev.ordeal.checker.data.BankTotals;
import dev.ordeal.checker.data.DataRules;
import dev.ordeal.checker.data.DoubtfulAnswers;
import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.data.EventualSet;
import dev.ordeal.checker.data.HeldLocks;
import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.data.LinearizableCheck;
import dev.ordeal.checker.data.LockHolders;
import dev.ordeal.checker.data.OffsetLog;
import dev.ordeal.checker.data.QueueDelivery;
import dev.ordeal.checker.data.ReadBack;
import dev.ordeal.checker.data.SequentialCheck;
import dev.ordeal.checker.data.SessionGuarantees;
import dev.ordeal.checker.data.StaleReadsCheck;
import dev.ordeal.checker.data.TransactionCheck;
import dev.ordeal.checker.data.Versions;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Vocabulary;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.nodes.Invariants;
import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.nodes.NodeChecks;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.nodes.RemovedNodes;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.checker.nodes.TestCommands;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.progress.Progress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Finds checks by their names: ours, then those of other jars. Add a new check as a line here. For one record.
public final class Checks {
    private final String engine;
    private final Map<List<Object>, Finding> linearizable = new HashMap<>();
    private @Nullable ClusterFacts facts;

    public Checks(String engine) {
        this.engine = engine;
    }

    public Optional<Check> named(String name) {
        return switch (name) {
            case QueueDelivery.NAME, QueueDelivery.AT_LEAST_ONCE ->
                    data(name, (history, budget) -> new QueueDelivery(name, history, budget));
            case LockHolders.NAME -> data(name, LockHolders::new);
            case Durability.NAME -> one(name, Durability::check).map(Checks::ofClients);
            case Durability.WAIVED -> one(name, (run, budget) -> Durability.waive());
            case BankTotals.NAME -> data(name, BankTotals::new);
            case EventualSet.NAME -> data(name, EventualSet::new);
            case OffsetLog.NAME -> data(name, OffsetLog::new);
            case NodeChecks.COMMIT ->
                    one(name, (run, budget) -> NodeChecks.commit(run, facts(run), budget));
            case NodeChecks.ELECTION ->
                    one(name, (run, budget) -> NodeChecks.election(run, facts(run), budget));
            case Progress.NAME -> one(name, (run, budget) -> Progress.check(run));
            case OperationProgress.NAME ->
                    one(name, (run, budget) -> new OperationProgress(run).check());
            case TestCommands.NAME -> one(name, (run, budget) -> TestCommands.check(run.history()));
            case Versions.REVISIONS ->
                    one(name, (run, budget) -> Versions.neverGoBack(run.history()));
            case RepeatedAnswers.NAME ->
                    one(name, (run, budget) -> RepeatedAnswers.check(run.history()));
            case NodeFailures.NAME -> one(name, (run, budget) -> NodeFailures.check(run.history()));
            case Invariants.NAME -> one(name, (run, budget) -> Invariants.check(run.history()));
            case MemberChanges.NAME ->
                    one(name, (run, budget) -> MemberChanges.check(run.history()));
            case RemovedNodes.NAME -> one(name, (run, budget) -> RemovedNodes.check(run.history()));
            default ->
                    LinearizableCheck.named(name, engine, this::committed)
                            .map(this::once)
                            .or(() -> ReadBack.named(name).map(this::readBack))
                            .or(() -> SessionGuarantees.named(name))
                            .or(() -> SequentialCheck.named(name))
                            .or(() -> StaleReadsCheck.named(name))
                            .or(() -> TransactionCheck.named(name))
                            .or(() -> bankSnapshots(name))
                            .or(() -> heldLocks(name))
                            .map(Checks::ofClients)
                            .or(() -> foreign(name));
        };
    }

    private static Optional<Check> one(String name, BiFunction<RunRecord, Budget, Finding> rules) {
        return Optional.of(Check.of(name, (run, bounds) -> rules.apply(run, bounds.start())));
    }

    private static Optional<Check> data(String name, BiFunction<History, Budget, DataRules> rules) {
        return one(name, (run, budget) -> rules.apply(run.history(), budget).check())
                .map(Checks::ofClients);
    }

    private static Optional<Check> bankSnapshots(String name) {
        return BankSnapshots.bank(name)
                .flatMap(bank ->
                        one(
                                name,
                                (run, budget) ->
                                        new BankSnapshots(bank, run.history(), budget).check()));
    }

    private static Optional<Check> heldLocks(String name) {
        return HeldLocks.expiryOf(name)
                .flatMap(expiry ->
                        one(name, (run, budget) -> new HeldLocks(expiry, run, budget).check()));
    }

    private Check readBack(ReadBack data) {
        Model<?> model = data.model();
        String name = LinearizableCheck.PREFIX + model.name();
        return data.check(once(new LinearizableCheck(name, model, engine, this::committed)));
    }

    /// Two names of a record may stand for the same check of linearizability.
    private Check once(Check check) {
        return Check.of(
                check.name(),
                (run, bounds) ->
                        linearizable.computeIfAbsent(
                                List.of(check.name(), run.history()),
                                first -> check.check(run, bounds)));
    }

    /// For what clients saw.
    private static Check ofClients(Check check) {
        return Check.of(
                check.name(),
                (run, bounds) -> {
                    // The assumptions of a run demand more: that each kind of operation succeeded.
                    boolean isRun = run.expectations().minimumOperations() > 0;
                    return ofClients(
                            check,
                            isRun ? Vocabulary.NONE : KnownOperations.of(check.name()),
                            run,
                            bounds);
                });
    }

    /// The finding of a check, unless the answers prove nothing or have another meaning.
    public static Finding ofClients(Check check, Vocabulary words, RunRecord run, Bounds bounds) {
        return new DoubtfulAnswers(
                        run.history(),
                        words,
                        (other, rest) -> check.check(run.with(other), rest),
                        bounds,
                        false)
                .judge();
    }

    private static Optional<Check> foreign(String name) {
        return ServiceLoader.load(CheckFamily.class).stream()
                .flatMap(family -> family.get().named(name).stream())
                .findFirst();
    }

    /// The committed log of the record, computed once for all checks.
    public Committed committed(RunRecord record) {
        return facts(record).log();
    }

    private ClusterFacts facts(RunRecord record) {
        if (facts == null) {
            facts = record.facts();
        }
        return facts;
    }
}
