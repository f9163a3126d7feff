package dev.ordeal.search.store;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.planning.BoundsTally;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.PreemptionTries;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StartCost;
import dev.ordeal.search.planning.StoreSurvey;
import dev.ordeal.search.planning.StrikeDraws;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.planning.TryPlanner;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Gives each try of a store its [TryKind], and passes on what the tries have shown. A search around a plan also has this planner,
/// whatever its system is.
public final class StorePlanner implements TryPlanner {
    /// The number of tries with drawn faults that have only the usual number of nodes.
    private static final int TRIES_OF_USUAL_SIZE = 8;

    /// A generation has half as many tries as came before it, so that a short search soon reacts to what it has seen, but at least these.
    private static final int MIN_GENERATION = 4;

    private final ExperimentList experiments;
    private final Swarm swarm;
    private final SurveyPlans surveyPlans;
    private final Surveys surveys;
    private final RoundPlanner rounds;
    private final StateSizes sizes;
    private final CatchUpRounds catchUp = new CatchUpRounds();
    private final ProbedTries probed;
    private final MemberTries members;
    private final PreemptionTries preemptions;
    private final WorkShares shares = new WorkShares();
    private final List<TryGroup> leftOut =
            TryGroup.parse(System.getProperty(TryGroup.LEFT_OUT_PROPERTY, ""));

    /// By the index of their tries.
    private final List<TryKind> kinds = new ArrayList<>();

    private final Set<Integer> triesWithKnownBugs = new HashSet<>();

    /// Null until the surveys have measured a failover, and if the search has none.
    private @Nullable FirstPass firstPass;

    /// After [#learnFinding], both may lack the faults that restart a node.
    private Space space;

    private StrikeDraws draws;
    private boolean leavesOutRestarts;
    private boolean hasMemberTries;

    /// @param kept the surveys of an earlier search of the same programs, which are not repeated
    public StorePlanner(
            StrikeDraws draws, ExperimentList experiments, List<StoreSurvey.Finished> kept) {
        this.draws = draws;
        this.experiments = experiments;
        space = draws.space();
        swarm = new Swarm(space);
        surveyPlans = new SurveyPlans(space, swarm);
        surveys = new Surveys(space, surveyPlans, draws.events());
        sizes = new StateSizes(space, swarm);
        rounds = new RoundPlanner(swarm, sizes, catchUp);
        probed = new ProbedTries(swarm);
        members = new MemberTries(swarm);
        preemptions = new PreemptionTries(draws, experiments);
        for (StoreSurvey.Finished survey : kept) {
            learnSurvey(survey);
            draws.events().addAll(survey.seen().behaviours().keySet());
        }
    }

    /// A survey ends its generation, because the later tries depend on it.
    @Override
    public int assignGeneration(int first) {
        Optional<StoreSurvey> required = surveys.takeRequired(first);
        if (required.isPresent()) {
            assign(new TryKind.Survey(required.get()));
            return kinds.size();
        }
        if (space.around() == null && first >= surveys.firstDrawnTry() + TRIES_OF_USUAL_SIZE) {
            surveys.allowOtherNodeCounts();
        }
        if (firstPass == null
                && FirstPass.isPossibleIn(space)
                && !leftOut.contains(TryGroup.FIRST_PASS)) {
            firstPass = beginFirstPass();
        }
        if (firstPass != null) {
            firstPass.beginGeneration();
        }
        int end = first + Math.clamp(first / 2, MIN_GENERATION, MAX_GENERATION);
        hasMemberTries = members.arePossibleIn(space, surveys);
        do {
            assign(selectKind(kinds.size(), first));
        } while (kinds.size() < end && !(kinds.getLast() instanceof TryKind.Survey));
        return kinds.size();
    }

    private void assign(TryKind kind) {
        kinds.add(kind);
        shares.assign(TryGroup.of(kind));
    }

