package dev.ordeal.search.planning;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.strategy.Bursts;
import dev.ordeal.search.strategy.CrashPoints;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.EventRule;
import dev.ordeal.search.strategy.FaultStrategy;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Draws the strikes of the tries that are left to the strategies, from the events and plans of earlier generations.
public record StrikeDraws(Space space, EventCatalog events, Corpus corpus) {
    /// No plan is mutated before this number of tries.
    public static final int FIRST_MUTATION = 16;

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
        if (rng.percent(Weights.RARE_WORK_CRASH_PERCENT)) {
            strikes.addAll(CrashPoints.inRareWork(window, corpus));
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

    /// Cuts a kept plan where it shows something rare. If that is an event, a fault may fall on it.
    public Optional<Candidate> drawMutation(
            long electionNanos, UnaryOperator<Window> narrowing, Rng rng) {
        Optional<String> event =
                rng.percent(Weights.MUTATION_AT_EVENT_PERCENT) ? events.any(rng) : Optional.empty();
        boolean hitsEvent = event.isPresent();
        Optional<Corpus.Entry> kept =
                hitsEvent
                        ? corpus.rarest(1, feature -> feature.lastEvent().equals(event), rng)
                        : corpus.rarest(
                                (int) rng.logBetween(4, 40),
                                feature -> feature.lastEvent().filter(Event::isMessage).isEmpty(),
                                rng);
        return kept.map(entry -> {
            long cut =
                    Math.max(
                            1,
                            entry.atNanos()
                                    + (hitsEvent
                                            ? -Window.MILLI
                                            : rng.logBetween(1_000, electionNanos)));
            long end =
                    space.either(
                            Space.Part.TIME,
                            entry.plan().endNanos(),
                            Math.min(
                                    entry.plan().longestNanos(),
                                    cut + rng.logBetween(3 * electionNanos, 12 * electionNanos)));
            Window window = narrowing.apply(window(entry.plan(), cut, end, electionNanos, rng));
            List<Strike> tail = new ArrayList<>();
            if (hitsEvent) {
                EventRule.drawn(window, event.orElseThrow(), Weights.FAULTS_AT_EVENTS)
                        .ifPresent(rule -> tail.addAll(rule.strikes(rng.logBetween(1, 6))));
            }
            tail.addAll(FaultStrategy.drawSome(window));
            return entry.plan()
                    .withoutRecoveryAfter(cut)
                    .continued(Math.min(cut, entry.plan().endNanos()), tail, end);
        });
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
