package dev.ordeal.checker.data;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Details;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.KeyResult;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.Witness;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.CommitOrder;
import dev.ordeal.checker.commit.Committed;
import dev.ordeal.checker.diagnosis.DamageSurvey;
import dev.ordeal.checker.diagnosis.Diagnoser;
import dev.ordeal.checker.diagnosis.Diagnosis;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.linear.LongestOrders;
import dev.ordeal.checker.linear.ModelAnomalies;
import dev.ordeal.checker.linear.Part;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.linear.ShortEvidence;
import dev.ordeal.checker.linear.Verifier;
import dev.ordeal.checker.model.AppendList;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.model.StepModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks that a history is linearizable by a model: `linearizable register`.
///
/// @param committed the committed log of a record, whose order may be a witness
public record LinearizableCheck(
        String name, Model<?> model, String engine, Function<RunRecord, Committed> committed)
        implements Check {
    public static final String PREFIX = "linearizable ";
    private static final int MAX_KEYS_LISTED = 1000;
    private static final long NAMING_STEPS = 5_000_000;

    /// The number of steps of the longest order that the report shows, with the state after each.
    private static final int LAST_STEPS = 20;

    public static boolean isName(String check) {
        return check.startsWith(PREFIX);
    }

    public static Optional<Check> named(
            String check, String engine, Function<RunRecord, Committed> committed) {
        if (!isName(check)) {
            return Optional.empty();
        }
        String name = check.substring(PREFIX.length());
        Finding unknown = Finding.undecided(check, "there is no model named \"" + name + "\"");
        return Models.named(name)
                .<Check>map(model -> new LinearizableCheck(check, model, engine, committed))
                .or(() -> Optional.of(Check.of(check, (run, bounds) -> unknown)));
    }

    @Override
    public Finding check(RunRecord run, Bounds bounds) {
        History history = run.history();
        long start = System.nanoTime();
        List<PartResult> parts =
                engine.equals(Linearizability.AUTO) && !run.nodes().isEmpty()
                        ? Linearizability.check(
                                history, model, CommitOrder.engine(committed.apply(run)), bounds)
                        : Linearizability.check(history, model, engine, bounds);
        Duration time = Duration.ofMillis((System.nanoTime() - start) / 1_000_000);
        Budget explaining = bounds.startExplaining();
        Diagnoser diagnoser = new Diagnoser(history);
        LongestOrders orders = new LongestOrders(model);
        ModelAnomalies.Names names = nameAnomalies(parts, orders, bounds);
        Iterator<Optional<String>> anomalies = names.ofParts().iterator();
        List<Witness> witnesses = new ArrayList<>();
        List<DamageSurvey.Violated> named = new ArrayList<>();
        List<DamageSurvey.Violated> unnamed = new ArrayList<>();
        List<Evidence> open = new ArrayList<>();
        List<KeyResult> keys = new ArrayList<>();
        TreeMap<String, Integer> engines = new TreeMap<>();
        int operations = 0;
        for (PartResult part : parts) {
            operations += part.operations();
            PartResult shown = part;
            KeyResult.State state;
            KeyResult.@Nullable Furthest furthest = null;
            switch (part.decision()) {
                case Decision.Linearizable(int[] order) -> {
                    state = KeyResult.State.VALID;
                    witnesses.add(new Witness(part.key(), order));
                }
                case Decision.NotLinearizable(String sentence, int[] core) -> {
                    state = KeyResult.State.VIOLATED;
                    // The usual names of anomalies assume that operations mean what they do in our
                    // models.
                    Diagnosis diagnosis =
                            diagnoser.diagnose(
                                    model instanceof StepModel ? new int[0] : core, sentence);
                    String kind =
                            anomalies.hasNext()
                                    ? anomalies.next().orElse(diagnosis.kind())
                                    : diagnosis.kind();
                    Decision.Progress way = orders.find(part, explaining);
                    boolean isDiagnosed = !diagnosis.happened().equals(sentence);
                    shown =
                            ShortEvidence.replace(part, isDiagnosed, model, way, explaining.part())
                                    .orElse(part);
                    Decision.NotLinearizable evidence = (Decision.NotLinearizable) shown.decision();
                    String happened =
                            shown.equals(part) ? diagnosis.happened() : evidence.sentence();
                    String whole = new Diagnosis(diagnosis.kind(), happened).sentence(part.key());
                    (isDiagnosed ? named : unnamed)
                            .add(
                                    new DamageSurvey.Violated(
                                            part.part(),
                                            new Evidence(kind, whole, list(evidence.core()))));
                    boolean ends = endsAt(part.part(), evidence.core(), way.order());
                    furthest = furthest(history, model, way, ends, explaining.part());
                }
                case Decision.Open(String why, Decision.Progress way) -> {
                    state = KeyResult.State.UNDECIDED;
                    open.add(new Evidence(undecided(part, why, way), list(way.order()), List.of()));
                    furthest = furthest(history, model, way, true, explaining.part());
                }
                case Decision.Unfit unfit ->
                        throw new IllegalStateException("no engine decided: " + unfit.why());
            }
            engines.merge(shown.engine(), 1, Integer::sum);
            if (keys.size() < MAX_KEYS_LISTED || state == KeyResult.State.VIOLATED) {
                keys.add(result(shown, state, furthest));
            }
        }
        // A violation with a common name is easier to understand than the words of an engine.
        named.addAll(unnamed);
        Verdict verdict =
                !named.isEmpty()
                        ? violated(named, names.initialKind(), run, bounds)
                        : !open.isEmpty()
                                ? new Verdict.Undecided(open.getFirst().sentence(), open)
                                : ordered(run, witnesses, operations, bounds);
        Map<String, Object> figures = Map.of("operations", operations);
        Details details = new Details(Models.distinctName(model), engines, time, keys, figures);
        Finding finding =
                new Finding(name, verdict, List.of(), details)
                        .comparing(
                                Compared.of(operations, Unit.OPERATION)
                                        .and(parts.size(), Unit.KEY));
        return verdict instanceof Verdict.Valid
                ? ModelTrial.review(
                        Overlooked.in(history, model, run.state().hasEnd()).applyTo(finding),
                        history,
                        model,
                        bounds)
                : finding;
    }

    /// Names the violated parts if the model is a user's step function, and none otherwise. The names become part of bug ids, so
    /// their budget is in steps, which do not depend on how busy the machine is.
    private ModelAnomalies.Names nameAnomalies(
            List<PartResult> parts, LongestOrders orders, Bounds bounds) {
        if (!(model instanceof StepModel) || bounds.explainTime().isZero()) {
            return new ModelAnomalies.Names(List.of(), "");
        }
        List<PartResult> violated =
                parts.stream()
                        .filter(part -> part.decision() instanceof Decision.NotLinearizable)
                        .toList();
        return ModelAnomalies.name(violated, model, orders, bounds.withSteps(NAMING_STEPS).start());
    }

    private static KeyResult result(
            PartResult it, KeyResult.State state, KeyResult.@Nullable Furthest furthest) {
        Duration time = Duration.ofMillis(it.nanos() / 1_000_000);
        return new KeyResult(
                it.key(), it.operations(), state, it.engine(), it.why(), time, furthest);
    }

    private static String undecided(PartResult part, String why, Decision.Progress way) {
        String what = part.key() == null ? "the history" : "key " + Descriptions.value(part.key());
        return "%s is undecided: %s; the longest linearizable prefix that was found has %s of %s operations"
                .formatted(what, why, way.order().length, part.operations());
    }

    /// @param initialKind the [Evidence#initialKind] of the first key, if the model is a step function
    private Verdict violated(
            List<DamageSurvey.Violated> keys, String initialKind, RunRecord run, Bounds bounds) {
        DamageSurvey.Violated first = keys.getFirst();
        if (!initialKind.isEmpty()) {
            keys.set(
                    0,
                    new DamageSurvey.Violated(
                            first.part(), first.first().withInitialKind(initialKind)));
        }
        IntPredicate isCommitted = operation -> committed.apply(run).hasKept(operation);
        List<Evidence> evidence =
                new DamageSurvey(name, run.history(), model, isCommitted, bounds).survey(keys);
        // An amount already says how many keys are damaged.
        int others =
                evidence.stream().allMatch(piece -> piece.damage() == null) ? keys.size() - 1 : 0;
        String more = others == 0 ? "" : " (and %s)".formatted(Plural.plain(others, "more key"));
        if (model instanceof Bank bank && run.expectations().minimumOperations() == 0) {
            more += BankSnapshots.overdraftHint(bank, run.history());
        }
        if (model instanceof AppendList list
                && run.expectations().minimumOperations() == 0
                && bounds.explainTime().isPositive()) {
            more += ReversedLists.hint(list, run.history(), bounds);
        }
        return new Verdict.Violated(Damage.formatHeadline(evidence) + more, evidence);
    }

    /// The verdict about a history of which every part has an order.
    private Verdict ordered(RunRecord run, List<Witness> witnesses, int operations, Bounds bounds) {
        History history = run.history();
        // In the record of a run, the versions come from our own clients, and the checks of the
        // nodes judge them.
        Optional<Evidence> versions =
                run.state().hasEnd() ? Optional.empty() : Versions.contradiction(history, model);
        if (versions.isPresent()) {
            String against = "the values have an order, but it is not that of the versions: ";
            return new Verdict.Violated(
                    against + versions.get().sentence(), List.of(versions.get()));
        }
        try {
            List<int[]> orders = witnesses.stream().map(Witness::order).toList();
            // A wrong checker is worse than one that stops.
            Optional<String> wrong = Verifier.refute(history, model, orders, bounds.start());
            if (wrong.isPresent()) {
                throw new IllegalStateException(
                        "a witness of ours is wrong, please report this history: " + wrong.get());
            }
        } catch (Exhausted e) {
            return new Verdict.Undecided(
                    "every key has a witness, but playing them back was not finished: " + e.why());
        }
        String many = Plural.plain(operations, "operation");
        String keys = Plural.plain(witnesses.size(), "key");
        String are = operations == 1 ? "is" : "are";
        String sentence = "%s on %s %s linearizable as %s".formatted(many, keys, are, model.name());

        return new Verdict.Valid(sentence, witnesses);
    }

    /// Whether the longest order ends at one of the operations of the core, so that both show the same violation; otherwise
    /// another one comes before it.
    private static boolean endsAt(Part part, int[] core, int[] order) {
        History history = part.history();
        BitSet placed = new BitSet(history.size());
        Arrays.stream(order).forEach(placed::set);
        IntStream left =
                IntStream.range(0, part.size()).map(part::operation).filter(i -> !placed.get(i));
        int earliest = left.map(history::returnRank).min().orElse(Integer.MAX_VALUE);
        return Arrays.stream(core).anyMatch(i -> history.returnRank(i) == earliest);
    }

    /// The longest order, its last steps with their states, and why nothing can come next; null if it is unknown.
    private static <S> KeyResult.@Nullable Furthest furthest(
            History history,
            Model<S> model,
            Decision.Progress way,
            boolean endsAtEvidence,
            Budget budget) {
        int[] order = way.order();
        if (order.length == 0 && way.stuck().isEmpty()) {
            return null;
        }
        List<KeyResult.Step> last = new ArrayList<>();
        S state = model.initial();
        try {
            for (int place = 0; place < order.length; place++) {
                budget.step();
                S before = state;
                state = model.step(before, Call.of(history, order[place])).orElse(before);
                if (place >= order.length - LAST_STEPS) {
                    String what = Descriptions.operation(history, order[place]);
                    String after =
                            Models.isBuiltIn(model)
                                    ? Descriptions.value(state)
                                    : Descriptions.state(history, order[place], model, state);
                    last.add(new KeyResult.Step(order[place], what, after));
                }
            }
        } catch (Exhausted e) {
            // Only the states are then missing.
            last.clear();
        }
        return new KeyResult.Furthest(order, way.stuck(), last, endsAtEvidence);
    }

    private static List<Integer> list(int[] numbers) {
        return Arrays.stream(numbers).boxed().toList();
    }
}
