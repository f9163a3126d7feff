package dev.ordeal.search.cause;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.results.record.TestedCause.Change;
import dev.ordeal.results.record.TestedCause.Experiment;
import dev.ordeal.search.Try;
import dev.ordeal.search.cause.Trials.NoVerdictException;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Repeats an episode that violates a check on its own: without its fault, without its second request, and with the fault moved to
/// earlier and later events until it does no harm.
///
/// Variants share a try if the unchanged episode still fails after them. If it does not, as with a bug that needs a cold cache, their
/// passing means nothing, and each is run again on a system of its own.
public final class CauseExperiments {
    /// Beyond each end of the window, so many gaps have to pass.
    private static final int GAPS_PER_TRY = 4;

    private final Scenario plan;
    private final Episode episode;
    private final Strike strike;
    private final Trials trials;
    private final List<Integer> operations;

    /// What is known so far, whatever becomes of the other experiments.
    private final List<Experiment> certain =
            new ArrayList<>(List.of(new Experiment(Change.NONE, 1, 0)));

    private CauseExperiments(Scenario plan, List<Integer> operations, Trials trials) {
        this.plan = plan;
        this.operations = operations;
        this.trials = trials;
        episode = plan.plan().episodes().getFirst();
        strike = episode.strike().orElseThrow();
    }

    /// Whether a plan is nothing but one episode with a fault.
    public static boolean applyTo(Scenario plan) {
        return plan.plan().isOneEpisode() && plan.plan().episodes().getFirst().strike().isPresent();
    }

    /// Empty unless they [apply][#applyTo], the episode met its fault, and at least one of them came to a verdict.
    ///
    /// @param history of the run of this plan that has shown the bug
    /// @param executor whose cancellation ends the experiments
    public static Optional<TestedCause> run(
            Scenario plan,
            History history,
            String check,
            Predicate<Judgement> showsBug,
            Executor executor) {
        Optional<List<Integer>> operations =
                EpisodeRecord.allIn(history).stream()
                        .filter(record -> applyTo(plan) && record.reached())
                        .map(record -> requests(record, history))
                        .findFirst();
        Trials trials = new Trials(plan, check, showsBug, variant -> Try.of(variant, executor));
        return operations
                .map(requests -> new CauseExperiments(plan, requests, trials).run())
                .filter(tested -> tested.experiments().size() > 1);
    }

    /// A fault that strikes an idle system follows the last request that prepared it.
    private static List<Integer> requests(EpisodeRecord record, History history) {
        List<Operation> requests = record.requests(history);
        return (requests.isEmpty()
                        ? record.operations(history).reversed().stream()
                                .filter(operation ->
                                        operation.invokedNanos() < record.requestsNanos())
                                .limit(1)
                        : requests.stream())
                .map(Operation::index)
                .toList();
    }

    private TestedCause run() {
        try {
            return experiment();
        } catch (NoVerdictException e) {
            return result(certain, null, String.valueOf(e.getMessage()));
        }
    }

    private TestedCause result(
            List<Experiment> experiments, TestedCause.@Nullable Window window, String unfinished) {
        return new TestedCause(trials.check(), operations, experiments, window, unfinished);
    }

    private TestedCause experiment() throws NoVerdictException {
        Episode withoutFault = episode.withDisruption(null);
        boolean isMovable = strike.trigger() != null && episode.first() != null;
        List<Episode> controls =
                isMovable ? List.of(withoutFault, firstRequestAlone()) : List.of(withoutFault);
        Trials.Result healthy = trials.run(controls);
        if (healthy.failed() && isMovable) {
            // The second episode may be the one that failed.
            controls = List.of(withoutFault);
            healthy = trials.run(controls);
        }
        if (!healthy.failed() && !healthy.hasTested(0)) {
            throw new NoVerdictException("the request did not run to its end without its fault");
        }
        certain.add(counted(Change.WITHOUT_FAULT, healthy));
        if (healthy.failed()) {
            return result(certain, null, "");
        }
        if (episode.first() != null && !episode.during().isEmpty()) {
            Trials.Result alone = trials.run(List.of(episode.withDuring(List.of())));
            if (alone.failed() || alone.hasTested(0)) {
                certain.add(counted(Change.WITHOUT_SECOND_REQUEST, alone));
            }
        }
        Timing timing = plan.timing();
        if (timing != null && timing.cutsReset() && strike.fault().kind().equals("partition")) {
            Trials.Result intact =
                    trials.with(plan.withTiming(timing.withoutResets())).run(List.of(episode));
            if (intact.failed() || intact.hasTested(0)) {
                certain.add(counted(Change.WITHOUT_RESET, intact));
            }
        }
        if (!isMovable) {
            return result(certain, null, "");
        }
        Optional<StrikePlaces> ofWarmSystem = gaps(healthy.outcome(), 1);
        Optional<TestedCause> tested =
                ofWarmSystem.isPresent()
                        ? findWindow(ofWarmSystem.get(), GAPS_PER_TRY)
                        : Optional.empty();
        return tested.isPresent() ? tested.get() : findWindowInNewSystems();
    }

