package dev.ordeal.search.application.planner;

import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.search.Rng;
import dev.ordeal.search.application.ApplicationMeasurements;
import dev.ordeal.search.application.Calibration;
import dev.ordeal.search.application.EpisodeDesigns;
import dev.ordeal.search.application.Grid;
import dev.ordeal.search.application.Passes;
import dev.ordeal.search.application.Profile;
import dev.ordeal.search.application.Site;
import dev.ordeal.search.application.Survey;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.Share;
import dev.ordeal.search.planning.BoundsTally;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.PreemptionTries;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StrikeDraws;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.planning.TryPlanner;
import dev.ordeal.search.planning.UpgradePlans;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Shares the tries of an application between the [serial check][SerialSearch], the episodes of the [Passes], and [Crowds]. A load that has
/// no episodes, such as test commands, gets crowds in place of the passes. A search of an upgrade has only crowds, and the comparisons of [UpgradePlans].
public final class ApplicationPlanner implements TryPlanner {
    /// Generations double from this size, because the first tries teach most.
    private static final int FIRST_GENERATION = 8;

    /// No earlier try continues a kept plan.
    private static final int FIRST_FOLLOW_UP = 16;

    private static final int TRIES_PER_CROWD_IN_FIRST_PASS = 4;

    /// A generation may end early, so that the episodes which did not count are planned again soon. It has work for this many cores.
    private static final int MIN_GENERATION = 2;

    /// The same if the serial check waits for results.
    private static final int MIN_SERIAL_GENERATION = 4;

    /// Roughly what a serial try costs, in starts of the system. The tries between them get no more, so that both have half of the budget.
    private static final int STARTS_PER_SERIAL_TRY = 3;

    /// The number of the serial turn that follows the survey of new keys, from 1.
    private static final int FIRST_RACES = 2;

    private static final int TRIES_PER_LATER_COMPARISON = 6;

    /// What a try does.
    private sealed interface Assignment {}

    private record OfPass(Passes.Turn turn) implements Assignment {}

    private record OfSerialCheck(SerialSearch.Turn turn) implements Assignment {}

    private record OfCrowd(Crowds.Crowd crowd) implements Assignment {}

    private record OfUpgrade(UpgradePlans plans, int number) implements Assignment {}

    private enum Other implements Assignment {
        SURVEY,
        /// See [PreemptionTries].
        PREEMPTING,
        /// A stored try whose plan is unknown.
        UNKNOWN
    }

    private final Grid grid;

    /// Null unless the serial check is on.
    private final @Nullable SerialSearch serial;

    private final Space space;
    private final Swarm swarm;
    private final ExperimentList list;
    private final StrikeDraws draws;
    private final Crowds crowds;
    private final PreemptionTries preemptions;
    private final GridTally struck = new GridTally();
    private final List<Fault> faults;

    private final List<Assignment> assignments = new ArrayList<>();

    /// Whether the survey's episodes with whole operations are in the try that has its references. Such a try skips the user's checks.
    private final boolean sharesSurvey;

    /// Both are null until a survey has reached its end, and stay so unless the load has episodes.
    private @Nullable Profile profile;

    private @Nullable Passes passes;

    /// Null unless the search compares two versions.
    private final @Nullable UpgradePlans upgrades;

    private int generationSize = FIRST_GENERATION;
    private int comparisons;
    private int turns;
    private int serialTurns;
    private int finishedSerialTries;

    public ApplicationPlanner(StrikeDraws draws, ExperimentList list) {
        this.list = list;
        this.draws = draws;
        space = draws.space();
        swarm = new Swarm(space);

        faults = space.faults(space.base().nodes());
        crowds = new Crowds(space, swarm);
        preemptions = new PreemptionTries(draws, list);
        grid = crowds.grid;
        Share share = space.share();
        sharesSurvey = space.checksSerially() && hasEpisodes() && space.ownChecks().isEmpty();
        serial =
                space.checksSerially()
                        ? new SerialSearch(
                                space.base(),
                                faults,
                                pair -> SerialSearch.shardOf(pair, share.shards()) == share.shard(),
                                list,
                                sharesSurvey ? surveyEpisodes() : List.of())
                        : null;
        if (hasEpisodes()) {
            list.awaitSurvey(ListedExperiment.Kind.FAULT);
        }
        upgrades =
                UpgradePlans.of(space).filter(plans -> plans.listedComparisons() > 0).orElse(null);
        if (space.base().upgradeFrom() != null && space.base().finalChecks().serial() != null) {
            list.remark(
                    Account.Topic.LEFT_OUT,
                    "the serial check, which needs a search without --upgrade-from");
        }
    }

