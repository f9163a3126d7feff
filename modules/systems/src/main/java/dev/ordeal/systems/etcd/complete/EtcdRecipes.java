package dev.ordeal.systems.etcd.complete;

import static dev.ordeal.systems.http.JsonApi.base64;
import static dev.ordeal.systems.http.JsonApi.number;
import static dev.ordeal.systems.http.JsonApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.systems.etcd.EtcdClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A client with all kinds of data. Queues, locks, ids, counters and banks are built on etcd's keys with transactions, as in etcd's
/// own client library.
///
/// A transaction whose comparison fails has no effect. So it is safe to read again and to try another one; together they are still
/// one operation.
final class EtcdRecipes extends EtcdClient {
    /// The shortest lease that etcd grants with its defaults.
    static final int LEASE_SECONDS = 2;

    private final boolean fenced;

    private long deadline;

    /// @param fenced whether a release checks that the client still held the lock
    EtcdRecipes(Address node, boolean serializable, boolean fenced) {
        super(node, serializable);
        this.fenced = fenced;
    }

    @Override
    protected Completion ask(Operation operation, Duration timeout) throws IOException {
        deadline = System.nanoTime() + timeout.toNanos();
        String key = operation.requiredKey();
        return switch (operation.f()) {
            case Operation.ADD, Operation.ENQUEUE ->
                    new Txn().put(key + "/" + operation.text(), operation.text()).commit().done();
            case Operation.DEQUEUE -> until(() -> dequeue(key));
            case Operation.ACQUIRE -> acquire(key, operation.text());
            case Operation.RELEASE -> release(key, operation.text());
            case Operation.GENERATE -> new Txn().put(key, "").commit().sawRevision();
            case Operation.INCREMENT -> until(() -> increment(key, operation.number()));
            case Operation.TRANSFER -> until(() -> transfer(operation));
            case Operation.WATCH -> watch(key);
            case Operation.WRITE -> {
                if (!key.startsWith("bank")) {
                    yield super.ask(operation, timeout);
                }
                Txn txn = new Txn();
                operation
                        .balances()
                        .forEach((name, money) -> txn.put(key + "/" + name, "" + money));
                yield txn.commit().done();
            }
            case Operation.READ ->
                    Stream.of("set", "bank", "counter").anyMatch(key::startsWith)
                            ? read(key)
                            : super.ask(operation, timeout);
            default -> super.ask(operation, timeout);
        };
    }

    JsonNode post(String path, Object body) throws IOException {
        return etcd.post(path, body, left());
    }

    private Duration left() {
        return Duration.ofNanos(deadline - System.nanoTime());
    }

    private JsonNode range(String key) throws IOException {
        return post("/v3/kv/range", Map.of("key", base64(key)));
    }

    /// Makes one attempt; empty if another client was faster.
    private interface Try {
        Optional<Completion> once() throws IOException;
    }

    private Completion until(Try attempt) throws IOException {
        while (System.nanoTime() < deadline) {
            Optional<Completion> done = attempt.once();
            if (done.isPresent()) {
                return done.get();
            }
        }
        return new Completion.Failed("other clients were faster until the time was over");
    }

    /// Elements are ordered by the creation of their keys.
    private Optional<Completion> dequeue(String key) throws IOException {
        Map<String, Object> first = below(key);
        first.put("sort_target", "CREATE");
        first.put("sort_order", "ASCEND");
        first.put("limit", 1);
        JsonNode answer = post("/v3/kv/range", first);
        JsonNode element = answer.path("kvs").path(0);
        if (element.isMissingNode()) {
            return Optional.of(Completion.saw(null, revision(answer)));
        }
        Txn.Answer taken = new Txn().unchanged(element).delete(name(element)).commit();
        return taken.ifSucceeded(Completion.saw(value(element), taken.revision()));
    }

    /// The fencing token is the revision at which the lock was acquired.
    private Completion acquire(String key, String owner) throws IOException {
        JsonNode held = range(key);
        if (held.path("kvs").has(0)) {
            return new Completion.Refused(revision(held));
        }
        String lease = post("/v3/lease/grant", Map.of("TTL", LEASE_SECONDS)).path("ID").asText();
        Txn.Answer taken = new Txn().absent(key).put(key, owner, lease).commit();
        return taken.succeeded() ? taken.sawRevision() : new Completion.Refused(taken.revision());
    }

    /// Without the check, the client believes that it held the lock until now.
    private Completion release(String key, String owner) throws IOException {
        Txn.Answer released = new Txn().holds(key, owner).delete(key).commit();
        return released.succeeded() || !fenced
                ? released.done()
                : new Completion.Refused(released.revision());
    }

    private Optional<Completion> increment(String key, long by) throws IOException {
        JsonNode found = range(key).path("kvs").path(0);
        long now = found.isMissingNode() ? 0 : Long.parseLong(value(found));
        Txn txn = found.isMissingNode() ? new Txn().absent(key) : new Txn().unchanged(found);
        Txn.Answer added = txn.put(key, Long.toString(now + by)).commit();
        return added.ifSucceeded(added.done());
    }

