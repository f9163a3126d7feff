package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A whole key/value store with ranges and revisions, like etcd. Each change raises the store's revision, which starts at 1.
///
/// It knows `put`, `get`, `delete` and `cas` of a key. `range` and `delete-range` have `[start, end]`; `end` is not included, an
/// empty or missing one means a single key, and `"\0"` means up to the last key. `range` returns `[[key, value], …]`, sorted up
/// or down. If a response is a map with a `revision`, the revision is judged too: `{"revision": 7}`, `{"value": …, "revision": 7,
/// "mod-revision": 5}`, `{"kvs": […], "revision": 7}`. Requests of [etcd's own tests][EtcdRequests] are maps: `txn`, `leaseGrant`,
/// `leaseRevoke`, `compact`, `defragment`, and `range` with a map.
@Knows(
        reads = "get read",
        asks = "range",
        writes = "put write delete-range txn leaseRevoke",
        changes = "delete leaseGrant defragment compact",
        refusable = "cas",
        also = {Also.PUT, Also.DELETE, Also.CAS},
        replies = "OWN: get read put write delete cas txn")
public record EtcdStore(String name) implements OwnModel<EtcdStore.Store> {
    /// The value of a key, the revision of its last change, the number of its changes since it was created, and its lease or 0.
    public record Entry(Object value, long modified, long version, long lease) {}

    /// The contents at a revision, and the oldest revision that can still be read, which is -1 before the first compaction.
    public record Store(long revision, Map<String, Entry> contents, long compacted) {
        public SortedMap<String, Entry> entries() {
            return new TreeMap<>(contents);
        }

        SharedMap<String, Entry> shared() {
            return (SharedMap<String, Entry>) contents;
        }

        @Nullable Entry entry(String key) {
            return contents.get(key);
        }

        Object value(String key) {
            Entry entry = entry(key);
            return entry == null ? Absent.ABSENT : entry.value;
        }

        /// The keys from start to before end, or only start.
        List<Map.Entry<String, Entry>> part(String start, String end) {
            SharedMap<String, Entry> all = shared();
            int from = all.before(start);
            int to =
                    switch (end) {
                        case "" -> from + (all.containsKey(start) ? 1 : 0);
                        case "\0" -> all.size();
                        default -> Math.max(from, all.before(end));
                    };
            return all.entries().subList(from, to);
        }

        /// The revision of the last change of a key; 0 if it is absent.
        long modified(String key) {
            Entry entry = entry(key);
            return entry == null ? 0 : entry.modified;
        }
    }

    /// The same store for a search in one history. The others need not have happened; they are in the order of their invocations.
    public Model<?> inHindsight(List<Call> required, List<Call> others) {
        boolean ranges =
                Stream.concat(required.stream(), others.stream())
                        .anyMatch(call -> call.f().equals("delete-range"));
        return ranges || others.isEmpty() ? this : new EtcdHindsight(this, required, others);
    }

    /// The places of two calls whose revisions exclude each other, whatever the others did; empty if there are none. The predicate says
    /// whether the first one returned before the second one was invoked.
    public static int[] contradiction(List<Call> calls, BiPredicate<Integer, Integer> precedes) {
        return EtcdHindsight.contradiction(calls, precedes);
    }

    @Override
    public Store initial() {
        return new Store(1, SharedMap.sorted(), -1);
    }