    /// Selects the kind of a try: one that is due, or else one of the group that is furthest behind its share.
    ///
    /// @param first the first try of its generation
    private TryKind selectKind(int index, int first) {
        if (space.around() != null) {
            return new TryKind.Variant();
        }
        Optional<StateSizes.Trial> trial = sizes.findTrial(index);
        if (trial.isPresent()) {
            return new TryKind.SizeTrial(trial.get());
        }
        if (!leftOut.contains(TryGroup.PROBES)
                && probed.takeTurn(first, space, surveys.firstNodeCount())) {
            return new TryKind.Probed();
        }
        TryGroup group =
                !leftOut.contains(TryGroup.PREEMPTIONS) && preemptions.isDue(index)
                        ? TryGroup.PREEMPTIONS
                        : shares.select(each -> leftOut.contains(each) ? 0 : weigh(each));
        int number = shares.countAssigned(group);
        return switch (group) {
            case SURVEYS, PROBES, DRAWN ->
                    surveyNodesOr(surveys.drawNodes(index), _ -> new TryKind.Drawn(number));
            case REACTIVE ->
                    surveyNodesOr(surveys.drawNodesOfRounds(index, number), TryKind.Reactive::new);
            case FOLLOW_UPS -> new TryKind.FollowUp();
            case FIRST_PASS ->
                    new TryKind.Experiments(Objects.requireNonNull(firstPass).takeTasks());
            case MEMBERS -> new TryKind.Members();
            case PREEMPTIONS ->
                    surveyNodesOr(
                            surveys.drawNodes(index),
                            _ -> new TryKind.Preempting(preemptions.takeTurn(index)));
        };
    }

    /// Returns the share of the work that a group should have; 0 if it cannot have the next try.
    private double weigh(TryGroup group) {
        boolean isPossible =
                switch (group) {
                    case SURVEYS, PROBES, PREEMPTIONS -> false;
                    case DRAWN -> true;
                    case REACTIVE -> RoundPlanner.isPossibleIn(space);
                    case FOLLOW_UPS -> draws.corpus().hasPlans();
                    case FIRST_PASS ->
                            firstPass != null
                                    && firstPass.hasTasks()
                                    && shares.staysWithinShare(group, 3);
                    case MEMBERS -> hasMemberTries;
                };
        return isPossible ? group.percent : 0;
    }

    /// Makes a try the survey of its number of nodes if that is new, and otherwise gives it its kind for that number.
    private TryKind surveyNodesOr(int nodes, IntFunction<TryKind> kind) {
        return surveys.findSurveyOf(nodes)
                .<TryKind>map(TryKind.Survey::new)
                .orElseGet(() -> kind.apply(nodes));
    }

    private FirstPass beginFirstPass() {
        int nodes = surveys.firstNodeCount();
        PassRounds ofPass =
                new PassRounds(
                        space.base().services().nodes().subList(0, nodes),
                        space.faults(nodes),
                        surveys.electionNanos(),
                        surveys.hadElection());
        return new FirstPass(space, new PassPlans(space, swarm, ofPass), experiments);
    }

    public TryKind kindOf(int index) {
        return kinds.get(index);
    }

    @Override
    public Scenario plan(int index) {
        Candidate drawn = draw(index);
        if (kindOf(index) instanceof TryKind.Probed) {
            return drawn.whole();
        }
        Scenario plan = space.completePlan(drawn, index, index - surveys.firstDrawnTry());
        return isSurvey(index) || space.around() != null || !surveys.hadElection()
                ? plan
                : new Exams(space)
                        .addTo(plan, drawn.whole().exam(), Rng.of(~space.base().seed(), ~index));
    }