    private Optional<Completion> transfer(Operation operation) throws IOException {
        String key = operation.requiredKey();
        String from = key + "/" + operation.text("from");
        String to = key + "/" + operation.text("to");
        long amount = operation.number("amount");
        JsonNode answer = post("/v3/kv/range", below(key));
        Txn txn = new Txn();
        for (JsonNode account : answer.path("kvs")) {
            long balance = Long.parseLong(value(account));
            if (name(account).equals(from)) {
                if (balance < amount) {
                    return Optional.of(new Completion.Refused(revision(answer)));
                }
                txn.unchanged(account).put(from, Long.toString(balance - amount));
            } else if (name(account).equals(to)) {
                txn.unchanged(account).put(to, Long.toString(balance + amount));
            }
        }
        Txn.Answer moved = txn.commit();
        return moved.ifSucceeded(moved.done());
    }

    private Completion read(String key) throws IOException {
        boolean counter = key.startsWith("counter");
        Map<String, Object> range =
                counter ? new HashMap<>(Map.of("key", base64(key))) : below(key);
        range.put("serializable", serializable);
        JsonNode answer = post("/v3/kv/range", range);
        List<String> values = new ArrayList<>();
        Map<String, Long> balances = new LinkedHashMap<>();
        for (JsonNode found : answer.path("kvs")) {
            values.add(value(found));
            if (key.startsWith("bank")) {
                balances.put(name(found).substring(key.length() + 1), Long.valueOf(value(found)));
            }
        }
        if (values.isEmpty()) {
            return Completion.saw(null, revision(answer));
        }
        Object elements = balances.isEmpty() ? values : balances;
        Object seen = counter ? Long.valueOf(values.getFirst()) : elements;
        return Completion.saw(seen, revision(answer));
    }

    /// Reads the key's revision, and watches the key from its creation up to that revision.
    private Completion watch(String key) throws IOException {
        JsonNode answer = range(key);
        JsonNode found = answer.path("kvs").path(0);
        if (found.isMissingNode()) {
            return Completion.saw(null, revision(answer));
        }
        long last = found.path("mod_revision").asLong();
        String created = found.path("create_revision").asText();
        var create = Map.of("key", base64(key), "start_revision", created);
        List<String> seen = new ArrayList<>();
        try (var events = etcd.stream("/v3/watch", Map.of("create_request", create), left())) {
            for (long at = 0; at < last; ) {
                if (!events.hasNextValue()) {
                    throw new IOException("the server ended the stream");
                }
                for (JsonNode event : events.nextValue().path("result").path("events")) {
                    seen.add(value(event.path("kv")));
                    at = event.path("kv").path("mod_revision").asLong();
                }
            }
        }
        return Completion.saw(seen, last);
    }

    /// The range from "key/" to "key0", which is the first key after all keys below it.
    private static Map<String, Object> below(String key) {
        return new HashMap<>(Map.of("key", base64(key + "/"), "range_end", base64(key + "0")));
    }

    private static long revision(JsonNode answer) throws IOException {
        return number(answer, "/header/revision");
    }

    private static String name(JsonNode found) {
        return text(found.path("key"));
    }

    private static String value(JsonNode found) {
        return text(found.path("value"));
    }

    /// An etcd transaction: changes that are made together if all comparisons hold.
    private final class Txn {
        private final List<Map<String, String>> compare = new ArrayList<>();
        private final List<Map<String, Object>> changes = new ArrayList<>();

        record Answer(boolean succeeded, long revision) {
            Optional<Completion> ifSucceeded(Completion completion) {
                return succeeded ? Optional.of(completion) : Optional.empty();
            }

            Completion done() {
                return Completion.done(revision);
            }

            /// Every change has its own revision.
            Completion sawRevision() {
                return Completion.saw(revision, revision);
            }
        }

        Txn absent(String key) {
            return compare(base64(key), "CREATE", "create_revision", "0");
        }

        Txn holds(String key, String value) {
            return compare(base64(key), "VALUE", "value", base64(value));
        }

        Txn unchanged(JsonNode found) {
            String revision = found.path("mod_revision").asText();
            return compare(found.path("key").asText(), "MOD", "mod_revision", revision);
        }

        private Txn compare(String key, String target, String field, String expected) {
            compare.add(Map.of("key", key, "target", target, "result", "EQUAL", field, expected));
            return this;
        }

        Txn put(String key, String value) {
            return put(key, value, "0");
        }

        /// @param lease whose end deletes the key
        Txn put(String key, String value, String lease) {
            var put = Map.of("key", base64(key), "value", base64(value), "lease", lease);
            changes.add(Map.of("requestPut", put));
            return this;
        }

        Txn delete(String key) {
            changes.add(Map.of("requestDeleteRange", Map.of("key", base64(key))));
            return this;
        }

        Answer commit() throws IOException {
            JsonNode answer = post("/v3/kv/txn", Map.of("compare", compare, "success", changes));
            return new Answer(answer.path("succeeded").asBoolean(), EtcdRecipes.revision(answer));
        }
    }
}
