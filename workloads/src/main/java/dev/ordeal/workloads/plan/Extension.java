package dev.ordeal.workloads.plan;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Obstacle;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// More time and strikes for a plan whose run has left [gaps][Gap]. The strikes come one at a time, with a rest
/// before and after each, so that no fault hides another. They are all [required][RequiredStrikes], and the optional
/// strikes of the plan get none of the added time.
///
/// @param strikes their times count from the beginning of the extension
/// @param catchUpPlaces the indexes of those strikes after which a node must [catch up][ProbePlan#catchUpStrikes]
public record Extension(List<Strike> strikes, long lengthNanos, List<Integer> catchUpPlaces) {
    /// The rest in each attempt, if the clients have missed answers. Otherwise it is always the first.
    private static final List<Long> REST_NANOS =
            List.of(2 * SECOND, 10 * SECOND, Reach.FAILOVER_NANOS + 2 * SECOND);

    /// An attempt in real time is cheap, because the run does not start over.
    private static final int REAL_TIME_ATTEMPTS = 5;

    /// The most time that one attempt adds to make up for a load that was lost.
    private static final long MAX_MAKE_UP_NANOS = 120 * SECOND;

    public Extension {
        strikes = List.copyOf(strikes);
        catchUpPlaces = List.copyOf(catchUpPlaces);
    }

    /// In real time, even an unresponsive cluster gets one attempt, because the machine may have been busy.
    private static int attempts(List<Gap> gaps, boolean isRealTime) {
        if (gaps.stream().anyMatch(Extension::isHopeless)) {
            return isRealTime ? 1 : 0;
        }
        return isRealTime ? REAL_TIME_ATTEMPTS : REST_NANOS.size();
    }

