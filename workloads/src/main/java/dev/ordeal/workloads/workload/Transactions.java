package dev.ordeal.workloads.workload;

import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Operation.Step;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A workload of transactions. Each has a few steps that read or change a key. The judge checks the isolation level that the
/// system claims, and that commits are durable.
///
/// Only a few keys are in use at a time, and each only for a while. So many transactions conflict, and lists stay short.
///
/// @param writes the operation that changes a key
record Transactions(String name, String description, String writes)
        implements Workload, Mistakes.Named {
    private static final int MAX_STEPS = 4;

    /// The probe sends so many pairs of updates, because the system may finish one update before it sees the other.
    private static final int RACES = 5;

    /// The number of keys that are in use at a time.
    private static final int KEYS = 6;

    /// After this number of transactions a new key replaces the oldest one.
    private static final int TRANSACTIONS_PER_KEY = 6;

    /// Transactions that append to lists and read them. They reveal the most anomalies, because a list shows the order of its
    /// appends.
    static Transactions listAppend() {
        return new Transactions(
                "list-append",
                "transactions that append to lists and read them, checked against the isolation level that the system claims",
                Operation.APPEND);
    }

    static Transactions registers() {
        return new Transactions(
                "rw-register",
                "transactions that write registers and read them, checked against the isolation level that the system claims",
                Step.WRITE);
    }

    @Override
    public DataShape dataShape() {
        return writes.equals(Step.WRITE)
                ? DataShape.TRANSACTIONS_ON_REGISTERS
                : DataShape.TRANSACTIONS_ON_LISTS;
    }

    @Override
    public boolean hasOpaqueValues() {
        return true;
    }

    @Override
    public List<String> checks() {
        return checks("serializable");
    }

    @Override
    public List<String> checks(String level) {
        return List.of(level + " " + name, Durability.NAME, "progress");
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        long number = Long.parseLong(fresh);
        long oldest = 1 + number / TRANSACTIONS_PER_KEY;
        int count = 1 + random.nextInt(MAX_STEPS);
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String about = Long.toString(oldest + random.nextInt(KEYS));
            Step read = new Step(Step.READ, about, null);
            if (!mix.draw(random, 50, 20, 80)) {
                steps.add(read);
                continue;
            }
            // The judge learns the order of two writes to a register only if the second transaction
            // reads the register before it writes it.
            if (writes.equals(Step.WRITE) && random.nextInt(MAX_STEPS) > 0) {
                steps.add(read);
            }
            steps.add(new Step(writes, about, Long.toString(MAX_STEPS * number + i)));
        }
        return Operation.txn(steps);
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.txn(List.of(new Step(writes, key, fresh)));
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.of(Operation.txn(List.of(new Step(Step.READ, key, null))));
    }

    @Override
    public List<String> keys(Operation operation) {
        return operation.steps().stream().map(Step::key).distinct().toList();
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        String level = checks.getFirst();
        List<Mistake> mistakes = new ArrayList<>();
        if (level.matches(".*(serializable|snapshot-isolation|repeatable-read) .*")) {
            mistakes.addAll(List.of(Mistake.OWN_WRITE_UNSEEN, Mistake.LOST_UPDATE));
        }
        // At other levels, a read may be ordered before a write that was acknowledged earlier.
        boolean followsRealTime =
                level.matches("(strict|strong)-(serializable|snapshot-isolation) .*");
        if (followsRealTime) {
            mistakes.addAll(Mistake.OF_READS);
        }
        if (followsRealTime || checks.contains(Durability.NAME)) {
            mistakes.addAll(Mistake.OF_WRITES);
        }
        return mistakes;
    }

    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        Step read = new Step(Step.READ, key, null);
        Supplier<Operation> update =
                () -> Operation.txn(List.of(read, new Step(writes, key, fresh.get())));
        List<ProbeStep> steps =
                new ArrayList<>(
                        List.of(
                                ProbeStep.mustSucceed(
                                        Operation.txn(
                                                List.of(new Step(writes, key, fresh.get()), read))),
                                ProbeStep.mustSucceed(update.get()),
                                ProbeStep.toEveryNode(() -> read(key).orElseThrow())));
        steps.addAll(
                Collections.nCopies(
                        RACES, new ProbeStep(ProbeStep.Delivery.TWICE_AT_ONCE, update)));
        steps.add(ProbeStep.once(read(key).orElseThrow()));
        return steps;
    }

    /// Adds a transaction that reads before it writes.
    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        ProbeRound plain = ProbeRound.planChangeAndRead(this, keys, fresh);
        String key = keys.take();
        ChangeCase update =
                new ChangeCase(
                        List.of(change(key, fresh.get())),
                        () ->
                                Operation.txn(
                                        List.of(
                                                new Step(Step.READ, key, null),
                                                new Step(writes, key, fresh.get()))));
        return plain.plus(new ProbeRound(List.of(), List.of(update)));
    }
}
