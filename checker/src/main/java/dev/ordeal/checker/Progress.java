package dev.ordeal.checker;

import static java.util.Comparator.comparingLong;

import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Checks that the cluster answers again, and its nodes agree, within a time after the last fault was lifted.
final class Progress {
    static final String NAME = "progress";

    /// Entries that were applied this shortly before the end, one second, may still be on their way to other nodes.
    private static final long GRACE_NANOS = 1_000_000_000L;

    /// Data with these operations, such as locks, cannot be read.
    private static final Set<String> UNREADABLE = Set.of("acquire", "generate", "dequeue", "watch");

    private final RunRecord run;
    private final History history;
    private final List<Evidence> violated = new ArrayList<>();
    private final List<String> open = new ArrayList<>();
    private final Map<String, Object> details = new LinkedHashMap<>();

    /// When the last fault was lifted, or the load ended.
    private long healed;

    private boolean lifted;
    private long end;

    /// The nodes that each strike hit, until it is lifted. No progress is expected until a node has recovered from every strike
    /// that hit it.
    private final Map<Object, List<String>> hit = new LinkedHashMap<>();

    private Progress(RunRecord run) {
        this.run = run;
        this.history = run.history();
        this.end = history.endNanos();
    }

    static Finding check(RunRecord run) {
        return new Progress(run).check();
    }

    private Finding check() {
        for (NemesisEvent event : history.nemesis()) {
            switch (event) {
                case NemesisEvent.FaultLifted it -> {
                    healed(it.timeNanos());
                    hit.getOrDefault(it.fault().strike(), new ArrayList<>()).removeAll(it.nodes());
                }
                case NemesisEvent.LiftProbed it -> healed(it.timeNanos());
                case NemesisEvent.FaultInjected it ->
                        hit.put(it.fault().strike(), new ArrayList<>(it.nodes()));
                case NemesisEvent.PhaseEntered it -> {
                    if (it.phase() == RunPhase.HEAL) {
                        // This includes runs without faults: from now on none is in force.
                        healed(it.timeNanos());
                    } else if (it.phase() == RunPhase.END) {
                        end = it.timeNanos();
                    }
                }
                default -> {}
            }
        }
        details.put("healedNanos", healed);
        String since = hit.isEmpty() ? "the load had ended" : "the last fault was healed";
        if (lifted) {
            if (IntStream.range(0, history.size())
                    .noneMatch(i -> UNREADABLE.contains(history.f(i)))) {
                answered("read", since);
            }
            answered("write", since);
        } else {
            // Earlier there are the start of the cluster and the faults.
            open.add("the run ended before a fault was healed, so progress was not tested");
        }
        if (!run.nodes().isEmpty()) {
            converged();
        }
        String agree = run.nodes().isEmpty() ? "" : ", and its nodes agree";
        Compared compared =
                Compared.of(
                        IntStream.range(0, history.size())
                                .filter(i ->
                                        history.invokedNanos(i) >= healed
                                                && history.outcome(i) == Outcome.OK)
                                .count(),
                        Unit.OPERATION);
        String answered =
                "the cluster answered %s after %s%s"
                        .formatted(compared.words(Unit.OPERATION), since, agree);
        return Finding.of(NAME, violated, open, answered, compared, List.of(), details);
    }

    private void healed(long atNanos) {
        healed = atNanos;
        lifted = true;
    }

    private void violated(String sentence, List<Integer> operations, NodeFact... facts) {
        violated.add(new Evidence(sentence, operations, List.of(facts)));
    }

    /// @param kind `read` or `write`
    private void answered(String kind, String since) {
        long bound = run.expectations().progressNanos();
        String left = Descriptions.span(history, end - healed);
        boolean asked = false;
        List<Integer> unanswered = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.invokedNanos(i) < healed
                    || Operation.reads(history.f(i), history.argument(i)) != kind.equals("read")) {
                continue;
            }
            asked = true;
            if (history.outcome(i) == Outcome.OK) {
                long after = history.returnedNanos(i) - healed;
                details.put(kind + "AfterNanos", after);
                if (after > bound) {
                    String took = Descriptions.span(history, after);
                    String allowed = Descriptions.span(history, bound);
                    violated(
                            "after %2$s, the wait for the first successful %1$s took %3$s, more than the allowed %4$s"
                                    .formatted(kind, since, took, allowed),
                            List.of(i));
                }
                return;
            }
            // The last ones, because the state at the end shows what the nodes wait for.
            if (unanswered.size() == 5) {
                unanswered.removeFirst();
            }
            unanswered.add(i);
        }
        if (!asked) {
            open.add("no %s was tried after %s".formatted(kind, since));
        } else if (end - healed < bound) {
            open.add(
                    "the run ended %s after %s, before any %s was answered"
                            .formatted(left, since, kind));
        } else {
            String never = "no %s was answered in the %s after %s".formatted(kind, left, since);
            violated(never, unanswered);
        }
    }

    /// Every running node has applied what any node had applied some time before the end.
    private void converged() {
        long settled = run.expectations().originNanos() + end - GRACE_NANOS;
        Applied furthest =
                run.nodes().stream()
                        .flatMap(node -> node.applied().stream())
                        .filter(entry -> entry.nanos() <= settled)
                        .max(comparingLong(Applied::index))
                        .orElse(null);
        if (furthest == null) {
            return;
        }
        for (NodeStreams node : run.nodes()) {
            // The records are in the order of writing, and a node never goes back while it runs.
            Applied latest = node.applied().isEmpty() ? null : node.applied().getLast();
            int life = latest == null ? 0 : latest.incarnation();
            long last = latest == null ? 0 : latest.index();
            if (last < furthest.index()
                    && hit.values().stream().noneMatch(down -> down.contains(node.node()))) {
                long index = furthest.index();
                String late =
                        "%s ended at index %s, but %s had applied index %s more than 1 s before the end"
                                .formatted(node.node(), last, furthest.node(), index);
                String nothing = "applied nothing after index " + last;
                violated(
                        late,
                        List.of(),
                        new NodeFact(node.node(), life, last, 0, nothing),
                        NodeFact.of(furthest, "applied index " + index));
            }
        }
    }
}
