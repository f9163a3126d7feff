package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.UnprobedLoad;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Counts the opportunities for each [Mistake] in a record. Every operation counts alike, whether it belongs to a probe or to the load. But a
/// strike gives opportunities only if its probe has finished, because the load may leave out a kind of operation, or leave it open.
final class Opportunities {
    private final History history;
    private final Probing probing;
    private final List<Outage> isolations;
    private final List<CatchUpResult> catchUps;
    private final PromiseOpportunities promises;
    private final boolean canSpareNode;
    private final Map<Mistake, Long> counts = new EnumMap<>(Mistake.class);

    /// The isolations of each node, by the time from which they were in force.
    private final Map<String, NavigableMap<Long, Outage>> isolationsByNode = new HashMap<>();

    /// The crashes of all nodes, by the time from which they were in force.
    private final NavigableMap<Long, Outage> crashes = new TreeMap<>();

    /// When each node first answered a read, and a write. Its silence counts as the right answer only after that.
    private final Map<String, Long> firstAnswerNanos = new HashMap<>();

    private final HardestCases hardest;
    private final ServiceOpportunities service;

    /// How long a follower must have been cut off to miss its leader: as long as the quickest failover took.
    private final long leaderMissedNanos;

    /// Whether, in most partitions that isolated a node, no node tried to use the cut links, although writes were acknowledged.
    private final boolean wereMostCutsIdle;

    private boolean hasAnsweredSetIfAbsent;
    private boolean hasBypassedNode;
    private final DriverEvidence driver = new DriverEvidence();

    /// @param outages those of the strikes that the system has felt
    /// @param idleCuts the outages during which no node tried to use the cut links
    Opportunities(
            History history,
            Probing probing,
            Calls calls,
            List<Outage> outages,
            List<Outage> idleCuts,
            int lostNodes,
            HardestCases hardest,
            ServiceOpportunities service) {
        this.service = service;
        this.hardest = hardest;
        this.canSpareNode = 2 * (probing.nodes().size() - lostNodes - 1) > probing.nodes().size();
        this.history = history;
        this.probing = probing;
        this.isolations =
                outages.stream().filter(outage -> outage.disruption().kind().isolates()).toList();
        this.wereMostCutsIdle =
                idleCuts.stream().filter(Outage::didOthersWrite).count()
                        > isolations.stream().filter(outage -> !outage.isPause()).count();
        this.leaderMissedNanos =
                Math.max(
                        Reach.MIN_ISOLATION_NANOS,
                        isolations.stream()
                                .filter(outage -> outage.hitsLeader() && outage.didOthersWrite())
                                .mapToLong(
                                        outage -> outage.othersWroteNanos() - outage.inForceNanos())
                                .min()
                                .orElse(0));
        this.promises = new PromiseOpportunities(history, probing);
        counts.putAll(promises.counts());
        this.catchUps = CatchUpResult.readAll(history);
        catchUps.forEach(catchUp -> countCatchUp(catchUp, calls));
        outages.forEach(this::index);
        if (!isolations.isEmpty()) {
            calls.where(Call::isAnswered)
                    .by(Opportunities::nodeAndKind)
                    .forEach((group, answers) ->
                            firstAnswerNanos.put(group, answers.list().getFirst().toNanos()));
        }
        if (probing.hasOwnOperations()) {
            outages.stream()
                    .filter(Outage::wasProbed)
                    .forEach(outage -> countOwnOperations(outage, calls));
        } else if (!probing.mistakes().isEmpty()) {
            long freshReadsFromNanos =
                    probing.readsMayLag() && !probing.mistakes().contains(Mistake.ID_GIVEN_TWICE)
                            ? history.enteredNanos(RunPhase.FINAL)
                            : Long.MIN_VALUE;
            boolean isLoading = history.enteredNanos(RunPhase.HEAL) == Long.MAX_VALUE;
            KeyCalls.forEach(
                    history,
                    calls.table(),
                    key ->
                            countOn(
                                    key,
                                    new OutageOpportunities(key, freshReadsFromNanos, isLoading)));
        }
    }