    /// The first request after a start may make other calls than later ones, or be the only one that can fail.
    private TestedCause findWindowInNewSystems() throws NoVerdictException {
        StrikePlaces gaps =
                gaps(trials.run(List.of(firstRequestAlone())).outcome(), 0)
                        .orElseThrow(() ->
                                new NoVerdictException(
                                        "the event of the fault does not come in every run"));
        return findWindow(gaps, 1)
                .orElseThrow(
                        () -> new NoVerdictException("the unchanged request did not fail again"));
    }

    /// Empty if the unchanged request did not fail afterwards.
    private Optional<TestedCause> findWindow(StrikePlaces gaps, int perTry)
            throws NoVerdictException {
        Edge.Probe probe = group -> passed(gaps, group);
        Edge earlier = Edge.find(gaps.earlier(), perTry, probe);
        Edge later = Edge.find(gaps.later(), perTry, probe);

        List<Episode> passed =
                perTry > 1
                        ? moved(
                                gaps,
                                (earlier.passed().size() > later.passed().size() ? earlier : later)
                                        .passed())
                        : List.of();
        if (!trials.run(Stream.concat(passed.stream(), Stream.of(episode)).toList()).failed()) {
            return Optional.empty();
        }
        return Optional.of(withWindow(gaps, earlier, later));
    }

    private static Experiment counted(Change change, Trials.Result result) {
        return new Experiment(change, result.failed() ? 1 : 0, result.failed() ? 0 : 1);
    }

    /// Nothing else runs meanwhile, so the events of this episode are those of its first request.
    private Episode firstRequestAlone() {
        return episode.withDisruption(null)
                .withDuring(List.of())
                .withRecovery(null)
                .withAfter(List.of())
                .withReads(Objects.requireNonNull(episode.disruption()).waitNanos(), List.of());
    }

    private Optional<List<Integer>> passed(StrikePlaces gaps, List<Integer> group)
            throws NoVerdictException {
        Trials.Result result = trials.run(moved(gaps, group));
        return result.failed()
                ? Optional.empty()
                : Optional.of(
                        IntStream.range(0, group.size())
                                .filter(result::hasTested)
                                .mapToObj(group::get)
                                .toList());
    }

    private List<Episode> moved(StrikePlaces gaps, List<Integer> group) {
        return group.stream()
                .map(gap -> episode.changingStrike(original -> gaps.strikeIn(gap)))
                .toList();
    }

    private List<NodeId> struckNodes() {
        Trigger trigger = Objects.requireNonNull(strike.trigger());
        List<NodeId> all = plan.spec().services().nodes();
        return trigger.node() == null ? all : Service.nodesNamed(trigger.node().name(), all);
    }

    /// @param healthy of a try that has [#firstRequestAlone] at this place
    private Optional<StrikePlaces> gaps(Outcome healthy, int place) {
        RunTrace run =
                RunTrace.at(struckNodes(), healthy.trace().events(), /* isApplication= */ true);
        return EpisodeRecord.allIn(healthy.history()).stream()
                .skip(place)
                .findFirst()
                .flatMap(alone ->
                        StrikePlaces.of(
                                strike,
                                run.ofRequest(
                                        alone.requestsNanos() + strike.atNanos(),
                                        alone.recoveryNanos(),
                                        alone.readsNanos())));
    }

    private TestedCause withWindow(StrikePlaces gaps, Edge earlier, Edge later) {
        List<Experiment> experiments = new ArrayList<>(certain);
        experiments.set(0, new Experiment(Change.NONE, 2, 0));
        Stream.of(
                        new Experiment(
                                Change.FAULT_IN_WINDOW, earlier.failures() + later.failures(), 0),
                        new Experiment(
                                Change.FAULT_BEFORE_WINDOW,
                                earlier.failsFurtherOut() ? 1 : 0,
                                earlier.passed().size()),
                        new Experiment(
                                Change.FAULT_AFTER_WINDOW,
                                later.failsFurtherOut() ? 1 : 0,
                                later.passed().size()))
                .filter(made -> made.failed() + made.passed() > 0)
                .forEach(experiments::add);
        TestedCause.Point after =
                earlier.passed().isEmpty() ? null : gaps.eventAfter(earlier.passed().getFirst());
        TestedCause.Point before =
                later.passed().isEmpty() ? null : gaps.eventBefore(later.passed().getFirst());
        return result(
                experiments,
                new TestedCause.Window(
                        struckNodes().stream().map(NodeId::name).toList(),
                        after,
                        before,
                        earlier.skipped() + later.skipped()),
                "");
    }
}
