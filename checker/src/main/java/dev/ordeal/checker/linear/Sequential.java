package dev.ordeal.checker.linear;

import static dev.ordeal.checker.linear.Hashes.mix;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Decides whether a history is sequentially consistent (Lamport 1979): whether all operations have one order that explains all
/// results and keeps the order of each process, regardless of real time.
///
/// Unlike linearizability, this cannot be decided for each key separately, because the keys may have orders but no common one. So
/// the search covers all keys at once. A configuration consists of the operations that are done and the states of all objects. An
/// operation that changes no state is placed as soon as it fits, which excludes no later choice. In registers, a value is not
/// replaced while an operation must still read it and no other one can write it again. Registers with unique values
/// seldom need the search: see [UniqueValueSequence].
public final class Sequential {
    private static final int MAX_ATTEMPTS = 400;
    private static final int STEPS_AN_ATTEMPT = 200_000;
    private static final int BYTES_AN_OPERATION = 200;

    private Sequential() {}

    /// The result of the search. A witness has the operations of all keys. Operations that cannot be ordered are minimized by a
    /// limited number of attempts.
    public static Decision decide(History history, Model<?> model, Budget budget) {
        try {
            Part[] parts = Part.split(history, model, budget);
            BitSet all = new BitSet();
            for (Part part : parts) {
                for (int i = 0; i < part.size(); i++) {
                    if (part.required(i)) {
                        all.set(part.operation(i));
                    }
                }
            }
            Decision decision = UniqueValueSequence.decide(parts, model, all, budget);
            if (decision instanceof Decision.Unfit) {
                decision = search(parts, model, all, budget);
            }
            return decision instanceof Decision.NotLinearizable(var sentence, int[] core)
                    ? new Decision.NotLinearizable(
                            Descriptions.core(history, core, "sequentially consistent"), core)
                    : decision;
        } catch (Exhausted e) {
            return new Decision.Open(e.why());
        }
    }

    private static Decision search(Part[] parts, Model<?> model, BitSet core, Budget budget) {
        Decision decision = new Run<>(parts, model, core, budget).decide();
        if (!(decision instanceof Decision.NotLinearizable)) {
            return decision;
        }
        AtomicInteger attempts = new AtomicInteger();
        Cores.leaveOut(
                core,
                new BitSet(),
                fewer ->
                        attempts.incrementAndGet() > MAX_ATTEMPTS
                                ? new Decision.Open("there were enough attempts")
                                : attempt(parts, model, fewer, budget.part(STEPS_AN_ATTEMPT)));
        return new Decision.NotLinearizable("", core.stream().toArray());
    }

    private static Decision attempt(Part[] parts, Model<?> model, BitSet required, Budget budget) {
        try {
            return new Run<>(parts, model, required, budget).decide();
        } catch (Exhausted e) {
            return new Decision.Open(e.why());
        } finally {
            budget.release();
        }
    }

    /// An operation, numbered in the order of invocations.
    ///
    /// @param index in the history
    /// @param kind in the [Transitions] of its part
    /// @param before the previous operation of the same process, or -1
    /// @param from,to for registers: the numbers of the values that it needs and that it writes, or -1
    private record Step(
            int index,
            int part,
            int kind,
            boolean required,
            boolean readOnly,
            int process,
            int before,
            int from,
            int to) {}

    private static final class Run<S> {
        private final Budget budget;
        private final List<Transitions<S>> transitions = new ArrayList<>();
        private final List<Step> all = new ArrayList<>();

        /// For each part and value: how many operations still need it, and how many can still write it.
        private final List<int[]> readers = new ArrayList<>();

        private final List<int[]> writers = new ArrayList<>();

        /// The required operations of each process, and the optional ones.
        private final List<List<Integer>> byProcess = new ArrayList<>();

        private final List<Integer> optional = new ArrayList<>();

        private final int[] position;
        private final BitSet done = new BitSet();
        private final int[] state;
        private int left;

        private final int[] trail;
        private final int[] stateBefore;
        private int length;

        private final LongIntMap seen;
        private long hash;
        private long otherHash;

        Run(Part[] parts, Model<S> model, BitSet must, Budget budget) {
            this.budget = budget;
            seen = new LongIntMap(budget);
            History history = parts[0].history();
            budget.take((long) BYTES_AN_OPERATION * history.size());
            int[] partOf = new int[history.size()];
            Arrays.fill(partOf, -1);
            for (int p = 0; p < parts.length; p++) {
                transitions.add(new Transitions<>(parts[p], model, budget));
                for (int i = 0; i < parts[p].size(); i++) {
                    partOf[parts[p].operation(i)] = p;
                }
            }
            List<RegisterOps> registers = registers(parts, model);
            Map<Integer, Integer> processes = new HashMap<>();
            int[] next = new int[parts.length];
            for (int i = 0; i < partOf.length; i++) {
                budget.step();
                if (partOf[i] < 0) {
                    continue;
                }
                int place = next[partOf[i]]++;
                int kind = transitions.get(partOf[i]).kind(place);
                int process =
                        processes.computeIfAbsent(history.processId(i), p -> byProcess.size());
                if (process == byProcess.size()) {
                    byProcess.add(new ArrayList<>());
                }
                List<Integer> earlier = byProcess.get(process);
                RegisterOps ops = registers.isEmpty() ? null : registers.get(partOf[i]);
                Step step =
                        new Step(
                                i,
                                partOf[i],
                                kind,
                                must.get(i),
                                transitions.get(partOf[i]).readOnly(kind),
                                process,
                                earlier.isEmpty() ? -1 : earlier.getLast(),
                                ops == null || ops.kind[place] == RegisterOps.REFUSED
                                        ? -1
                                        : ops.from[place],
                                ops == null ? -1 : ops.to[place]);
                if (step.required) {
                    earlier.add(all.size());
                    left++;
                    count(readers, step.part, step.from, 1);
                } else if (!step.readOnly) {
                    optional.add(all.size());
                }
                if (step.required || !step.readOnly) {
                    count(writers, step.part, step.to, 1);
                }
                all.add(step);
            }
            position = new int[byProcess.size()];
            state = new int[parts.length];
            trail = new int[all.size()];
            stateBefore = new int[all.size()];
        }