    @Override
    public int assignGeneration(int first) {
        if (first == 0) {
            return assignSurveys();
        }
        int end = assignUpTo(first + generationSize);
        generationSize = Math.min(MAX_GENERATION, 2 * generationSize);
        return end;
    }

    /// Assigns the first generation, and returns its size. Serial tries skip the user's checks, so with those, the survey's whole
    /// operations get a try of their own.
    private int assignSurveys() {
        while (upgrades != null && comparisons < upgrades.listedComparisons()) {
            String name = upgrades.nameOf(comparisons);
            list.add(name, ListedExperiment.Kind.UPGRADE, name, List.of());
            assignments.add(new OfUpgrade(upgrades, comparisons++));
        }
        if (!hasSerialTurn() || !space.ownChecks().isEmpty()) {
            assignments.add(Other.SURVEY);
        }
        if (serial != null && serial.hasTurn()) {
            assignSerialTurn(serial);
        }
        return assignments.size();
    }

    private void assignSerialTurn(SerialSearch search) {
        assignments.add(new OfSerialCheck(search.takeTurn()));
        serialTurns++;
    }

    private List<Episode> surveyEpisodes() {
        return Survey.episodes(
                swarm.calmSupply().spec(), triesFreshKeys(), /* hasReferences= */ true);
    }

    private boolean triesFreshKeys() {
        return !space.fixed().contains(Space.Part.KEYS);
    }

    /// Puts a try whose plan is unknown before the surveys.
    @Override
    public boolean insertUnknownTry(int index) {
        assignments.addFirst(Other.UNKNOWN);
        return true;
    }

    @Override
    public boolean isSurvey(int index) {
        return assignments.get(index) == Other.SURVEY;
    }

    private boolean hasSerialTurn() {
        return serial != null && serial.hasTurn();
    }

    /// What the listed experiments have cost so far. It is an estimate, in starts of the system.
    @Override
    public double spentCost() {
        return STARTS_PER_SERIAL_TRY * finishedSerialTries
                + (passes == null ? 0 : passes.spentCost());
    }

    /// The same for the pending ones. Later passes fill the tries between the serial ones if the first is over.
    @Override
    public double remainingCost() {
        double ofSerial = serial == null ? 0 : STARTS_PER_SERIAL_TRY * serial.remainingTries();
        return ofSerial + Math.max(ofSerial / 2, passes == null ? 0 : passes.remainingCost());
    }

    /// The longest that clients had to wait for one; 0 if none was seen.
    @Override
    public long failoverNanos() {
        return crowds.failoverNanos();
    }

    private Calibration calibration() {
        return crowds.calibration();
    }

    @Override
    public List<Integer> workingNodeCounts() {
        return List.of(space.base().nodes());
    }

    @Override
    public Optional<SerialSearch> serial() {
        return Optional.ofNullable(serial);
    }

    @Override
    public SearchBounds describeBounds(BoundsTally tally) {
        return tally.describeApplication(
                space, list.account(), struck.listCells(grid, passes), leftOutSites());
    }

    @Override
    public Observation trim(int index, Observation seen) {
        return seen.measuring(seen.measurements().keepingSites(grid::lacks));
    }

    /// The options that shape a crowd also ask for one.
    private boolean hasEpisodes() {
        return space.base().workload().name().equals(OwnLoad.OPERATIONS)
                && space.base().upgradeFrom() == null
                && Collections.disjoint(
                        space.fixed(),
                        Set.of(Space.Part.TIME, Space.Part.RATE, Space.Part.CLIENTS));
    }

