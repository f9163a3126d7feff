package dev.ordeal.checker.data;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.Witness;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tests whether a user's model can reject anything. It replays the witnesses of a valid history, and at a sample of their places
/// gives the model a [falsified][Falsifications] call instead, or leaves the call out, or repeats it. A model that accepts all of
/// that would have accepted a faulty system too.
///
/// The sample is evenly spaced, so a record always gets the same result. No search is needed: a witness that still holds proves that
/// the falsified history is valid.
///
/// @param <S> the model's state
final class ModelTrial<S> {
    /// About so many calls of each operation are falsified, unless the model rejects one sooner.
    private static final int SAMPLE = 200;

    /// A falsified call that leads to another state is followed by so many real ones, which may give it away.
    private static final int FOLLOWING_CALLS = 50;

    /// The number of recorded answers of an operation that are tried in place of others, besides the latest one.
    private static final int RECORDED_ANSWERS = 4;

    /// What is known of the calls of one operation.
    private static final class Kind {
        int calls;
        int replayed;
        boolean hasRefusals;
        boolean hasAnswers;
        boolean changesState;

        /// Whether the model has rejected another answer or outcome.
        boolean isCompared;

        /// Its first few different answers, and the last.
        final Set<Object> answers = new LinkedHashSet<>();

        @Nullable Object lastAnswer;

        /// The latest answer of the replay so far, and the latest one that differs from it.
        @Nullable Object latestAnswer;

        @Nullable Object olderAnswer;

        boolean isInSample() {
            return replayed % Math.ceilDiv(calls, SAMPLE) == 0;
        }

        void noteReplayed(Call call) {
            replayed++;
            if (call.result() instanceof Result.Value(Object answer)
                    && !answer.equals(latestAnswer)) {
                olderAnswer = latestAnswer;
                latestAnswer = answer;
            }
        }
    }

    private final History history;
    private final Model<S> model;
    private final Budget budget;
    private final SortedMap<String, Kind> kinds = new TreeMap<>();
    private boolean hasRejected;

    private ModelTrial(History history, Model<S> model, Budget budget) {
        this.history = history;
        this.model = model;
        this.budget = budget;
    }

    /// Makes a valid finding of a user's model undecided if the model rejects nothing. Otherwise it adds a bound that names the
    /// operations whose results made no difference.
    static Finding review(Finding finding, History history, Model<?> model, Bounds bounds) {
        if (Models.isBuiltIn(model) || !(finding.verdict() instanceof Verdict.Valid valid)) {
            return finding;
        }
        Budget budget = bounds.withSteps(Long.MAX_VALUE).start();
        return new ModelTrial<>(history, model, budget).review(finding, valid.witnesses());
    }

    private Finding review(Finding finding, List<Witness> witnesses) {
        witnesses.forEach(this::survey);
        if (kinds.isEmpty()) {
            return finding; // No operation has succeeded, which other checks say better.
        }
        witnesses.forEach(this::replay);
        if (!hasRejected) {
            return finding.withDoubt(
                    "the model %s has compared nothing: it also accepts the history with wrong results, and with lost or repeated operations. Let its step return Optional.empty() for an impossible result, as call.couldAnswer(…) tells, and check that it knows the operations by these names: %s%s"
                            .formatted(
                                    model.name(),
                                    String.join(", ", kinds.keySet()),
                                    listKinds(kind -> kind.hasAnswers).isEmpty()
                                            ? ". None of them has a result: record that of a read, as operation(…) does and action(…) does not"
                                            : ""));
        }
        return finding.withBounds(listBounds());
    }

    private List<Bound> listBounds() {
        List<Bound> bounds = new ArrayList<>();
        String ignored =
                listKinds(kind -> !kind.isCompared && (kind.hasAnswers || kind.hasRefusals));
        if (!ignored.isEmpty()) {
            bounds.add(
                    Bound.Kind.IGNORED_ANSWERS.saying(
                            "the results of %s made no difference to the model %s"
                                    .formatted(ignored, model.name())));
        }
        String idle =
                listKinds(kind -> !kind.hasAnswers && !kind.hasRefusals && !kind.changesState);
        if (!idle.isEmpty()) {
            bounds.add(
                    Bound.Kind.IGNORED_ANSWERS.saying(
                            "the calls of %s have no result, and never changed the state of the model %s"
                                    .formatted(idle, model.name())));
        }
        return bounds;
    }

