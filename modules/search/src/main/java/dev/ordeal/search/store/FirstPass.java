package dev.ordeal.search.store;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Activity;
import dev.ordeal.search.coverage.ActivityStep;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.RoundResults;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/// The first pass of a store: every fault that is on, and a crash and a failing call at each step of each [Activity]. It adds these
/// experiments to the [ExperimentList], decides which tries run them, and reports their results there.
///
/// Its tries together never make many more system calls than the others. Time would give a seed another search on each machine.
final class FirstPass {
    /// The most that the tasks of one try may cost, in [units][PassPlans]. A longer try would save little, and be slow to shrink.
    private static final int MAX_UNITS_OF_TRY = 80;

    /// The operations of the first survey of a snapshot or a transfer, and of the second if the first has shown none.
    private static final int FIRST_OPERATIONS = 200;

    private static final int MAX_OPERATIONS = 600;

    /// How often the pause between rounds may be doubled for a cluster that recovers slowly.
    private static final int MAX_DOUBLINGS = 3;

    /// The groups of experiments, in the order in which they run.
    private enum Rank {
        OWN_FAULT,

        /// The first variant of a kind of fault that `tolerates` turns on.
        ENABLED_KIND,

        /// The first variant of any other kind.
        USUAL_KIND,
        STEP,

        /// The tries with drawn faults have passed many of these before their turn comes.
        FURTHER_VARIANT
    }

    /// @param place orders the experiments of one rank
    private record Ranked(PassTask task, Rank rank, double place) {}

    private final Space space;
    private final ExperimentList list;
    private final List<Ranked> experiments = new ArrayList<>();

    /// The surveys whose steps are not listed yet.
    private final Map<Activity, PassTask.Survey> surveys = new EnumMap<>(Activity.class);

    private final Map<Integer, List<PassTask>> tasksByTry = new HashMap<>();
    private final Work ownWork = new Work();
    private final Work otherWork = new Work();

    /// It changes only between generations, so that the plan of a try can be made again.
    private PassPlans plans;

    private int doublings;

    /// Whether a try of this generation has had several rounds that began too late.
    private boolean recoversSlowly;

    /// The estimated [units][PassPlans] of some finished tries, and the system calls that they have made.
    private static final class Work {
        double units;
        long syscalls;
    }

    /// Lists the experiments with faults. Those at steps follow their surveys.
    FirstPass(Space space, PassPlans plans, ExperimentList list) {
        this.space = space;
        this.plans = plans;
        this.list = list;
        Set<String> kinds = new HashSet<>();
        for (Fault fault : plans.rounds().faults()) {
            PassTask task = new PassTask.WithFault(fault);
            Rank rank = Rank.FURTHER_VARIANT;
            if (Faults.isOwn(fault)) {
                rank = Rank.OWN_FAULT;
            } else if (kinds.add(fault.kind())) {
                rank =
                        Tolerance.isAskedFor(space.system(), fault)
                                ? Rank.ENABLED_KIND
                                : Rank.USUAL_KIND;
            }
            add(new Ranked(task, rank, 0), "faults");
        }
        if (!listFaultsAtSteps().isEmpty()) {
            for (Activity activity : Activity.values()) {
                if (plans.rounds().canCause(activity)) {
                    awaitSurvey(new PassTask.Survey(activity, FIRST_OPERATIONS));
                } else {
                    plans.rounds()
                            .findObstacle(activity, space.system())
                            .ifPresent(obstacle -> remarkLeftOut(activity, obstacle));
                }
            }
        }
    }

    /// Whether a search is of a store, and may choose when its faults come.
    static boolean isPossibleIn(Space space) {
        return !Space.isApplication(space.base())
                && space.base().cluster().isVirtual()
                && space.base().upgradeFrom() == null
                && space.base().workload().own().map(OwnLoad::pace).isEmpty()
                && space.around() == null
                && space.pace() == null;
    }

    private List<Fault> listFaultsAtSteps() {
        List<Fault> faults = new ArrayList<>(plans.rounds().findCrash().stream().toList());
        if (plans.rounds().faults().contains(CallFault.FAIL)) {
            faults.add(CallFault.FAIL);
        }
        return faults;
    }

    /// Adds an experiment to the list, unless another shard has it.
    private void add(Ranked experiment, String subject) {
        String id = experiment.task.purpose();
        boolean isOfThisShard =
                Math.floorMod(id.hashCode(), space.share().shards()) == space.share().shard();
        if (hasTimeFor(experiment.task) && isOfThisShard) {
            experiments.add(experiment);
            list.add(id, Kind.FAULT, subject, List.of());
        }
    }

    private void awaitSurvey(PassTask.Survey survey) {
        if (hasTimeFor(survey)) {
            surveys.put(survey.activity(), survey);
            list.awaitSurvey(Kind.FAULT);
        }
    }