    @Override
    public Optional<Store> step(Store state, Call call) {
        Object answer = call.answer();
        boolean known = call.result() instanceof Result.Value;
        String key = String.valueOf(call.key());
        if (EtcdRequests.refused(answer)) {
            return only(EtcdRequests.refuses(state, call, answer), state);
        }
        return switch (call.f()) {
            case "put", "write" ->
                    changed(new Draft(state).put(key, call.argument(), 0).done(), answer);
            case "delete" -> changed(new Draft(state).delete(key).done(), answer);
            case "get", "read" -> only(!known || answersValue(state, key, answer), state);
            case "cas" -> {
                boolean matches = state.value(key).equals(call.expected());
                if (!call.mayHaveHappened()) {
                    yield only(!matches && (!known || answersValue(state, key, answer)), state);
                }
                Store after = new Draft(state).put(key, call.replacement(), 0).done();
                yield matches ? changed(after, answer) : Optional.empty();
            }
            case "range" -> {
                boolean fits =
                        !known
                                || (call.argument() instanceof Map<?, ?> range
                                        ? EtcdRequests.answersRange(state, range, answer)
                                        : answersRange(state, call.argument(), answer));
                yield only(fits, state);
            }
            case "delete-range" -> {
                Draft draft = new Draft(state);
                part(state, call.argument()).forEach(entry -> draft.delete(entry.getKey()));
                yield changed(draft.done(), answer);
            }
            case "txn" -> EtcdRequests.transaction(state, call.argument(), answer, known);
            case "leaseRevoke" -> EtcdRequests.revoked(state, call.argument(), answer);
            case "compact" -> EtcdRequests.compacted(state, call.argument());
            case "leaseGrant", "defragment" -> changed(state, answer);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    @Override
    public boolean readOnly(Call call) {
        return switch (call.f()) {
            case "get", "read", "range", "leaseGrant", "defragment" -> true;
            default -> !call.mayHaveHappened() || EtcdRequests.refused(call.answer());
        };
    }

    /// Revisions only rise, and a change keeps its own. So no response fits later that has an earlier one, or shows another change.
    @Override
    public boolean leadsTo(Store state, Call goal) {
        return !(goal.answer() instanceof Map<?, ?> answer)
                || (!(revision(answer) instanceof Long revision && revision < state.revision)
                        && EtcdRequests.showsPast(state, answer));
    }

    @Override
    public boolean rescues(Call call, Call goal) {
        return false;
    }

    @Override
    public boolean byKey() {
        return false;
    }

    /// Changes of one key have to do with those of others only by the revision, where answers say one.
    @Override
    public Optional<Set<Object>> keys(Call call) {
        boolean ofOneKey =
                Set.of("put", "write", "get", "read", "delete", "cas").contains(call.f());
        return ofOneKey && !(call.result() instanceof Result.Value(Map<?, ?> ignored))
                ? Optional.of(Set.of(String.valueOf(call.key())))
                : Optional.empty();
    }

    /// The next state of a store; all changes in it have one revision.
    static final class Draft {
        private final Store before;
        private SharedMap<String, Entry> entries;
        private boolean changes;

        Draft(Store before) {
            this.before = before;
            this.entries = before.shared();
        }

        Draft put(String key, Object value, long lease) {
            Entry old = entries.get(key);
            long version = old == null ? 1 : old.version + 1;
            entries = entries.with(key, new Entry(value, before.revision + 1, version, lease));
            changes = true;
            return this;
        }

        Draft delete(String key) {
            changes |= entries.containsKey(key);
            entries = entries.without(key);
            return this;
        }

        Store done() {
            return changes ? new Store(before.revision + 1, entries, before.compacted) : before;
        }
    }

    static Optional<Store> changed(Store after, Object answer) {
        return only(fits(revision(EtcdRequests.optional(answer)), after.revision), after);
    }

    /// Whether a response has this number, or none.
    static boolean fits(@Nullable Object said, long actual) {
        return said == null || said.equals(actual);
    }

    /// The revision in a response. etcd's tests write -1 where it does not belong to a moment in the order, and 0 for none.
    static @Nullable Object revision(Map<?, ?> answer) {
        Object revision =
                answer.get("revision") != null ? answer.get("revision") : answer.get("Revision");
        return revision instanceof Long number && number <= 0 ? null : revision;
    }

    private static boolean answersValue(Store state, String key, Object answer) {
        if (!(answer instanceof Map<?, ?> map)
                || !(map.containsKey("revision") || map.containsKey("mod-revision"))) {
            return state.value(key).equals(answer);
        }
        return Absent.visible(map.get("value")).equals(state.value(key))
                && fits(map.get("mod-revision"), state.modified(key))
                && fits(map.get("revision"), state.revision);
    }

    private static List<Map.Entry<String, Entry>> part(Store state, Object argument) {
        List<?> ends = argument instanceof List<?> list ? list : List.of(argument);
        return state.part(
                String.valueOf(ends.getFirst()),
                ends.size() < 2 || ends.get(1) == Absent.ABSENT ? "" : String.valueOf(ends.get(1)));
    }

    private static boolean answersRange(Store state, Object argument, Object answer) {
        List<Map.Entry<String, Entry>> part = part(state, argument);
        if (answer instanceof Map<?, ?> map && map.containsKey("kvs")) {
            return fits(revision(map), state.revision)
                    && fits(map.get("count"), part.size())
                    && isPairs(part, map.get("kvs"));
        }
        return isPairs(part, answer);
    }

    /// Sorted by key, like etcd's responses.
    private static boolean isPairs(List<Map.Entry<String, Entry>> part, @Nullable Object answer) {
        if (answer instanceof Map<?, ?> map) {
            return map.size() == part.size()
                    && part.stream()
                            .allMatch(e ->
                                    Absent.visible(map.get(e.getKey())).equals(e.getValue().value));
        }
        if (answer == null || answer == Absent.ABSENT) {
            return part.isEmpty();
        }
        if (!(answer instanceof List<?> pairs)) {
            throw new IllegalArgumentException("a range answers [[key, value], …], not " + answer);
        }
        List<Object> expected = new ArrayList<>();
        part.forEach(entry -> expected.add(List.of(entry.getKey(), entry.getValue().value)));
        return expected.equals(pairs) || expected.reversed().equals(pairs);
    }
}