    /// Empty if there is nothing to gain, or the attempts are used up.
    ///
    /// @param attempt counted from 0
    public static Optional<Extension> closing(List<Gap> allGaps, Scenario scenario, int attempt) {
        List<Gap> gaps = allGaps.stream().filter(Extension::mayBeClosed).toList();
        RunSpec spec = scenario.spec();
        boolean isRealTime = spec.cluster().isRealTime();
        List<RequestedFault> requested = scenario.plan().requests().entries();
        if (gaps.isEmpty() || requested.isEmpty() || attempt >= attempts(gaps, isRealTime)) {
            return Optional.empty();
        }
        // In real time, each strike waits for the recovery by itself.
        boolean needsRest =
                !isRealTime
                        && gaps.stream()
                                .anyMatch(gap -> hasCause(gap, Obstacle.Cause.NOT_OBSERVED));
        long rest = REST_NANOS.get(needsRest ? attempt : 0);
        // In real time, the run waits for missing answers without further faults.
        boolean isLoadLost =
                !isRealTime && gaps.stream().anyMatch(Gap.Unanswered.class::isInstance);
        List<RequestedFault> missing =
                isLoadLost
                        ? requested
                        : gaps.stream().flatMap(Extension::findMissedFaults).toList();
        // An earlier fault may have made most variants of a kind impossible, as a damaged disk does
        // to removals of members.
        int choices =
                needsRest
                        ? 1
                        : missing.stream()
                                .mapToInt(entry -> entry.variants().size())
                                .max()
                                .orElse(1);
        int count = missing.size() * strikesPerFault(spec.cluster(), attempt, choices);

        SplittableRandom random = new SplittableRandom(spec.seed() * 31 + attempt).split();
        List<Strike> strikes = new ArrayList<>();
        long at = isRealTime ? 0 : rest;
        for (int turn = 0; turn < count; turn++) {
            RequestedFault entry = missing.get(turn % missing.size());
            List<Fault> variants =
                    spec.faults().stream()
                            .filter(fault -> entry.includes(fault.kind(), fault.variant()))
                            .toList();
            Fault fault = variants.get((attempt + turn / missing.size()) % variants.size());
            long duration = durationNanos(fault, scenario) + attempt * SECOND;
            strikes.add(new Strike(0, at, duration, fault, random.nextLong()));
            at += duration + rest;
        }
        for (Fault fault : selectFaultsToProbe(gaps, scenario)) {
            long duration = durationNanos(fault, scenario);
            strikes.add(new Strike(0, at, duration, fault, random.nextLong()));
            at += duration + rest;
        }
        List<Integer> catchUpPlaces = new ArrayList<>();
        if (gaps.stream().anyMatch(Extension::lacksCatchUp)) {
            Fault fault = new ProbePlanner(scenario).listAbsences().getFirst().fault();
            long duration = durationNanos(fault, scenario);
            catchUpPlaces.add(strikes.size());
            strikes.add(new Strike(0, at, duration, fault, random.nextLong()));
            at += duration + rest;
        }
        long lengthNanos = Math.max(at, isLoadLost ? computeMakeUpNanos(spec) : 0);
        return strikes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Extension(strikes, lengthNanos, catchUpPlaces));
    }

    /// Returns how long a run goes on to make up for a load in which its clients got too few answers.
    public static long computeMakeUpNanos(RunSpec spec) {
        return Math.min(2 * spec.time().toNanos(), MAX_MAKE_UP_NANOS);
    }

    /// Selects the faults of two strikes for each mistake that has had no opportunity.
    private static List<Fault> selectFaultsToProbe(List<Gap> gaps, Scenario scenario) {
        ProbePlanner planner = new ProbePlanner(scenario);
        return gaps.stream()
                .flatMap(gap ->
                        gap instanceof Gap.NoOpportunity lack
                                ? planner.selectFaultsFor(lack.mistake()).stream()
                                : Stream.empty())
                .distinct()
                // The runner aims them at the leader and at a follower in turn.
                .flatMap(fault -> Stream.of(fault, fault))
                .toList();
    }

    private static boolean lacksCatchUp(Gap gap) {
        return gap instanceof Gap.NoOpportunity lack
                && Mistake.OF_CATCH_UP.contains(lack.mistake());
    }

    /// Whether more time or more strikes can help.
    private static boolean mayBeClosed(Gap gap) {
        return gap instanceof Gap.Unanswered
                || findMissedFaults(gap).findAny().isPresent()
                || (gap instanceof Gap.NoOpportunity lack && lack.mistake().needsStrike());
    }

    private static boolean isHopeless(Gap gap) {
        return hasCause(gap, Obstacle.Cause.UNRESPONSIVE)
                || (gap instanceof Gap.NoOpportunity lack
                        && switch (lack.reason()) {
                            case NO_FAILOVER, NO_SERVICE, LEAKY_CUTS -> true;
                            case PROBE_FAILED, FAULTS_TOO_SHORT -> false;
                        });
    }

    private static boolean hasCause(Gap gap, Obstacle.Cause cause) {
        return (gap instanceof Gap.Unanswered silence && silence.obstacle().cause() == cause)
                || (gap instanceof Gap.FaultsMissed missed && missed.obstacle().cause() == cause);
    }

    private static Stream<RequestedFault> findMissedFaults(Gap gap) {
        if (gap instanceof Gap.FaultsMissed missed) {
            return missed.faults().stream();
        }
        return gap instanceof Gap.StrikesStoppedWorking stopped
                ? Stream.of(stopped.fault())
                : Stream.empty();
    }

    private static int strikesPerFault(RunSpec.ClusterKind cluster, int attempt, int variants) {
        if (cluster.isRealTime()) {
            return Math.min(attempt + 1, variants);
        }
        // State machines are so cheap to simulate that their last attempt can be thorough.
        int factor =
                cluster == RunSpec.ClusterKind.SIM && attempt == REST_NANOS.size() - 1
                        ? 12
                        : 1 << attempt;
        return variants == 1 ? 2 : Math.min(variants, 4) * factor;
    }

    /// The first planned strike of its kind shows the pace that the user chose.
    static long durationNanos(Fault fault, Scenario scenario) {
        long planned =
                scenario.strikes().stream()
                        .filter(strike -> strike.fault().kind().equals(fault.kind()))
                        .mapToLong(Strike::durationNanos)
                        .findFirst()
                        .orElse(0);
        return Math.max(planned, Duration.ofMillis(fault.lasting().minMillis()).toNanos());
    }

    /// Its strikes for an extension that begins at this time of the load, numbered after the earlier strikes.
    public List<Strike> strikesFrom(long nanos, List<Strike> earlier) {
        int lastId = earlier.stream().mapToInt(Strike::id).max().orElse(0);
        return IntStream.range(0, strikes.size())
                .mapToObj(i ->
                        strikes.get(i)
                                .numbered(lastId + 1 + i)
                                .beginningAt(nanos + strikes.get(i).atNanos()))
                .toList();
    }

    /// Returns the probes of a plan, with those of this extension.
    ///
    /// @param added its [numbered strikes][#strikesFrom]
    public ProbePlan addProbes(ProbePlan probes, List<Strike> added) {
        return probes.holding(added)
                .catchingUpAfter(catchUpPlaces.stream().map(added::get).toList());
    }

    public Scenario appendedTo(Scenario scenario) {
        RunSpec spec = scenario.spec();
        Duration more = Duration.ofSeconds(Math.ceilDiv(lengthNanos, SECOND));
        List<Strike> added = strikesFrom(spec.time().toNanos(), scenario.strikes());
        RunRules rules = scenario.rules();
        return scenario.with(
                        spec.withTime(spec.time().plus(more)),
                        scenario.plan().extended(SpareClients.removedFrom(scenario), more, added))
                .withRules(rules.with(addProbes(rules.probes(), added)));
    }
}
