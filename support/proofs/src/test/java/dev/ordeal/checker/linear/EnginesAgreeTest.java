package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.RotatingWindow;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.model.Queue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares every engine with a search of all orders, on small random histories of every model. Every build tries the same three
/// thousand of each; `-Dordeal.window=N` tries others, and `-Dordeal.nightly=true` ten million in all. Every witness is replayed.
/// Every core is tried in all orders, and so is every final core without each of its operations.
@Tag("landing")
class EnginesAgreeTest {
    private static final RotatingWindow WINDOW =
            RotatingWindow.of(
                    "random histories of each model", 10_000_000 / Models.all().size() + 1, 3_000);
    private static final int HISTORIES = WINDOW.size();
    private static final RotatingWindow LONGER =
            RotatingWindow.of("longer random histories of each model", 20_000, 200);

    /// The source of a history: an object, which need not be the one by which it is judged, and calls of it.
    private record Source(Model<?> object, Calls calls) {}

    /// The sources of the histories for a model, used in turn.
    private static final Map<String, List<Source>> SOURCES =
            Map.ofEntries(
                    of(
                            "register",
                            RandomHistories.register(0, true),
                            RandomHistories.register(2, true)),
                    of(
                            "cas-register",
                            RandomHistories.register(0, true),
                            RandomHistories.register(2, true)),
                    of("kv", RandomHistories.keyValue(2)),
                    of("kv-append", RandomHistories.keyValue(2)),
                    of("kv-lists", RandomHistories.listsAndTexts()),
                    of(
                            "append-list",
                            RandomHistories.appendList(0),
                            RandomHistories.appendList(0),
                            RandomHistories.appendList(2)),
                    of("declared-list", RandomHistories.declaredList()),
                    of("multi-register", RandomHistories.registers(), RandomHistories.copies()),
                    of("mutex", RandomHistories.mutex()),
                    of("lock", RandomHistories.lock(true), RandomHistories.lock(false)),
                    of("counter", RandomHistories.counter(true), RandomHistories.counter(false)),
                    of(
                            "set",
                            RandomHistories.growingSet(),
                            RandomHistories.set(1, false),
                            RandomHistories.set(2, false),
                            RandomHistories.set(2, true)),
                    container("queue", "enqueue", "dequeue"),
                    container("stack", "push", "pop"),
                    container("priority-queue", "insert", "poll"),
                    of("get-and-set", RandomHistories.getAndSet()),
                    of("versioned-register", RandomHistories.versioned()),
                    of("revision-register", RandomHistories.versioned()),
                    of("watch", RandomHistories.watched()),
                    of("upsert", RandomHistories.upserts()),
                    of("versioned-put", RandomHistories.versionedPuts()),
                    of("bounded-queue", RandomHistories.bounded()),
                    of("etcd", RandomHistories.store(), RandomHistories.requests()),
                    of("bank", RandomHistories.bank()),
                    of("overdraft-bank", RandomHistories.bank()),
                    of("lease-lock", RandomHistories.lease(false)),
                    of("reentrant-lock", RandomHistories.lease(true)),
                    of("semaphore", RandomHistories.mutex()),
                    of(
                            "unordered-queue",
                            RandomHistories.unordered(3),
                            RandomHistories.unordered(1_000)),
                    of(
                            "at-least-once-queue",
                            RandomHistories.unordered(3),
                            RandomHistories.unordered(1_000)),
                    of("monotonic-ids", RandomHistories.growingIds()),
                    of("unique-ids", RandomHistories.ids()));

    /// The engine that decides most histories of a model without a search.
    private static final Map<String, String> MONITORS =
            Map.of(
                    "mutex", "two-states",
                    "queue", "distinct-queue",
                    "stack", "distinct-stack",
                    "priority-queue", "distinct-priority-queue",
                    "unique-ids", "unique-ids",
                    "monotonic-ids", "increasing-ids",
                    "unordered-queue", "matching",
                    "append-list", "grow-only");

    private static Map.Entry<String, List<Source>> of(String model, Calls... calls) {
        Model<?> object = Models.named(model).orElseThrow();
        return Map.entry(
                model, Arrays.stream(calls).map(each -> new Source(object, each)).toList());
    }