    @Override
    public Candidate draw(int index) {
        Rng rng = Rng.of(space.base().seed(), index);
        long electionNanos = surveys.electionNanos();
        int nodes = surveys.firstNodeCount();
        IdleSlack slack = surveys.slack;
        DrawnTries drawnTries = new DrawnTries(draws, swarm, surveys, sizes, rounds);
        Candidate drawn =
                switch (kindOf(index)) {
                    case TryKind.Survey(var survey) -> surveys.plan(survey);
                    case TryKind.SizeTrial(var trial) ->
                            slack.addIfAllowed(sizes.plan(trial, nodes), electionNanos);
                    case TryKind.Probed _ ->
                            slack.addIfAllowed(
                                    Candidate.of(probed.plan(index, space, nodes)), electionNanos);
                    case TryKind.Variant _ -> {
                        Candidate finding = Candidate.of(Objects.requireNonNull(space.around()));
                        yield index == surveys.firstDrawnTry()
                                ? finding
                                : drawnTries.drawVariant(finding, rng);
                    }
                    case TryKind.Experiments(var tasks) ->
                            slack.addIfAllowed(
                                    Objects.requireNonNull(firstPass).plan(tasks, rng),
                                    electionNanos);
                    case TryKind.Members _ ->
                            slack.addIfAllowed(
                                    members.draw(space, nodes, electionNanos, rng), electionNanos);
                    case TryKind.Drawn(int number) -> drawnTries.drawOneRound(index, number, rng);
                    case TryKind.Reactive(int count) -> drawnTries.drawReactive(count, rng);
                    case TryKind.FollowUp _ -> drawnTries.drawFollowUp(rng);
                    case TryKind.Preempting(int number) ->
                            preemptions.draw(
                                    index,
                                    rng,
                                    () -> drawnTries.drawOneRound(index, number, rng),
                                    () -> swarm.drawDense(nodes, rng));
                    case TryKind.Unknown _ -> surveyPlans.planShortLoad(nodes);
                };
        return leavesOutRestarts ? removeRestarts(drawn) : drawn;
    }

    /// Removes the restarts that kept plans and rounds still have.
    private static Candidate removeRestarts(Candidate drawn) {
        List<Strike> others =
                drawn.whole().strikes().stream()
                        .filter(strike -> !RestartBudget.restarts(strike.fault()))
                        .toList();
        return new Candidate(drawn.whole().withStrikes(others), drawn.endNanos());
    }

    /// A try cannot be continued if it has probes, or strikes that last until the cluster serves, because those do not keep their planned
    /// times. The search still reacts to its rare events, and keeps the next try that shows such an event and can be continued.
    @Override
    public boolean canContinue(int index) {
        return switch (kindOf(index)) {
            case TryKind.Survey _,
                    TryKind.Probed _,
                    TryKind.Members _,
                    TryKind.Preempting _,
                    TryKind.Unknown _ ->
                    false;
            case TryKind.SizeTrial _,
                    TryKind.Variant _,
                    TryKind.Drawn _,
                    TryKind.Reactive _,
                    TryKind.FollowUp _,
                    TryKind.Experiments _ ->
                    true;
        };
    }

    /// The first surveys and the trials of sizes have had the same places in all releases.
    @Override
    public boolean insertUnknownTry(int index) {
        if (index >= surveys.firstDrawnTry() && !testsDataSize(index)) {
            kinds.set(index, new TryKind.Unknown());
        }
        return false;
    }

    @Override
    public boolean isSurvey(int index) {
        return kindOf(index) instanceof TryKind.Survey;
    }

    @Override
    public Scenario planFirstSurvey() {
        return surveyPlans
                .planFailover(surveys.firstNodeCount())
                .scenario()
                .withRules(space.rulesOfTries());
    }

    @Override
    public Observation trim(int index, Observation seen) {
        return seen.with(surveys.selectMask(seen).apply(seen.behaviours()));
    }

    @Override
    public void count(int index, Observation seen, long syscalls) {
        TryKind kind = kindOf(index);
        shares.count(
                TryGroup.of(kind),
                syscalls + findStartCost(seen).map(StartCost::inCallsOfLoad).orElse(0L));
        probed.learn(seen);
        preemptions.count(index, seen, syscalls);
        if (kind instanceof TryKind.SizeTrial(var trial)) {
            sizes.count(trial, seen);
        }
        if (firstPass == null) {
            return;
        }
        switch (kind) {
            case TryKind.Experiments(var tasks) ->
                    firstPass.learn(tasks, seen, triesWithKnownBugs.contains(index));
            case TryKind.Unknown _ -> firstPass.learnUnknown(seen);
            default -> firstPass.passCountedFaults(seen);
        }
    }

    @Override
    public void noteKnownBug(int index) {
        triesWithKnownBugs.add(index);
    }

    @Override
    public void noteUnlearned(Observation seen) {
        probed.learn(seen);
    }

    @Override
    public void countViolation(int index, Observation seen) {
        if (firstPass != null
                && kindOf(index) instanceof TryKind.Experiments(var tasks)
                && !triesWithKnownBugs.contains(index)) {
            firstPass.countViolation(tasks, seen);
        }
    }

