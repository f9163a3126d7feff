package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.EtcdRequests.list;
import static dev.ordeal.checker.model.EtcdRequests.map;
import static dev.ordeal.checker.model.EtcdRequests.maps;
import static dev.ordeal.checker.model.EtcdRequests.number;
import static dev.ordeal.checker.model.EtcdRequests.optional;
import static dev.ordeal.checker.model.EtcdRequests.text;

import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.model.EtcdStore.Entry;
import dev.ordeal.checker.model.EtcdStore.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The store of one history, whose responses say where writes without a response can have happened, so that a search tries less.
///
/// Such a write can only have a revision that no response claims. Afterwards, each key must be able to reach what the next response
/// shows. And of writes that differ only in values that nobody saw, the one that was invoked first comes first.
final class EtcdHindsight implements Model<EtcdHindsight.State> {
    /// Looking further ahead costs more than it saves.
    private static final long FAR = 1_000;

    // What may happen to a key at a revision, as a set of bits.
    private static final int NOTHING = 1;
    private static final int PUT = 2;
    private static final int DELETE = 4;
    private static final int SEVERAL = 8;

    /// @param used the number of writes without a response, by the number of those that are [alike][#alike]
    record State(Store store, SharedMap<Integer, Integer> used) {
        @Override
        public String toString() {
            return store.toString();
        }
    }

    /// What a response shows of a key: the revision of its last change (0: it is absent), and how many it had (0: unknown).
    private record Sight(long modified, long version) {}

    private final EtcdStore model;

    /// The changes that responses claim, by revision and key.
    private final Map<Long, Map<String, Integer>> claimed = new HashMap<>();

    /// What else may have happened at a revision, and at any that is not claimed.
    private final Map<Long, Map<String, Integer>> possible = new HashMap<>();

    private final Map<String, Integer> everywhere = new HashMap<>();

    /// By key and by revision of the response.
    private final Map<String, TreeMap<Long, Sight>> sights = new HashMap<>();

    private final Map<Long, Map<String, Integer>> leased = new HashMap<>();
    private final Set<Object> seen = new HashSet<>();

    /// For each write without a response, those that differ only in values that nobody saw, in the order of their invocations.
    private final Map<Call, Alike> alike = new HashMap<>();

    private record Alike(int number, List<Call> calls) {}

    /// @param others calls that need not have happened, in the order of their invocations
    EtcdHindsight(EtcdStore model, List<Call> required, List<Call> others) {
        this.model = model;
        Stream.concat(required.stream(), others.stream())
                .forEach(call -> {
                    see(call.answer());
                    see(call.f().equals("cas") ? call.argument() : Absent.ABSENT);
                    for (Map<?, ?> step : steps(call)) {
                        if (step.get("Put") instanceof Map<?, ?> put) {
                            leased.computeIfAbsent(number(put.get("LeaseID")), l -> new HashMap<>())
                                    .put(text(put.get("Key")), DELETE | NOTHING);
                        }
                    }
                });
        for (Call call : required) {
            Map<String, Integer> effects = effects(call);
            boolean certain = effects.values().stream().anyMatch(e -> (e & NOTHING) == 0);
            note(certain && revisionOf(call) > 0 ? claimed : possible, call, effects);
        }
        Map<Object, Alike> kinds = new HashMap<>();
        for (Call call : others) {
            note(possible, call, effects(call));
            if (call.outcome() == Outcome.UNKNOWN) {
                Object kind = List.of(call.f(), call.key(), withoutUnseen(call.argument()));
                kinds.putIfAbsent(kind, new Alike(kinds.size(), new ArrayList<>()));
                kinds.get(kind).calls.add(call);
                alike.put(call, kinds.get(kind));
            }
        }
        required.forEach(this::look);
    }

    private void note(
            Map<Long, Map<String, Integer>> where, Call call, Map<String, Integer> effects) {
        long at = revisionOf(call);
        Map<String, Integer> known =
                at == 0 ? everywhere : where.computeIfAbsent(at, r -> new HashMap<>());
        effects.forEach((key, effect) -> known.merge(key, effect, (a, b) -> a | b));
    }

    private static long revisionOf(Call call) {
        return call.answer() instanceof Map<?, ?> map ? number(EtcdStore.revision(map)) : 0;
    }