    /// Half of the histories come from containers with another order, which gives realistic violations.
    private static Map.Entry<String, List<Source>> container(
            String model, String adds, String takes) {
        Calls distinct = RandomHistories.container(adds, takes, 0);
        Model<?> object = Models.named(model).orElseThrow();
        List<Source> sources = new ArrayList<>();
        for (Queue.Discipline order : Queue.Discipline.values()) {
            sources.add(new Source(new Queue("another order", order), distinct));
        }
        sources.add(new Source(object, distinct));
        sources.add(new Source(object, RandomHistories.container(adds, takes, 2)));
        return Map.entry(model, sources);
    }

    private static Stream<Model<?>> models() {
        return Models.all().stream();
    }

    @ParameterizedTest
    @MethodSource("models")
    void everyEngineAgreesWithTryingAllOrders(Model<?> model) {
        List<Source> sources = Objects.requireNonNull(SOURCES.get(model.name()), model::name);
        Tally tally = new Tally();
        WINDOW.numbers()
                .parallel()
                .forEach(number -> {
                    SplittableRandom random =
                            new SplittableRandom(model.name().hashCode() * 1_000_000_007L + number);
                    Shape shape =
                            new Shape(
                                    2 + random.nextInt(3),
                                    2 + random.nextInt(6),
                                    random.nextInt(3) * 10,
                                    random.nextInt(3) * 12);
                    Source source = sources.get(number % sources.size());
                    History history =
                            RandomHistories.of(source.object, source.calls, shape, random);
                    new Case(model, number, history).holds(tally);
                });
        System.out.println(model.name() + ": " + tally);
        // At least one in 40 histories of the rarest kind is violated. A hundredth is nine standard
        // deviations below, in every window.
        assertThat(tally.violated.sum())
                .as("violated of " + HISTORIES)
                .isBetween(HISTORIES / 100L, HISTORIES * 19L / 20);
        String monitor = MONITORS.get(model.name());
        if (monitor != null) {
            assertThat(tally.decided(monitor)).isGreaterThan(HISTORIES / 2L);
        }
    }

    private static final class Tally {
        final LongAdder violated = new LongAdder();
        final LongAdder valid = new LongAdder();
        private final Map<String, LongAdder> decided = new ConcurrentSkipListMap<>();

        void decided(Engine engine) {
            decided.computeIfAbsent(engine.name(), e -> new LongAdder()).increment();
        }

        long decided(String engine) {
            return decided.getOrDefault(engine, new LongAdder()).sum();
        }

        @Override
        public String toString() {
            return HISTORIES + " histories, " + violated + " violated, decided by " + decided;
        }
    }

    /// A history with its correct verdict.
    private record Case(Model<?> model, int number, History history) {
        void holds(Tally tally) {
            boolean expected = BruteForce.linearizable(history, model);
            if (!expected) {
                tally.violated.increment();
            }
            Part[] parts = Part.split(history, model);
            for (Part part : parts) {
                boolean alone = parts.length == 1 ? expected : linearizable(part);
                List<Engine> engines = new ArrayList<>(Engines.ALL);
                engines.removeIf(engine -> !engine.knows(model));
                engines.add(Engines.PORCUPINE);
                for (Engine engine : engines) {
                    Decision decision = engine.decide(part, model, Bounds.defaults().start());
                    if (!(decision instanceof Decision.Unfit)) {
                        tally.decided(engine);
                        right(engine.name(), part, decision, alone);
                    }
                }
            }
            List<int[]> orders = new ArrayList<>();
            for (Linearizability.PartResult result :
                    Linearizability.check(history, model, Bounds.defaults())) {
                boolean alone = parts.length == 1 ? expected : linearizable(result.part());
                right(result.engine(), result.part(), result.decision(), alone);
                if (result.decision() instanceof Decision.Linearizable(int[] order)) {
                    orders.add(order);
                }
                if (result.decision() instanceof Decision.NotLinearizable violated) {
                    claim(!violated.sentence().isBlank(), () -> "there is a sentence");
                    if (Linearizability.provesByCores(result.engine())) {
                        isSmallest(violated.core());
                    }
                }
            }
            claim(
                    expected == (orders.size() == parts.length),
                    () -> "what is judged alone is right together");
            if (expected) {
                claim(
                        Verifier.refute(history, model, orders, Bounds.defaults().start())
                                .isEmpty(),
                        () -> "the orders are one of the whole history");
            }
        }

        private boolean linearizable(Part part) {
            return BruteForce.linearizable(history, model, i -> part.place(i) >= 0);
        }