    private void index(Outage outage) {
        if (!outage.disruption().kind().isolates()) {
            crashes.put(outage.inForceNanos(), outage);
            return;
        }
        for (String node : outage.disruption().victims()) {
            isolationsByNode
                    .computeIfAbsent(node, first -> new TreeMap<>())
                    .put(outage.inForceNanos(), outage);
        }
    }

    private static String nodeAndKind(Call call) {
        return call.node() + " " + call.kind();
    }

    private void countOn(KeyCalls key, OutageOpportunities duringOutages) {
        HealthyOpportunities healthy = new HealthyOpportunities(history, key);
        probing.mistakes()
                .forEach(mistake -> counts.merge(mistake, healthy.count(mistake), Long::sum));
        hasAnsweredSetIfAbsent = hasAnsweredSetIfAbsent || healthy.hasAnsweredSetIfAbsent();
        boolean hasOutages = !isolations.isEmpty() || !crashes.isEmpty();
        for (int place = 0; hasOutages && place < key.size(); place++) {
            countInIsolation(duringOutages, place);
            countBeforeCrash(duringOutages, place);
        }
    }

    private boolean givesOpportunities(Outage outage) {
        return outage.wasProbed() || !probing.needsFinishedProbes();
    }

    /// Whether a node's silence is the right answer to this call, because it has answered that kind before the strike.
    private boolean hasAnsweredBefore(Call call, Outage outage) {
        return firstAnswerNanos.getOrDefault(nodeAndKind(call), Long.MAX_VALUE)
                <= outage.beganNanos();
    }

    /// Whether a call counts at a node that is cut off: at any time if that is the old leader, but at a follower only once it has been
    /// without a leader for at least an election timeout.
    private boolean isLateEnoughToCount(Call call, Outage outage) {
        return outage.hitsLeader()
                ? call.node().equals(outage.leader())
                : call.fromNanos() - outage.inForceNanos() >= leaderMissedNanos;
    }

    private void countInIsolation(OutageOpportunities during, int place) {
        KeyCalls key = during.key();
        Call call = key.call(place);
        NavigableMap<Long, Outage> ofNode = isolationsByNode.get(call.node());
        Map.Entry<Long, Outage> latest =
                ofNode == null ? null : ofNode.floorEntry(call.fromNanos());
        if (latest == null) {
            return;
        }
        Outage outage = latest.getValue();
        if (call.fromNanos() >= outage.endedNanos()) {
            return;
        }
        driver.noteCall(call, outage);
        if (outage.isPause()
                || !hasAnsweredBefore(call, outage)
                || !outage.wasDecidedInIsolation(call, key.completedNanos(place))) {
            return;
        }
        boolean isRead = during.readsNewerChange(place, outage);
        if (isBypassed(key, place, outage)) {
            if ((isRead || key.changes(place)) && outage.outlasts(call.toNanos())) {
                hasBypassedNode = true;
                driver.noteBypass(call, outage);
            }
        } else if (givesOpportunities(outage) && isLateEnoughToCount(call, outage)) {
            if (isRead) {
                addRead(call, outage);
            } else if (during.isCheckedChangeAtCutNode(place, outage)) {
                addChange(call, outage);
            }
        }
    }

    /// Whether an operation has succeeded at a node that was cut off. Unless that is a violation, its client has asked another node.
    /// Only where reads may lag can a node add to a collection on its own.
    private boolean isBypassed(KeyCalls key, int place, Outage outage) {
        return key.isOk(place)
                && key.call(place).toNanos() < outage.endedNanos()
                && (probing.mistakes().contains(Mistake.DEPOSED_READ) || key.mayOverwrite(place));
    }

    private void countBeforeCrash(OutageOpportunities during, int place) {
        Map.Entry<Long, Outage> next = crashes.ceilingEntry(during.key().call(place).toNanos());
        if (next != null
                && givesOpportunities(next.getValue())
                && during.isCheckedChangeBeforeCrash(place, next.getValue())) {
            addChangesBeforeCrash(1, next.getValue());
        }
    }

