package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.EtcdStore;
import dev.ordeal.checker.model.LeaseLock;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.OwnedLock;
import dev.ordeal.checker.model.UnorderedQueue;
import dev.ordeal.checker.model.VersionedPut;
import dev.ordeal.checker.model.VersionedRegister;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Generates histories from a seed. Clients use an atomic object, and their calls overlap. Some responses get lost, and in some
/// histories one response is wrong.
final class RandomHistories {
    /// Makes the next call of a client.
    interface Calls {
        Ask next(RandomGenerator random, int number);
    }

    /// The response of an object in some state.
    interface Answer {
        @Nullable Object in(Object state);
    }

    /// A client's call; the response is null for operations without one.
    record Ask(String f, @Nullable Object argument, @Nullable Answer answer) {
        Ask(String f, @Nullable Object argument) {
            this(f, argument, null);
        }
    }

    /// @param corrupt the number of wrong responses in a hundred
    /// @param lost the number of lost responses in a hundred
    record Shape(int clients, int operations, int corrupt, int lost) {}

    private static final Set<String> MAYBE_REFUSED = Set.of("cas", "declare", "acquire", "release");

    /// Operations whose refusal is an observation.
    private static final Set<String> OBSERVE = Set.of("cas", "declare", "put");

    private RandomHistories() {}

    /// A register. With `values` 0 every written value is new; otherwise there are this many values.
    static Calls register(int values, boolean cas) {
        return (random, number) -> {
            Object fresh = values == 0 ? (Object) (long) (number + 1) : someValue(random, values);
            return switch (random.nextInt(cas ? 4 : 3)) {
                case 0 -> new Ask("write", fresh);
                case 3 ->
                        new Ask(
                                "cas",
                                Arrays.asList(
                                        someValue(random, values == 0 ? number + 1 : values),
                                        fresh));
                default -> new Ask("read", null, RandomHistories::whole);
            };
        };
    }

    static Calls keyValue(int values) {
        return (random, number) ->
                switch (random.nextInt(6)) {
                    case 0 -> new Ask("put", someText(random, values));
                    case 1 -> new Ask("append", someText(random, values));
                    case 2 -> new Ask("delete", null);
                    case 3 ->
                            new Ask(
                                    "cas",
                                    Arrays.asList(
                                            someText(random, values), someText(random, values)));
                    default -> new Ask("get", null, RandomHistories::whole);
                };
    }

    /// A store of texts and lists. Most texts are small numbers, so that increments often fit.
    static Calls listsAndTexts() {
        return (random, number) ->
                switch (random.nextInt(8)) {
                    case 0 -> new Ask("write", random.nextInt(3) == 0 ? "" : "1");
                    case 1 -> new Ask("append", Integer.toString(random.nextInt(2)));
                    case 2 -> new Ask("delete", null);
                    case 3 -> new Ask("cas", Arrays.asList(random.nextBoolean() ? null : "1", "2"));
                    case 4 -> new Ask("increment", 1L, RandomHistories::incremented);
                    default -> new Ask("read", null, RandomHistories::whole);
                };
    }

    /// The sum that an increment returns; any text if it is refused.
    private static Object incremented(Object state) {
        return state instanceof String text && !text.isEmpty()
                ? Long.toString(Long.parseLong(text) + 1)
                : "1";
    }

    static Calls appendList(int values) {
        return (random, number) ->
                random.nextInt(2) == 0
                        ? new Ask(
                                "append",
                                values == 0
                                        ? (Object) (long) (number + 1)
                                        : (Object) (long) (1 + random.nextInt(values)))
                        : new Ask("read", null, RandomHistories::whole);
    }

    /// A list that should be declared once.
    static Calls declaredList() {
        return (random, number) ->
                random.nextInt(3) == 0
                        ? new Ask("declare", List.of((long) random.nextInt(2), number + 1L))
                        : new Ask("read", null, RandomHistories::whole);
    }

    /// The calls of a queue, a stack or a priority queue; with `values` 0 every added value is new.
    static Calls container(String adds, String takes, int values) {
        return (random, number) ->
                random.nextInt(2) == 0
                        // Each value once, in random order.
                        ? new Ask(
                                adds,
                                values == 0
                                        ? (number * 37L + 11) % 101
                                        : 1L + random.nextInt(values))
                        : new Ask(
                                takes,
                                null,
                                state -> ((List<?>) state).stream().findFirst().orElse(null));
    }