    private String listKinds(Predicate<Kind> test) {
        return String.join(
                ", ",
                kinds.entrySet().stream()
                        .filter(kind -> test.test(kind.getValue()))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    /// Counts the answered calls of each operation, and collects some of their answers.
    private void survey(Witness witness) {
        for (int place = 0; place < witness.size(); place++) {
            budget.step();
            int operation = witness.operation(place);
            if (history.outcome(operation) == Outcome.UNKNOWN) {
                continue;
            }
            Kind kind = kinds.computeIfAbsent(history.f(operation), f -> new Kind());
            Call call = Call.of(history, operation);
            kind.calls++;
            kind.hasRefusals |= call.outcome() == Outcome.FAILED;
            if (call.result() instanceof Result.Value(Object answer)) {
                // Many tools repeat the argument as the result of a write.
                kind.hasAnswers |= !answer.equals(call.argument()) || model.readOnly(call);
                kind.lastAnswer = answer;
                if (kind.answers.size() < RECORDED_ANSWERS) {
                    kind.answers.add(answer);
                }
            }
        }
    }

    private void replay(Witness witness) {
        // The witness of sequential consistency has all keys in one order.
        Map<Integer, S> states = new HashMap<>();
        for (int place = 0; place < witness.size(); place++) {
            budget.step();
            int operation = witness.operation(place);
            Call call = Call.of(history, operation);
            S before = states.getOrDefault(objectOf(operation), model.initial());
            S after = model.step(before, call).orElse(before);
            states.put(objectOf(operation), after);
            Kind kind = kinds.get(call.f());
            if (kind == null || call.outcome() == Outcome.UNKNOWN) {
                continue;
            }
            kind.changesState = kind.changesState || !after.equals(before);
            if (kind.isInSample()) {
                falsify(kind, new Place(witness, place, call, before, after));
            }
            kind.noteReplayed(call);
        }
    }

    /// The number of the object whose state an operation meets.
    private int objectOf(int operation) {
        return model.byKey() ? history.keyId(operation) : 0;
    }

    /// A call of a witness, with the states before and after it.
    private final class Place {
        final Witness witness;
        final int index;
        final Call call;
        final S before;
        final S after;

        Place(Witness witness, int index, Call call, S before, S after) {
            this.witness = witness;
            this.index = index;
            this.call = call;
            this.before = before;
            this.after = after;
        }

        /// Whether the model rejects these calls in place of the real one, or one of the real calls that follow them.
        boolean rejects(Call... replacements) {
            Optional<S> state = Optional.of(before);
            for (Call replacement : replacements) {
                state = state.flatMap(current -> step(current, replacement));
            }
            if (state.equals(Optional.of(after))) {
                return false;
            }
            int object = objectOf(witness.operation(index));
            int end = Math.min(witness.size(), index + 1 + FOLLOWING_CALLS);
            for (int next = index + 1; next < end && state.isPresent(); next++) {
                int operation = witness.operation(next);
                if (objectOf(operation) == object) {
                    Optional<S> stepped = step(state.get(), Call.of(history, operation));
                    // A call with an unknown outcome need not have happened.
                    boolean isOptional = history.outcome(operation) == Outcome.UNKNOWN;
                    state = stepped.isEmpty() && isOptional ? state : stepped;
                }
            }
            return state.isEmpty();
        }
    }

    private Optional<S> step(S state, Call call) {
        budget.step();
        return model.step(state, call);
    }

    private void falsify(Kind kind, Place place) {
        Call call = place.call;
        if (!kind.isCompared) {
            kind.isCompared = rejectsOtherAnswer(kind, place) || rejectsOtherOutcome(kind, place);
            hasRejected |= kind.isCompared;
        }
        if (!hasRejected) {
            hasRejected = isNoticed(place) || isNoticed(place, call, call);
        }
    }

    private boolean rejectsOtherAnswer(Kind kind, Place place) {
        if (!(place.call.result() instanceof Result.Value(Object real))) {
            return false;
        }
        Stream<@Nullable Object> recorded =
                Stream.concat(
                        Stream.of(kind.latestAnswer, kind.olderAnswer, kind.lastAnswer),
                        kind.answers.stream());
        return recorded.anyMatch(answer ->
                answer != null
                        && !answer.equals(real)
                        && isNoticed(place, Falsifications.withAnswer(place.call, answer)))
                || Falsifications.inventAnswers(real).stream()
                        .anyMatch(answer ->
                                isRejected(place, Falsifications.withAnswer(place.call, answer)));
    }

    private boolean rejectsOtherOutcome(Kind kind, Place place) {
        Call opposite = Falsifications.withOppositeOutcome(place.call);
        return kind.hasRefusals
                ? isNoticed(place, opposite)
                : place.call.f().equals("cas") && isRejected(place, opposite);
    }

    /// Whether the model rejects calls that are like recorded ones, or throws at them. Either fails a test.
    private boolean isNoticed(Place place, Call... replacements) {
        return tryReplacing(place, replacements).orElse(true);
    }

    /// Whether the model rejects the history with this falsified call in place of the real one. An exception of the model is no rejection,
    /// because the model might just be unable to parse the invented value.
    private boolean isRejected(Place place, Call replacement) {
        return tryReplacing(place, replacement).orElse(false);
    }

    /// Returns whether the model rejects the replacements; empty if it throws.
    private Optional<Boolean> tryReplacing(Place place, Call... replacements) {
        try {
            return Optional.of(place.rejects(replacements));
        } catch (Exhausted e) {
            throw e;
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }
}
