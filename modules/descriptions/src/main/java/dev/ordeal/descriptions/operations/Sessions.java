package dev.ordeal.descriptions.operations;

import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.client.Transcript;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What the clients of one run keep between operations: a [Session] for each, and the values of `setup` and of each key, which they share.
public final class Sessions {
    final SessionRules rules;
    final Consumer<Map<String, @Nullable Object>> onFlow;
    final SecretSink secrets;

    /// Null unless the description is being debugged.
    final @Nullable RequestLog log;

    /// That of `setup`, whose values are for all clients.
    final Session setup = new Session(0);

    /// What is added to `{client}` in the requests that have a `{request_number}`.
    volatile int firstClientId;

    private final int clients;
    private final Map<Integer, Session> byClient = new ConcurrentHashMap<>();
    private final Map<Long, Session> addedByProcess = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Object>> valuesByKey = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Object>> valuesByFlow = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Session> firstUser = new AtomicReference<>();

    /// See [dev.ordeal.nemesis.system.ClientSessions#beginRun].
    public Sessions(
            SessionRules rules,
            int clients,
            Consumer<Map<String, @Nullable Object>> onFlow,
            SecretSink secrets,
            @Nullable Transcript transcript) {
        this.secrets = secrets;
        this.log = transcript == null ? null : new RequestLog(transcript);
        this.rules = rules;
        this.clients = clients;
        this.onFlow = onFlow;
        setup.values.putAll(rules.environment());
    }

    /// An upper bound for one operation. It may log in twice, begin again, and send each step twice; a `cas` may first do the same for its read.
    public int maxTimeouts(Collection<DescribedOperation> operations) {
        long ofLogins = rules.logins().values().stream().mapToLong(Flow::maxTimeouts).sum();
        long ofSteps =
                operations.stream()
                        .mapToLong(operation -> Flow.of(operation.call()).maxTimeouts())
                        .reduce(1, Math::max);
        return Math.clamp(2 * (2 * Login.TIMEOUTS * ofLogins + 4 * ofSteps), 1, 1_000_000);
    }

    /// See [dev.ordeal.nemesis.system.ClientSessions#renumberClients].
    public void renumberClients(int firstId) {
        // The id of a client that logs in may be part of the name of its account.
        if (rules.logins().isEmpty()) {
            firstClientId = firstId;
            byClient.values().forEach(session -> session.requestNumber.set(0));
        }
    }

    /// See [dev.ordeal.nemesis.system.ClientSessions#addClient].
    public void addClient(long process) {
        addedByProcess.put(process, new Session(clients + addedByProcess.size()));
    }

    /// See [dev.ordeal.nemesis.system.ClientSessions#identifyNextRequest].
    public OperationId identifyNextRequest(long process) {
        Session session = of(process);
        return new OperationId(
                Integer.toString(firstClientId + session.client), session.requestNumber.get() + 1);
    }

    Session of(long process) {
        Session added = addedByProcess.get(process);
        return added != null
                ? added
                : byClient.computeIfAbsent(Math.floorMod(process, clients), Session::new);
    }

    /// The session in which a client sends an operation. Two requests of a serial episode may be those of one user.
    Session of(Operation operation, Session own) {
        if (SerialKeys.isKey(String.valueOf(operation.key()))) {
            firstUser.compareAndSet(null, own);
        }
        return SerialMarks.of(operation).isOfFirstUser()
                ? Objects.requireNonNullElse(firstUser.get(), own)
                : own;
    }

    /// Remembers what a single step has kept, for the later steps of its flow.
    void keepForLaterSteps(Operation operation, Map<String, Object> kept) {
        SerialMarks.of(operation)
                .flow()
                .ifPresent(flow ->
                        valuesByFlow
                                .computeIfAbsent(flow, first -> new ConcurrentHashMap<>())
                                .putAll(kept));
    }

    /// The first value stays, so that a key means the same thing for the whole run.
    void keepFor(String key, Map<String, Object> kept) {
        kept.forEach(
                valuesByKey.computeIfAbsent(key, first -> new ConcurrentHashMap<>())::putIfAbsent);
    }

    /// Adds the shared values. If the operation has drawn another key as `to`, that key's `id` is `to_id`.
    void addValues(Operation operation, Variables variables) {
        setup.values.forEach(variables::put);
        valuesOf(operation.key()).forEach(variables::put);
        SerialMarks.of(operation)
                .flow()
                .map(valuesByFlow::get)
                .ifPresent(kept -> kept.forEach(variables::put));
        if (operation.argument() instanceof Map<?, ?> fields) {
            fields.forEach((field, key) ->
                    valuesOf(key)
                            .forEach((name, value) -> variables.put(field + "_" + name, value)));
        }
    }

    private Map<String, Object> valuesOf(@Nullable Object key) {
        return valuesByKey.getOrDefault(String.valueOf(key), Map.of());
    }
}