    /// A set whose changes, except some of element 2, return whether they changed it; optionally with reads of the whole set.
    static Calls set(int elements, boolean read) {
        return (random, number) -> {
            Long element = 1L + random.nextInt(elements);
            boolean blind = element == 2 && random.nextInt(4) == 0;
            return switch (random.nextInt(read ? 5 : 4)) {
                case 0, 1 ->
                        new Ask(
                                "add",
                                element,
                                blind ? null : s -> !((Set<?>) s).contains(element));
                case 2 ->
                        new Ask(
                                "remove",
                                element,
                                blind ? null : s -> ((Set<?>) s).contains(element));
                case 3 -> new Ask("contains", element, s -> ((Set<?>) s).contains(element));
                default -> new Ask("read", null, s -> sorted((Set<?>) s));
            };
        };
    }

    /// The order of `Set.of` differs between JVMs, but each case must always be the same.
    private static List<?> sorted(Set<?> elements) {
        return elements.stream().sorted().toList();
    }

    /// A set to which each element is added once.
    static Calls growingSet() {
        return (random, number) ->
                random.nextInt(2) == 0
                        ? new Ask("add", number + 1L)
                        : new Ask("read", null, s -> sorted((Set<?>) s));
    }

    static Calls counter(boolean onlyUp) {
        return (random, number) ->
                switch (random.nextInt(onlyUp ? 4 : 6)) {
                    case 0 -> new Ask("add", (long) random.nextInt(4));
                    case 1 -> new Ask("increment", null);
                    case 4 -> new Ask("decrement", null);
                    case 5 -> new Ask("add-and-get", 2L, state -> (Long) state + 2);
                    default -> new Ask("read", null, RandomHistories::whole);
                };
    }

    static Calls mutex() {
        return (random, number) -> new Ask(random.nextInt(2) == 0 ? "acquire" : "release", null);
    }

    /// A lock of two owners, with or without tokens.
    static Calls lock(boolean tokens) {
        return (random, number) -> {
            String owner = random.nextBoolean() ? "a" : "b";
            return random.nextInt(2) == 0
                    ? new Ask(
                            "acquire",
                            owner,
                            tokens ? s -> Math.max(0, ((OwnedLock.Held) s).token()) + 1 : null)
                    : new Ask("release", owner);
        };
    }

    /// Two owners of a lock that can be acquired twice, can refuse, and can lose its lease.
    static Calls lease(boolean reentrant) {
        return (random, number) -> {
            String owner = random.nextBoolean() ? "a" : "b";
            return switch (random.nextInt(5)) {
                case 0, 1 ->
                        new Ask(
                                "acquire",
                                owner,
                                s -> {
                                    LeaseLock.Held held = (LeaseLock.Held) s;
                                    boolean mine = reentrant && held.owner().equals(owner);
                                    return held.times() == 0 || mine;
                                });
                case 2 -> new Ask("refresh", owner, s -> mine(s, owner));
                case 3 -> new Ask("release", owner, s -> mine(s, owner));
                default -> new Ask("expire", owner);
            };
        };
    }

    private static boolean mine(Object state, String owner) {
        return ((LeaseLock.Held) state).owner().equals(owner);
    }

    static Calls getAndSet() {
        return (random, number) ->
                switch (random.nextInt(3)) {
                    case 0 -> new Ask("read", null, RandomHistories::whole);
                    default -> new Ask("write", 1L + random.nextInt(3), RandomHistories::whole);
                };
    }

    static Calls versioned() {
        return (random, number) -> {
            Long value = 1L + random.nextInt(2);
            return random.nextInt(2) == 0
                    ? new Ask(
                            "read",
                            null,
                            s -> {
                                VersionedRegister.Held held = (VersionedRegister.Held) s;
                                return new Pair(held.version(), whole(held.value()));
                            })
                    : new Ask(
                            "write",
                            Arrays.asList(null, value),
                            s -> new Pair(((VersionedRegister.Held) s).version() + 1, value));
        };
    }

    /// A version and a value, which remain a pair even if they are made wrong.
    private static final class Pair extends AbstractList<@Nullable Object> {
        private final long version;
        private final @Nullable Object value;
        private final boolean versionFirst;

        Pair(long version, @Nullable Object value) {
            this(version, value, true);
        }

        Pair(long version, @Nullable Object value, boolean versionFirst) {
            this.version = version;
            this.value = value;
            this.versionFirst = versionFirst;
        }

        @Override
        public @Nullable Object get(int place) {
            return place == 0 == versionFirst ? (Object) version : value;
        }

