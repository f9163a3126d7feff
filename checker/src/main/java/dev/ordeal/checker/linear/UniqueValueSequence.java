package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Polygraph;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Decides sequential consistency of registers to which no value is written twice. Each read then names its write, so the problem is
/// a [Polygraph] with a moment for each operation, and an edge to the next operation of the same process.
///
/// Refused compare-and-sets are left out at first, which can only excuse. If there is no order with them, the search decides.
final class UniqueValueSequence {
    private static final int BYTES_PER_OPERATION = 150;

    private final History history;
    private final Budget budget;
    private final List<RegisterOps> registers = new ArrayList<>();

    /// By operation of the history: its register, and its place in that register's part.
    private final int[] registerOf;

    private final int[] placeOf;

    /// By register and value: the operation that writes it, or -1.
    private final List<int[]> writers = new ArrayList<>();

    /// The plain writes with an unknown outcome. They can explain a refusal even if nobody read them.
    private final BitSet spareWrites = new BitSet();

    private final BitSet refusals = new BitSet();

    private UniqueValueSequence(History history, Budget budget) {
        this.history = history;
        this.budget = budget;
        budget.take((long) BYTES_PER_OPERATION * history.size());
        registerOf = new int[history.size()];
        placeOf = new int[history.size()];
    }

    /// Returns an order of all keys, a minimal core without a sentence, or why this history needs the search.
    ///
    /// @param required the operations of the history that every order must contain
    static Decision decide(Part[] parts, Model<?> model, BitSet required, Budget budget) {
        if (model.accesses().isEmpty()) {
            return new Decision.Unfit("the model is not a register");
        }
        UniqueValueSequence sequence = new UniqueValueSequence(parts[0].history(), budget);
        for (Part part : parts) {
            if (!sequence.add(new RegisterOps(part, model, budget))) {
                return new Decision.Unfit("the history has more than unique writes and reads");
            }
        }
        return sequence.decide(required);
    }

    /// Returns false if the operations are not those of a register with unique values.
    private boolean add(RegisterOps ops) {
        if (ops.unfit != null) {
            return false;
        }
        int[] writerOf = UniqueValueRegister.filled(ops.values);
        for (int i = 0; i < ops.n; i++) {
            int operation = ops.part.operation(i);
            registerOf[operation] = registers.size();
            placeOf[operation] = i;
            int value = ops.to[i];
            if (value == 0 || (value > 0 && writerOf[value] >= 0)) {
                return false;
            }
            if (value > 0) {
                writerOf[value] = operation;
            }
            spareWrites.set(operation, ops.kind[i] == RegisterOps.WRITE && !ops.required(i));
            refusals.set(operation, ops.kind[i] == RegisterOps.REFUSED);
        }
        registers.add(ops);
        writers.add(writerOf);
        return true;
    }

    private Decision decide(BitSet required) {
        BitSet withoutRefusals = (BitSet) required.clone();
        withoutRefusals.andNot(refusals);
        Decision decision = order(withoutRefusals, new BitSet());
        if (decision instanceof Decision.NotLinearizable(var sentence, int[] proof)) {
            BitSet core = new BitSet();
            Arrays.stream(proof).forEach(core::set);
            Cores.leaveOut(core, new BitSet(), fewer -> order(fewer, new BitSet()));
            return new Decision.NotLinearizable(sentence, core.stream().toArray());
        }
        if (!refusals.isEmpty()) {
            decision = order(required, spareWrites);
        }
        return decision instanceof Decision.Linearizable
                ? decision
                : new Decision.Unfit("a refused compare-and-set has no place in the orders tried");
    }

    /// Orders some required operations, together with the spare ones and the writers of what they read.
    private Decision order(BitSet required, BitSet spare) {
        // For each operation that is not required, a required one that needs it.
        Map<Integer, Integer> neededBy = new HashMap<>();
        BitSet members = (BitSet) required.clone();
        members.or(spare);
        for (int root = required.nextSetBit(0); root >= 0; root = required.nextSetBit(root + 1)) {
            for (int reader = root; readsWrittenValue(reader); ) {
                budget.step();
                int writer = findSource(reader);
                if (writer < 0 || writer == reader) {
                    return new Decision.NotLinearizable("", new int[] {root});
                }
                if (required.get(writer) || neededBy.putIfAbsent(writer, root) != null) {
                    break;
                }
                members.set(writer);
                reader = writer;
            }
        }
        int[] operations = members.stream().toArray();
        Budget own = budget.part();
        try {
            return switch (build(operations, required, own).solve()) {
                case Polygraph.Solution.Order(int[] moments) ->
                        new Decision.Linearizable(
                                Arrays.stream(moments).map(m -> operations[m]).toArray());
                case Polygraph.Solution.Conflict(BitSet moments) -> {
                    IntStream proof = moments.stream().map(m -> operations[m]);
                    yield new Decision.NotLinearizable(
                            "", proof.map(i -> neededBy.getOrDefault(i, i)).toArray());
                }
            };
        } finally {
            own.release();
        }
    }

    private boolean readsWrittenValue(int operation) {
        return expectedValue(operation) > 0 && !refusals.get(operation);
    }

    /// The number of the value that an operation found, or that a refused one did not; 0 for the initial one, -1 for none.
    private int expectedValue(int operation) {
        return registers.get(registerOf[operation]).from[placeOf[operation]];
    }

    private int findSource(int operation) {
        return writers.get(registerOf[operation])[expectedValue(operation)];
    }

    /// Builds a polygraph in which the moment of each operation is its index in the array.
    private Polygraph build(int[] operations, BitSet required, Budget own) {
        Polygraph graph = new Polygraph(registers.size(), own);
        Map<Integer, Integer> versions = new HashMap<>();
        Map<Integer, Integer> latestOfProcess = new HashMap<>();
        for (int operation : operations) {
            int moment = graph.addMoment(estimateTime(operation));
            Integer previous = latestOfProcess.get(history.processId(operation));
            if (previous != null) {
                graph.addEdge(previous, moment);
            }
            if (required.get(operation)) {
                latestOfProcess.put(history.processId(operation), moment);
            }
            if (registers.get(registerOf[operation]).to[placeOf[operation]] >= 0) {
                versions.put(operation, graph.addWrite(registerOf[operation], moment, moment));
            }
        }
        for (int moment = 0; moment < operations.length; moment++) {
            int operation = operations[moment];
            int value = expectedValue(operation);
            int version =
                    value == 0
                            ? registerOf[operation]
                            : value < 0 ? -1 : versions.getOrDefault(findSource(operation), -1);
            if (version >= 0 && refusals.get(operation)) {
                graph.addRefusal(version, moment);
            } else if (version >= 0) {
                graph.addRead(version, moment);
            }
        }
        return graph;
    }

    private int estimateTime(int operation) {
        int invoked = history.invokeRank(operation);
        int returned = history.returnRank(operation);
        return returned == History.NEVER ? invoked : (invoked + returned) >>> 1;
    }
}
