package dev.ordeal.benchmarks.checker;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.model.StepModel;
import dev.ordeal.checker.txn.ConsistencyModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a history is checked for: a model at a level.
///
/// @param level null for a model that has no levels
/// @param isOwn whether the model is checked as if a user had written it: with its step function, but without hints or engines of its own
public record Subject(String model, @Nullable String level, boolean isOwn) {
    static final String LINEARIZABLE = "linearizable";

    /// The subject with which all others are compared.
    static final Subject REGISTER = new Subject("register", LINEARIZABLE, false);

    private static final List<String> SESSION_GUARANTEES =
            List.of(
                    "read-your-writes",
                    "monotonic-reads",
                    "monotonic-writes",
                    "writes-follow-reads");

    private static final String BALANCES = "[20,20,20,20,20,20,20,20]";

    private static final Map<String, String> INITIAL =
            Map.of(
                    "bank",
                    BALANCES,
                    "overdraft-bank",
                    BALANCES,
                    "semaphore",
                    "3",
                    "bounded-queue",
                    "8");

    /// Lists every model and level, and every model once more as a user's own.
    public static List<Subject> listAll() {
        List<Subject> all = new ArrayList<>();
        for (Model<?> model : Models.all()) {
            all.add(new Subject(model.name(), LINEARIZABLE, false));
            all.add(new Subject(model.name(), LINEARIZABLE, true));
        }
        Stream.concat(Stream.of("sequential", "stale-reads"), SESSION_GUARANTEES.stream())
                .forEach(level -> all.add(new Subject("register", level, false)));
        all.add(new Subject("set-full", null, false));
        all.add(new Subject("log", null, false));
        for (ConsistencyModel level : ConsistencyModel.values()) {
            all.add(new Subject("list-append", level.title(), false));
            all.add(new Subject("rw-register", level.title(), false));
        }
        return all;
    }

    boolean isTransactional() {
        return model.equals("list-append") || model.equals("rw-register");
    }

    /// Whether a read may answer from an old state, as long as that is not older than what its client has seen.
    boolean allowsLag() {
        return level != null
                && !level.equals(LINEARIZABLE)
                && !level.matches("strict-.*|strong-(?!session).*");
    }

    /// Whether the check needs every written value to be new.
    boolean needsUniqueValues() {
        return !LINEARIZABLE.equals(level) && !"sequential".equals(level);
    }

    /// The name of the model with its initial state.
    String startedModel() {
        return INITIAL.containsKey(model) ? model + Models.FROM + INITIAL.get(model) : model;
    }

    /// Checks a history through the library.
    Finding check(History history, Bounds bounds) {
        String name = checkName();
        if (isOwn) {
            Model<?> own = removeHints(Models.named(startedModel()).orElseThrow());
            return new Judge().linearizable(name, history, own, bounds);
        }
        RunRecord record = new RunRecord(history, List.of(), List.of(name), Expectations.none());
        return new Judge().check(name, record, bounds);
    }

    private static <S> Model<S> removeHints(Model<S> model) {
        StepModel<S> own = Model.of(model.name(), model.initial(), model::step);
        return model.byKey() ? own : own.acrossKeys();
    }

    private String checkName() {
        if (level == null) {
            return model;
        }
        return SESSION_GUARANTEES.contains(level) ? level : level + " " + startedModel();
    }

    /// The options of `ordeal check`.
    List<String> options() {
        List<String> options = new ArrayList<>(List.of("--model", model));
        if (level != null) {
            options.addAll(List.of("--consistency", level));
        }
        if (INITIAL.containsKey(model)) {
            options.addAll(List.of("--initial", INITIAL.get(model)));
        }
        return options;
    }

    @Override
    public String toString() {
        return (isOwn ? "own " : "")
                + model
                + (level == null || level.equals(LINEARIZABLE) ? "" : " " + level);
    }
}