        @Override
        public int size() {
            return 2;
        }
    }

    static Calls watched() {
        return (random, number) ->
                switch (random.nextInt(5)) {
                    case 0, 1 -> new Ask("put", 1L + random.nextInt(2));
                    case 2 -> new Ask("watch", null, s -> List.copyOf((List<?>) s));
                    default ->
                            new Ask(
                                    "get",
                                    null,
                                    s -> ((List<?>) s).isEmpty() ? null : ((List<?>) s).getLast());
                };
    }

    static Calls upserts() {
        return (random, number) ->
                random.nextInt(2) == 0
                        ? new Ask(
                                "upsert",
                                null,
                                s -> s == Absent.ABSENT ? (Object) (long) (number / 3) : null)
                        : new Ask("read", null, s -> s instanceof Long ? s : null);
    }

    static Calls store() {
        return (random, number) ->
                switch (random.nextInt(5)) {
                    case 0 -> new Ask("put", 1L + random.nextInt(2));
                    case 1 -> new Ask("delete", null, s -> Map.of());
                    case 2 -> new Ask("delete-range", List.of("a", "z"));
                    case 3 ->
                            new Ask(
                                    "range",
                                    List.of("a", "z"),
                                    s ->
                                            ((EtcdStore.Store) s)
                                                    .entries().entrySet().stream()
                                                            .map(e ->
                                                                    List.of(
                                                                            e.getKey(),
                                                                            e.getValue().value()))
                                                            .toList());
                    default ->
                            new Ask(
                                    "put",
                                    3L,
                                    s -> Map.of("revision", ((EtcdStore.Store) s).revision() + 1));
                };
    }

    /// Requests as in etcd's own tests, whose responses have revisions.
    static Calls requests() {
        return (random, number) -> {
            String key = random.nextInt(3) == 0 ? "b" : "a";
            Map<String, Object> put = Map.of("Key", key, "Value", Map.of("Value", "v" + number));
            Object expected = Map.of("Key", key, "ExpectedRevision", (long) random.nextInt(4));
            return switch (random.nextInt(8)) {
                case 0, 1, 2 -> txn(List.of(), Map.of("Type", "put-operation", "Put", put));
                case 3 -> txn(List.of(expected), Map.of("Type", "put-operation", "Put", put));
                case 4 ->
                        txn(
                                List.of(),
                                Map.of("Type", "delete-operation", "Delete", Map.of("Key", key)));
                case 5, 6 -> range(key, "");
                default -> range("a", "z");
            };
        };
    }

    private static Ask txn(List<Object> conditions, Map<String, Object> step) {
        Map<String, Object> txn =
                Map.of("Conditions", conditions, "OperationsOnSuccess", List.of(step));
        Call call = new Call("txn", Absent.ABSENT, txn, new Result.Unknown(), Outcome.OK);
        return new Ask(
                "txn",
                txn,
                s -> {
                    EtcdStore.Store before = (EtcdStore.Store) s;
                    long revision =
                            new EtcdStore("etcd").step(before, call).orElse(before).revision();
                    boolean changed = revision > before.revision();
                    boolean refused = !changed && !conditions.isEmpty();
                    Object result =
                            Map.of("Deleted", changed && step.containsKey("Delete") ? 1L : 0L);
                    return Map.of(
                            "Txn",
                            Map.of(
                                    "Failure",
                                    refused,
                                    "Results",
                                    refused ? List.of() : List.of(result)),
                            "Revision",
                            revision);
                });
    }

    private static Ask range(String start, String end) {
        return new Ask(
                "range",
                Map.of("Start", start, "End", end),
                s -> {
                    EtcdStore.Store store = (EtcdStore.Store) s;
                    List<Object> pairs = new ArrayList<>();
                    store.entries()
                            .forEach((key, entry) -> {
                                if (!end.isEmpty() || key.equals(start)) {
                                    pairs.add(
                                            Map.of(
                                                    "Key",
                                                    key,
                                                    "Value",
                                                    entry.value(),
                                                    "ModRevision",
                                                    entry.modified(),
                                                    "Version",
                                                    entry.version()));
                                }
                            });
                    return Map.of("Range", Map.of("KVs", pairs), "Revision", store.revision());
                });
    }

    static Calls bank() {
        return (random, number) ->
                switch (random.nextInt(3)) {
                    case 0 -> new Ask("write", Map.of("a", 5L, "b", 5L));
                    case 1 ->
                            new Ask(
                                    "transfer",
                                    Map.of(
                                            "from",
                                            random.nextBoolean() ? "a" : "b",
                                            "to",
                                            "b",
                                            "amount",
                                            1L + random.nextInt(3)));
                    default ->
                            new Ask(
                                    "read",
                                    null,
                                    s -> new TreeMap<>(((Bank.Accounts) s).amounts()));
                };
    }

