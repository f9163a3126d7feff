package dev.ordeal.search.planning;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.strategy.Bursts;
import dev.ordeal.search.strategy.CrashPoints;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.FaultStrategy;
import dev.ordeal.search.strategy.Reactions;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Draws the strikes of the tries that are left to the strategies, from the events and plans of earlier generations.
public record StrikeDraws(Space space, EventCatalog events, Corpus corpus) {
    public StrikeDraws(Space space) {
        this(space, new EventCatalog(), new Corpus());
    }

    public StrikeDraws in(Space other) {
        return new StrikeDraws(other, events, corpus);
    }

    /// Adds the strikes of some strategies to a plan without faults.
    public Candidate addStrikes(Candidate calm, Window window) {
        Rng rng = window.rng();
        Candidate load = calm;
        List<Strike> strikes = FaultStrategy.drawSome(window);
        if (Tolerance.bearsCrashInFirstStart(space.system())
                && rng.percent(Weights.FIRST_START_CRASH_PERCENT)) {
            strikes.addAll(CrashPoints.inFirstStart(window));
        }
        if (rng.percent(Weights.REACTIONS_IN_DRAWN_TRY_PERCENT)) {
            strikes.addAll(new Reactions(window).draw(corpus));
        }
        if (rng.percent(Weights.BURSTS_PERCENT)) {
            load =
                    new Candidate(
                            load.whole()
                                    .withArrivals(
                                            Bursts.around(
                                                    strikes,
                                                    load.whole().plan().arrivals(),
                                                    window)),
                            load.endNanos());
        }
        return load.continued(0, strikes, load.endNanos());
    }

    /// Draws a *follow-up*: it repeats a kept plan up to the moment at which that showed something rare, mostly strikes right there, and
    /// goes on with other faults. Empty if the corpus has no plan.
    public Optional<Candidate> drawFollowUp(
            long electionNanos, UnaryOperator<Window> narrowing, Rng rng) {
        boolean followsEvent = rng.percent(Weights.FOLLOW_UP_OF_EVENT_PERCENT);
        int draws = (int) rng.logBetween(4, 40);
        return corpus.drawRareEntry(
                        draws,
                        feature ->
                                followsEvent
                                        && feature.kind() == Feature.Kind.EVENT
                                        && !feature.isMessage(),
                        rng)
                .or(() -> corpus.drawRareEntry(draws, feature -> true, rng))
                .map(entry -> followUp(entry, electionNanos, narrowing, rng));
    }

    private Candidate followUp(
            Corpus.Entry entry, long electionNanos, UnaryOperator<Window> narrowing, Rng rng) {
        Candidate plan = entry.plan();
        Optional<String> event =
                entry.feature()
                        .lastEvent()
                        .filter(_ -> rng.percent(Weights.FOLLOW_UP_HITS_EVENT_PERCENT));
        long cutNanos = entry.atNanos() + 1;
        long endNanos =
                space.either(
                        Space.Part.TIME,
                        plan.endNanos(),
                        Math.min(
                                plan.longestNanos(),
                                cutNanos + rng.logBetween(4 * electionNanos, 14 * electionNanos)));
        Window window = narrowing.apply(window(plan, cutNanos, endNanos, electionNanos, rng));
        Reactions reactions = new Reactions(window);
        List<Strike> tail = new ArrayList<>(FaultStrategy.drawSome(window));
        tail.addAll(reactions.draw(corpus));
        event.flatMap(kind -> reactions.drawAt(kind, Math.max(0, entry.atNanos() - Window.MILLI)))
                .ifPresent(tail::add);
        return plan.withoutRoundsAfter(cutNanos)
                .continued(Math.min(cutNanos, plan.endNanos()), tail, endNanos);
    }

    public Window window(Candidate plan, long fromNanos, long toNanos, long unitNanos, Rng rng) {
        RunSpec spec = plan.whole().spec();
        Timing timing = Objects.requireNonNullElse(plan.whole().timing(), Timing.CALM);
        return new Window(
                spec.with(space.faults(spec.nodes())),
                fromNanos,
                toNanos,
                unitNanos,
                timing,
                space.pace(),
                events,
                rng);
    }
}
