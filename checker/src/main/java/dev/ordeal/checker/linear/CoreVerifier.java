package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/// Verifies a core with none of the code that found it: no order can contain all operations of the core, whatever all others did.
/// So every other operation may have happened at any time after its invocation, or never.
///
/// It tries all orders, with a bound on the number of configurations; beyond the bound the core is not confirmed.
/// [CoreHelpers] leaves out the operations that cannot help.
public final class CoreVerifier {
    private static final int MAX_CONFIGURATIONS = 200_000;
    private static final long MAX_STEPS = 20_000_000;

    private CoreVerifier() {}

    /// Returns why a core does not prove a violation; empty if it does.
    ///
    /// @param core indexes into the history
    public static Optional<String> refute(History history, Model<?> model, int[] core) {
        BitSet required = new BitSet(history.size());
        if (core.length == 0) {
            return Optional.of("the core is empty");
        }
        for (int i : core) {
            if (i < 0 || i >= history.size()) {
                return Optional.of("operation " + i + " is not in the history");
            }
            if (model.byKey() && history.keyId(i) != history.keyId(core[0])) {
                return Optional.of(
                        "operation " + i + " acts on another key than operation " + core[0]);
            }
            if (required.get(i)) {
                return Optional.of("operation " + i + " stands twice in the core");
            }
            if (history.outcome(i) == Outcome.FAILED && !history.observed(i)) {
                return Optional.of("operation " + i + " failed, and so proves nothing");
            }
            required.set(i);
        }
        if (model instanceof Counter counter
                && CounterProof.holds(history, counter, required.stream().toArray())) {
            return Optional.empty();
        }
        return new Orders<>(history, model, required).find();
    }

    /// @param done the operations of the core that are in the order
    private record Position<S>(BitSet done, S state) {}

    /// @param used the number of helpers of each kind in the order
    // Never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Configuration<S>(Position<S> position, int[] used) {
        int uses() {
            return Arrays.stream(used).sum();
        }
    }

    private static final class Orders<S> {
        private final History history;
        private final Model<S> model;
        private final List<Integer> required = new ArrayList<>();
        private final List<Call> calls = new ArrayList<>();
        private final CoreHelpers<S> helpers;

        Orders(History history, Model<S> model, BitSet core) {
            this.history = history;
            this.model = model;
            core.stream().filter(i -> history.outcome(i) != Outcome.UNKNOWN).forEach(required::add);
            required.forEach(i -> calls.add(Call.of(history, i)));
            helpers = new CoreHelpers<>(history, model, required, core.nextSetBit(0));
        }

        /// Finds an order of the core, or too many configurations, as the reason why the core proves nothing; empty otherwise.
        Optional<String> find() {
            // A configuration that used fewer helpers can do everything that one with more can, so
            // it comes first.
            Map<Position<S>, List<int[]>> seen = new HashMap<>();
            PriorityQueue<Configuration<S>> open =
                    new PriorityQueue<>(Comparator.comparingInt(Configuration::uses));
            int configurations = 0;
            long steps = 0;
            open.add(
                    new Configuration<>(
                            new Position<>(new BitSet(), model.initial()),
                            new int[helpers.kinds().size()]));
            while (!open.isEmpty()) {
                Configuration<S> now = open.remove();
                List<int[]> known = seen.computeIfAbsent(now.position, p -> new ArrayList<>());
                if (known.stream().anyMatch(used -> isNoMore(used, now.used))) {
                    continue;
                }
                known.add(now.used);
                if (now.position.done.cardinality() == required.size()) {
                    return Optional.of("it can be put in an order, with what others may have done");
                }
                steps += helpers.kinds().size() + required.size() + known.size();
                if (++configurations > MAX_CONFIGURATIONS || steps > MAX_STEPS) {
                    return Optional.of(
                            "not confirmed: there is no order among the first %s configurations, but there are more"
                                    .formatted(configurations));
                }
                after(now, open);
            }
            return Optional.empty();
        }

        private static boolean isNoMore(int[] used, int[] than) {
            for (int h = 0; h < used.length; h++) {
                if (used[h] > than[h]) {
                    return false;
                }
            }
            return true;
        }

        private void after(Configuration<S> now, Collection<Configuration<S>> open) {
            BitSet done = now.position.done;
            S state = now.position.state;
            int firstReturn = History.NEVER;
            for (int k = 0; k < required.size(); k++) {
                if (!done.get(k)) {
                    firstReturn = Math.min(firstReturn, history.returnRank(required.get(k)));
                }
            }
            for (int h = 0; h < helpers.kinds().size(); h++) {
                CoreHelpers.Kind helper = helpers.kinds().get(h);
                int used = now.used[h];
                if (used < helper.invoked().size() && helper.invoked().get(used) < firstReturn) {
                    Optional<S> next = model.step(state, helper.call());
                    if (next.isPresent()
                            && !next.get().equals(state)
                            && helpers.isDependedOn(next.get(), done)) {
                        int[] more = now.used.clone();
                        more[h]++;
                        add(new Configuration<>(new Position<>(done, next.get()), more), open);
                    }
                }
            }
            for (int k = 0; k < required.size(); k++) {
                if (!done.get(k) && history.invokeRank(required.get(k)) < firstReturn) {
                    Optional<S> next = model.step(state, calls.get(k));
                    if (next.isPresent()) {
                        BitSet more = (BitSet) done.clone();
                        more.set(k);
                        add(new Configuration<>(new Position<>(more, next.get()), now.used), open);
                    }
                }
            }
        }

        private void add(Configuration<S> next, Collection<Configuration<S>> open) {
            if (!helpers.isLost(next.position.state, next.position.done)) {
                open.add(next);
            }
        }
    }
}
