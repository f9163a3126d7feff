package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Activity;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.store.PassRounds.Load;
import dev.ordeal.search.store.PassRounds.Round;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.RunPlan.Period;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.OperationMix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Builds the tries of the [FirstPass] from [rounds][PassRounds], and estimates their cost. A try begins with a load without faults. Its
/// rounds hit one node wherever they can choose, and that node gets the [exam][ExamPlan] or, in a system that does not elect, a restart.
///
/// Costs are counted in *units*: a unit is the time of an election, or 15 operations.
record PassPlans(Space space, Swarm swarm, PassRounds rounds) {
    private static final int OPERATIONS_PER_UNIT = 15;
    private static final int KEYS_OF_ROUND = 4;

    /// The first load, which has no faults.
    private static final long HEALTHY_NANOS = SECOND;

    /// The pause after that load. The run asks the cluster whether it has recovered even then.
    private static final long FIRST_PAUSE_NANOS = SECOND;

    PassPlans withDoubledRecovery() {
        return new PassPlans(space, swarm, rounds.withDoubledRecovery());
    }

    double estimateUnits(PassTask task) {
        return estimateUnits(sketch(task));
    }

    private double estimateUnits(Round round) {
        double nanos = rounds.recoveryNanos() + round.lengthNanos();
        return nanos / Math.max(SECOND / 2, rounds.electionNanos())
                + round.loads().stream().mapToDouble(Load::operations).sum() / OPERATIONS_PER_UNIT;
    }

    /// Plans a round only for its length and its load.
    private Round sketch(PassTask task) {
        return rounds.plan(task, rounds.nodes().getFirst(), Rng.of(0, 0));
    }

    /// Whether one try has the time for these tasks, which only `--time` limits.
    boolean hasTimeFor(List<PassTask> tasks) {
        return fitsInTime(tasks.stream().map(this::sketch).toList());
    }

    private boolean fitsInTime(List<Round> planned) {
        long nanos =
                HEALTHY_NANOS
                        + FIRST_PAUSE_NANOS
                        + planned.stream().mapToLong(Round::lengthNanos).sum()
                        + (planned.size() - 1) * rounds.recoveryNanos();
        return !space.fixed().contains(Space.Part.TIME) || nanos <= space.base().time().toNanos();
    }

    /// Plans the rounds of a try, in their order.
    ///
    /// @param victims the first is hit by most rounds, and the last by those that [come last][PassTask.AtStep#comesLast]
    private List<Round> arrange(List<PassTask> tasks, List<NodeId> victims, Rng rng) {
        List<Round> planned = new ArrayList<>();
        List<Round> last = new ArrayList<>();
        // A transfer replaces the victim's data, so it would hide what an earlier round has
        // damaged.
        for (PassTask task :
                tasks.stream().sorted(Comparator.comparing(it -> !strikesTransfer(it))).toList()) {
            if (task instanceof PassTask.AtStep at && at.comesLast()) {
                last.add(rounds.plan(task, victims.getLast(), rng));
            } else {
                planned.add(rounds.plan(task, victims.getFirst(), rng));
            }
        }
        int restartPlace = planned.size();
        planned.addAll(last);
        List<Round> withRestart = new ArrayList<>(planned);
        if (!hasExam() && tasks.stream().anyMatch(PassPlans::hitsVictim)) {
            rounds.planRestart(victims.getFirst(), rng)
                    .ifPresent(restart -> withRestart.add(restartPlace, restart));
        }
        return fitsInTime(withRestart) ? withRestart : planned;
    }

    private boolean hasExam() {
        return rounds.elects() && new Exams(space).arePossibleWith(rounds.nodes().size());
    }

    private List<NodeId> drawVictims(Rng rng) {
        List<NodeId> victims =
                new ArrayList<>(
                        space.base().services().clientNodes().stream()
                                .filter(rounds.nodes()::contains)
                                .filter(Goals.findRoles(space.base())::mayLead)
                                .toList());
        Collections.shuffle(victims, rng.random());
        return victims;
    }

    private static boolean strikesTransfer(PassTask task) {
        return task instanceof PassTask.AtStep at && at.step().activity() == Activity.TRANSFER;
    }

