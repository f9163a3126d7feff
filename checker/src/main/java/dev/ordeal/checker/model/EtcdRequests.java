package dev.ordeal.checker.model;

import dev.ordeal.checker.model.EtcdStore.Draft;
import dev.ordeal.checker.model.EtcdStore.Entry;
import dev.ordeal.checker.model.EtcdStore.Store;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Judges the requests and responses of etcd's own robustness tests, as they are in `operations.json`.
final class EtcdRequests {
    /// The tests write a hash instead of a value with this length or more.
    private static final int HASHED_LENGTH = 20;

    private EtcdRequests() {}

    /// Whether the store refused the request, so that it changed nothing.
    static boolean refused(Object answer) {
        return !text(optional(answer).get("ClientError")).isEmpty();
    }

    /// Whether the store had this reason to refuse. Reasons that have nothing to do with its contents always fit.
    static boolean refuses(Store state, Call call, Object answer) {
        String why = text(map(call.f(), answer).get("ClientError"));
        long asked = number(optional(call.argument()).get("Revision"));
        boolean compaction = call.f().equals("compact");
        if (why.contains("compacted")) {
            return compaction ? asked <= state.compacted() : asked < state.compacted();
        }
        return !why.contains("future revision") || asked > state.revision();
    }

    static Optional<Store> compacted(Store state, Object argument) {
        if (!(argument instanceof Map<?, ?> map)) {
            return Optional.of(state);
        }
        long asked = number(map.get("Revision"));
        return asked > state.compacted() && asked <= state.revision()
                ? Optional.of(new Store(state.revision(), state.contents(), asked))
                : Optional.empty();
    }

    static Optional<Store> revoked(Store state, Object argument, Object answer) {
        long lease = number(map("leaseRevoke", argument).get("LeaseID"));
        Draft draft = new Draft(state);
        for (Map.Entry<String, Entry> entry : state.contents().entrySet()) {
            if (lease != 0 && entry.getValue().lease() == lease) {
                draft.delete(entry.getKey());
            }
        }
        return EtcdStore.changed(draft.done(), answer);
    }

    static boolean answersRange(Store state, Map<?, ?> range, Object answer) {
        Map<?, ?> whole = optional(answer);
        if (!EtcdStore.fits(EtcdStore.revision(whole), state.revision())) {
            return false;
        }
        long asked = number(range.get("Revision"));
        boolean older = asked != 0 && asked != state.revision();
        if (older && whole.get("Range") != null) {
            throw new IllegalArgumentException(
                    "a range of the older revision %s is asked for, which is checked only in etcd's own operations.json (--format etcd)"
                            .formatted(asked));
        }
        if (asked > state.revision() || (older && asked < state.compacted())) {
            return false;
        }
        // The reader of etcd's files judges the contents apart, at their own revision.
        Object found = whole.containsKey("Range") ? whole.get("Range") : whole;
        return (asked != 0 && whole.get("Range") == null) || answersOptions(state, range, found);
    }

    private static boolean answersOptions(Store state, Map<?, ?> range, @Nullable Object answer) {
        var part = state.part(text(range.get("Start")), text(range.get("End")));
        Map<?, ?> found = optional(answer);
        List<Map<?, ?>> pairs = maps("range", found.get("KVs"));
        long limit = number(range.get("Limit"));
        if (!EtcdStore.fits(found.get("Count"), part.size())
                || pairs.size() != (limit > 0 ? Math.min(limit, part.size()) : part.size())) {
            return false;
        }
        for (int i = 0; i < pairs.size(); i++) {
            Map<?, ?> pair = pairs.get(i);
            Entry entry = part.get(i).getValue();
            if (!part.get(i).getKey().equals(pair.get("Key"))
                    || !(Boolean.TRUE.equals(range.get("KeysOnly"))
                            || sameValue(entry.value(), Absent.visible(pair.get("Value"))))
                    || !sameIfSaid(pair.get("ModRevision"), entry.modified())
                    || !sameIfSaid(pair.get("Version"), entry.version())) {
                return false;
            }
        }
        return true;
    }

    /// Go leaves out a number that is 0, and older tests wrote no versions.
    private static boolean sameIfSaid(@Nullable Object said, long actual) {
        return number(said) == 0 || number(said) == actual;
    }

    /// Whether two values are the same, of which one may be long and the other its hash.
    private static boolean sameValue(Object own, Object seen) {
        return own.equals(seen)
                || (own instanceof Map<?, ?> a
                        && seen instanceof Map<?, ?> b
                        && plain(a).equals(plain(b)));
    }