    private void remarkLeftOut(Activity activity, String reason) {
        list.remark(
                Account.Topic.LEFT_OUT,
                "faults during %s, because %s".formatted(activity.describe(), reason));
    }

    /// Whether `--time` leaves room for a task. If not, the summary will say so.
    private boolean hasTimeFor(PassTask task) {
        boolean hasTime = plans.hasTimeFor(List.of(task));
        if (!hasTime) {
            list.remark(Account.Topic.LEFT_OUT, "the fault experiments that need a longer --time");
        }
        return hasTime;
    }

    /// Takes those tries of a generation that its share of the work allows, and returns their indexes.
    ///
    /// @param isFree whether a try has no other purpose
    List<Integer> assign(int first, int end, IntPredicate isFree) {
        if (recoversSlowly) {
            plans = plans.withDoubledRecovery();
            doublings++;
            recoversSlowly = false;
        }
        List<Ranked> queue = listPending();
        List<PassTask> waitingSurveys = new ArrayList<>(surveys.values());
        double weight = measureWeightOfUnits();
        double ownUnits = ownWork.units;
        // The survey of the failover came before this pass.
        double otherUnits = otherWork.units + PassPlans.UNITS_OF_DRAWN_TRY;
        List<Integer> taken = new ArrayList<>();
        List<PassTask> next = takeTasksOfTry(queue, waitingSurveys);
        for (int index = first; index < end && !next.isEmpty(); index++) {
            double units = plans.estimateUnitsOfTry(next);
            if (isFree.test(index) && weight * (ownUnits + units) <= otherUnits) {
                tasksByTry.put(index, next);
                taken.add(index);
                ownUnits += units;
                next = takeTasksOfTry(queue, waitingSurveys);
            } else {
                otherUnits += PassPlans.UNITS_OF_DRAWN_TRY;
            }
        }
        return taken;
    }

    /// Returns how many times as many system calls a unit has taken in this pass as in the other tries; 1 until both are known.
    private double measureWeightOfUnits() {
        return ownWork.syscalls == 0 || otherWork.syscalls == 0
                ? 1
                : (ownWork.syscalls / ownWork.units) / (otherWork.syscalls / otherWork.units);
    }

    /// Lists the pending experiments in their order. After the user's own faults come those that earlier searches have left untested for
    /// longest, so that short nights get to all of them in turn.
    private List<Ranked> listPending() {
        return new ArrayList<>(
                experiments.stream()
                        .filter(it -> findListed(it).state() == State.PENDING)
                        .filter(it -> it.rank != Rank.FURTHER_VARIANT || surveys.isEmpty())
                        .sorted(
                                Comparator.comparing((Ranked it) -> it.rank != Rank.OWN_FAULT)
                                        .thenComparingInt(it ->
                                                list.earlier.of(it.task.purpose()).lastSearch())
                                        .thenComparing(Ranked::rank)
                                        .thenComparingInt(it -> findListed(it).misses())
                                        .thenComparingDouble(Ranked::place))
                        .toList());
    }

    private ListedExperiment findListed(Ranked experiment) {
        return list.get(experiment.task.purpose());
    }

    /// Removes the tasks of the next try from these lists. The user's own faults get tries of their own, and so do the surveys, which
    /// follow the first try with other faults.
    private List<PassTask> takeTasksOfTry(List<Ranked> queue, List<PassTask> waitingSurveys) {
        Rank head = queue.isEmpty() ? Rank.STEP : queue.getFirst().rank;
        boolean hasTriedKinds =
                tasksByTry.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(task -> task instanceof PassTask.WithFault it && !it.isOwn());
        if (head != Rank.OWN_FAULT
                && !waitingSurveys.isEmpty()
                && (head == Rank.STEP || hasTriedKinds)) {
            List<PassTask> taken = selectAffordable(waitingSurveys);
            waitingSurveys.removeAll(taken);
            return taken;
        }
        List<PassTask> taken =
                selectAffordable(
                        queue.stream()
                                .filter(it -> head != Rank.OWN_FAULT || it.rank == head)
                                .map(Ranked::task)
                                .toList());
        queue.removeIf(it -> taken.contains(it.task));
        return taken;
    }

    /// Selects as many of the first tasks as one try has room for.
    private List<PassTask> selectAffordable(List<PassTask> tasks) {
        double units = 0;
        for (int count = 0; count < tasks.size(); count++) {
            units += plans.estimateUnits(tasks.get(count));
            boolean needsOwnTry = tasks.getFirst().needsOwnTry() || tasks.get(count).needsOwnTry();
            if (count > 0
                    && (needsOwnTry
                            || units > MAX_UNITS_OF_TRY
                            || !plans.hasTimeFor(tasks.subList(0, count + 1)))) {
                return List.copyOf(tasks.subList(0, count));
            }
        }
        return List.copyOf(tasks);
    }

