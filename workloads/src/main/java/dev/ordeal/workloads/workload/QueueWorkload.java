package dev.ordeal.workloads.workload;

import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// A workload of queues. Clients enqueue unique elements, and dequeue. At the end the queues are emptied through every node,
/// which reveals lost elements: they were acknowledged, but no client received them.
public record QueueWorkload() implements ReadEverywhere {
    @Override
    public Traits traits() {
        List<String> checks = List.of("queue", "linearizable queue", "progress");
        return new Traits(
                "queue",
                "queues: enqueue unique elements, and dequeue; at the end the queues are emptied through every node",
                DataShape.OTHER_SINGLE_VALUE,
                checks,
                List.of(70, 50, 90));
    }

    @Override
    public boolean hasOpaqueValues() {
        return true;
    }

    /// One unknown dequeue explains any lost element.
    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(new KeyLifetime(450, 450, Set.of(Operation.DEQUEUE), 1));
    }

    @Override
    public List<String> checks(String level) {
        return switch (level) {
            case Claims.LINEARIZABLE -> checks();
            case Claims.AT_LEAST_ONCE -> List.of("queue at-least-once", "progress");
            default -> List.of("queue", "progress");
        };
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.of(Operation.dequeue(key));
    }

    @Override
    public boolean readAgain(Completion.Ok seen) {
        return seen.seen() instanceof Result.Value(var element) && element != null;
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.enqueue(key, fresh);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        List<Mistake> mistakes = new ArrayList<>(Mistake.OF_WRITES);
        if (!checks.contains("queue at-least-once")) {
            mistakes.add(Mistake.ELEMENT_DELIVERED_TWICE);
        }
        if (checks.contains("linearizable queue")) {
            mistakes.addAll(List.of(Mistake.ISOLATED_READ, Mistake.DEPOSED_READ));
        }
        return mistakes;
    }

    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        return List.of(
                ProbeStep.mustSucceed(change(key, fresh.get())),
                ProbeStep.mustSucceed(Operation.dequeue(key)),
                ProbeStep.toEveryNode(() -> Operation.dequeue(key)));
    }

    /// The isolated node takes one queue for empty, and has an element in another one that the others have taken.
    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        String filled = keys.takeUnchanged();
        String emptied = keys.take();
        String extended = keys.take();
        String shortened = keys.take();
        return new ProbeRound(
                List.of(
                        new StaleCase(
                                List.of(),
                                () -> change(filled, fresh.get()),
                                enqueue -> List.of(Operation.dequeue(filled))),
                        new StaleCase(
                                List.of(change(emptied, fresh.get())),
                                () -> Operation.dequeue(emptied),
                                dequeue -> List.of(Operation.dequeue(emptied)))),
                List.of(
                        new ChangeCase(List.of(), () -> change(extended, fresh.get())),
                        new ChangeCase(
                                List.of(change(shortened, fresh.get())),
                                () -> Operation.dequeue(shortened))));
    }
}