        /// Empty if the parts are not registers.
        private List<RegisterOps> registers(Part[] parts, Model<S> model) {
            if (model.accesses().isEmpty()) {
                return List.of();
            }
            List<RegisterOps> registers = new ArrayList<>();
            for (Part each : parts) {
                registers.add(new RegisterOps(each, model, budget));
            }
            if (registers.stream().anyMatch(ops -> ops.unfit != null)) {
                return List.of();
            }
            for (RegisterOps ops : registers) {
                readers.add(new int[ops.values]);
                writers.add(new int[ops.values]);
            }
            return Collections.unmodifiableList(registers);
        }

        private static void count(List<int[]> counts, int part, int value, int change) {
            if (value >= 0) {
                counts.get(part)[value] += change;
            }
        }

        Decision decide() {
            List<int[]> frames = new ArrayList<>();
            while (true) {
                settle();
                if (left == 0) {
                    return new Decision.Linearizable(
                            Arrays.stream(trail, 0, length).map(o -> all.get(o).index).toArray());
                }
                // A frame: the length of the trail, the next candidate, and the candidates.
                frames.add(isNew() ? candidates() : new int[] {length, 2});
                int[] frame = frames.getLast();
                while (frame[1] == frame.length) {
                    budget.giveBack(4L * (frame.length - 2));
                    frames.removeLast();
                    if (frames.isEmpty()) {
                        return new Decision.NotLinearizable();
                    }
                    frame = frames.getLast();
                }
                while (length > frame[0]) {
                    length--;
                    change(trail[length], stateBefore[length], -1);
                }
                take(frame[frame[1]++]);
            }
        }

        /// Places operations that fit and change nothing.
        private void settle() {
            boolean changed = true;
            while (changed) {
                changed = false;
                for (int p = 0; p < position.length; p++) {
                    budget.step();
                    while (position[p] < byProcess.get(p).size()) {
                        int o = byProcess.get(p).get(position[p]);
                        if (!all.get(o).readOnly || next(all.get(o)) < 0) {
                            break;
                        }
                        take(o);
                        changed = true;
                    }
                }
            }
        }

        private int next(Step step) {
            return transitions.get(step.part).next(state[step.part], step.kind);
        }

        private int[] candidates() {
            List<Integer> found = new ArrayList<>();
            for (int p = 0; p < position.length; p++) {
                if (position[p] < byProcess.get(p).size()
                        && fits(all.get(byProcess.get(p).get(position[p])))) {
                    found.add(byProcess.get(p).get(position[p]));
                }
            }
            found.sort(null);
            BitSet kinds = new BitSet();
            for (int o : optional) {
                budget.step();
                Step step = all.get(o);
                int kind = step.kind * state.length + step.part;
                // Of equal operations, the first available one is enough. One that changes nothing
                // is unnecessary.
                if (!done.get(o)
                        && (step.before < 0 || done.get(step.before))
                        && next(step) != state[step.part]
                        && fits(step)
                        && !kinds.get(kind)) {
                    kinds.set(kind);
                    found.add(o);
                }
            }
            budget.take(4L * found.size());
            return IntStream.concat(
                            IntStream.of(length, 2), found.stream().mapToInt(Integer::intValue))
                    .toArray();
        }

        /// Whether it is possible now, and removes no value that an operation still needs and none can write again.
        private boolean fits(Step step) {
            int next = next(step);
            if (next < 0 || step.to < 0 || next == state[step.part]) {
                return next >= 0;
            }
            int[] wanted = readers.get(step.part);
            int[] possible = writers.get(step.part);
            for (int value = 0; value < wanted.length; value++) {
                // Only the replaced value can have changed in this respect.
                if (value != step.to
                        && wanted[value] - (value == step.from && step.required ? 1 : 0) > 0
                        && possible[value] == 0) {
                    return false;
                }
            }
            return true;
        }

        private void take(int o) {
            trail[length] = o;
            stateBefore[length++] = state[all.get(o).part];
            change(o, next(all.get(o)), 1);
        }

        private void change(int o, int newState, int direction) {
            Step step = all.get(o);
            int p = step.part;
            hash ^= mix(o) ^ mix(key(p, state[p])) ^ mix(key(p, newState));
            otherHash ^= mix(~o) ^ mix(~key(p, state[p])) ^ mix(~key(p, newState));
            state[p] = newState;
            done.flip(o);
            if (step.required) {
                left -= direction;
                position[step.process] += direction;
                count(readers, p, step.from, -direction);
            }
            count(writers, p, step.to, -direction);
        }

        private static long key(int part, int state) {
            return 1L << 62 | (long) part << 31 | state;
        }

        /// Whether this configuration is new, by a hash of 95 bits: after a billion configurations the probability of an error is
        /// 10^-16.
        private boolean isNew() {
            budget.step();
            int check = (int) otherHash | 1;
            long slot = hash & Long.MAX_VALUE;
            if (seen.get(slot) == check) {
                return false;
            }
            seen.put(slot, check);
            return true;
        }
    }
}
