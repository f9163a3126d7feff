package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A correct store for every built-in workload, whose data outlives a run. Its three nodes share that data, and have no faults.
public final class LastingStore implements Cluster {
    private static final long LATENCY_NANOS = 2_000_000;

    private final Scheduler time;
    private final String workload;

    /// By key: a text, a number, a list or the balances of a bank.
    public final Map<String, Object> data = new HashMap<>();

    /// The place where it keeps a key.
    public UnaryOperator<String> placeOf = key -> key;

    /// May replace an operation and its answer.
    public Function<Operation, @Nullable Completion> interception = operation -> null;

    public LastingStore(Scheduler time, String workload) {
        this.time = time;
        this.workload = workload;
    }

    private Completion serve(Operation operation) {
        Completion intercepted = interception.apply(operation);
        if (intercepted != null) {
            return intercepted;
        }
        if (operation.f().equals(Operation.TXN)) {
            return Completion.saw(operation.steps().stream().map(this::serveStep).toList());
        }
        String key = placeOf.apply(operation.requiredKey());
        Object old = data.get(key);
        return switch (operation.f()) {
            case Operation.READ -> Completion.saw(old);
            case Operation.WATCH -> Completion.saw(listAt(key));
            case Operation.WRITE ->
                    workload.equals("watch")
                            ? append(key, operation.text())
                            : put(key, operation.argument());
            case Operation.DELETE -> put(key, null);
            case Operation.CAS ->
                    putIf(Objects.equals(old, operation.expected()), key, operation.replacement());
            case Operation.DECLARE -> putIf(old == null, key, operation.argument());
            case Operation.ACQUIRE -> putIf(old == null, key, operation.text());
            case Operation.RELEASE -> putIf(operation.text().equals(old), key, null);
            case Operation.APPEND, Operation.ADD, Operation.ENQUEUE ->
                    append(key, operation.text());
            case Operation.DEQUEUE -> dequeue(key);
            case Operation.INCREMENT ->
                    put(key, (old == null ? 0 : (Long) old) + operation.number());
            case Operation.GENERATE ->
                    Completion.saw(data.merge(key, 1L, (last, one) -> (Long) last + 1));
            case Operation.TRANSFER -> transfer(key, operation);
            default -> throw new IllegalArgumentException(operation.f());
        };
    }

    private List<@Nullable Object> serveStep(Operation.Step step) {
        String key = placeOf.apply(step.key());
        if (step.f().equals(Operation.APPEND)) {
            append(key, Objects.requireNonNull(step.value()));
        } else if (!step.reads()) {
            put(key, step.value());
        }
        return step.form(data.get(key));
    }

    private Completion put(String key, @Nullable Object value) {
        data.compute(key, (same, old) -> value);
        return Completion.done();
    }

    private Completion putIf(boolean condition, String key, @Nullable Object value) {
        return condition ? put(key, value) : new Completion.Refused(Completion.NO_VERSION);
    }

    private List<?> listAt(String key) {
        return (List<?>) data.getOrDefault(key, List.of());
    }

    private Completion append(String key, String element) {
        return put(key, Stream.concat(listAt(key).stream(), Stream.of(element)).toList());
    }

    private Completion dequeue(String key) {
        List<?> queue = listAt(key);
        put(key, queue.stream().skip(1).toList());
        return Completion.saw(queue.isEmpty() ? null : queue.getFirst());
    }

    private Completion transfer(String key, Operation order) {
        Map<String, Long> balances = order.with(data.get(key)).balances();
        long left = balances.merge(order.text("from"), -order.number("amount"), Long::sum);
        balances.merge(order.text("to"), order.number("amount"), Long::sum);
        return putIf(left >= 0, key, balances);
    }

    @Override
    public Connection connect(NodeId node, long process) {
        return new Connection() {
            @Override
            public Optional<OperationId> identify(Operation operation) {
                return Optional.empty();
            }

            @Override
            public void call(Operation operation, Duration timeout, Consumer<Completion> answer) {
                time.after(LATENCY_NANOS, () -> answer.accept(serve(operation)));
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public CompletableFuture<Void> strike(Injection injection) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> heal(Injection injection) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<ProbeResult> probe(Injection injection, boolean expectEffect) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Map<NodeId, NodeStatus>> status() {
        return completedFuture(Map.of());
    }

    @Override
    public boolean tellsLeaders() {
        return false;
    }

    @Override
    public Scheduler scheduler() {
        return time;
    }

    @Override
    public List<NodeId> nodes() {
        return NodeId.first(3);
    }

    @Override
    public CompletableFuture<Void> start() {
        return completedFuture(null);
    }

    @Override
    public Optional<String> whyMissing(Control control) {
        return Optional.of("it has no faults");
    }

    @Override
    public Path nodeDirectory(NodeId node) {
        return Path.of(node.name());
    }

    @Override
    public void close() {}
}