    /// The steps of a transaction that may have happened.
    private static List<Map<?, ?>> steps(Call call) {
        if (!call.f().equals("txn")) {
            return List.of();
        }
        Map<?, ?> txn = map("txn", call.argument());
        List<Map<?, ?>> steps = new ArrayList<>();
        Object failed = outcome(call).get("Failure");
        if (!Boolean.TRUE.equals(failed)) {
            steps.addAll(maps("txn", txn.get("OperationsOnSuccess")));
        }
        if (!Boolean.FALSE.equals(failed) && !list(txn.get("Conditions")).isEmpty()) {
            steps.addAll(maps("txn", txn.get("OperationsOnFailure")));
        }
        return Collections.unmodifiableList(steps);
    }

    private static Map<?, ?> outcome(Call call) {
        return call.answer() instanceof Map<?, ?> answer ? optional(answer.get("Txn")) : Map.of();
    }

    /// What a call may have done to its keys.
    private Map<String, Integer> effects(Call call) {
        return switch (call.f()) {
            case "put", "write" -> Map.of(String.valueOf(call.key()), PUT);
            case "cas" -> Map.of(String.valueOf(call.key()), PUT | NOTHING);
            case "delete" -> Map.of(String.valueOf(call.key()), DELETE | NOTHING);
            case "leaseRevoke" ->
                    leased.getOrDefault(
                            number(map(call.f(), call.argument()).get("LeaseID")), Map.of());
            default -> {
                Map<String, Integer> effects = new HashMap<>();
                List<Map<?, ?>> steps = steps(call);
                for (int i = 0; i < steps.size(); i++) {
                    Map<?, ?> step = steps.get(i);
                    boolean put = "put-operation".equals(step.get("Type"));
                    int effect = put ? PUT | unless(call) : deletes(call, step, i);
                    if (effect != 0) {
                        Map<?, ?> of =
                                put
                                        ? map("put", step.get("Put"))
                                        : map("delete", step.get("Delete"));
                        effects.merge(text(of.get("Key")), effect, (a, b) -> a | b | SEVERAL);
                    }
                }
                yield effects;
            }
        };
    }

    /// Whether the other branch of a transaction may have been taken, so that a step did not happen.
    private static int unless(Call txn) {
        boolean certain =
                outcome(txn).get("Failure") != null
                        || list(optional(txn.argument()).get("Conditions")).isEmpty();
        return certain ? 0 : NOTHING;
    }

    private static int deletes(Call txn, Map<?, ?> step, int place) {
        List<?> results = list(outcome(txn).get("Results"));
        if (!"delete-operation".equals(step.get("Type"))) {
            return 0;
        }
        if (place >= results.size()) {
            return DELETE | NOTHING;
        }
        return number(map("txn", results.get(place)).get("Deleted")) > 0 ? DELETE : 0;
    }

    /// What a call says by itself: its revision, what it certainly put, and what it shows of keys.
    private record Facts(long revision, Map<String, Object> puts, List<Map<?, ?>> shown) {
        static Facts of(Call call) {
            return call.answer() instanceof Map<?, ?> answer && revisionOf(call) != 0
                    ? new Facts(revisionOf(call), putsOf(call), EtcdRequests.shown(answer))
                    : new Facts(0, Map.of(), List.of());
        }

        boolean mayPrecede(Facts other) {
            if (revision == 0 || other.revision == 0) {
                return true;
            }
            return revision < other.revision + (other.puts.isEmpty() ? 1 : 0)
                    && (puts.isEmpty() || other.shown.stream().allMatch(this::mayLeadTo));
        }

        private boolean mayLeadTo(Map<?, ?> pair) {
            long modified = number(pair.get("ModRevision"));
            Object value = puts.get(text(pair.get("Key")));
            Object seen = plain(pair.get("Value"));
            return value == null
                    || modified == 0
                    || modified > revision
                    || (modified == revision && (seen.equals("") || seen.equals(value)));
        }
    }

