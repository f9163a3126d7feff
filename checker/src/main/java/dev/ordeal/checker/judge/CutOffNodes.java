package dev.ordeal.checker.judge;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.history.Connectivity;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Plural;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Nodes that a partition had cut off from the majority, and that still answered clients. That is no violation by itself: a system may promise
/// only old values there. It is the headline of a violation whose evidence has such an answer, because it says where to look.
public final class CutOffNodes {
    /// @param untilNanos [Long#MAX_VALUE] if it lasted to the end
    private record Isolation(String node, long sinceNanos, long untilNanos) {}

    private final RunRecord run;
    private final History history;
    private final Set<String> nodes = new TreeSet<>();
    private final List<Isolation> isolations = new ArrayList<>();

    /// Built on first use, because it takes a pass over all records of the nodes.
    private @Nullable Map<String, List<Applied>> appliedByCommand;

    private CutOffNodes(RunRecord run) {
        this.run = run;
        this.history = run.history();
        IntStream.range(0, history.size())
                .mapToObj(history::node)
                .filter(Objects::nonNull)
                .forEach(nodes::add);
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected injected) {
                nodes.addAll(injected.nodes());
                injected.cut().forEach(link -> nodes.addAll(List.of(link.from(), link.to())));
            }
        }
        findIsolations();
    }

    /// Puts such a node before the sentence of each violation that it is a part of.
    public static List<Finding> named(List<Finding> findings, RunRecord run) {
        boolean cut =
                run.history().nemesis().stream()
                        .anyMatch(event ->
                                event instanceof NemesisEvent.FaultInjected injected
                                        && !injected.cut().isEmpty());
        if (!cut || findings.stream().noneMatch(Finding::isViolated)) {
            return findings;
        }
        CutOffNodes cutOff = new CutOffNodes(run);
        return findings.stream().map(cutOff::named).toList();
    }

    private Finding named(Finding finding) {
        if (!(finding.verdict() instanceof Verdict.Violated(String sentence, var evidence))) {
            return finding;
        }
        // The sentence describes only the first piece. If that has the nodes' own records, they say
        // more.
        Evidence piece = evidence.getFirst();
        if (!piece.nodeFacts().isEmpty()) {
            return finding;
        }
        Optional<Isolation> isolation =
                suspects(piece)
                        .flatMap(it -> isolations.stream().filter(one -> wasAnsweredIn(one, it)))
                        .findFirst();
        return isolation
                .map(it -> finding.with(new Verdict.Violated(addTo(sentence, piece, it), evidence)))
                .orElse(finding);
    }

    /// Puts the node before the example, but behind the amount with which the sentence of a loss begins. That sentence is long
    /// already, so it leaves the time of the partition to the list of faults.
    private String addTo(String sentence, Evidence example, Isolation isolation) {
        int start =
                example.damage() == null ? 0 : Math.max(0, sentence.indexOf(example.sentence()));
        String since =
                String.format(
                        Locale.ROOT,
                        " was cut off from the majority since %.2f s, and",
                        isolation.sinceNanos / 1e9);
        return "%scut-off node: %s%s still %s; %s"
                .formatted(
                        sentence.substring(0, start),
                        isolation.node,
                        start == 0 ? since : "",
                        describeAnswers(isolation),
                        sentence.substring(start));
    }

    /// Whether the isolated node itself answered an operation that began and ended during its isolation.
    private boolean wasAnsweredIn(Isolation isolation, Operation operation) {
        return operation.outcome() == Outcome.OK
                && isolation.node.equals(history.answeringNode(operation.index()))
                && operation.invokedNanos() >= isolation.sinceNanos
                && operation.returnedNanos() <= isolation.untilNanos
                && !wasAppliedOnlyElsewhere(operation, isolation.node);
    }

    /// Whether other nodes had applied a change when it was acknowledged, and this node had not. Then one of them has answered a
    /// repetition of it, which not every history [says][dev.ordeal.checker.history.AnsweredElsewhere].
    private boolean wasAppliedOnlyElsewhere(Operation change, String node) {
        String command = change.command();
        if (command == null) {
            return false;
        }
        long acknowledgedNanos = run.expectations().originNanos() + change.returnedNanos();
        List<String> appliers =
                appliedByCommand().getOrDefault(command, List.of()).stream()
                        .filter(applied -> applied.nanos() <= acknowledgedNanos)
                        .map(Applied::node)
                        .toList();
        return !appliers.isEmpty() && !appliers.contains(node);
    }

    /// Returns the nodes' records of the changes that began while the node that was asked for them was isolated.
    private Map<String, List<Applied>> appliedByCommand() {
        if (appliedByCommand == null) {
            Set<String> commands =
                    IntStream.range(0, history.size())
                            .filter(i -> isolations.stream().anyMatch(one -> beganIn(one, i)))
                            .mapToObj(history::command)
                            .filter(Objects::nonNull)
                            .collect(Collectors.toCollection(HashSet::new));
            appliedByCommand =
                    run.nodes().stream()
                            .flatMap(node -> node.applied().stream())
                            .filter(applied -> commands.contains(applied.command()))
                            .collect(
                                    Collectors.groupingBy(
                                            applied -> String.valueOf(applied.command())));
        }
        return appliedByCommand;
    }

    private boolean beganIn(Isolation isolation, int operation) {
        return history.invokedNanos(operation) >= isolation.sinceNanos
                && history.invokedNanos(operation) <= isolation.untilNanos
                && isolation.node.equals(history.node(operation));
    }

    /// The operations that may be wrong, the latest first. The last one is what no order explains. An earlier change
    /// may have been acknowledged too soon, but an earlier read only shows what the right answer was.
    private Stream<Operation> suspects(Evidence piece) {
        List<Operation> operations =
                piece.operations().stream()
                        .sorted(Comparator.reverseOrder())
                        .map(history::operation)
                        .toList();
        Predicate<Operation> reads =
                operation -> Operation.reads(operation.f(), operation.argument());
        return List.of(Damage.STALE_READ, Damage.LOSS_OR_STALE_READ).contains(piece.kind())
                ? operations.stream().filter(reads).limit(1)
                : operations.stream()
                        .filter(
                                reads.negate()
                                        .or(operation -> operation.equals(operations.getFirst())));
    }

    private void findIsolations() {
        Map<Object, List<Direction>> cuts = new HashMap<>();
        Map<String, Long> since = new TreeMap<>();
        Set<Object> without = findStrikesWithoutEffect(history);
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected it
                    && !without.contains(it.fault().strike())) {
                cuts.put(it.fault().strike(), it.cut());
            } else if (event instanceof NemesisEvent.FaultLifted it) {
                cuts.remove(it.fault().strike());
            } else {
                continue;
            }
            for (String node : nodes) {
                if (isCutOff(node, cuts.values())) {
                    since.putIfAbsent(node, event.timeNanos());
                } else if (since.containsKey(node)) {
                    isolations.add(new Isolation(node, since.remove(node), event.timeNanos()));
                }
            }
        }
        since.forEach((node, nanos) -> isolations.add(new Isolation(node, nanos, Long.MAX_VALUE)));
    }

    /// Finds the strikes that were probed, and had no effect.
    private static Set<Object> findStrikesWithoutEffect(History history) {
        Set<Object> without = new HashSet<>();
        Set<Object> effective = new HashSet<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultProbed it) {
                (it.effective() ? effective : without).add(it.fault().strike());
            }
        }
        without.removeAll(effective);
        return without;
    }

    /// Whether a node can exchange messages only with a minority, itself included.
    private boolean isCutOff(String node, Collection<List<Direction>> cuts) {
        Connectivity links = new Connectivity(nodes, cuts.stream().flatMap(List::stream).toList());
        return !links.isMajority(links.countNeighbours(node));
    }

    private String describeAnswers(Isolation isolation) {
        int reads = 0;
        int writes = 0;
        for (int i = 0; i < history.size(); i++) {
            if (isolation.node.equals(history.answeringNode(i))) {
                Operation operation = history.operation(i);
                if (wasAnsweredIn(isolation, operation)) {
                    boolean read = Operation.reads(operation.f(), operation.argument());
                    reads += read ? 1 : 0;
                    writes += read ? 0 : 1;
                }
            }
        }
        List<String> served = new ArrayList<>();
        if (writes > 0) {
            served.add("acknowledged " + Plural.plain(writes, "write"));
        }
        if (reads > 0) {
            served.add("answered " + Plural.plain(reads, "read"));
        }
        return String.join(" and ", served);
    }
}
