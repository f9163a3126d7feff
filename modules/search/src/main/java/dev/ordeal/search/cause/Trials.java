package dev.ordeal.search.cause;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// Runs variants of an episode, several in one try. Only the verdict of the whole try counts, so that no violation has to be attributed to
/// an episode: if the check holds, all have passed, and otherwise at least one has failed.
record Trials(
        Scenario plan,
        String check,
        Predicate<Judgement> showsBug,
        Function<Scenario, Try> runner) {
    /// A try that ended without an answer.
    static final class NoVerdictException extends Exception {
        private static final long serialVersionUID = 1;

        NoVerdictException(String reason) {
            super(reason);
        }
    }

    record Result(boolean failed, Outcome outcome) {
        /// Whether the episode at this place ran to its end, and met its fault if it has one.
        boolean hasTested(int place) {
            return EpisodeRecord.allIn(outcome.history()).stream()
                    .anyMatch(episode ->
                            episode.number() == place
                                    && episode.ending() == EpisodeRecord.Ending.COMPLETED
                                    && (episode.reached() || episode.fault().isEmpty()));
        }
    }

    Trials with(Scenario other) {
        return new Trials(other, check, showsBug, runner);
    }

    Result run(List<Episode> episodes) throws NoVerdictException {
        Try done =
                runner.apply(
                        plan.withEpisodes(FreshKeys.separate(plan.spec(), episodes))
                                .checkingOnly(check));
        Judgement judgement = done.outcome().judgement();
        if (showsBug.test(judgement)) {
            return new Result(true, done.outcome());
        }
        if (done.wasCancelled()) {
            throw new NoVerdictException("the time of --shrink ran out");
        }
        if (done.doubt().isPresent() || !judgement.violated().isEmpty()) {
            throw new NoVerdictException(
                    "an experiment ended in another way: "
                            + done.doubt().orElseGet(() -> judgement.verdict().sentence()));
        }
        return new Result(false, done.outcome());
    }
}
