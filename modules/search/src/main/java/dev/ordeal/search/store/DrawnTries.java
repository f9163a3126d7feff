package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StrikeDraws;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.CrashPoints;
import dev.ordeal.search.strategy.FaultStrategy;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// Draws the tries of a store whose faults come from the strategies.
record DrawnTries(
        StrikeDraws draws, Swarm swarm, Surveys surveys, StateSizes sizes, RoundPlanner rounds) {
    /// Up to this index, the tries with a single round are brief, because a shallow bug is then cheap to find and to shrink.
    private static final int BRIEF_TRIES = 16;

    /// The faults of a brief try end after this many elections.
    private static final int ELECTIONS_WITH_FAULTS = 4;

    /// The faults of a brief try often keep the cluster from answering at all, and a try gets a verdict only if the clients see it serve
    /// again. The load waits for that for at most this many elections.
    private static final int MAX_ELECTIONS_OF_RECOVERY = 8;

    /// If idle threads may wake late, one in so many tries with a single round still has exact timers.
    private static final int TRIES_PER_EXACT_ONE = 3;

    private static final long MAX_EXACT_LOAD_NANOS = 15 * SECOND;

    /// @param number counts the tries with one round from 0
    Candidate drawOneRound(int index, int number, Rng rng) {
        long electionNanos = surveys.electionNanos();
        Candidate plan = drawFresh(surveys.drawNodes(index), rng);
        if (surveys.slack.isAllowed() && number % TRIES_PER_EXACT_ONE == 1) {
            // Exact timers cost many times as much, so this try is very brief.
            long unitNanos = Math.min(electionNanos, MAX_EXACT_LOAD_NANOS / ELECTIONS_WITH_FAULTS);
            return IdleSlack.addToSlowHealing(shorten(plan, unitNanos));
        }
        return surveys.slack.addDrawn(
                index < BRIEF_TRIES ? shorten(plan, electionNanos) : plan, electionNanos, rng);
    }

    Candidate drawReactive(int nodes, Rng rng) {
        Candidate plan = rounds.draw(draws, nodes, drawnUnit(rng), rng);
        return surveys.slack.addDrawn(plan, surveys.electionNanos(), rng);
    }

    /// Draws a follow-up, which needs a corpus with plans. If its load has the room, that goes on after its faults until the cluster serves.
    Candidate drawFollowUp(Rng rng) {
        long electionNanos = surveys.electionNanos();
        Candidate plan =
                surveys.slack.removeUnlessAllowed(
                        draws.drawFollowUp(electionNanos, window -> window, rng).orElseThrow());
        return mayAwaitRecovery() && plan.endNanos() + electionNanos < plan.longestNanos()
                ? plan.endingFaultsAt(plan.endNanos(), MAX_ELECTIONS_OF_RECOVERY * electionNanos)
                : plan;
    }

    /// Only a simulation has rounds, and an upgrade keeps its load going by itself.
    private boolean mayAwaitRecovery() {
        Space space = draws.space();
        return space.base().cluster().isVirtual()
                && space.base().upgradeFrom() == null
                && !space.fixed().contains(Space.Part.TIME);
    }

    /// Ends the faults of a random plan after a few elections, and its load soon afterwards, unless the user has set `--time`.
    private Candidate shorten(Candidate plan, long electionNanos) {
        if (draws.space().fixed().contains(Space.Part.TIME)) {
            return plan;
        }
        long faultsEndNanos = ELECTIONS_WITH_FAULTS * electionNanos;
        return mayAwaitRecovery()
                ? plan.endingFaultsAt(faultsEndNanos, MAX_ELECTIONS_OF_RECOVERY * electionNanos)
                : new Candidate(plan.whole(), Math.min(plan.endNanos(), faultsEndNanos));
    }

    private Candidate drawFresh(int nodes, Rng rng) {
        long unit = drawnUnit(rng);
        // A torn write damages one key on one node. With few keys, a later write would hide that.
        boolean tearsWrites = rng.percent(Weights.TORN_WRITES_PERCENT);
        OptionalInt keys = sizes.drawKeys(tearsWrites ? 100 : Weights.MANY_KEYS_PERCENT, rng);
        Candidate drawn = swarm.drawn(nodes, unit, keys, rng);
        Candidate load =
                new Candidate(
                        sizes.withDrawnValueSize(drawn.whole(), Weights.LONG_VALUES_PERCENT, rng),
                        drawn.endNanos());
        Window window = draws.window(load, 0, load.endNanos(), unit, rng);
        List<Strike> crashes = tearsWrites ? drawCrashesInWrites(window) : List.of();
        return crashes.isEmpty()
                ? draws.addStrikes(load, window)
                : load.continued(0, crashes, load.endNanos());
    }

    /// Few crashes tear a write so that it matters. A try therefore has three times as many as usual, if restarts are cheap.
    private List<Strike> drawCrashesInWrites(Window window) {
        List<Strike> crashes = new ArrayList<>();
        for (int i = rounds.isStartExpensive() ? 1 : 3; i > 0; i--) {
            crashes.addAll(CrashPoints.inOperations(window));
        }
        return crashes;
    }

    private long drawnUnit(Rng rng) {
        long electionNanos = surveys.electionNanos();
        // A quick system still has timers of about a second, such as that for a lost SYN.
        return rng.logBetween(
                electionNanos, Math.clamp(SECOND, 4 * electionNanos / 3, 3 * electionNanos));
    }

    /// Draws the same plan with other randomness from the start or from some time on, or with another tail.
    Candidate drawVariant(Candidate finding, Rng rng) {
        long electionNanos = surveys.electionNanos();
        Scenario plan = finding.whole();
        long end = finding.endNanos();
        long cut = rng.between(0, end);
        if (rng.percent(Weights.AROUND_NEW_SEED_PERCENT) || plan.timing() == null) {
            return new Candidate(plan.withSeed(rng.seed()), end);
        }
        return rng.percent(Weights.AROUND_BRANCH_PERCENT)
                ? new Candidate(
                        plan.withTiming(
                                plan.timing()
                                        .branched(
                                                cut + rng.between(0, 2 * electionNanos),
                                                rng.seed())),
                        end)
                : finding.continued(
                        cut,
                        FaultStrategy.drawSome(draws.window(finding, cut, end, electionNanos, rng)),
                        end);
    }
}