    @Override
    public void learn(int index, Observation seen) {
        TryKind kind = kindOf(index);
        Transfers transfers =
                Objects.requireNonNullElse(seen.measurements().store().transfers(), Transfers.NONE)
                        .masked(surveys.selectMask(seen));
        if (kind instanceof TryKind.Experiments || kind instanceof TryKind.Probed) {
            catchUp.learn(transfers);
        } else {
            catchUp.learnFromDenseFaults(transfers);
        }
        if (kind instanceof TryKind.Survey(var survey)) {
            learnSurvey(new StoreSurvey.Finished(survey, seen));
        } else {
            findStartCost(seen).ifPresent(rounds::learn);
        }
        if (kind instanceof TryKind.SizeTrial(var trial) && seen.result() == ExitCode.VALID) {
            sizes.learnValid(trial);
        }
    }

    private static Optional<StartCost> findStartCost(Observation seen) {
        return Optional.ofNullable(seen.measurements().store().startCost());
    }

    /// Takes a survey of this search, or one that it has taken over from an earlier search.
    private void learnSurvey(StoreSurvey.Finished done) {
        surveys.learn(done);
        boolean isTypical =
                done.survey().topic() == StoreSurvey.Topic.FAILOVER
                        || (done.survey().topic() == StoreSurvey.Topic.IDLE_SLACK
                                && surveys.slack.isAllowed());
        if (isTypical) {
            findStartCost(done.seen()).ifPresent(rounds::learnSurvey);
        }
    }

    /// Nearly every restart would show such a bug again, and hide the other bugs. A user who has asked for crashes keeps them, and so
    /// does a search that has no other faults.
    @Override
    public boolean isLossOfMemory(Signature bug) {
        return space.around() == null
                && space.requested().isEmpty()
                && !Explorable.of(space.system()).tolerates().getOrDefault("kill", false)
                && draws.events().showsNoDiskWrites()
                && FaultClass.needsRestart(bug)
                && space.withoutRestarts().faults(space.base().nodes()).stream()
                        .anyMatch(fault -> fault.needs().contains(Control.CUT));
    }

    /// Turns restarts off after a loss of memory, from the next try on rather than from the next generation.
    @Override
    public boolean learnFinding(Signature bug) {
        if (leavesOutRestarts || !isLossOfMemory(bug)) {
            return false;
        }
        leavesOutRestarts = true;
        space = space.withoutRestarts();
        draws = draws.in(space);
        return true;
    }

    @Override
    public SearchBounds describeBounds(BoundsTally tally) {
        return tally.describeStore(
                space,
                experiments.account(),
                tally.describeState(
                        CatchUpRounds.arePossibleIn(space)
                                ? Compaction.adviseForSearch(space.system())
                                : "",
                        sizes.describeAccepted(),
                        sizes.describeRefused()),
                surveys.slack.describeBusiestThread(surveys.electionNanos()));
    }

    @Override
    public long failoverNanos() {
        return surveys.hadFailover() ? surveys.electionNanos() : 0;
    }

    @Override
    public List<Integer> workingNodeCounts() {
        return surveys.workingNodeCounts();
    }

    @Override
    public List<Integer> possibleNodeCounts() {
        return surveys.possibleNodeCounts();
    }

    @Override
    public List<Mistake> listRequiredMistakes() {
        return probed.listRequired(space, surveys.firstNodeCount());
    }

    @Override
    public List<StoreSurvey.Finished> listReusableSurveys() {
        return surveys.listReusable();
    }

    @Override
    public boolean isFirstRun(int index) {
        return index == 0
                || (kindOf(index) instanceof TryKind.Survey(var survey)
                        && survey.topic() == StoreSurvey.Topic.FAILOVER);
    }

    @Override
    public boolean testsNodeCount(int index) {
        return kindOf(index) instanceof TryKind.Survey(var survey)
                && survey.topic() != StoreSurvey.Topic.IDLE_SLACK
                && survey.nodes() != space.base().nodes();
    }

    @Override
    public boolean testsDataSize(int index) {
        return kindOf(index) instanceof TryKind.SizeTrial;
    }

    @Override
    public Optional<String> describeUnrefusedSize(int index) {
        return kindOf(index) instanceof TryKind.SizeTrial(var trial) && !sizes.hasRefusedLike(trial)
                ? Optional.of(trial.words())
                : Optional.empty();
    }
}