    static Calls unordered(int values) {
        return (random, number) ->
                random.nextInt(2) == 0
                        ? new Ask("enqueue", 1L + random.nextInt(values))
                        : new Ask(
                                "dequeue",
                                null,
                                s ->
                                        ((UnorderedQueue.Held) s)
                                                .waiting().keySet().stream()
                                                        .map(Long.class::cast)
                                                        .min(Long::compare)
                                                        .orElse(null));
    }

    static Calls bounded() {
        return (random, number) ->
                random.nextInt(2) == 0
                        ? new Ask("offer", 1L + random.nextInt(3), s -> ((List<?>) s).isEmpty())
                        : new Ask(
                                "dequeue",
                                null,
                                s -> ((List<?>) s).isEmpty() ? null : ((List<?>) s).getFirst());
    }

    static Calls versionedPuts() {
        return (random, number) ->
                random.nextInt(3) > 0
                        ? new Ask(
                                "get",
                                null,
                                s -> {
                                    VersionedPut.Held held = (VersionedPut.Held) s;
                                    return held.version() == 0
                                            ? null
                                            : new Pair(held.version(), held.value(), false);
                                })
                        : new Ask("put", List.of(1L + random.nextInt(2), (long) random.nextInt(2)));
    }

    static Calls growingIds() {
        return (random, number) -> new Ask("generate", null, state -> number + 1L);
    }

    static Calls ids() {
        return (random, number) -> new Ask("generate", null, state -> number + 1L);
    }

    /// Registers, written and read alone and two together, and transactions.
    static Calls registers() {
        return (random, number) -> {
            String key = List.of("x", "y", "z").get(random.nextInt(3));
            Long value = 1L + random.nextInt(2);
            return switch (random.nextInt(5)) {
                case 0 -> new Ask("write", Map.of(key, value));
                case 1 -> new Ask("write", Map.of("x", value, "y", value));
                case 2 -> new Ask("read", null, state -> both((Map<?, ?>) state));
                case 3 -> new Ask("read", null, state -> one(state, key));
                default ->
                        new Ask(
                                "txn",
                                List.of(Arrays.asList("r", key, null), List.of("w", "x", value)),
                                state ->
                                        List.of(
                                                Arrays.asList(
                                                        "r", key, known((Map<?, ?>) state, key)),
                                                List.of("w", "x", value)));
            };
        };
    }

    /// Transactions that write one of four keys, most after a read of one: some depend on each other only by way of others.
    static Calls copies() {
        return (random, number) -> {
            List<Object> write = List.of("w", (long) random.nextInt(4), 1L + random.nextInt(2));
            if (random.nextInt(4) == 0) {
                return new Ask("txn", List.of(write));
            }
            Long key = (long) random.nextInt(4);
            return new Ask(
                    "txn",
                    List.of(Arrays.asList("r", key, null), write),
                    state ->
                            List.of(Arrays.asList("r", key, known((Map<?, ?>) state, key)), write));
        };
    }

    /// What a read of one of several registers answers.
    static Map<Object, @Nullable Object> one(Object state, Object key) {
        return Collections.singletonMap(key, known((Map<?, ?>) state, key));
    }

    private static Map<String, @Nullable Object> both(Map<?, ?> state) {
        Map<String, @Nullable Object> both = new HashMap<>();
        both.put("x", known(state, "x"));
        both.put("y", known(state, "y"));
        return both;
    }

    private static @Nullable Object known(Map<?, ?> state, Object key) {
        Object value = state.get(key);
        return value == Absent.ABSENT ? null : value;
    }

    private static @Nullable Object whole(Object state) {
        return state == Absent.ABSENT ? null : state;
    }

    /// A wrong response that is almost right.
    private static @Nullable Object spoilt(RandomGenerator random, @Nullable Object answer) {
        return switch (answer) {
            case Long number -> number + random.nextInt(3) - 1;
            case Boolean truth -> !truth;
            case Pair pair ->
                    new Pair(pair.version + random.nextInt(3) - 1, pair.value, pair.versionFirst);
            case Map<?, ?> map when map.isEmpty() -> map;
            case Collection<?> all when !all.isEmpty() -> {
                List<@Nullable Object> fewer = new ArrayList<>(all);
                Object one = fewer.remove(random.nextInt(fewer.size()));
                if (random.nextInt(3) == 0) {
                    fewer.add(one);
                }
                yield fewer;
            }
            case Map<?, ?> map -> Collections.singletonMap(sorted(map.keySet()).getFirst(), 2L);
            case null -> null;
            default -> random.nextBoolean() ? null : answer;
        };
    }

