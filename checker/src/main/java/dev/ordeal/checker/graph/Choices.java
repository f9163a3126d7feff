package dev.ordeal.checker.graph;

import dev.ordeal.checker.bounds.Budget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Chooses among sets of edges so that a [TopologicalOrder] stays acyclic, and learns from conflicts as a SAT solver does.
///
/// If every option of a constraint closes a cycle, the earlier choices on these cycles exclude each other. They are remembered as a
/// *nogood*, and only the latest of them is taken back, so all unrelated choices stay. No nogood is ever chosen again, which is why the
/// search ends. An empty nogood proves that the constraints cannot be met.
final class Choices {
    private static final int BYTES_PER_OPTION = 150;
    private static final int BYTES_PER_NOGOOD = 150;

    /// One way to meet a constraint. Options are compared by identity.
    static final class Option {
        /// The tail and the head of each edge, in turn.
        private final int[] ends;

        /// All options of its constraint, the most likely one first.
        private List<Option> alternatives = List.of();

        /// The numbers of its edges while it is chosen.
        private int firstEdge;

        private int edgeCount;

        /// When it was chosen, counted from 1; 0 while it is not.
        private long chosenAt;

        /// Why it must be chosen whatever else is; null if that is not known.
        private @Nullable Nogood forcedBy;

        private List<Nogood> nogoods = List.of();

        Option(int... ends) {
            this.ends = ends;
        }
    }

    /// Options that cannot all be chosen, with the reason: the nodes of a cycle, and other nogoods. Compared by identity.
    private static final class Nogood {
        final Set<Option> options = new LinkedHashSet<>();
        final Ints nodes = new Ints();
        final List<Nogood> causes = new ArrayList<>();

        /// Adds an option. One that is forced counts only as a cause.
        void include(Option option) {
            if (option.forcedBy == null) {
                options.add(option);
            } else {
                causes.add(option.forcedBy);
            }
        }
    }

    private final TopologicalOrder order;
    private final Budget budget;

    /// For each edge, the option that added it; null for a known edge.
    private final List<@Nullable Option> owners = new ArrayList<>();

    private long choices;
    private @Nullable Nogood contradiction;

    Choices(TopologicalOrder order, Budget budget) {
        this.order = order;
        this.budget = budget;
    }

    /// Makes a constraint of which one option must be chosen.
    ///
    /// @param options the most likely one first
    List<Option> createConstraint(List<Option> options) {
        budget.take((long) BYTES_PER_OPTION * options.size());
        options.forEach(option -> option.alternatives = options);
        return options;
    }

    /// Adds an edge that holds in any case, before the first choice. Returns false if it closes a cycle.
    boolean addKnownEdge(int tail, int head) {
        if (order.add(tail, head) == TopologicalOrder.NONE) {
            contradiction = explainCycle(tail, head);
            return false;
        }
        owners.add(null);
        return true;
    }

    /// Chooses an option of a constraint that has none, or takes back earlier choices that prevent this. Returns false if no
    /// choices can meet all constraints.
    boolean advance(List<Option> constraint) {
        Nogood conflict = chooseAny(constraint);
        while (conflict != null && !conflict.options.isEmpty()) {
            remember(conflict);
            Option latest =
                    Collections.max(
                            conflict.options, Comparator.comparingLong(option -> option.chosenAt));
            retract(latest);
            conflict = chooseAny(latest.alternatives);
        }
        contradiction = conflict;
        return conflict == null;
    }

    /// Chooses the first option that fits and returns null, or returns the choices that block all options.
    private @Nullable Nogood chooseAny(List<Option> constraint) {
        Nogood blockers = null;
        for (Option option : constraint) {
            Nogood cause = choose(option);
            if (cause == null) {
                boolean isLast = option.equals(constraint.getLast());
                if (isLast && (blockers == null || blockers.options.isEmpty())) {
                    option.forcedBy = blockers == null ? new Nogood() : blockers;
                    addNodes(option, option.forcedBy);
                }
                return null;
            }
            budget.take(BYTES_PER_NOGOOD + 8L * cause.nodes.size() + 50L * cause.options.size());
            blockers = blockers == null ? new Nogood() : blockers;
            blockers.causes.add(cause);
            addNodes(option, blockers);
            for (Option other : cause.options) {
                if (!other.equals(option)) {
                    blockers.include(other);
                }
            }
        }
        return blockers == null ? new Nogood() : blockers;
    }

    private static void addNodes(Option option, Nogood nogood) {
        // The first edge has the writers. The others lead from readers, which count only on a
        // cycle.
        nogood.nodes.add(option.ends[0]);
        nogood.nodes.add(option.ends[1]);
    }

    /// Adds the edges of an option and returns null, or returns what blocks it.
    private @Nullable Nogood choose(Option option) {
        for (Nogood known : option.nogoods) {
            if (isCompletedBy(known, option)) {
                return known;
            }
        }
        option.firstEdge = owners.size();
        option.edgeCount = 0;
        for (int e = 0; e < option.ends.length; e += 2) {
            if (order.add(option.ends[e], option.ends[e + 1]) == TopologicalOrder.NONE) {
                Nogood cycle = explainCycle(option.ends[e], option.ends[e + 1]);
                retract(option);
                return cycle;
            }
            owners.add(option);
            option.edgeCount++;
        }
        option.chosenAt = ++choices;
        return null;
    }

    private boolean isCompletedBy(Nogood nogood, Option option) {
        for (Option other : nogood.options) {
            budget.step();
            if (other.chosenAt == 0 && !other.equals(option)) {
                return false;
            }
        }
        return true;
    }

    private void retract(Option option) {
        for (int e = option.edgeCount - 1; e >= 0; e--) {
            order.remove(option.firstEdge + e);
        }
        option.chosenAt = 0;
    }

    private void remember(Nogood nogood) {
        for (Option option : nogood.options) {
            if (option.nogoods.isEmpty()) {
                option.nogoods = new ArrayList<>();
            }
            option.nogoods.add(nogood);
        }
    }

    /// Finds the choices on a cycle that an edge would close, as few as possible.
    private Nogood explainCycle(int tail, int head) {
        Nogood cycle = new Nogood();
        cycle.nodes.add(head);
        Ints path = order.findPath(head, tail, this::isRetractable);
        for (int p = 0; p < path.size(); p++) {
            cycle.nodes.add(order.head(path.get(p)));
            Option owner = owners.get(path.get(p));
            if (owner != null) {
                cycle.include(owner);
            }
        }
        return cycle;
    }

    private boolean isRetractable(int edge) {
        Option owner = owners.get(edge);
        return owner != null && owner.forcedBy == null;
    }

    /// Returns the nodes that the proof of the contradiction uses.
    BitSet collectContradiction() {
        BitSet nodes = new BitSet();
        Set<Nogood> seen = new HashSet<>();
        Deque<Nogood> open = new ArrayDeque<>();
        for (Nogood nogood = contradiction; nogood != null; nogood = open.poll()) {
            budget.step();
            for (int n = 0; n < nogood.nodes.size(); n++) {
                nodes.set(nogood.nodes.get(n));
            }
            nogood.causes.stream().filter(seen::add).forEach(open::add);
        }
        return nodes;
    }
}
