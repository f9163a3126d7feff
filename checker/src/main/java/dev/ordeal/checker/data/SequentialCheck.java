package dev.ordeal.checker.data;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Details;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.Witness;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.linear.Sequential;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks that a history is sequentially consistent by a model: `sequential register`.
public final class SequentialCheck {
    static final String SEQUENTIAL = "sequential ";

    private SequentialCheck() {}

    public static Optional<Check> named(String check) {
        if (!check.startsWith(SEQUENTIAL)) {
            return Optional.empty();
        }
        return Models.named(check.substring(SEQUENTIAL.length()))
                .map(model ->
                        Check.of(
                                check,
                                (run, bounds) -> check(check, run.history(), model, bounds)));
    }

    /// Most histories are linearizable, which is stronger and faster to decide.
    private static Finding check(String name, History history, Model<?> model, Bounds bounds) {
        long start = System.nanoTime();
        Bounds half = bounds.withTime(bounds.time().dividedBy(2));
        List<PartResult> parts =
                Linearizability.check(history, model, half.withExplainTime(Duration.ZERO));
        List<Witness> witnesses = new ArrayList<>();
        int operations = 0;
        for (PartResult part : parts) {
            operations += part.operations();
            if (part.decision() instanceof Decision.Linearizable(int[] order)) {
                witnesses.add(new Witness(part.key(), order));
            }
        }
        boolean linearizable = witnesses.size() == parts.size();
        String even =
                "%s operations are sequentially consistent as %s: they are even linearizable"
                        .formatted(operations, model.name());
        Verdict verdict =
                linearizable
                        ? new Verdict.Valid(even, witnesses)
                        : verdict(
                                Sequential.decide(history, model, half.start()), operations, model);
        Duration time = Duration.ofMillis((System.nanoTime() - start) / 1_000_000);
        String engine = linearizable ? "linearizability" : "sequential";
        Map<String, Object> figures = Map.of("operations", operations);
        Details details = Details.of(model.name(), engine, time, figures);
        Finding finding =
                new Finding(name, verdict, List.of(), details)
                        .comparing(Compared.of(operations, Unit.OPERATION));
        return ModelTrial.review(finding, history, model, bounds);
    }

    private static Verdict verdict(Decision decision, int operations, Model<?> model) {
        return switch (decision) {
            case Decision.Linearizable(int[] order) ->
                    new Verdict.Valid(
                            "%s operations have one order that keeps the order of each process, as %s; they are not linearizable"
                                    .formatted(operations, model.name()),
                            List.of(new Witness(null, order)));
            case Decision.NotLinearizable(String sentence, int[] core) -> {
                String whole = "the history is not sequentially consistent: " + sentence;
                List<Integer> proof = Arrays.stream(core).boxed().toList();
                yield new Verdict.Violated(whole, List.of(new Evidence(whole, proof, List.of())));
            }
            case Decision.Open(String why, var way) ->
                    new Verdict.Undecided("the history is undecided: " + why);
            case Decision.Unfit(String why) ->
                    new Verdict.Undecided("the history is undecided: " + why);
        };
    }
}