    @Override
    public void count(int index, Observation seen, long syscalls) {
        ApplicationMeasurements measured = seen.measurements().application();
        Assignment assignment = assignments.get(index);
        boolean hasVerdict = seen.hasVerdict();
        preemptions.count(index, seen, syscalls);
        if (serial != null) {
            serial.noteWrites(measured.writes());
        }
        if (serial != null && assignment instanceof OfSerialCheck(var turn)) {
            serial.learn(turn, seen.serialLesson());
            finishedSerialTries++;
        }
        if (assignment instanceof OfUpgrade(var plans, int number)) {
            if (hasVerdict) {
                list.countRun(plans.nameOf(number), seen.result() == ExitCode.VIOLATED);
            } else {
                list.markNotComparable(plans.nameOf(number), seen.sentence());
            }
            return;
        }
        if (assignment instanceof OfCrowd && hasVerdict) {
            list.countCrowd();
        }
        if (passes != null && assignment instanceof OfPass(var turn)) {
            passes.learn(turn, measured.episodes(), hasVerdict, seen.result() == ExitCode.VIOLATED);
        }
        for (Site site : measured.sites()) {
            grid.add(
                    site,
                    /* isRare= */ index > 1
                            && assignment != Other.SURVEY
                            && measured.profile() == null);
            if (passes != null && grid.has(site)) {
                passes.add(site);
            }
        }
        if (passes == null && assignment instanceof OfCrowd(var crowd)) {
            struck.add(seen, crowds.combinationsOf(crowd, index, measured.struck()));
        }
    }

    @Override
    public void countViolation(int index, Observation seen) {
        if (!(assignments.get(index) instanceof OfSerialCheck)) {
            count(index, seen, /* syscalls= */ 0);
        }
    }

    @Override
    public void noteAnomalies(int index, SerialLesson lesson) {
        if (serial != null && assignments.get(index) instanceof OfSerialCheck(var turn)) {
            serial.noteAnomalies(turn, lesson);
        }
    }

    /// The number of sites at which no try can strike.
    private int leftOutSites() {
        Set<Site> leftOut = new HashSet<>(grid.leftOut());
        if (profile != null) {
            profile.points().forEach(point -> leftOut.remove(point.site()));
        }
        return leftOut.size();
    }

    @Override
    public void learn(int index, Observation seen) {
        ApplicationMeasurements measured = seen.measurements().application();
        if (assignments.get(index) instanceof OfUpgrade) {
            return;
        }
        crowds.learn(assignments.get(index) instanceof OfCrowd(var crowd) ? crowd : null, seen);
        if ((assignments.get(index) == Other.SURVEY || measured.profile() != null)
                && measured.calibration() != null) {
            crowds.calibrate(measured.calibration());
        }
        if (measured.profile() != null && passes == null) {
            profile = measured.profile();
            passes =
                    new Passes(
                            profile,
                            calibration(),
                            space.base(),
                            faults,
                            space.share(),
                            crowds.fixed().faultNanos() == 0,
                            list);
        }
    }

    /// Decides what the tries of the next generation do, and returns the index after them, which is at most `end`.
    private int assignUpTo(int end) {
        int first = assignments.size();
        boolean hasSurvey = false;
        for (int index = first; index < end; index++) {
            Rng rng = Rng.of(space.base().seed(), -index);
            if (serial != null && serial.isSurveying() && index - first >= MIN_SERIAL_GENERATION) {
                // The races on used keys should not wait for a long generation.
                break;
            } else if (serial != null && isSerialTurnDue() && serial.hasTurn()) {
                assignSerialTurn(serial);
                if (sharesSurvey && serialTurns == FIRST_RACES) {
                    // They find most bugs, so no other try spends CPU beside them.
                    break;
                }
            } else if (passes == null && !assignments.contains(Other.SURVEY)) {
                assignments.add(Other.SURVEY);
                break;
            } else if (endsGeneration(index - first)) {
                break;
            } else if (preemptions.isDue(index)) {
                var _ = preemptions.takeTurn(index);
                assignments.add(Other.PREEMPTING);
            } else if (upgrades != null
                    && (faults.isEmpty() || ++turns % TRIES_PER_LATER_COMPARISON == 0)) {
                assignments.add(new OfUpgrade(upgrades, comparisons++));
            } else if (passes != null) {
                assignments.add(assign(passes, rng));
            } else {
                // A survey that did not reach its end is repeated once in each generation.
                assignments.add(
                        hasEpisodes() && !hasSurvey
                                ? Other.SURVEY
                                : new OfCrowd(crowds.withoutEpisodes(index, rng)));
                hasSurvey = true;
            }
        }
        return assignments.size();
    }

    /// The serial check gets every second try, apart from its first ones.
    private boolean isSerialTurnDue() {
        return !(assignments.getLast() instanceof OfSerialCheck)
                || serialTurns < (sharesSurvey ? FIRST_RACES + 1 : FIRST_RACES);
    }

    /// Whether a generation of this size ends, because only its results can tell whether some experiments are still pending.
    private boolean endsGeneration(int size) {
        return !hasSerialTurn()
                && ((size >= MIN_SERIAL_GENERATION && serial != null && serial.awaitsResults())
                        || (size >= MIN_GENERATION
                                && passes != null
                                && passes.awaitsResultsOfFirstPass()));
    }