    /// The places of two calls whose revisions exclude each other, whatever the others did; empty if there are none.
    static int[] contradiction(List<Call> calls, BiPredicate<Integer, Integer> precedes) {
        List<Facts> facts = calls.stream().map(Facts::of).toList();
        for (int b = 1; b < calls.size(); b++) {
            for (int a = 0; a < b; a++) {
                if ((precedes.test(b, a) || !facts.get(a).mayPrecede(facts.get(b)))
                        && (precedes.test(a, b) || !facts.get(b).mayPrecede(facts.get(a)))) {
                    return new int[] {a, b};
                }
            }
        }
        return new int[0];
    }

    /// What a call certainly put, by key.
    private static Map<String, Object> putsOf(Call call) {
        Map<String, Object> puts = new HashMap<>();
        if (call.f().equals("put") || call.f().equals("write")) {
            puts.put(String.valueOf(call.key()), plain(call.argument()));
        } else if (outcome(call).get("Failure") != null) {
            for (Map<?, ?> step : steps(call)) {
                if ("put-operation".equals(step.get("Type"))) {
                    Map<?, ?> put = map("put", step.get("Put"));
                    puts.put(text(put.get("Key")), plain(put.get("Value")));
                }
            }
        }
        return puts;
    }

    /// Notes what a response shows of the keys that others may have changed.
    private void look(Call call) {
        long revision = revisionOf(call);
        if (revision == 0 || !(call.argument() instanceof Map<?, ?> request)) {
            return;
        }
        if (optional(call.answer()).get("Range") instanceof Map<?, ?> range) {
            look(revision, request, range);
        }
        Map<?, ?> outcome = outcome(call);
        boolean changed = !effects(call).isEmpty();
        if (Boolean.FALSE.equals(outcome.get("Failure"))) {
            for (Map<?, ?> condition : maps("txn", request.get("Conditions"))) {
                if (number(condition.get("ExpectedVersion")) == 0) {
                    Sight sight = new Sight(number(condition.get("ExpectedRevision")), 0);
                    look(text(condition.get("Key")), changed ? revision - 1 : revision, sight);
                }
            }
        }
        List<?> results = list(outcome.get("Results"));
        List<Map<?, ?>> steps = steps(call);
        for (int i = 0; i < results.size() && i < steps.size() && !changed; i++) {
            if ("range-operation".equals(steps.get(i).get("Type"))) {
                Map<?, ?> range = map("range", steps.get(i).get("Range"));
                look(revision, range, map("range", results.get(i)));
            }
        }
    }

    private void look(long revision, Map<?, ?> range, Map<?, ?> answer) {
        List<Map<?, ?>> pairs = maps("range", answer.get("KVs"));
        Set<String> shown = new HashSet<>();
        for (Map<?, ?> pair : pairs) {
            String key = text(pair.get("Key"));
            shown.add(key);
            Sight sight = new Sight(number(pair.get("ModRevision")), number(pair.get("Version")));
            if (sight.modified > 0) {
                look(key, revision, sight);
            }
        }
        if (pairs.size() == number(range.get("Limit")) && !pairs.isEmpty()) {
            return;
        }
        String start = text(range.get("Start"));
        String end = text(range.get("End"));
        for (String key : everywhere.keySet()) {
            boolean within =
                    key.compareTo(start) >= 0 && (end.equals("\0") || key.compareTo(end) < 0);
            boolean asked = end.isEmpty() ? key.equals(start) : within;
            if (asked && !shown.contains(key)) {
                look(key, revision, new Sight(0, 0));
            }
        }
    }

    private void look(String key, long revision, Sight sight) {
        if (everywhere.containsKey(key)) {
            sights.computeIfAbsent(key, k -> new TreeMap<>())
                    .merge(revision, sight, (a, b) -> a.version > 0 ? a : b);
        }
    }

    private void see(@Nullable Object answer) {
        switch (answer) {
            case Map<?, ?> map when map.containsKey("Value") -> seen.add(plain(map.get("Value")));
            case Map<?, ?> map -> map.values().forEach(this::see);
            case List<?> list -> list.forEach(this::see);
            case null -> {}
            default -> seen.add(answer);
        }
    }

    /// The same for a long text and for its hash.
    private static Object plain(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? EtcdRequests.plain(map) : Absent.visible(value);
    }

