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
import java.util.stream.Stream;

/// The first pass of a store: every fault that is on, and a crash and a failing call at each step of each [Activity]. It adds these
/// experiments to the [ExperimentList], divides them among its tries, and reports their results there.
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

    /// For the experiments that have shared a try with a known bug, the most tasks that their next try may have.
    private final Map<PassTask, Integer> maxTasksOfTry = new HashMap<>();

    /// The experiments and surveys that the current generation has not given to a try yet.
    private List<Ranked> queue = new ArrayList<>();

    private List<PassTask> waitingSurveys = new ArrayList<>();
    private boolean hasTriedKinds;

    /// It changes only between generations, so that the plan of a try can be made again.
    private PassPlans plans;

    private int doublings;

    /// Whether a try of this generation has had several rounds that began too late.
    private boolean recoversSlowly;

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
            list.remark(Account.Topic.LEFT_OUT, "the fault scenarios that need a longer --time");
        }
        return hasTime;
    }

    /// Queues what is pending. Call it before a generation takes tasks.
    void beginGeneration() {
        if (recoversSlowly) {
            plans = plans.withDoubledRecovery();
            doublings++;
            recoversSlowly = false;
        }
        queue = listPending();
        waitingSurveys = new ArrayList<>(surveys.values());
    }

    boolean hasTasks() {
        return !queue.isEmpty() || !waitingSurveys.isEmpty();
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

    /// Takes the tasks of the next try from the queue. The user's own faults get tries of their own, and so do the surveys, which
    /// follow the first try with other faults.
    List<PassTask> takeTasks() {
        Rank head = queue.isEmpty() ? Rank.STEP : queue.getFirst().rank;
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
        hasTriedKinds |=
                taken.stream()
                        .anyMatch(task -> task instanceof PassTask.WithFault it && !it.isOwn());
        return taken;
    }

    /// Selects as many of the first tasks as one try has room for.
    private List<PassTask> selectAffordable(List<PassTask> tasks) {
        double units = 0;
        int maxTasks = tasks.size();
        for (int count = 0; count < tasks.size(); count++) {
            maxTasks = Math.min(maxTasks, maxTasksOfTry.getOrDefault(tasks.get(count), maxTasks));
            units += plans.estimateUnits(tasks.get(count));
            boolean needsOwnTry = tasks.getFirst().needsOwnTry() || tasks.get(count).needsOwnTry();
            if (count > 0
                    && (needsOwnTry
                            || units > MAX_UNITS_OF_TRY
                            || count >= maxTasks
                            || !plans.hasTimeFor(tasks.subList(0, count + 1)))) {
                return List.copyOf(tasks.subList(0, count));
            }
        }
        return List.copyOf(tasks);
    }

    Candidate plan(List<PassTask> tasks, Rng rng) {
        return plans.plan(tasks, rng);
    }

    /// Takes the result of a try with these tasks.
    ///
    /// @param hasKnownBug whether it is violated only by bugs that were known. They may hide what its experiments would have shown
    void learn(List<PassTask> tasks, Observation seen, boolean hasKnownBug) {
        RoundResults results = seen.measurements().store().rounds();
        if (results == null) {
            return;
        }
        boolean isViolated = seen.result() == ExitCode.VIOLATED;
        boolean needsLongerPauses = results.late().size() > 1 && doublings < MAX_DOUBLINGS;
        recoversSlowly |= needsLongerPauses;
        for (PassTask task : tasks) {
            if (needsLongerPauses && results.late().contains(task.purpose())) {
                continue; // It stays pending, and has not had its chance.
            }
            if (task instanceof PassTask.Survey survey) {
                learnSurvey(survey, results, seen);
            } else if (hasKnownBug && tasks.size() > 1) {
                // It stays pending. Halving the try parts it from the experiment that shows the
                // bug.
                maxTasksOfTry.put(task, tasks.size() / 2);
            } else if (!isViolated && seen.result() != ExitCode.VALID) {
                list.countMiss(task.purpose(), task.purpose() + ", whose tries got no verdict");
            } else if (results.struck().contains(task.purpose())) {
                list.countRun(task.purpose(), isViolated);
            } else {
                list.countMiss(task.purpose(), task.purpose() + ", which did not take effect");
            }
        }
    }

    /// Takes over what a try of an earlier release has done. Its rounds name their tasks, but not the load of a survey, so the later
    /// experiments get the larger one.
    void learnUnknown(Observation seen) {
        RoundResults results = seen.measurements().store().rounds();
        if (results == null) {
            passCountedFaults(seen);
            return;
        }
        Stream<PassTask> surveyed =
                surveys.keySet().stream()
                        .filter(activity ->
                                results.steps().stream()
                                        .anyMatch(step -> step.activity() == activity))
                        .map(activity -> new PassTask.Survey(activity, MAX_OPERATIONS));
        Stream<PassTask> struck =
                experiments.stream()
                        .map(Ranked::task)
                        .filter(task -> results.struck().contains(task.purpose()));
        learn(Stream.concat(surveyed, struck).toList(), seen, /* hasKnownBug= */ false);
    }

    /// Counts the experiments that took effect in a violated try from which the search learns nothing else. The others stay pending.
    void countViolation(List<PassTask> tasks, Observation seen) {
        RoundResults results = seen.measurements().store().rounds();
        for (PassTask task : tasks) {
            if (results != null && results.struck().contains(task.purpose())) {
                list.countRun(task.purpose(), /* isViolated= */ true);
            }
        }
    }

    /// Passes the built-in faults that a valid try with drawn faults has tested. The user's own still get their try with an exam.
    void passCountedFaults(Observation seen) {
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
