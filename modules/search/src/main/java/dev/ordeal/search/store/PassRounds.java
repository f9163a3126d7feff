package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.MILLI;
import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.DefinedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Activity;
import dev.ordeal.search.coverage.ActivityStep;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.workload.OperationMix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Plans single rounds for the [FirstPass]. Each activity is caused in the same way for its survey and for its experiments. Where it can,
/// the load rests during the activity, so that a trigger does not mistake an append for one of its steps.
///
/// @param faults all that are on
/// @param electionNanos the unit of all durations
/// @param elects whether another node leads when the leader is away
/// @param recoveryNanos the time that the cluster gets to restart a node and elect a leader
record PassRounds(
        List<NodeId> nodes,
        List<Fault> faults,
        long electionNanos,
        boolean elects,
        long recoveryNanos) {
    /// Enough operations that some writes succeed even if only the leader serves.
    static final int FEW_OPERATIONS = 30;

    /// The highest rate of operations, per time of an election.
    private static final int MAX_WRITES_PER_ELECTION_TIME = 150;

    /// The number of seeds that are tried for one that makes a strike hit a given node.
    private static final int MAX_SEEDS = 100;

    /// A round, whose times count from the moment at which the cluster should have recovered from the round before.
    record Round(String purpose, long lengthNanos, List<Load> loads, List<Strike> strikes) {}

    /// A part of a round's load. Each round has new keys.
    record Load(long fromNanos, long toNanos, int operations, OperationMix mix) {
        static Load ofChanges(long fromNanos, long toNanos, int operations) {
            return new Load(fromNanos, toNanos, operations, OperationMix.CHANGES);
        }
    }

    PassRounds(List<NodeId> nodes, List<Fault> faults, long electionNanos, boolean elects) {
        this(nodes, faults, electionNanos, elects, SECOND + 3 * electionNanos / 2);
    }

    PassRounds withDoubledRecovery() {
        return new PassRounds(nodes, faults, electionNanos, elects, 2 * recoveryNanos);
    }

    /// Finds the first of these faults that is on.
    private Optional<Fault> findFault(List<String> texts) {
        return texts.stream()
                .flatMap(text -> faults.stream().filter(fault -> fault.text().equals(text)))
                .findFirst();
    }

    /// Finds the crash for the steps of activities. A power failure undoes more than a kill.
    Optional<Fault> findCrash() {
        return findFault(List.of("power one", "kill one"));
    }

    /// Finds the fault that causes an activity; empty also if the load alone causes it.
    private Optional<Fault> findCause(Activity activity) {
        return findFault(listCauses(activity));
    }

    /// Lists the faults that can cause an activity, the best first.
    private static List<String> listCauses(Activity activity) {
        return switch (activity) {
            case APPEND, SNAPSHOT -> List.of();
            case ELECTION -> List.of("partition leader", "pause leader", "kill leader");
            // Only a leader that keeps running accepts entries that it cannot commit.
            case TRUNCATION -> List.of("partition leader");
            case RESTART -> List.of("kill one", "power one");
            // A node that keeps its connections may still get the missing entries from them.
            case TRANSFER -> List.of("kill one", "power one", "partition one", "pause one");
        };
    }

    /// Whether the search can make this system do such work, for example an election or a snapshot, with the faults that are on.
    boolean canCause(Activity activity) {
        return switch (activity) {
            case APPEND, SNAPSHOT -> true;
            case ELECTION, TRUNCATION -> elects && findCause(activity).isPresent();
            case RESTART -> findCause(activity).isPresent();
            case TRANSFER -> nodes.size() >= 3 && findCause(activity).isPresent();
        };
    }

    /// Says why the search [cannot cause][#canCause] an activity; empty if a cluster of this size has no such activity.
    Optional<String> findObstacle(Activity activity, TestedSystem system) {
        if (nodes.size() < 3 && activity != Activity.RESTART) {
            return Optional.empty();
        }
        boolean needsFailover = activity == Activity.ELECTION || activity == Activity.TRUNCATION;
        if (needsFailover && !(system instanceof Leadership)) {
            return Optional.of("the system does not tell which node is its leader");
        }
        if (needsFailover && findCause(activity).isPresent()) {
            return Optional.of("no change of the leader was seen");
        }
        return Optional.of(
                listCauses(activity).stream()
                        .map(text -> text.replace(' ', ':'))
                        .collect(Collectors.joining(" or ", "that needs the fault ", "")));
    }

    /// How long a leader must be away until another has surely served.
    private long failoverNanos() {
        return 5 * electionNanos / 2;
    }

    /// Plans the load and the strikes of one experiment or survey. They make up one round, and a try runs several rounds in turn.
    ///
    /// @param victim the node that the round hits if it can choose one
    Round plan(PassTask task, NodeId victim, Rng rng) {
        return switch (task) {
            case PassTask.WithFault experiment -> planFault(experiment, victim, rng);
            case PassTask.AtStep experiment -> planAtStep(experiment, victim, rng);
            // The load at the beginning of each try has shown the appends.
            case PassTask.Survey survey when survey.activity() == Activity.APPEND ->
                    new Round(task.purpose(), MILLI, List.of(), List.of());
            case PassTask.Survey survey ->
                    planActivity(task, survey.activity(), survey.operations(), victim, rng);
        };
    }

    private Round planFault(PassTask.WithFault experiment, NodeId victim, Rng rng) {
        Fault fault = experiment.fault();
        long atNanos = electionNanos / 2;
        long durationNanos = Math.max(2 * electionNanos, fault.lasting().minMillis() * MILLI);
        Strike strike = new Strike(0, atNanos, durationNanos, fault, rng.seed());
        if (fault instanceof CallFault) {
            String message = (nodes.size() > 1 ? Event.SEND : Event.ANSWER) + " *";
            strike =
                    strike.triggeredBy(
                            new Trigger(fault == CallFault.FAIL ? "write *" : message, 1, false));
        } else if (experiment.isOwn() && !fault.aimsAtTheLeader()) {
            strike =
                    strike.reseedToTarget(
                            victim, nodes, LongStream.generate(rng::seed).limit(MAX_SEEDS));
        }
        return new Round(
                experiment.purpose(),
                strike.endNanos(),
                List.of(
                        Load.ofChanges(0, atNanos, FEW_OPERATIONS / (experiment.isOwn() ? 1 : 3)),
                        new Load(atNanos, strike.endNanos(), FEW_OPERATIONS, OperationMix.NONE)),
                List.of(strike));
    }

    /// Plans an undisturbed activity. If a strike causes it, that is the first of the round.
    private Round planActivity(
            PassTask task, Activity activity, int operations, NodeId victim, Rng rng) {
        List<Strike> strikes = new ArrayList<>();
        List<Load> loads = new ArrayList<>();
        long causeNanos =
                switch (activity) {
                    case APPEND -> electionNanos;
                    case RESTART -> MILLI;
                    case ELECTION, TRUNCATION -> failoverNanos();
                    case SNAPSHOT, TRANSFER ->
                            electionNanos * Math.max(3, operations / MAX_WRITES_PER_ELECTION_TIME);
                };
        findCause(activity)
                .map(fault -> new Strike(0, 0, causeNanos, fault, rng.seed()))
                .map(strike -> activity.isOfChosenNode() ? aimAt(victim, strike) : strike)
                .ifPresent(strikes::add);
        long lengthNanos = causeNanos;
        switch (activity) {
            case APPEND -> loads.add(Load.ofChanges(MILLI, causeNanos, FEW_OPERATIONS));
            case ELECTION -> {
                // The old leader gets entries that the others lack, so it can win a later election.
                loads.add(Load.ofChanges(0, causeNanos / 20, FEW_OPERATIONS / 3));
                lengthNanos += 2 * electionNanos;
                loads.add(Load.ofChanges(causeNanos, lengthNanos, FEW_OPERATIONS / 2));
            }
            case TRUNCATION -> {
                loads.add(Load.ofChanges(0, causeNanos / 10, FEW_OPERATIONS / 3));
                loads.add(Load.ofChanges(causeNanos / 2, causeNanos * 9 / 10, FEW_OPERATIONS / 2));
                lengthNanos += recoveryNanos;
            }
            case RESTART -> lengthNanos += recoveryNanos;
            case SNAPSHOT -> {
                loads.add(Load.ofChanges(0, causeNanos, operations));
                strikes.addAll(planCompactions(List.of(victim), causeNanos / 2, rng));
            }
            case TRANSFER -> {
                loads.add(Load.ofChanges(0, causeNanos * 9 / 10, operations));
                List<NodeId> others = nodes.stream().filter(it -> !it.equals(victim)).toList();
                strikes.addAll(planCompactions(others, causeNanos * 8 / 10, rng));
                lengthNanos += recoveryNanos;
            }
        }
        return new Round(task.purpose(), lengthNanos, loads, strikes);
    }

    /// Plans the chores, and those faults of the system whose names say that they compact a log.
    private List<Strike> planCompactions(List<NodeId> targets, long atNanos, Rng rng) {
        List<Strike> strikes = new ArrayList<>();
        for (Fault fault : faults) {
            if (fault instanceof Chore
                    || (fault instanceof DefinedFault
                            && !fault.needs().contains(Control.LEADER)
                            && Compaction.NAMES.matcher(fault.kind()).find())) {
                for (NodeId node : targets) {
                    strikes.add(aimAt(node, new Strike(0, atNanos, MILLI, fault, rng.seed())));
                }
            }
        }
        return strikes;
    }

    /// A node that crashes in an election stays down while the former leader returns, so that the rest must elect without it. Elsewhere it
    /// restarts at once. After a failed call, a node that has not exited goes on until the round ends.
    private Round planAtStep(PassTask.AtStep experiment, NodeId victim, Rng rng) {
        ActivityStep step = experiment.step();
        Activity activity = step.activity();
        Round round = planActivity(experiment, activity, experiment.operations(), victim, rng);
        long atNanos =
                findCause(activity).isEmpty()
                        ? 0
                        : activity.computeBeginNanos(round.strikes.getFirst());
        boolean isCrash = experiment.fault() != CallFault.FAIL;
        boolean isAtVictim = activity.isOfChosenNode() && Event.isOfDisk(step.event());
        Trigger trigger =
                new Trigger(
                        step.event(),
                        isAtVictim ? victim : null,
                        step.nth(),
                        /* diskCalls= */ 0,
                        /* after= */ isCrash,
                        /* delayNanos= */ 0,
                        /* inStart= */ false,
                        /* inRelay= */ false);
        long durationNanos = isCrash && activity != Activity.ELECTION ? MILLI : round.lengthNanos;
        List<Strike> strikes = new ArrayList<>(round.strikes);
        strikes.add(
                new Strike(0, atNanos, durationNanos, experiment.fault(), rng.seed())
                        .triggeredBy(trigger));
        return new Round(round.purpose, round.lengthNanos, round.loads, strikes);
    }

    /// Plans the restart of a node, after which the final reads show what it has on its disk. It is empty if no fault restarts one.
    Optional<Round> planRestart(NodeId victim, Rng rng) {
        return findCause(Activity.RESTART)
                .map(fault -> aimAt(victim, new Strike(0, 0, MILLI, fault, rng.seed())))
                .map(strike ->
                        new Round(
                                "the restart of " + victim.name(),
                                recoveryNanos,
                                List.of(),
                                List.of(strike)));
    }

    private Strike aimAt(NodeId node, Strike strike) {
        return strike.aimAt(node, nodes);
    }
}