    /// Counts the opportunities that a finished probe of the user's operations has given. Any of those may read or change, and the
    /// probe has chosen their keys and read them back.
    private void countOwnOperations(Outage outage, Calls calls) {
        if (!outage.disruption().kind().isolates()) {
            long fromNanos = outage.beganNanos() - OutageOpportunities.BEFORE_CRASH_NANOS;
            addChangesBeforeCrash(
                    calls.between(fromNanos, outage.inForceNanos()).where(Call::isChange).size(),
                    outage);
            return;
        }
        calls.between(outage.inForceNanos(), outage.endedNanos())
                .where(call -> outage.hits(call.node()))
                .list()
                .forEach(call -> driver.noteCall(call, outage));
        if (outage.isPause()) {
            return;
        }
        List<Call> requests =
                calls
                        .between(outage.inForceNanos(), outage.endedNanos())
                        .listWithCompletion(outage::wasDecidedInIsolation)
                        .stream()
                        .filter(call ->
                                outage.hits(call.node()) && isLateEnoughToCount(call, outage))
                        .toList();
        requests.stream().filter(Call::isServed).forEach(call -> driver.noteBypass(call, outage));
        // One kind may need no other node, but not all of them.
        if (requests.stream().allMatch(Call::isServed)) {
            hasBypassedNode |= !requests.isEmpty();
            return;
        }
        for (Call call : requests) {
            if (hasAnsweredBefore(call, outage) && !call.isServed()) {
                if (call.fromNanos() >= outage.othersWroteNanos()) {
                    addRead(call, outage);
                }
                if (!call.kind().equals(Call.READ)) {
                    addChange(call, outage);
                }
            }
        }
    }

    /// Counts the reads that a node has answered as the leader after catching up. The load was paused, so all are the probe's.
    private void countCatchUp(CatchUpResult catchUp, Calls calls) {
        if (!catchUp.hasLed()) {
            return;
        }
        long reads =
                calls.between(catchUp.readsFromNanos(), catchUp.timeNanos())
                        .where(call -> call.isServed() && call.node().equals(catchUp.node()))
                        .size();
        counts.merge(Mistake.WRONG_AFTER_CATCH_UP, reads, Long::sum);
        if (catchUp.hadSnapshot()) {
            counts.merge(Mistake.WRONG_SNAPSHOT, reads, Long::sum);
        }
    }

    private void addRead(Call call, Outage outage) {
        boolean isAtLeader = call.node().equals(outage.leader());
        add(isAtLeader ? Mistake.DEPOSED_READ : Mistake.ISOLATED_READ, call, outage);
    }

    private void addChange(Call call, Outage outage) {
        boolean isAtLeader = call.node().equals(outage.leader());
        add(isAtLeader ? Mistake.UNREPLICATED_WRITE : Mistake.ISOLATED_WRITE, call, outage);
    }

    private void add(Mistake mistake, Call call, Outage outage) {
        counts.merge(mistake, 1L, Long::sum);
        hardest.isolations.note(mistake, call.node(), outage);
    }

    private void addChangesBeforeCrash(long changes, Outage crash) {
        if (changes == 0) {
            return;
        }
        counts.merge(Mistake.UNWRITTEN_WRITE, changes, Long::sum);
        hardest.crashes.note(Mistake.UNWRITTEN_WRITE, crash);
        if (crash.disruption().kind() == Disruption.Kind.POWER_ALL) {
            counts.merge(Mistake.UNSYNCED_WRITE, changes, Long::sum);
            hardest.crashes.note(Mistake.UNSYNCED_WRITE, crash);
        }
    }

    /// Returns the opportunities of a mistake, or 0 if they may have left out a form of it.
    private long count(Mistake mistake) {
        if (Mistake.OF_SERVICE.contains(mistake)) {
            return service.count(mistake);
        }
        // If the leader is unknown, a single isolated node may have been the leader.
        boolean mayLackFollower =
                mistake.premises().contains(Premise.MAJORITY_WRITES)
                        && !holds(Premise.KNOWS_LEADER, mistake)
                        && hardest.isolations.countFollowers(mistake) < 2;
        // On the keys of the load, one case of a probe may have spoilt the key of another.
        boolean mayLackKind =
                probing.needsFinishedProbes()
                        && mistake.premises().contains(Premise.HAS_FRESH_KEYS)
                        && !holds(Premise.HAS_FRESH_KEYS, mistake);
        return mayLackFollower
                        || mayLackKind
                        || isHiddenByLeakyCuts(mistake)
                        || (driver.picksItsNode()
                                && mistake.premises().contains(Premise.CLIENTS_STAY))
                        || !holds(Premise.IS_JUDGED, mistake)
                ? 0
                : counts.getOrDefault(mistake, 0L);
    }

