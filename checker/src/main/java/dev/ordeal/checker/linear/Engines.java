package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.model.AppendList;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.KeyValue;
import dev.ordeal.checker.model.ListsAndTexts;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.MonotonicIds;
import dev.ordeal.checker.model.Mutex;
import dev.ordeal.checker.model.Queue;
import dev.ordeal.checker.model.UniqueIds;
import dev.ordeal.checker.model.UnorderedQueue;
import dev.ordeal.checker.model.ValueSet;
import dev.ordeal.checker.model.VersionedRegister;
import dev.ordeal.checker.model.WatchedRegister;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists all engines. Add a new one as an entry here.
final class Engines {
    private static final String NO_SEARCH = "it needs no search";

    /// With fewer writes of unknown outcome, the search of a register is fast.
    private static final int MIN_UNKNOWN = 8;

    /// The work that [AppendSearch] does before the general searches join it. They are seldom faster.
    private static final long HEAD_START_PER_OPERATION = 50_000;

    /// The work for each operation with which [Search] finishes a history in which it hardly ever goes back.
    private static final long SEARCH_PASS = 50;

    /// The [work][Transitions#work] for each operation with which [PossibleStates] covers a whole history of a model with few states. Its
    /// first turn is that long, so it can prove a late violation before the other searches have ordered all earlier operations.
    private static final long STATES_PASS = 300;

    /// The work for each operation with which [LocalSearch] gets far enough to show its pace.
    private static final long REPAIR_PASS = 200;

    /// The work for each operation with which [CounterBeam] finishes most histories of a counter that only grows.
    private static final long COUNTER_BEAM_PASS = 2_500;

    /// The work of the first search before others join it. Most histories need less.
    private static final long LOCAL_SEARCH_DELAY = 300_000;

    private static final long PROOF_DELAY = 500_000;

    /// About half a second.
    private static final long MAX_STALLED_WORK = 20_000_000;

    static final Engine SEARCH =
            new Engine(
                    "search", "no other engine knows this model", Engines::any, 0, Search::decide);

    /// A baseline for comparison, which is asked only by its name.
    static final Engine PORCUPINE =
            new Engine("porcupine", NO_SEARCH, Engines::any, 0, Porcupine::decide);

    /// Its evidence is not a core, but a window of the history: see [BankWindow].
    static final Engine BANK =
            new Engine(
                    "bank-reads",
                    "the transfers between reads are searched",
                    Bank.class::isInstance,
                    100,
                    BankReads::decide);

    /// Those without a general search, in the order in which they are asked.
    static final List<Engine> SPECIAL =
            List.of(
                    register("distinct", "no value is written twice", UniqueValueRegister::decide),
                    register("rules", NO_SEARCH, RegisterRules::decide),
                    register("changes", NO_SEARCH, uncertain(50_000_000, RegisterChanges::decide)),
                    register(
                            "two-values",
                            "two values are written, and the changes between them are searched",
                            uncertain(20_000_000, Engines::twoValues)),
                    new Engine(
                            "appends",
                            "the reads show the order of the appends",
                            KeyValue.class::isInstance,
                            100,
                            AppendedTexts::decide),
                    new Engine(
                            "lists",
                            "the reads show the order of the appends",
                            ListsAndTexts.class::isInstance,
                            300,
                            AppendedLists::decide),
                    new Engine(
                            "watches",
                            "the watches show the order of the writes",
                            WatchedRegister.class::isInstance,
                            300,
                            WatchedValues::decide),
                    new Engine(
                            "versions",
                            NO_SEARCH,
                            VersionedRegister.class::isInstance,
                            30,
                            FallingVersions::decide),
                    distinct("distinct-queue", Queue.Discipline.FIFO, UniqueValueQueue::decide),
                    new Engine(
                            "queue-elements",
                            "the order of the elements is searched",
                            container(Queue.Discipline.FIFO),
                            200,
                            QueueElements::decide),
                    distinct("distinct-stack", Queue.Discipline.LIFO, UniqueValueStack::decide),
                    new Engine(
                            "stack-nesting",
                            "the nesting of pushes and pops is searched",
                            container(Queue.Discipline.LIFO),
                            200,
                            StackNesting::decide),
                    distinct(
                            "distinct-priority-queue",
                            Queue.Discipline.PRIORITY,
                            UniqueValuePriorityQueue::decide),
                    new Engine(
                            "two-states",
                            "each element is searched alone",
                            model -> model instanceof Mutex || model instanceof ValueSet,
                            200,
                            SingleElements::decide),
                    new Engine(
                            "unique-ids",
                            NO_SEARCH,
                            UniqueIds.class::isInstance,
                            300,
                            UniqueIdsRule::decide),
                    new Engine(
                            "increasing-ids",
                            NO_SEARCH,
                            MonotonicIds.class::isInstance,
                            100,
                            IncreasingIds::decide),
                    new Engine(
                            "matching",
                            "the elements have no order",
                            UnorderedQueue.class::isInstance,
                            150,
                            BagMatching::decide),
                    new Engine(
                            "grow-only",
                            NO_SEARCH,
                            model -> model instanceof AppendList || model instanceof ValueSet,
                            200,
                            GrowOnly::decide),
                    new Engine(
                            "counter-bounds",
                            NO_SEARCH,
                            Counter.class::isInstance,
                            80,
                            CounterBounds::decide),
                    BANK);

    /// The general searches. The proofs without orders join late, because the cores of the first search explain a violation better.
    private static final List<Turns.Entry> SEARCHES =
            List.of(
                    new Turns.Entry(Search::start, 0, SEARCH_PASS),
                    new Turns.Entry(Porcupine::start, 1, 0),
                    new Turns.Entry(Beam::new, 1, 0),
                    new Turns.Entry(LocalSearch::new, LOCAL_SEARCH_DELAY, REPAIR_PASS),
                    new Turns.Entry(PossibleStates::new, PROOF_DELAY, STATES_PASS),
                    new Turns.Entry(SumBounds::new, PROOF_DELAY, 0));

