package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides whether a history is linearizable: splits it into what can be judged alone, lets the engines decide each part, cheapest first, and
/// explains what is violated.
///
/// The answer does not depend on the engine. Parts are decided in parallel, small ones first. A bound leaves only those parts
/// undecided that reach it. For any thread; an interrupt leaves the remaining parts undecided.
public final class Linearizability {
    /// Chooses the engine for each part.
    public static final String AUTO = "auto";

    /// With fewer operations than this, threads cost more than they save.
    private static final int WORTH_THREADS = 20_000;

    private Linearizability() {}

    /// The result for operations that were judged alone.
    ///
    /// @param engine which one decided
    /// @param why this engine
    /// @param nanos how long it took
    public record PartResult(Part part, Decision decision, String engine, String why, long nanos) {
        /// What tells these operations from the others: their key, or a list of keys; null where there are no others.
        public @Nullable Object key() {
            return part.key();
        }

        public int operations() {
            return part.size();
        }

        PartResult with(Decision evidence, String source) {
            return new PartResult(part, evidence, source, why, nanos);
        }
    }

    /// The names that `check` accepts, in addition to [#AUTO].
    public static Set<String> engines() {
        return Engines.names();
    }

    /// Whether the evidence of this engine holds whatever all other operations did. A [BankWindow] does not, nor that of
    /// [PossibleStates] or [ShortEvidence].
    public static boolean provesByCores(String engine) {
        return !List.of(Engines.BANK.name(), PossibleStates.NAME, ShortEvidence.NAME)
                .contains(engine);
    }

    /// Decides a history with the best engines for it. Parts are in the order of their first operations.
    public static List<PartResult> check(History history, Model<?> model, Bounds bounds) {
        return check(history, model, AUTO, bounds);
    }

