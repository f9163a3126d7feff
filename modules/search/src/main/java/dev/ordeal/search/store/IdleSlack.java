package dev.ordeal.search.store;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.cluster.Timing.IdleSlack.Period;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.SurveyFacts;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.virtual.world.ThreadProfile;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides whether the tries of a search let idle threads [wake late][Timing.IdleSlack], and by how much. They do only if such threads
/// are expensive, and a survey has shown that the slack does not cost the cluster its leader.
final class IdleSlack {
    /// Fewer calls in a virtual second cost less than the load of a try.
    private static final long EXPENSIVE_CALLS_PER_SECOND = 1_500;

    /// The slack is at most this fraction of a failover.
    private static final int SLACKS_PER_ELECTION = 25;

    /// It is also that of the first survey, which cannot know yet how long a failover takes.
    private static final long SLOW_HEALING_SLACK_NANOS = 20 * Window.MILLI;

    private enum State {
        NOT_NEEDED,
        UNTESTED,
        ALLOWED,
        HARMFUL
    }

    private State state = State.NOT_NEEDED;

    /// Of the first survey, which has exact timers; null until that is over.
    private @Nullable SurveyFacts exact;

    void learnThreads(SurveyFacts facts) {
        exact = facts;
        ThreadProfile.Calls calls = facts.threads();
        boolean isExpensive = calls.idle() >= EXPENSIVE_CALLS_PER_SECOND * facts.virtualSeconds();
        state =
                isExpensive && 10 * calls.idle() >= calls.total()
                        ? State.UNTESTED
                        : State.NOT_NEEDED;
    }

    boolean needsSurvey() {
        return state == State.UNTESTED;
    }

    /// Allows the slack if the cluster has kept its leader with it, and has served afterwards. The survey itself need not be valid,
    /// because the checker may mistake the planned pause of the clients for a system that hangs.
    void learnSlackSurvey(Observation seen) {
        boolean hasKeptLeader =
                seen.surveyFacts().filter(facts -> facts.leaderChanges() == 0).isPresent();
        boolean servedAtEnd = seen.surveyFacts().filter(SurveyFacts::servedAtEnd).isPresent();
        // With the user's --time or --rate, the last second may have no operation.
        boolean hasServed =
                seen.result() == ExitCode.VALID
                        || seen.has(HarmlessCause.KIND_NEVER_SUCCEEDED)
                        || (servedAtEnd && seen.hidesNoViolation());
        state = hasKeptLeader && hasServed ? State.ALLOWED : State.HARMFUL;
    }

    boolean isAllowed() {
        return state == State.ALLOWED;
    }

    private static long longestNanos(long electionNanos) {
        return Math.min(Timing.IdleSlack.MAX_NANOS, electionNanos / SLACKS_PER_ELECTION);
    }

    Candidate addLongest(Candidate plan, long electionNanos) {
        return withSlack(plan, longestNanos(electionNanos), Period.WHOLE_RUN);
    }

    Candidate addIfAllowed(Candidate plan, long electionNanos) {
        return isAllowed() ? addLongest(plan, electionNanos) : plan;
    }

    Candidate addDrawn(Candidate plan, long electionNanos, Rng rng) {
        long longest = longestNanos(electionNanos);
        return isAllowed()
                ? withSlack(plan, rng.between(3 * longest / 4, longest), Period.WHOLE_RUN)
                : plan;
    }

    /// Keeps the timers of a plan exact, unless its cluster gets stuck: waiting for that would cost more than all the rest.
    static Candidate addToSlowHealing(Candidate plan) {
        return withSlack(plan, SLOW_HEALING_SLACK_NANOS, Period.SLOW_HEALING);
    }

    /// Removes the slack from a plan that an earlier search made, unless the current search allows slack too.
    Candidate removeUnlessAllowed(Candidate plan) {
        Timing timing = plan.whole().timing();
        return isAllowed() || timing == null
                ? plan
                : new Candidate(
                        plan.whole().withTiming(timing.withIdleSlack(null)), plan.endNanos());
    }

    private static Candidate withSlack(Candidate plan, long nanos, Period period) {
        Scenario whole = plan.whole();
        Timing timing = Objects.requireNonNull(whole.timing());
        return new Candidate(
                whole.withTiming(timing.withIdleSlack(new Timing.IdleSlack(nanos, period))),
                plan.endNanos());
    }

    /// Names the thread that makes the system expensive, for the summary; empty if there is none.
    String describeBusiestThread(long electionNanos) {
        if (exact == null) {
            return "";
        }
        ThreadProfile.Calls calls = exact.threads();
        boolean takesMost =
                2 * calls.ofBusiestThread() > calls.total()
                        && calls.ofBusiestThread()
                                >= EXPENSIVE_CALLS_PER_SECOND * exact.virtualSeconds();
        if (!takesMost && state == State.NOT_NEEDED) {
            return "";
        }
        String idle =
                String.format(
                        Locale.ROOT,
                        ". Threads that wake with nothing to do make %d %%",
                        100 * calls.idle() / calls.total());
        return String.format(
                        Locale.ROOT,
                        "Busiest thread: %s, with %d %% of %,d system calls in a virtual second",
                        calls.busiestThread(),
                        100 * calls.ofBusiestThread() / calls.total(),
                        calls.total() / exact.virtualSeconds())
                + switch (state) {
                    case NOT_NEEDED -> "";
                    case UNTESTED -> idle;
                    case ALLOWED ->
                            idle
                                    + ", so most tries let them sleep up to "
                                    + longestNanos(electionNanos) / Window.MILLI
                                    + " ms longer";
                    case HARMFUL ->
                            idle
                                    + ", but their timers stay exact: with late ones, the cluster did not stay healthy";
                };
    }
}
