package dev.ordeal.results.report.findings;

import static dev.ordeal.checker.linear.Descriptions.state;
import static dev.ordeal.checker.linear.Descriptions.stuck;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.KeyResult;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The longest legal order of a piece of evidence in words, for the terminal and the page.
///
/// @param steps empty if only the length of the order is known
/// @param reasons why no other operation can come next
public record LongestOrder(String sentence, List<Step> steps, List<String> reasons) {
    private static final int MAX_OPERATIONS = 200;
    private static final int MAX_REASONS = 50;

    /// One operation of the order, in words.
    ///
    /// @param operation its index in the history
    public record Step(int operation, String words) {}

    /// Empty if the finding is not about linearizability. For an undecided key, or if [PrecedenceSearch] gives up, it says how far the
    /// checker got with the whole key.
    public static Optional<LongestOrder> of(History history, Finding finding, Evidence piece) {
        return keyOf(history, finding, piece)
                .flatMap(key ->
                        Optional.ofNullable(finding.details().model())
                                .filter(name -> isSearchable(key, piece))
                                .flatMap(Models::named)
                                .flatMap(model -> search(history, model, piece))
                                .or(() ->
                                        Optional.ofNullable(key.furthest())
                                                .map(LongestOrder::ofWholeKey))
                                .map(order -> order.mentioningEarlierViolation(key)));
    }

    private static boolean isSearchable(KeyResult key, Evidence piece) {
        int size = piece.operations().size();
        return key.state() == KeyResult.State.VIOLATED
                && Linearizability.provesByCores(key.engine())
                && size > 0
                && size <= MAX_OPERATIONS;
    }

    private static <S> Optional<LongestOrder> search(
            History history, Model<S> model, Evidence piece) {
        return PrecedenceSearch.longest(history, model, piece.operations())
                .map(order -> describe(history, model, order, piece.operations().size()));
    }

    private static <S> LongestOrder describe(
            History history, Model<S> model, PrecedenceSearch.Order<S> order, int size) {
        List<Step> steps = new ArrayList<>();
        S previous = model.initial();
        for (PrecedenceSearch.Step<S> step : order.steps()) {
            int index = step.operation();
            String words = Descriptions.what(history.operation(index)) + ": ";
            if (!step.before().equals(previous)) {
                words +=
                        "fits once other operations have made the state "
                                + state(history, index, model, step.before())
                                + "; ";
            }
            words += step.after().equals(step.before()) ? "the state stays " : "the state becomes ";
            steps.add(
                    new Step(
                            index,
                            Printable.line(words + state(history, index, model, step.after()))));
            previous = step.after();
        }
        String hopeless =
                (steps.isEmpty() ? " at first" : "") + ", and no other operations can make it fit";
        List<String> reasons =
                order.refused().stream()
                        .limit(MAX_REASONS)
                        .map(next ->
                                Printable.line(
                                        stuck(history, next, model, order.state(), false)
                                                + hopeless))
                        .toList();
        String sentence =
                size == 1
                        ? "No legal order contains this operation."
                        : "The longest legal order has %s of these %s operations; all others are optional in it."
                                .formatted(steps.size(), size);
        return new LongestOrder(sentence, steps, reasons);
    }

    private static LongestOrder ofWholeKey(KeyResult.Furthest furthest) {
        return new LongestOrder(
                "The longest order that the checker found for this key has "
                        + Plural.of(furthest.order().length, "operation")
                        + ".",
                List.of(),
                Lists.first(furthest.stuck(), MAX_REASONS));
    }

    private LongestOrder mentioningEarlierViolation(KeyResult key) {
        return key.furthest() == null || key.furthest().endsAtEvidence()
                ? this
                : new LongestOrder(
                        "This is the smallest evidence, but the key has an earlier violation. "
                                + sentence,
                        steps,
                        reasons);
    }

    /// There is a piece for each key that is not valid. Undecided ones are in the same order, but of violations those with a name come
    /// first.
    private static Optional<KeyResult> keyOf(History history, Finding finding, Evidence piece) {
        String state = finding.verdict().label();
        List<KeyResult> keys =
                finding.details().keys().stream()
                        .filter(key -> key.state().label().equals(state))
                        .toList();
        if (finding.verdict() instanceof Verdict.Violated
                && keys.size() > 1
                && !piece.operations().isEmpty()) {
            Object wanted = history.key(piece.operations().getFirst());
            return keys.stream().filter(key -> Objects.equals(key.key(), wanted)).findFirst();
        }
        return keys.stream().skip(Findings.evidence(finding).indexOf(piece)).findFirst();
    }
}