    /// Decides a history with one engine, or [#AUTO].
    ///
    /// @throws IllegalArgumentException if there is no such engine, or the model does not know an operation
    public static List<PartResult> check(
            History history, Model<?> model, String engine, Bounds bounds) {
        if (engine.equals(AUTO)) {
            return check(history, model, Engines.ALL, bounds.start(), bounds::startExplaining);
        }
        Engine chosen =
                Engines.named(engine)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "there is no engine \"%s\": choose one of auto, %s"
                                                .formatted(engine, String.join(", ", engines()))));
        Engine alone = new Engine(engine, "asked for", any -> true, 0, chosen::decide);
        return check(history, model, List.of(alone), bounds.start(), bounds::startExplaining);
    }

    /// Decides a history with the best engines for it, after trying this one.
    public static List<PartResult> check(
            History history, Model<?> model, Engine first, Bounds bounds) {
        List<Engine> engines = new ArrayList<>(Engines.ALL);
        engines.addFirst(first);
        return check(history, model, engines, bounds.start(), bounds::startExplaining);
    }

    static List<PartResult> check(
            History history,
            Model<?> model,
            List<Engine> engines,
            Budget deciding,
            Supplier<Budget> explaining) {
        Admission.check(history, model);
        Part[] parts;
        try {
            parts = Part.split(history, model, deciding.part());
        } catch (Exhausted e) {
            return List.of(open(Part.whole(history), e.why()));
        }
        List<PartResult> results = decided(parts, history.size(), model, engines, deciding);
        Budget budget = explaining.get();
        return results.stream().map(result -> explained(result, model, budget.part())).toList();
    }

    /// The longest order of a violated part, and why nothing can come next. It costs about as much as deciding, and the verdict
    /// does not need it, so it is a separate request. It is empty if the budget is used up.
    ///
    /// @param result of [#check] for this model
    public static Decision.Progress furthest(Model<?> model, PartResult result, Budget budget) {
        try {
            return findLongestOrder(model, result, budget);
        } catch (Exhausted e) {
            return Decision.Progress.NONE;
        }
    }

    /// As [#furthest]. The result is empty if the violation was proved without a search, and the searches are stuck before it.
    ///
    /// @throws Exhausted if the budget is used up
    static Decision.Progress findLongestOrder(Model<?> model, PartResult result, Budget budget) {
        if (!(result.decision instanceof Decision.NotLinearizable violated)) {
            throw new IllegalArgumentException("only what is violated has a longest prefix");
        }
        Part whole = result.part;
        List<Engine> engines =
                result.engine.equals(Engines.SEARCH.name()) ? Engines.ALL : Engines.UNTIL_STALLED;
        return Furthest.of(
                whole,
                model,
                Arrays.stream(violated.core()).map(whole::place).toArray(),
                part -> decide(part, model, engines, budget.part()).decision,
                budget.part());
    }

    /// The results in the order of the parts; small parts are decided first.
    static List<PartResult> decided(
            Part[] parts, int operations, Model<?> model, List<Engine> engines, Budget budget) {
        int[] bySize = Part.sorted(IntStream.range(0, parts.length), i -> parts[i].size());
        PartResult[] results = new PartResult[parts.length];
        if (operations < WORTH_THREADS || parts.length == 1) {
            for (int i : bySize) {
                results[i] = decide(parts[i], model, engines, budget.part());
            }
            return Arrays.asList(results);
        }
        List<Future<PartResult>> futures = new ArrayList<>();
        // Closing it waits, and passes an interrupt on, so that the current decisions stop.
        try (ExecutorService pool =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            for (int i : bySize) {
                futures.add(pool.submit(() -> decide(parts[i], model, engines, budget.part())));
            }
        }
        for (int k = 0; k < bySize.length; k++) {
            Part part = parts[bySize[k]];
            Future<PartResult> future = futures.get(k);
            results[bySize[k]] =
                    switch (future.state()) {
                        case SUCCESS -> future.resultNow();
                        case FAILED -> throw failure(future.exceptionNow());
                        case RUNNING, CANCELLED -> open(part, "it was interrupted");
                    };
        }
        return Arrays.asList(results);
    }

    static RuntimeException failure(Throwable cause) {
        return cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }

    static PartResult decide(Part part, Model<?> model, List<Engine> engines, Budget budget) {
        long start = System.nanoTime();
        List<String> unfit = new ArrayList<>();
        for (Engine engine : engines) {
            if (!engine.knows(model)) {
                continue;
            }
            Decision decision = decide(part, model, engine, budget);
            if (decision instanceof Decision.Unfit(String why)) {
                unfit.add(why);
                continue;
            }
            // The first engine's reason describes this part best.
            String why = unfit.isEmpty() ? engine.why() : unfit.getFirst();
            return new PartResult(part, decision, engine.name(), why, System.nanoTime() - start);
        }
        return open(part, String.join("; ", unfit));
    }

    static Decision decide(Part part, Model<?> model, Engine engine, Budget budget) {
        try {
            return engine.decide(part, model, budget);
        } catch (Exhausted e) {
            return new Decision.Open(e.why());
        } catch (OutOfMemoryError e) {
            // The memory bound was too high for this heap. The engine's data is free again here.
            return new Decision.Open("the heap is full: allow less memory or give the JVM more");
        } finally {
            budget.release();
        }
    }

    private static PartResult open(Part part, String why) {
        return new PartResult(part, new Decision.Open(why), "none", why, 0);
    }

    /// Minimizes the core of a violation, and adds a sentence if there is none. It never changes the verdict.
    static PartResult explained(PartResult result, Model<?> model, Budget budget) {
        Part part = result.part;
        if (!(result.decision instanceof Decision.NotLinearizable(String sentence, int[] proof))
                || !provesByCores(result.engine)) {
            return result;
        }
        IntStream places =
                proof.length == 0
                        ? IntStream.range(0, part.size())
                        : Arrays.stream(proof).map(part::place).sorted();
        int[] required = places.filter(part::required).toArray();
        if (result.engine.equals(Engines.SEARCH.name())) {
            return SearchEvidence.explain(result, required, model, budget);
        }
        int[] core = part.operations(Cores.smallest(part, model, budget, required));
        String words =
                sentence.isEmpty()
                        ? Descriptions.core(part.history(), core, "linearizable")
                        : sentence;
        return result.with(new Decision.NotLinearizable(words, core), result.engine);
    }
}
