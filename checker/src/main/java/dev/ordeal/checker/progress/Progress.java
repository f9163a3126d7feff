package dev.ordeal.checker.progress;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.UnprobedLoad;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Checks that the cluster answers again, and its nodes agree, within a time after the last fault was lifted, and that it
/// [serves during faults][ServiceDuringFaults] if it promises that.
public final class Progress {
    public static final String NAME = "progress";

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

    private boolean hadFault;

    private Progress(RunRecord run) {
        this.run = run;
        this.history = run.history();
        this.end = history.endNanos();
    }

    public static Finding check(RunRecord run) {
        return new Progress(run).check();
    }

    private Finding check() {
        for (NemesisEvent event : history.nemesis()) {
            switch (event) {
                case NemesisEvent.FaultLifted it -> healed(it.timeNanos());
                case NemesisEvent.LiftProbed it -> healed(it.timeNanos());
                case NemesisEvent.FaultInjected ignored -> hadFault = true;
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
        String since = describeHealing();
        if (lifted) {
            if (canWorkloadRead()) {
                answered("read", since);
            }
            if (canWorkloadWrite()) {
                answered("write", since);
            }
        } else {
            // Earlier there are the start of the cluster and the faults.
            open.add("the run ended before a fault was healed, so progress was not tested");
        }
        Followers followers = new Followers(run, lifted ? healed : end);
        violated.addAll(followers.violated);
        open.addAll(followers.open);
        // Its evidence comes last, so that a cluster that never recovers keeps the id of that bug.
        ServiceDuringFaults service = new ServiceDuringFaults(run);
        violated.addAll(service.violated);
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
                        .formatted(compared.words(Unit.OPERATION), since, followers.agreement());
        return service.review(
                followers.review(
                        Finding.of(NAME, violated, open, answered, compared, List.of(), details)));
    }

    /// Names the moment from which the cluster must answer, and the nodes that were killed for good.
    private String describeHealing() {
        if (!hadFault) {
            return "the load had ended";
        }
        Set<String> dead = new TreeSet<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected struck
                    && struck.effects().has(StrikeEffect.STAYS_DOWN)) {
                dead.addAll(struck.nodes());
            } else if (event instanceof NemesisEvent.FaultLifted lift) {
                lift.nodes().forEach(dead::remove);
            }
        }
        return dead.isEmpty()
                ? "the last fault was healed"
                : "the faults had ended with %s dead for good"
                        .formatted(String.join(" and ", dead));
    }

    /// Transactions can always read, but the user's own operations may include no read.
    private boolean canWorkloadRead() {
        return IntStream.range(0, history.size()).noneMatch(i -> UNREADABLE.contains(history.f(i)))
                && IntStream.range(0, history.size())
                        .anyMatch(i -> history.f(i).equals("txn") || history.onlyReads(i));
    }

    /// Only a test's own clients may do nothing but read.
    private boolean canWorkloadWrite() {
        return !UnprobedLoad.isIn(history)
                || !IntStream.range(0, history.size()).allMatch(history::onlyReads);
    }

    private void healed(long atNanos) {
        healed = atNanos;
        lifted = true;
    }

    private void violated(String sentence, List<Integer> operations) {
        violated.add(new Evidence(sentence, operations, List.of()));
    }

    /// @param kind `read` or `write`
    private void answered(String kind, String since) {
        long bound = run.expectations().progressNanos();
        String left = Descriptions.span(history, end - healed);
        boolean asked = false;
        List<Integer> unanswered = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.invokedNanos(i) < healed || history.onlyReads(i) != kind.equals("read")) {
                continue;
            }
            asked = true;
            if (history.outcome(i) == Outcome.OK) {
                long after = history.returnedNanos(i) - healed;
                details.put(kind + "AfterNanos", after);
                if (after > bound && !hasAskedLongEnough(history.returnedNanos(i))) {
                    open.add(describeIdleTime(since));
                } else if (after > bound) {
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
            String remedy =
                    UnprobedLoad.isIn(history)
                            ? ": end the test with ordeal.run(…), whose clients go on until then"
                            : "";
            open.add("no %s was tried after %s%s".formatted(kind, since, remedy));
        } else if (end - healed < bound) {
            open.add(
                    "the run ended %s after %s, before any %s was answered"
                            .formatted(left, since, kind));
        } else if (!hasAskedLongEnough(end)) {
            open.add(describeIdleTime(since));
        } else {
            String never = "no %s was answered in the %s after %s".formatted(kind, left, since);
            findUnaskedNode(kind)
                    .ifPresentOrElse(
                            node -> open.add("%s, but none was sent to %s".formatted(never, node)),
                            () -> violated(never, unanswered));
        }
    }

    /// Whether the clients have asked for at least half of the allowed time before this moment. They may have been busy with
    /// earlier calls, if the plan has few of them and a long timeout, and our own waiting is no evidence against the system.
    private boolean hasAskedLongEnough(long untilNanos) {
        return untilNanos - findFirstRequestNanos() >= run.expectations().progressNanos() / 2;
    }

    /// Finds when the first operation after the healing began.
    private long findFirstRequestNanos() {
        return IntStream.range(0, history.size())
                .mapToLong(history::invokedNanos)
                .filter(nanos -> nanos >= healed)
                .min()
                .orElse(end);
    }

    private String describeIdleTime(String since) {
        return "the clients sent nothing in the %s after %s, so progress was not tested: use more clients or a shorter timeout"
                .formatted(Descriptions.span(history, findFirstRequestNanos() - healed), since);
    }

    /// Finds a node that takes operations of this kind and has answered others since the healing, but got none of this kind. It
    /// may be the leader.
    private Optional<String> findUnaskedNode(String kind) {
        Set<String> askedBefore = new HashSet<>();
        Set<String> askedSince = new HashSet<>();
        Set<String> answering = new TreeSet<>();
        for (int i = 0; i < history.size(); i++) {
            String node = history.node(i);
            boolean isAfterHealing = history.invokedNanos(i) >= healed;
            if (node == null) {
                continue;
            }
            if (history.onlyReads(i) == kind.equals("read")) {
                (isAfterHealing ? askedSince : askedBefore).add(node);
            } else if (isAfterHealing && history.outcome(i) == Outcome.OK) {
                answering.add(node);
            }
        }
        return answering.stream()
                .filter(node -> askedBefore.contains(node) && !askedSince.contains(node))
                .findFirst();
    }
}