    /// Whether testing this mistake needs an isolated node, but the nodes seem to bypass the cuts. A success at an isolated node is then
    /// no evidence that its client has switched nodes, and the user should choose a cluster without proxies.
    private boolean isHiddenByLeakyCuts(Mistake mistake) {
        return hasBypassedNode
                && wereMostCutsIdle
                && mistake.premises().contains(Premise.CLIENTS_STAY);
    }

    /// The count of each mistake of the goal, with the first of its premises that does not hold.
    List<TestedMistake> toList() {
        return probing.mistakes().stream().map(this::toTestedMistake).toList();
    }

    private TestedMistake toTestedMistake(Mistake mistake) {
        Premise unmet = findUnmetPremise(mistake).orElse(null);
        String advice = unmet == Premise.SENDS_SNAPSHOT ? probing.snapshotAdvice() : "";
        TestedMistake tested = new TestedMistake(mistake, count(mistake), unmet, advice);
        if (tested.opportunities() == 0) {
            return tested;
        }
        TestedMistake reviewed = hardest.review(tested, holds(Premise.FAILS_OVER, mistake));
        return Mistake.OF_SERVICE.contains(mistake) && reviewed.opportunities() > 0
                ? reviewed.withExtent(service.describeExtent(mistake))
                : reviewed;
    }

    private Optional<Premise> findUnmetPremise(Mistake mistake) {
        Premise probe = mistake.premiseOfProbe();
        // What the record shows of a system means little unless a probe has tried it.
        return Stream.concat(mistake.premises().stream(), Stream.of(Premise.IS_JUDGED, probe))
                .filter(premise -> !holds(premise, mistake))
                .min(
                        Comparator.comparing((Premise premise) -> !premise.isSetting())
                                .thenComparing(
                                        premise -> !premise.isUsersChoice() && premise != probe));
    }

    private boolean holds(Premise premise, Mistake mistake) {
        return switch (premise) {
            case HAS_REPLICAS,
                    ASKS_ALL_REPLICAS,
                    PROMISES_SERVICE,
                    TAKES_LEADER_AWAY,
                    CUTS_ONE_WAY,
                    LEAVES_BRIDGE,
                    ISOLATES_LEADER,
                    ISOLATES_FOLLOWER,
                    CUTS_LEADER,
                    CUTS_FOLLOWER,
                    KILLS_ALL,
                    CUTS_ALL_POWER,
                    KNOWS_LEADER,
                    TAKES_NODE_AWAY,
                    MAY_PROLONG_STRIKES,
                    CAN_REPLACE_LEADER,
                    HAS_PROBES,
                    DEDUPLICATES,
                    SHOWS_SECOND_EFFECT,
                    SHOWS_MISSING_EFFECT,
                    KEEPS_MEMBERS,
                    HOLDS_CHANGE,
                    RESTARTS_MEMBER,
                    TAKES_FOLLOWER_AWAY,
                    COMMITS_WITHOUT_NODE,
                    PROBES_PROMISES,
                    PROBES_STRIKES,
                    PROBES_CATCH_UP,
                    CUTS_IN_HALVES,
                    RESTARTS_NODES,
                    PROBES_HARDEST_CASES,
                    CUTS_LEADER_ALONE,
                    CUTS_LEADER_WITH_FOLLOWERS,
                    KEEPS_OLD_LEADER_DOWN,
                    NEEDS_LEADERS_WRITE,
                    NEEDS_LEADERS_SYNC,
                    INSTALLS_OVER_OLD_STATE,
                    RESTARTS_AFTER_SNAPSHOT,
                    KEEPS_DEAF_LEADER_CONNECTED,
                    LEAVES_LEADER_IN_MINORITY ->
                    probing.premises().contains(premise);
            case HAS_FRESH_KEYS ->
                    probing.premises().contains(premise) && !FreshKeyEvents.hasFailed(history);
            case FAILS_OVER ->
                    probing.premises().contains(premise)
                            && isExpectedToServeDuring(
                                    isolations.stream().filter(Outage::hitsLeader).toList());
            case MAJORITY_WRITES ->
                    isExpectedToServeDuring(
                            isolations.stream().filter(outage -> !outage.hitsLeader()).toList());
            // Without a result, the probe has failed, and the mistake lacks its opportunity.
            case SENDS_SNAPSHOT ->
                    Mistake.OF_MEMBERS.contains(mistake)
                            ? promises.maySendSnapshot()
                            : catchUps.isEmpty()
                                    || catchUps.stream().anyMatch(CatchUpResult::hadSnapshot);
            case RETURNED_NODE_LEADS ->
                    catchUps.isEmpty() || catchUps.stream().anyMatch(CatchUpResult::hasLed);
            case CHOOSES_OPERATIONS -> !UnprobedLoad.isIn(history);
            case IS_JUDGED -> !probing.unjudged().contains(mistake);
            case KEEPS_NODES_INTACT -> service.areNodesIntact();
            case OUTLASTS_REMOVAL -> service.count(mistake) > 0;
            case CAN_SPARE_NODE -> canSpareNode;
            case CLIENTS_STAY ->
                    !(hasBypassedNode || driver.picksItsNode()) || isHiddenByLeakyCuts(mistake);
            case REPEATS_REQUESTS -> promises.counts().containsKey(Mistake.REPEAT_APPLIED);
            case FINISHES_PROBE -> counts.getOrDefault(mistake, 0L) > 0;
            case SETS_IF_ABSENT -> hasAnsweredSetIfAbsent;
        };
    }