        /// For histories that are too long for all orders.
        void agrees(String engine, Decision decision, boolean expected) {
            claim(
                    decision instanceof Decision.Linearizable == expected,
                    () -> engine + " finds " + decision);
            if (decision instanceof Decision.Linearizable(int[] order)) {
                claim(
                        Verifier.refute(history, model, List.of(order), Bounds.defaults().start())
                                .isEmpty(),
                        () -> engine + " shows the order " + Arrays.toString(order));
            }
        }

        private void right(String engine, Part part, Decision decision, boolean expected) {
            switch (decision) {
                case Decision.Linearizable(int[] order) -> {
                    claim(expected, () -> engine + " finds it linearizable");
                    claim(
                            Verifier.refute(part, model, order, Bounds.defaults().start())
                                    .isEmpty(),
                            () -> engine + " shows the order " + Arrays.toString(order));
                }
                case Decision.NotLinearizable(String sentence, int[] core) -> {
                    claim(!expected, () -> engine + " finds it not linearizable: " + sentence);
                    if (engine.equals(Engines.BANK.name())) {
                        claim(
                                BankProof.holds(
                                        history, (Bank) model, core, Bounds.defaults().start()),
                                () -> "the window is confirmed: " + Arrays.toString(core));
                    } else if (core.length > 0) {
                        claim(
                                !BruteForce.linearizable(history, model, i -> contains(core, i)),
                                () -> engine + " shows the core " + Arrays.toString(core));
                    }
                }
                case Decision.Open open -> claim(false, () -> engine + " is open: " + open.why());
                case Decision.Unfit unfit ->
                        claim(false, () -> engine + " is unfit: " + unfit.why());
            }
        }

        private void isSmallest(int[] core) {
            claim(core.length > 0, () -> "there is a core");
            claim(
                    CoreVerifier.refute(history, model, core).isEmpty(),
                    () -> "the core is confirmed: " + Arrays.toString(core));
            for (int without : core) {
                claim(
                        BruteForce.linearizable(
                                history, model, i -> i != without && contains(core, i)),
                        () -> "the core " + Arrays.toString(core) + " needs " + without);
            }
        }

        private void claim(boolean holds, Supplier<String> what) {
            if (!holds) {
                throw new AssertionError(what.get() + "\n" + this);
            }
        }

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder(model.name() + " history " + number + "\n");
            for (int i = 0; i < history.size(); i++) {
                text.append(i).append(": ").append(Descriptions.operation(history, i)).append(' ');
                text.append(history.outcome(i)).append('\n');
            }
            return text.toString();
        }
    }

    /// Histories that are too long for all orders. Engines without a search are compared with the search, which the small histories
    /// compare with all orders.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "register",
                "queue",
                "stack",
                "priority-queue",
                "set",
                "mutex",
                "append-list"
            })
    void onLongerHistoriesTheMonitorsAgreeWithTheSearch(String name) {
        Model<?> model = Models.named(name).orElseThrow();
        List<Source> sources = Objects.requireNonNull(SOURCES.get(name), name);
        List<Engine> monitors = Engines.SPECIAL.stream().filter(e -> e.knows(model)).toList();
        Tally tally = new Tally();
        LONGER.numbers()
                .parallel()
                .forEach(number -> {
                    SplittableRandom random = new SplittableRandom(9_000_000_007L + number);
                    Shape shape =
                            new Shape(
                                    2 + random.nextInt(6),
                                    10 + random.nextInt(50),
                                    random.nextInt(3),
                                    random.nextInt(3) * 2);
                    Source source = sources.get(number % sources.size());
                    History history =
                            RandomHistories.of(source.object, source.calls, shape, random);
                    Case one = new Case(model, number, history);
                    for (Part part : Part.split(history, model)) {
                        Decision searched =
                                Engines.SEARCH.decide(
                                        part, model, Bounds.defaults().withSteps(100_000).start());
                        if (searched instanceof Decision.Open) {
                            continue;
                        }
                        boolean expected = searched instanceof Decision.Linearizable;
                        for (Engine engine : monitors) {
                            Decision decision =
                                    engine.decide(part, model, Bounds.defaults().start());
                            if (!(decision instanceof Decision.Unfit)) {
                                tally.decided(engine);
                                one.agrees(engine.name(), decision, expected);
                                (expected ? tally.valid : tally.violated).increment();
                            }
                        }
                    }
                });
        System.out.println("longer " + name + ": " + tally);
        assertThat(tally.violated.sum()).as("violated").isPositive();
        assertThat(tally.valid.sum()).as("valid").isPositive();
    }

    private static boolean contains(int[] core, int i) {
        for (int operation : core) {
            if (operation == i) {
                return true;
            }
        }
        return false;
    }
}