    private Object withoutUnseen(@Nullable Object argument) {
        return switch (argument) {
            case Map<?, ?> map -> {
                Map<Object, Object> rest = new HashMap<>();
                map.forEach((name, value) -> {
                    if (!name.equals("Value") || seen.contains(plain(value))) {
                        rest.put(name, withoutUnseen(value));
                    }
                });
                yield rest;
            }
            case List<?> list -> list.stream().map(this::withoutUnseen).toList();
            case null -> Absent.ABSENT;
            default -> argument;
        };
    }

    @Override
    public Optional<State> step(State state, Call call) {
        long revision = revisionOf(call);
        long now = state.store.revision();
        if (revision != 0 && revision != now && revision != now + 1) {
            return Optional.empty();
        }
        // Hashing a call costs much, so only writes without a response are looked up, and only
        // where there is room for one. Leases have no revisions.
        boolean unknown = call.outcome() == Outcome.UNKNOWN;
        if (unknown && !call.f().startsWith("lease") && claimed.containsKey(now + 1)) {
            return Optional.empty();
        }
        Alike same = unknown ? alike.get(call) : null;
        if (same == null) {
            return model.step(state.store, call).map(store -> new State(store, state.used));
        }
        int used = state.used.getOrDefault(same.number, 0);
        if (used == same.calls.size() || !same.calls.get(used).equals(call)) {
            return Optional.empty();
        }
        return model.step(state.store, call)
                .filter(next -> next.revision() == now || leadsToSights(next))
                .map(next -> new State(next, state.used.with(same.number, used + 1)));
    }

    /// Whether a write without a response can have made this state.
    private boolean leadsToSights(Store state) {
        return !claimed.containsKey(state.revision())
                && sights.entrySet().stream()
                        .allMatch(of -> leadsToSight(state, of.getKey(), of.getValue()));
    }

    /// Whether a key can still become what the next response shows.
    private boolean leadsToSight(Store state, String key, NavigableMap<Long, Sight> shown) {
        Map.Entry<Long, Sight> next = shown.ceilingEntry(state.revision());
        if (next == null) {
            return true;
        }
        Sight sight = next.getValue();
        Entry entry = state.entry(key);
        if (sight.modified != 0 && sight.modified <= state.revision()) {
            return entry != null && entry.modified() == sight.modified;
        }
        long last = sight.modified == 0 ? next.getKey() : sight.modified;
        if (last > state.revision() + FAR) {
            return true;
        }
        boolean absent = entry == null;
        // The versions that it may have if it is there.
        long least = entry == null ? Long.MAX_VALUE : entry.version();
        long most = entry == null ? 0 : entry.version();
        for (long revision = state.revision() + 1; revision <= last; revision++) {
            int others = revision == sight.modified ? NOTHING | DELETE : 0;
            int effect = effect(revision, key) & ~others;
            if ((effect & SEVERAL) != 0) {
                return true;
            }
            boolean same = (effect & NOTHING) != 0;
            boolean put = (effect & PUT) != 0;
            long unchanged = same ? least : Long.MAX_VALUE;
            least = put ? Math.min(unchanged, absent ? 1 : least + 1) : unchanged;
            most = put ? most + 1 : same ? most : 0;
            absent = (effect & DELETE) != 0 || (absent && same);
        }
        boolean counted = least <= sight.version && sight.version <= most;
        return sight.modified == 0 ? absent : most > 0 && (sight.version == 0 || counted);
    }

    private int effect(long revision, String key) {
        if (claimed.containsKey(revision)) {
            return claimed.get(revision).getOrDefault(key, NOTHING);
        }
        int here = possible.getOrDefault(revision, Map.of()).getOrDefault(key, NOTHING);
        return NOTHING | here | everywhere.getOrDefault(key, NOTHING);
    }

    @Override
    public String name() {
        return model.name();
    }

    @Override
    public State initial() {
        return new State(model.initial(), SharedMap.empty());
    }

    @Override
    public boolean readOnly(Call call) {
        return model.readOnly(call);
    }

    @Override
    public boolean leadsTo(State state, Call goal) {
        return model.leadsTo(state.store, goal);
    }

    @Override
    public boolean rescues(Call call, Call goal) {
        return model.rescues(call, goal);
    }

    @Override
    public boolean byKey() {
        return false;
    }
}