    /// For deciding: where one search is lost, another may not be.
    static final List<Engine> ALL = with(createTurns(Long.MAX_VALUE));

    /// The same, but the searches give up when they are stuck. For the longest order of a violation that was proved without them.
    static final List<Engine> UNTIL_STALLED = with(createTurns(MAX_STALLED_WORK));

    /// For explaining, which asks often and with small bounds.
    static final List<Engine> SINGLE =
            with(new Engine("repeated-appends", "", Engines::any, 0, AppendSearch::decide), SEARCH);

    private Engines() {}

    /// The names on the command line.
    static Set<String> names() {
        return named().map(Engine::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static Optional<Engine> named(String name) {
        return named().filter(engine -> engine.name().equals(name)).findFirst();
    }

    private static Stream<Engine> named() {
        return Stream.concat(ALL.stream(), Stream.of(PORCUPINE));
    }

    private static List<Engine> with(Engine... last) {
        List<Engine> engines = new ArrayList<>(SPECIAL);
        engines.addAll(List.of(last));
        return List.copyOf(engines);
    }

    private static Engine createTurns(long maxStalledWork) {
        return new Engine(
                SEARCH.name(),
                SEARCH.why(),
                Engines::any,
                0,
                (part, model, budget) ->
                        Turns.decide(
                                listSearches(part, model, budget),
                                part,
                                model,
                                budget,
                                maxStalledWork));
    }

    /// Lists the general searches for a part. A counter has a beam of its own, and for appends, a search of their own has a head start.
    private static List<Turns.Entry> listSearches(Part part, Model<?> model, Budget budget) {
        Optional<CounterOps> counter =
                model instanceof Counter known
                        ? CounterOps.read(part, known, budget)
                        : Optional.empty();
        if (counter.isPresent()) {
            return listCounterSearches(counter.get());
        }
        ReadTrie trie = ReadTrie.build(part, model, budget).orElse(null);
        if (trie == null) {
            return SEARCHES;
        }
        List<Turns.Entry> entries = new ArrayList<>();
        entries.add(
                new Turns.Entry(
                        (same, its, own) -> new AppendSearch(part, model, trie, own), 0, 0));
        long delay = HEAD_START_PER_OPERATION * part.size();
        SEARCHES.forEach(entry -> entries.add(new Turns.Entry(entry.starter(), delay, 0)));
        return List.copyOf(entries);
    }

    private static List<Turns.Entry> listCounterSearches(CounterOps ops) {
        Turns.Starter beam = (part, model, own) -> new CounterBeam(part, model, ops, own);
        if (ops.onlyGrows()) {
            // The beam is nearly always the fastest here, and the bounds have been checked already.
            return List.of(
                    new Turns.Entry(Search::start, 0, 0),
                    new Turns.Entry(beam, 1, COUNTER_BEAM_PASS),
                    new Turns.Entry(LocalSearch::new, LOCAL_SEARCH_DELAY, 0),
                    new Turns.Entry(SumBounds::new, PROOF_DELAY, 0));
        }
        return List.of(
                new Turns.Entry(Search::start, 0, 0),
                new Turns.Entry(beam, 1, 0),
                new Turns.Entry(LocalSearch::new, LOCAL_SEARCH_DELAY, REPAIR_PASS),
                new Turns.Entry(SumBounds::new, PROOF_DELAY, STATES_PASS));
    }

    private static boolean any(Model<?> model) {
        return true;
    }

    private static Predicate<Model<?>> container(Queue.Discipline discipline) {
        return model -> model instanceof Queue queue && queue.discipline() == discipline;
    }

    static Engine register(
            String name, String why, BiFunction<RegisterOps, Budget, Decision> algorithm) {
        return new Engine(
                name,
                why,
                model -> !model.accesses().isEmpty(),
                0,
                (part, model, budget) -> {
                    RegisterOps ops = new RegisterOps(part, model, budget);
                    return ops.unfit != null
                            ? new Decision.Unfit(ops.unfit)
                            : algorithm.apply(ops, budget);
                });
    }

    /// An algorithm for registers with many writes of unknown outcome. Work with more steps is better spent on the search.
    private static BiFunction<RegisterOps, Budget, Decision> uncertain(
            int steps, BiFunction<RegisterOps, Budget, Decision> algorithm) {
        return (ops, budget) -> {
            if (ops.unknownWrites < MIN_UNKNOWN) {
                return new Decision.Unfit("there are few writes of unknown outcome");
            }
            Budget own = budget.part(steps);
            try {
                Decision decision = algorithm.apply(ops, own);
                if (!(decision instanceof Decision.Open)) {
                    return decision;
                }
            } catch (Exhausted e) {
                // The same.
            } finally {
                own.release();
            }
            // The next engine finds out whether the common bound was reached.
            return new Decision.Unfit("it takes too many steps");
        };
    }

    /// With two values, the search needs no second one beside it, however many outcomes are unknown.
    private static Decision twoValues(RegisterOps ops, Budget budget) {
        return Arrays.stream(ops.to).filter(value -> value >= 0).distinct().count() > 2
                ? new Decision.Unfit("more than two values are written")
                : Search.decide(ops.part, ops.model, budget);
    }

    private static Engine distinct(
            String name, Queue.Discipline discipline, ResidencyIntervals.Rules rules) {
        return new Engine(
                name,
                "no value is added twice",
                container(discipline),
                300,
                (part, model, budget) -> ResidencyIntervals.decide(part, rules, budget));
    }
}