    private Assignment assign(Passes open, Rng rng) {
        int turn = turns++;
        boolean replicates = !calibration().replicated().isEmpty();

        boolean isCrowd =
                (open.hasUnplannedFirstPass() && !replicates)
                        ? turn % TRIES_PER_CROWD_IN_FIRST_PASS == (serial == null ? 2 : 1)
                        : turn % 2 == 1;
        Optional<Passes.Turn> episodes =
                isCrowd
                        ? Optional.empty()
                        : open.takeTurn(
                                rng,
                                serial != null && serial.awaitsResults()
                                        ? STARTS_PER_SERIAL_TRY
                                        : Passes.STARTS_PER_TRY);
        return episodes.<Assignment>map(OfPass::new)
                .orElseGet(() -> new OfCrowd(crowds.besideEpisodes(rng)));
    }

    @Override
    public Scenario plan(int index) {
        return space.completePlan(draw(index), index, isSurvey(index) ? -1 : index - 1);
    }

    @Override
    public Scenario planFirstSurvey() {
        return plan(0);
    }

    /// Episodes have no times at which to cut them.
    @Override
    public boolean canContinue(int index) {
        return assignments.get(index) instanceof OfCrowd;
    }

    @Override
    public Candidate draw(int index) {
        return drawAssigned(index).orElseGet(() -> drawFromStrategies(index));
    }

    private Candidate drawFromStrategies(int index) {
        Rng rng = Rng.of(space.base().seed(), index);
        UnaryOperator<Window> narrowing = window -> crowds.narrow(crowdOf(index), window);
        Optional<Candidate> followUp =
                index >= FIRST_FOLLOW_UP && rng.percent(Weights.APPLICATION_FOLLOW_UP_PERCENT)
                        ? draws.drawFollowUp(Window.SECOND, narrowing, rng)
                        : Optional.empty();
        return followUp.orElseGet(() -> {
            long unit = Math.max(Window.SECOND, failoverNanos());
            Candidate load = swarm.drawnForApplication(calibration(), unit, rng);
            return draws.addStrikes(
                    load, narrowing.apply(draws.window(load, 0, load.endNanos(), unit, rng)));
        });
    }

    /// Empty if the try is left to the strategies.
    private Optional<Candidate> drawAssigned(int index) {
        Rng rng = Rng.of(space.base().seed(), index);
        Assignment assignment = assignments.get(index);
        if (assignment == Other.SURVEY && hasEpisodes()) {
            Scenario supply = swarm.calmSupply();
            return Optional.of(
                    Candidate.of(
                            Survey.withEpisodes(
                                    supply,
                                    Survey.episodes(
                                            supply.spec(),
                                            triesFreshKeys(),
                                            /* hasReferences= */ false))));
        }
        if (assignment instanceof OfSerialCheck(var turn)) {
            return Optional.of(Candidate.of(swarm.planSerialTurn(turn)));
        }
        if (assignment instanceof OfUpgrade(var plans, int number)) {
            return Optional.of(Candidate.of(plans.comparison(swarm.calmSupply(), number)));
        }
        if (assignment instanceof OfPass(var turn)) {
            return Optional.of(Candidate.of(episodes(turn, rng)));
        }
        if (assignment == Other.PREEMPTING) {
            return Optional.of(
                    preemptions.draw(
                            index,
                            rng,
                            () -> drawFromStrategies(index),
                            () -> swarm.drawDense(calibration(), rng)));
        }
        return crowds.draw(crowdOf(index), index);
    }

    private Crowds.Crowd crowdOf(int index) {
        return assignments.get(index) instanceof OfCrowd(var crowd) ? crowd : Crowds.Crowd.SURVEY;
    }

    /// The first pass has each power failure once, so it takes the disks that lose most.
    private Scenario episodes(Passes.Turn turn, Rng rng) {
        Scenario supply = swarm.drawnSupply(calibration(), rng);
        Scenario base =
                turn.isOfFirstPass()
                        ? supply.withDisk(Objects.requireNonNullElse(space.disk(), DiskKind.STRICT))
                        : supply;
        return new EpisodeDesigns(
                        base,
                        Objects.requireNonNull(profile),
                        calibration(),
                        crowds.timeScale(),
                        crowds.fixed().faultNanos(),
                        rng)
                .plan(turn);
    }
}
