package dev.ordeal.search.trace;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.workloads.plan.Episode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Traces the episodes that send one request at a time, and tells the work of that request from the polls of the services. The first
/// pass and the serial check both read the survey through it.
public final class SurveyTraces {
    private final List<Episode> planned;
    private final RunTrace run;
    private final Set<Step.Name> polls;

    /// A poll is whatever still happens in the second half of an idle episode's pause.
    ///
    /// @param planned the episodes of the plan
    /// @param idle those that send no request. The longer their pauses are, the slower the polls that they show
    public SurveyTraces(List<Episode> planned, List<EpisodeRecord> idle, RunTrace run) {
        this.planned = planned;
        this.run = run;
        polls =
                idle.stream()
                        .map(one ->
                                run.between(
                                        (one.recoveryNanos() + one.readsNanos()) / 2,
                                        one.readsNanos() - 1))
                        .flatMap(pause -> pause.steps().stream())
                        .map(Step::name)
                        .collect(Collectors.toSet());
    }

    public boolean isPoll(Step step) {
        return polls.contains(step.name());
    }

    /// When the last request of an episode was sent.
    public long sentNanos(EpisodeRecord episode) {
        Episode.Request request = planned.get(episode.number()).first();
        return episode.requestsNanos() + (request == null ? 0 : request.delayNanos());
    }

    /// All that happens from that request up to the reads of its episode.
    public RequestTrace withPolls(EpisodeRecord episode) {
        return run.ofRequest(sentNanos(episode), episode.recoveryNanos(), episode.readsNanos() - 1);
    }

    /// The same without the polls that run beside the request and after it.
    public RequestTrace of(EpisodeRecord episode) {
        RequestTrace whole = withPolls(episode);
        return whole.keeping(step -> !whole.isOfJob(step) || !isPoll(step));
    }

    /// What happens in an episode before its last request, and during its reads.
    public List<RequestTrace> around(EpisodeRecord episode) {
        return List.of(
                run.between(episode.beginNanos(), sentNanos(episode) - 1),
                run.between(episode.readsNanos(), episode.endNanos()));
    }

    /// Whether the run has kept all events of an episode.
    public boolean has(EpisodeRecord episode) {
        return run.reaches(episode.endNanos());
    }
}
