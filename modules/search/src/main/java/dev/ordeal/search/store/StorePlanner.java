package dev.ordeal.search.store;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.planning.BoundsTally;
import dev.ordeal.search.planning.GenerationSize;
import dev.ordeal.search.planning.Observation;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Gives each try of a store its [TryKind], and passes on what the tries have shown. A search around a plan also has this planner,
/// whatever its system is.
public final class StorePlanner implements TryPlanner {
    /// The number of tries with drawn faults that have only the usual number of nodes.
    private static final int TRIES_OF_USUAL_SIZE = 8;

    private final ExperimentList experiments;
    private final Swarm swarm;
    private final SurveyPlans surveyPlans;
    private final Surveys surveys;
    private final RoundPlanner rounds;
    private final StateSizes sizes;
    private final CatchUpPlanner catchUp;
    private final ProbedTries probed;
    private final MajorityTries majorities;
    private final GenerationSize generationSize = new GenerationSize();

    /// By the index of their tries.
    private final List<TryKind> kinds = new ArrayList<>();

    /// Null until the surveys have measured a failover, and if the search has none.
    private @Nullable FirstPass firstPass;

    /// After [#learnFinding], both may lack the faults that restart a node.
    private Space space;

    private StrikeDraws draws;
    private boolean leavesOutRestarts;

    /// @param kept the surveys of an earlier search of the same programs, which are not repeated
    public StorePlanner(
            StrikeDraws draws, ExperimentList experiments, List<StoreSurvey.Finished> kept) {
        this.draws = draws;
        this.experiments = experiments;
        space = draws.space();
        swarm = new Swarm(space);
        surveyPlans = new SurveyPlans(space, swarm);
        surveys = new Surveys(space, surveyPlans, draws.events());
        rounds = new RoundPlanner(space, swarm, draws.events());
        sizes = new StateSizes(space, swarm);
        catchUp = new CatchUpPlanner(space, swarm, sizes, draws.events());
        probed = new ProbedTries(swarm);
        majorities = new MajorityTries(swarm);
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
            kinds.add(new TryKind.Survey(required.get()));
            return kinds.size();
        }
        // A try that is expensive to start gains more from faults than from another size.
        int searched = (rounds.isStartExpensive() ? 3 : 1) * TRIES_OF_USUAL_SIZE;
        if (space.around() == null && first >= surveys.firstDrawnTry() + searched) {
            surveys.allowOtherNodeCounts();
        }
        int wantedEnd = first + generationSize.tries();
        do {
            kinds.add(selectKind(kinds.size(), first));
        } while (kinds.size() < wantedEnd && !(kinds.getLast() instanceof TryKind.Survey));
        if (kinds.size() == wantedEnd) {
            generationSize.grow();
        }
        assignFirstPass(first);
        return kinds.size();
    }

    /// Selects the first kind that claims a try.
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
        if (probed.takeTurn(first, space, surveys.firstNodeCount())) {
            return new TryKind.Probed();
        }
        if (catchUp.plans(index, space, rounds.isStartExpensive())) {
            return new TryKind.CatchUp();
        }
        if (majorities.plans(index, space, surveys)) {
            return new TryKind.Majority();
        }
        return surveys.findSurveyOfNodeCount(index)
                .<TryKind>map(TryKind.Survey::new)
                .orElseGet(TryKind.Drawn::new);
    }

    /// Gives the first pass its share of those tries that would have drawn faults.
    private void assignFirstPass(int first) {
        if (firstPass == null && FirstPass.isPossibleIn(space)) {
            firstPass = beginFirstPass();
        }
        if (firstPass != null) {
            firstPass
                    .assign(first, kinds.size(), index -> kindOf(index) instanceof TryKind.Drawn)
                    .forEach(index -> kinds.set(index, new TryKind.Experiments()));
        }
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

    private Candidate draw(int index) {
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
                    case TryKind.Experiments _ ->
                            slack.addIfAllowed(
                                    Objects.requireNonNull(firstPass).plan(index, rng),
                                    electionNanos);
                    case TryKind.CatchUp _ -> slack.addDrawn(drawCatchUp(rng), electionNanos, rng);
                    case TryKind.Majority _ ->
                            slack.addIfAllowed(
                                    majorities.draw(space, nodes, electionNanos, rng),
                                    electionNanos);
                    case TryKind.Drawn _ -> drawnTries.draw(index, rng);
                };
        return leavesOutRestarts ? removeRestarts(drawn) : drawn;
    }

    private Candidate drawCatchUp(Rng rng) {
        int nodes = surveys.drawWorkingNodes(rng);
        return catchUp.draw(
                space,
                nodes < 3 ? surveys.firstNodeCount() : nodes,
                surveys.electionNanos(),
                surveys.hadFailover(),
                rng);
    }

    /// Removes the restarts that kept plans and rounds still have.
    private static Candidate removeRestarts(Candidate drawn) {
        List<Strike> others =
                drawn.whole().strikes().stream()
                        .filter(strike -> !RestartBudget.restarts(strike.fault()))
                        .toList();
        return new Candidate(drawn.whole().withStrikes(others), drawn.endNanos());
    }

    @Override
    public Optional<Candidate> findPlanForCorpus(int index) {
        return switch (kindOf(index)) {
            case TryKind.Survey _, TryKind.Probed _, TryKind.Majority _, TryKind.Experiments _ ->
                    Optional.empty();
            case TryKind.SizeTrial _, TryKind.Variant _, TryKind.CatchUp _, TryKind.Drawn _ ->
                    Optional.of(draw(index));
        };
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

    /// The tries of the first pass are too long to mutate. Their pairs of events are left for a shorter try to find, which the corpus
    /// then keeps.
    @Override
    public Observation trim(int index, Observation seen) {
        return kindOf(index) instanceof TryKind.Experiments ? seen.withoutPairs() : seen;
    }

    @Override
    public void count(int index, Observation seen, long syscalls) {
        probed.learn(seen);
        if (kindOf(index) instanceof TryKind.SizeTrial(var trial)) {
            sizes.count(trial, seen);
        }
        if (firstPass != null) {
            firstPass.learn(index, seen, syscalls);
        }
    }

    @Override
    public void noteUnlearned(Observation seen) {
        probed.learn(seen);
    }

    @Override
    public void countViolation(int index, Observation seen) {
        if (firstPass != null) {
            firstPass.countViolation(index, seen);
        }
    }

    @Override
    public void learn(int index, Observation seen) {
        TryKind kind = kindOf(index);
        catchUp.learn(
                index,
                kind instanceof TryKind.CatchUp,
                Objects.requireNonNullElse(
                        seen.measurements().store().transfers(), Transfers.NONE));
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
        kinds.replaceAll(kind -> hasFaultsFor(kind) ? kind : new TryKind.Drawn());
        return true;
    }

    private boolean hasFaultsFor(TryKind kind) {
        return switch (kind) {
            case TryKind.CatchUp _ -> CatchUpPlanner.isPossibleIn(space);
            case TryKind.Majority _ -> majorities.isPossibleIn(space, surveys);
            default -> true;
        };
    }

    @Override
    public SearchBounds describeBounds(BoundsTally tally) {
        return tally.describeStore(
                space,
                experiments.account(),
                tally.describeState(
                        CatchUpPlanner.isPossibleIn(space) ? catchUp.advise() : "",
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