    private static boolean hitsVictim(PassTask task) {
        return switch (task) {
            case PassTask.WithFault experiment -> experiment.isOwn();
            case PassTask.AtStep experiment ->
                    experiment.step().activity().isOfChosenNode() && !experiment.comesLast();
            case PassTask.Survey survey -> false;
        };
    }

    Candidate plan(List<PassTask> tasks, Rng rng) {
        List<Period> periods = new ArrayList<>();
        List<Timing.Round> boundaries = new ArrayList<>();
        List<Strike> strikes = new ArrayList<>();
        periods.add(
                toPeriod(Load.ofChanges(0, HEALTHY_NANOS, 2 * PassRounds.FEW_OPERATIONS), 0, 0));
        long endNanos = HEALTHY_NANOS;
        List<NodeId> victims = drawVictims(rng);
        for (Round round : arrange(tasks, victims, rng)) {
            long originNanos =
                    endNanos + (boundaries.isEmpty() ? FIRST_PAUSE_NANOS : rounds.recoveryNanos());
            boundaries.add(
                    new Timing.Round(
                            endNanos,
                            Timing.CALM.latencyNanos(),
                            Timing.CALM.syncNanos(),
                            round.purpose()));
            for (Load load : round.loads()) {
                periods.add(toPeriod(load, originNanos, boundaries.size()));
            }
            for (Strike strike : round.strikes()) {
                strikes.add(strike.beginningAt(originNanos + strike.atNanos()));
            }
            endNanos = originNanos + round.lengthNanos();
        }
        // With --time, the load goes on after the last round.
        long lengthNanos = space.either(Space.Part.TIME, space.base().time().toNanos(), endNanos);
        if (lengthNanos > endNanos) {
            Load tail =
                    new Load(
                            0,
                            lengthNanos - endNanos,
                            4 * PassRounds.FEW_OPERATIONS,
                            OperationMix.NONE);
            periods.add(toPeriod(tail, endNanos, boundaries.size()));
        }

        Scenario load =
                swarm.inPeriods(
                        swarm.drawCalm(rounds.nodes().size(), SECOND, 1, 1, rng),
                        periods,
                        selectSettings());
        // Without resets, a node that was cut off would learn all that it has missed from the held
        // messages.
        Timing timing =
                Objects.requireNonNull(load.timing())
                        .withResets()
                        .withLaterRounds(boundaries)
                        .sleepingWhenIdle();
        ExamPlan exam =
                ExamPlan.of(victims.getFirst(), rounds.faults())
                        .filter(any -> hasExam() && tasks.stream().anyMatch(PassPlans::hitsVictim))
                        .map(once -> once.repeatedAfterRestart(rounds.faults()))
                        .orElse(null);
        return new Candidate(load.withTiming(timing).withExam(exam), lengthNanos)
                .continued(0, strikes, lengthNanos);
    }

    /// Converts a part of a round's load into a period of the try's load.
    ///
    /// @param originNanos the time in the try from which the times of that round count
    /// @param round the number of that round in the try, which decides its keys
    private Period toPeriod(Load load, long originNanos, int round) {
        double rate = load.operations() * 1e9 / (load.toNanos() - load.fromNanos());
        return new Period(
                originNanos + load.fromNanos(),
                originNanos + load.toNanos(),
                space.either(Space.Part.RATE, space.base().rate(), rate),
                load.mix(),
                space.either(Space.Part.KEYS, 0, round * KEYS_OF_ROUND),
                space.either(Space.Part.KEYS, space.base().keys(), KEYS_OF_ROUND));
    }

    /// Selects the smallest value of each setting about compaction, and the default of the others. They are the same in all tries, because
    /// the steps depend on them.
    private Map<String, String> selectSettings() {
        Map<String, String> settings = new TreeMap<>();
        Explorable.of(space.system())
                .settings()
                .forEach((name, values) ->
                        settings.put(
                                name,
                                CatchUpRounds.findSmallest(values)
                                        .filter(value -> Compaction.NAMES.matcher(name).find())
                                        .orElse(values.getFirst())));
        return settings;
    }
}