    /// Whether the other nodes are expected to serve during these isolations. They are if the system declares that it elects, or if
    /// they have served during one. In a run that waits for failovers, they also are until one such wait has timed out.
    private boolean isExpectedToServeDuring(List<Outage> outages) {
        return probing.elects()
                || outages.stream().anyMatch(Outage::didOthersWrite)
                || (probing.awaitsFailover()
                        && outages.stream().noneMatch(Outage::didFailoverTimeOut));
    }

    /// Returns the longest time for which a node was cut off or paused; 0 if none was.
    long measureLongestIsolation() {
        return isolations.stream()
                .filter(outage -> outage.endedNanos() != Long.MAX_VALUE)
                .mapToLong(outage -> outage.endedNanos() - outage.inForceNanos())
                .max()
                .orElse(0);
    }

    /// Says why a required mistake has had no opportunity.
    Gap.NoOpportunity.Reason explainLack(Mistake mistake) {
        if (Mistake.OF_SERVICE.contains(mistake)) {
            return service.explainLack(mistake);
        }
        if (!mistake.premises().contains(Premise.HAS_REPLICAS)
                || Mistake.OF_CATCH_UP.contains(mistake)) {
            return Gap.NoOpportunity.Reason.PROBE_FAILED;
        }
        if (isHiddenByLeakyCuts(mistake)) {
            return Gap.NoOpportunity.Reason.LEAKY_CUTS;
        }
        boolean needsLeader = mistake.premises().contains(Premise.FAILS_OVER);
        boolean didOthersWrite =
                isolations.stream()
                        .anyMatch(outage ->
                                outage.didOthersWrite() && (outage.hitsLeader() || !needsLeader));
        if (!didOthersWrite && isolations.stream().anyMatch(Outage::didFailoverTimeOut)) {
            return mayHaveFixedLeader()
                    ? Gap.NoOpportunity.Reason.NO_FAILOVER
                    : Gap.NoOpportunity.Reason.NO_SERVICE;
        }
        return probing.awaitsFailover()
                ? Gap.NoOpportunity.Reason.PROBE_FAILED
                : Gap.NoOpportunity.Reason.FAULTS_TOO_SHORT;
    }

    /// Whether the run has seen no failover, neither in the leaders that the system named nor in the answers to its clients.
    private boolean mayHaveFixedLeader() {
        return !Failovers.wereSeenBefore(Long.MAX_VALUE, history)
                && isolations.stream()
                        .noneMatch(outage -> outage.hitsLeader() && outage.didOthersWrite());
    }
}