    /// Plans a try that it has [taken][#assign].
    Candidate plan(int index, Rng rng) {
        return plans.plan(Objects.requireNonNull(tasksByTry.get(index)), rng);
    }

    /// Takes the result of any try of the search.
    void learn(int index, Observation seen, long syscalls) {
        List<PassTask> tasks = tasksByTry.get(index);
        RoundResults results = seen.measurements().store().rounds();
        // A resumed search of an earlier release has run another plan at this index.
        if (tasks == null || results == null) {
            otherWork.units += PassPlans.UNITS_OF_DRAWN_TRY;
            otherWork.syscalls += syscalls;
            passCountedFaults(seen);
            return;
        }
        ownWork.units += plans.estimateUnitsOfTry(tasks);
        ownWork.syscalls += syscalls;
        boolean isViolated = seen.result() == ExitCode.VIOLATED;
        boolean needsLongerPauses = results.late().size() > 1 && doublings < MAX_DOUBLINGS;
        recoversSlowly |= needsLongerPauses;
        for (PassTask task : tasks) {
            if (needsLongerPauses && results.late().contains(task.purpose())) {
                continue; // It stays pending, and has not had its chance.
            }
            if (task instanceof PassTask.Survey survey) {
                learnSurvey(survey, results, seen);
            } else if (!isViolated && seen.result() != ExitCode.VALID) {
                list.countMiss(task.purpose(), task.purpose() + ", whose tries got no verdict");
            } else if (results.struck().contains(task.purpose())) {
                list.countRun(task.purpose(), isViolated);
            } else {
                list.countMiss(task.purpose(), task.purpose() + ", which did not take effect");
            }
        }
    }

    /// Counts the experiments that took effect in a violated try from which the search learns nothing else. The others stay pending.
    void countViolation(int index, Observation seen) {
        RoundResults results = seen.measurements().store().rounds();
        for (PassTask task : tasksByTry.getOrDefault(index, List.of())) {
            if (results != null && results.struck().contains(task.purpose())) {
                list.countRun(task.purpose(), /* isViolated= */ true);
            }
        }
    }

    /// Passes the built-in faults that a valid try with drawn faults has tested. The user's own still get their try with an exam.
    private void passCountedFaults(Observation seen) {
        List<String> counted = seen.measurements().counted();
        if (seen.result() != ExitCode.VALID || counted == null) {
            return;
        }
        for (Ranked experiment : experiments) {
            if (experiment.task instanceof PassTask.WithFault(Fault fault)
                    && !Faults.isOwn(fault)
                    && counted.contains(fault.text())
                    && !findListed(experiment).hasResult()) {
                list.countRun(experiment.task.purpose(), /* isViolated= */ false);
            }
        }
    }

    /// Lists the experiments at the steps that a survey has shown. One that has not caused its activity is repeated once, with more writes.
    private void learnSurvey(PassTask.Survey survey, RoundResults results, Observation seen) {
        Activity activity = survey.activity();
        List<ActivityStep> steps =
                results.steps().stream().filter(step -> step.activity() == activity).toList();
        Transfers transfers =
                Objects.requireNonNullElse(seen.measurements().store().transfers(), Transfers.NONE);
        boolean isComplete =
                switch (activity) {
                    case APPEND, ELECTION, TRUNCATION, RESTART ->
                            !steps.isEmpty() || seen.result() == ExitCode.VALID;
                    case SNAPSHOT -> !steps.isEmpty();
                    case TRANSFER ->
                            !steps.isEmpty() && transfers.logged() + transfers.inTraffic() > 0;
                };
        surveys.remove(activity);
        if (!isComplete && survey.operations() < MAX_OPERATIONS) {
            awaitSurvey(new PassTask.Survey(activity, MAX_OPERATIONS));
        }
        if (!surveys.containsKey(activity)) {
            addExperiments(steps, survey.operations());
            if (steps.isEmpty()) {
                remarkLeftOut(activity, "no run has shown its system calls");
            }
        }
        if (surveys.isEmpty()) {
            list.endSurvey(Kind.FAULT);
        }
    }

    /// Adds the experiments of one activity. Each is placed by the cost of those before it, so that all activities advance with equal work.
    private void addExperiments(List<ActivityStep> steps, int operations) {
        double units = 0;
        for (int i = 0; i < steps.size(); i++) {
            ActivityStep step = steps.get(i);
            // Neighbouring steps leave similar states, so one tests the recovery and the next the
            // data.
            boolean comesLast = step.activity() == Activity.TRANSFER && i % 2 == 0;
            for (Fault fault : listFaultsAtSteps()) {
                if (fault != CallFault.FAIL || Event.isOfDisk(step.event())) {
                    PassTask task = new PassTask.AtStep(step, fault, operations, comesLast);
                    units += plans.estimateUnits(task);
                    add(new Ranked(task, Rank.STEP, units), step.activity().words());
                }
            }
        }
    }
}
