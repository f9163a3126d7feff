package dev.ordeal.junit;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.InModelsWords;
import dev.ordeal.checker.judge.HistoryChecks;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.txn.ConsistencyModel;
import dev.ordeal.junit.OrdealTest.Undecided;
import dev.ordeal.nemesis.Closest;
import dev.ordeal.workloads.session.JudgedRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/// Assertions about one history.
public final class HistoryAssert {
    private static final String LINEARIZABLE = "linearizable ";

    /// The time for minimizing the evidence is short, because there may be many seeds.
    static final Bounds USUAL_BOUNDS = Bounds.defaults().withExplainTime(Duration.ofSeconds(2));

    private final History history;
    private Import how = Import.USUAL;
    private Undecided undecided = Undecided.FAILS;

    private Bounds bounds = USUAL_BOUNDS;

    private @Nullable Path page;
    private boolean mayLoseCommits;
    private LockExpiry lockExpiry = LockExpiry.UNSTATED;

    HistoryAssert(History history) {
        this.history = history;
    }

    /// Sets the result of the test if the judge cannot decide; by default the test fails.
    public HistoryAssert undecided(Undecided then) {
        undecided = then;
        return this;
    }

    /// Says what answers mean, as `--answers` does: `"cas=0:done,incr=old"`.
    public HistoryAssert answers(String... rules) {
        how = how.withAnswers(rules);
        return this;
    }

    /// Says that the system may lose commits, so that the final reads of transactions need not show them.
    public HistoryAssert mayLoseCommits() {
        mayLoseCommits = true;
        return this;
    }

    /// Says when a lock may end without a release, for `passes("lock")`.
    public HistoryAssert lockExpiry(LockExpiry expiry) {
        lockExpiry = expiry;
        return this;
    }

    /// Sets the judge's time limit; by default 60 s.
    public HistoryAssert within(Duration time) {
        bounds = bounds.withTime(time);
        return this;
    }

    /// Sets the file for the report page, which is written for every verdict.
    public HistoryAssert reportTo(Path file) {
        page = file;
        return this;
    }

    /// Asserts that the history is linearizable: each operation took effect at one moment between its call and its return.
    ///
    /// @param model of the object: `register`, `cas-register`, `counter`, `set`, `queue`, …
    /// @throws AssertionFailedError with the operations that cannot be explained, or if the judge cannot decide
    public HistoryAssert isLinearizable(String model) {
        requireModel(model);
        return passes(LINEARIZABLE + model);
    }

    /// Asserts that the history is linearizable by a model of your own, such as one from [Model#of].
    ///
    /// @throws AssertionFailedError with the operations that cannot be explained, or if the judge cannot decide
    public HistoryAssert isLinearizable(Model<?> model) {
        History read =
                InModelsWords.of(
                        history,
                        how.withModel(Models.isBuiltIn(model) ? model.name() : "")
                                .withVocabulary(model.vocabulary()));
        JudgedRun judged = JudgedRun.history(read, new Judge().linearizable(model), page, bounds);
        require(judged.judgement().verdict(), undecided, judged.text());
        return this;
    }

    static void requireModel(String model) {
        if (Models.named(model).isEmpty()) {
            String all = String.join(", ", Models.all().stream().map(Model::name).toList());
            throw new IllegalArgumentException(
                    "there is no model \"" + model + "\"; choose from " + all);
        }
    }

    static void requireCheck(String check) {
        if (check.startsWith(LINEARIZABLE)) {
            requireModel(check.substring(LINEARIZABLE.length()));
        }
        if (!new Judge().knows(check)) {
            List<String> names = new ArrayList<>(List.of("monotonic-reads", "list-append"));
            for (ConsistencyModel level : ConsistencyModel.values()) {
                names.add(level.title() + " list-append");
                names.add(level.title() + " rw-register");
            }
            throw new IllegalArgumentException(
                    "there is no check \"%s\".%s Checks are named as in the results of ordeal check"
                            .formatted(check, Closest.suggestion(check, names)));
        }
    }

    /// Asserts a check of the judge, by its name: `serializable list-append`, `list-append`, …
    public HistoryAssert passes(String check) {
        requireCheck(check);
        JudgedRun judged = judge(check);
        require(judged.judgement().verdict(), undecided, judged.text());
        return this;
    }

    /// Ends the test with this message, unless the verdict is good.
    static void require(Verdict verdict, Undecided then, String message) {
        if (verdict instanceof Verdict.Undecided && then == Undecided.ABORTS) {
            throw new TestAbortedException(message);
        }
        if (!(verdict instanceof Verdict.Valid)) {
            throw new AssertionFailedError(message);
        }
    }

    private JudgedRun judge(String check) {
        List<String> checks = HistoryChecks.of(mayLoseCommits, lockExpiry).select(check, history);
        return JudgedRun.history(inWordsOf(check), checks, page, new Judge(), bounds);
    }

    /// What a test recorded has the names of its own operations, as files have.
    History inWordsOf(String check) {
        if (!check.startsWith(LINEARIZABLE) && how.rules().answers().isEmpty()) {
            return history;
        }
        String model = check.split(Models.FROM, 2)[0].replaceAll(".* ", "");
        return InModelsWords.of(
                history, how.withModel(model).withVocabulary(KnownOperations.of(check)));
    }
}