    private static @Nullable Object someValue(RandomGenerator random, int values) {
        int value = random.nextInt(values + 1);
        return value == 0 ? null : (Object) (long) value;
    }

    private static Object someText(RandomGenerator random, int values) {
        return String.valueOf((char) ('a' + random.nextInt(values)));
    }

    private static final class Pending<S> {
        final Ask ask;
        @Nullable Object answer;
        boolean happened;
        boolean refused;

        Pending(Ask ask) {
            this.ask = ask;
        }

        S happen(Model<S> model, S state) {
            happened = true;
            Object argument = visible(ask.argument);
            answer = ask.answer == null ? null : ask.answer.in(state);
            Result result =
                    ask.answer == null ? new Result.Unknown() : new Result.Value(visible(answer));
            Call call = new Call(ask.f, Absent.ABSENT, argument, result, Outcome.OK);
            Optional<S> next = model.step(state, call);
            refused = next.isEmpty();
            return next.orElse(state);
        }

        private static Object visible(@Nullable Object value) {
            return switch (value) {
                case null -> Absent.ABSENT;
                case List<?> list -> list.stream().map(Pending::visible).toList();
                default -> value;
            };
        }
    }

    static <S> History of(Model<S> model, Calls calls, Shape shape, RandomGenerator random) {
        HistoryBuilder builder = new HistoryBuilder();
        List<Pending<S>> open = new ArrayList<>();
        List<Integer> processes = new ArrayList<>();
        List<Pending<S>> lost = new ArrayList<>();
        // A wrong response is one that fits other calls of the same kind.
        Map<String, List<@Nullable Object>> answersByKind = new HashMap<>();
        S state = model.initial();
        long time = 0;
        int invoked = 0;
        int nextProcess = 0;
        while (invoked < shape.operations || !open.isEmpty()) {
            if (!lost.isEmpty() && random.nextInt(4) == 0) {
                state = lost.remove(random.nextInt(lost.size())).happen(model, state);
            }
            boolean call =
                    invoked < shape.operations
                            && open.size() < shape.clients
                            && (open.isEmpty() || random.nextBoolean());
            if (call) {
                Ask ask = calls.next(random, invoked++);
                Pending<S> pending = new Pending<>(ask);
                builder.invoke(
                        time++,
                        (long) nextProcess,
                        ask.f,
                        null,
                        ask.argument == null && !ask.f.equals("write")
                                ? new Result.Unknown()
                                : new Result.Value(ask.argument),
                        null,
                        null);
                open.add(pending);
                processes.add(nextProcess++);
            } else {
                int which = random.nextInt(open.size());
                Pending<S> pending = open.get(which);
                if (random.nextBoolean() && !pending.happened) {
                    // It happens now and returns later.
                    state = pending.happen(model, state);
                    continue;
                }
                open.remove(which);
                long process = processes.get(which);
                processes.subList(which, which + 1).clear();
                if (random.nextInt(100) < shape.lost) {
                    builder.unknown(time++, process, "timeout");
                    if (!pending.happened) {
                        lost.add(pending);
                    }
                    continue;
                }
                if (!pending.happened) {
                    state = pending.happen(model, state);
                }
                boolean lie = random.nextInt(100) < shape.corrupt;
                boolean maybeRefused = MAYBE_REFUSED.contains(pending.ask.f);
                if (pending.refused != (lie && maybeRefused)) {
                    if (OBSERVE.contains(pending.ask.f)) {
                        builder.mismatch(time++, process);
                    } else {
                        builder.fail(time++, process, "refused");
                    }
                    continue;
                }
                if (pending.ask.answer == null) {
                    builder.ok(time++, process, new Result.Unknown());
                    continue;
                }
                List<@Nullable Object> answers =
                        answersByKind.computeIfAbsent(pending.ask.f, f -> new ArrayList<>());
                answers.add(pending.answer);
                answers.add(spoilt(random, pending.answer));
                Object answer = lie ? answers.get(random.nextInt(answers.size())) : pending.answer;
                builder.ok(time++, process, new Result.Value(answer));
            }
        }
        return builder.build();
    }
}