    /// The hash of a long value, or the value.
    static Object plain(Map<?, ?> value) {
        long hash = hash(value);
        return hash != 0 ? (Object) hash : text(value.get("Value"));
    }

    private static long hash(Map<?, ?> value) {
        byte[] text = text(value.get("Value")).getBytes(StandardCharsets.UTF_8);
        if (text.length < HASHED_LENGTH) {
            return number(value.get("Hash"));
        }
        int hash = 0x811c9dc5; // FNV-1a
        for (byte each : text) {
            hash = (hash ^ (each & 0xff)) * 0x01000193;
        }
        return Integer.toUnsignedLong(hash);
    }

    /// Whether all changes that a response shows at passed revisions are those that the store made.
    static boolean showsPast(Store state, Map<?, ?> answer) {
        return shown(answer).stream()
                .allMatch(pair -> {
                    long modified = number(pair.get("ModRevision"));
                    return modified == 0
                            || modified > state.revision()
                            || modified == state.modified(text(pair.get("Key")));
                });
    }

    /// The keys that a response shows.
    static List<Map<?, ?>> shown(Map<?, ?> answer) {
        List<Map<?, ?>> shown = new ArrayList<>();
        shown.addAll(maps("range", optional(answer.get("Range")).get("KVs")));
        for (Map<?, ?> result : maps("range", optional(answer.get("Txn")).get("Results"))) {
            shown.addAll(maps("range", result.get("KVs")));
        }
        return shown;
    }

    static Optional<Store> transaction(Store state, Object argument, Object answer, boolean known) {
        Map<?, ?> txn = map("txn", argument);
        boolean holds = true;
        for (Map<?, ?> condition : maps("txn", txn.get("Conditions"))) {
            String key = text(condition.get("Key"));
            Entry entry = state.entry(key);
            // Go writes the unused field as 0.
            long times = number(condition.get("ExpectedVersion"));
            holds &=
                    times > 0
                            ? entry != null && times == entry.version()
                            : number(condition.get("ExpectedRevision")) == state.modified(key);
        }
        boolean answered = optional(answer).get("Txn") instanceof Map<?, ?>;
        Map<?, ?> outcome = optional(optional(answer).get("Txn"));
        List<Map<?, ?>> steps =
                maps("txn", txn.get(holds ? "OperationsOnSuccess" : "OperationsOnFailure"));
        List<Map<?, ?>> results = maps("txn", outcome.get("Results"));
        if (answered
                && (Boolean.TRUE.equals(outcome.get("Failure")) == holds
                        || results.size() != steps.size())) {
            return Optional.empty();
        }
        Draft draft = new Draft(state);
        for (int i = 0; i < steps.size(); i++) {
            Map<?, ?> result = answered ? results.get(i) : Map.of();
            if (!happened(draft, steps.get(i), result, answered)) {
                return Optional.empty();
            }
        }
        Store after = draft.done();
        return known ? EtcdStore.changed(after, answer) : Optional.of(after);
    }

    /// Adds a step of a transaction to the draft; false if it cannot have this result.
    private static boolean happened(
            Draft draft, Map<?, ?> step, Map<?, ?> result, boolean answered) {
        return switch (text(step.get("Type"))) {
            case "put-operation" -> {
                Map<?, ?> put = map("put", step.get("Put"));
                Object value = Absent.visible(put.get("Value"));
                draft.put(text(put.get("Key")), value, number(put.get("LeaseID")));
                yield true;
            }
            case "delete-operation" -> {
                String key = text(map("delete", step.get("Delete")).get("Key"));
                boolean there = draft.done().entry(key) != null;
                draft.delete(key);
                yield !answered || number(result.get("Deleted")) == (there ? 1 : 0);
            }
            case "range-operation" ->
                    !answered
                            || answersOptions(
                                    draft.done(), map("range", step.get("Range")), result);
            case String other ->
                    throw new IllegalArgumentException(
                            "a step of a txn is a put-, delete- or range-operation, not " + other);
        };
    }

    static Map<?, ?> optional(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    static List<?> list(@Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    static List<Map<?, ?>> maps(String f, @Nullable Object value) {
        List<Map<?, ?>> maps = new ArrayList<>();
        list(value).forEach(each -> maps.add(map(f, each)));
        return maps;
    }

    static long number(@Nullable Object value) {
        return value instanceof Long number ? number : 0;
    }

    static String text(@Nullable Object value) {
        return value == null || value == Absent.ABSENT ? "" : String.valueOf(value);
    }

    static Map<?, ?> map(String f, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw new IllegalArgumentException("a " + f + " needs a map, but has " + value);
    }
}
