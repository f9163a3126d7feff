package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The planned operations and faults of a run, drawn from its seed. The same specification gives the same plan on every machine.
///
/// @param arrivals the operations of the load, by time; a long list is [packed][ArrivalList]
/// @param strikes the faults, by time; the affected nodes are chosen when the strike begins
/// @param demands operations that test whether the cluster works, before the load and after healing; clients try them one after
/// the other until the cluster has answered a change and a read
/// @param finalReads a read of every key that the load uses
/// @param episodes if there are any, the load ends with the last one
/// @param requests a plan that is derived from this one, as by shrinking, has none
public record RunPlan(
        List<Arrival> arrivals,
        List<Strike> strikes,
        List<Operation> demands,
        List<Operation> finalReads,
        List<Episode> episodes,
        FaultRequests requests) {
    private static final int ARRIVALS = 1;
    private static final int OPERATIONS = 2;
    private static final int STRIKES = 3;
    private static final int BACKGROUND = 4;
    private static final int OVERLAPPING = 5;
    private static final int RETRIES = 6;
    private static final int UPGRADE = 7;

    /// The number of demanded changes whose keys are read back. Most runs need fewer before and after the load.
    private static final int CHANGES_READ_BACK = 10;

    public RunPlan {
        arrivals = ArrivalList.copyOf(arrivals);
        strikes = List.copyOf(strikes);
        demands = demands instanceof GeneratedDemands ? demands : List.copyOf(demands);
        finalReads = List.copyOf(finalReads);
        episodes = List.copyOf(episodes);
    }

    /// A plan without requested faults.
    public RunPlan(
            List<Arrival> arrivals,
            List<Strike> strikes,
            List<Operation> demands,
            List<Operation> finalReads,
            List<Episode> episodes) {
        this(arrivals, strikes, demands, finalReads, episodes, FaultRequests.NONE);
    }

    /// A plan without episodes.
    public RunPlan(
            List<Arrival> arrivals,
            List<Strike> strikes,
            List<Operation> demands,
            List<Operation> finalReads) {
        this(arrivals, strikes, demands, finalReads, List.of());
    }

    public static RunPlan of(RunSpec spec) {
        return of(spec, OperationMix.NONE, FaultPace.USUAL);
    }

    public static RunPlan of(RunSpec spec, OperationMix mix, FaultPace pace) {
        return of(spec, mix, pace, LoadVariant.PLAIN);
    }

    /// Draws a plan.
    ///
    /// @param mix the operations that are more frequent than usual
    /// @param pace the duration of strikes and the gaps between them
    /// @param load the kinds of its values and keys
    public static RunPlan of(RunSpec spec, OperationMix mix, FaultPace pace, LoadVariant load) {
        List<String> keys = LoadPlan.keys(spec, load);
        AtomicInteger lastValue = new AtomicInteger();
        Supplier<String> fresh =
                LoadPlan.fresh(lastValue, load.values(), spec.workload().longestText());
        List<Arrival> once =
                LoadPlan.draw(
                        spec, keys, mix, fresh, random(spec, ARRIVALS), random(spec, OPERATIONS));
        List<Arrival> arrivals = retried(spec, load, once);
        List<Operation> demands =
                new GeneratedDemands.Generator(keys, load.values(), lastValue.get() + 1)
                        .generate(spec.workload());
        List<Strike> strikes = strikes(spec, pace);
        List<Operation> finalReads = finalReads(spec, demands, arrivals);
        return new RunPlan(arrivals, strikes, demands, finalReads);
    }

    /// A period of the load that has a rate, a mix and keys of its own.
    ///
    /// @param firstKey counted from 0
    public record Period(
            long fromNanos, long toNanos, double rate, OperationMix mix, int firstKey, int keys) {}

    /// Draws a plan without strikes, whose load rests between these periods.
    public static RunPlan of(RunSpec spec, List<Period> periods) {
        List<String> keys = LoadPlan.keys(spec, LoadVariant.PLAIN);
        AtomicInteger lastValue = new AtomicInteger();
        Supplier<String> fresh = LoadPlan.fresh(lastValue, Texts.PLAIN, 0);
        RandomGenerator times = random(spec, ARRIVALS);
        RandomGenerator operations = random(spec, OPERATIONS);
        List<Arrival> arrivals = new ArrayList<>();
        for (Period period : periods) {
            long lengthNanos = period.toNanos - period.fromNanos;
            // A specification lasts a second at least.
            RunSpec ofPeriod =
                    spec.withTime(Duration.ofNanos(Math.max(lengthNanos, 1_000_000_000L)))
                            .withClientPace(period.rate, spec.timeout());
            List<String> ownKeys = keys.subList(period.firstKey, period.firstKey + period.keys);
            for (Arrival arrival :
                    LoadPlan.draw(ofPeriod, ownKeys, period.mix, fresh, times, operations)) {
                if (arrival.atNanos() < lengthNanos) {
                    arrivals.add(arrival.at(period.fromNanos + arrival.atNanos()));
                }
            }
        }
        List<Operation> demands =
                new GeneratedDemands.Generator(keys, Texts.PLAIN, lastValue.get() + 1)
                        .generate(spec.workload());
        return new RunPlan(arrivals, List.of(), demands, finalReads(spec, demands, arrivals));
    }

    /// Draws only the strikes of a plan.
    public static List<Strike> strikes(RunSpec spec, FaultPace pace) {
        List<Fault> upgrades = Upgrade.among(spec.faults());
        if (upgrades.isEmpty()) {
            return new StrikePlan(spec, pace)
                    .drawn(
                            random(spec, STRIKES),
                            random(spec, BACKGROUND),
                            random(spec, OVERLAPPING));
        }
        List<Strike> others = strikes(spec.with(Upgrade.excludedFrom(spec.faults())), pace);
        RandomGenerator random = random(spec, UPGRADE);
        long nanos = spec.time().toNanos();
        Fault variant = upgrades.get(random.nextInt(upgrades.size()));
        return withUpgrade(others, new Strike(0, nanos / 5, nanos / 3, variant, random.nextLong()));
    }

    /// These strikes with this upgrade in place of their own.
    static List<Strike> withUpgrade(List<Strike> strikes, Strike upgrade) {
        List<Strike> all = new ArrayList<>(strikes);
        all.removeIf(strike -> strike.fault() instanceof Upgrade);
        all.add(
                (int)
                        all.stream()
                                .takeWhile(strike -> strike.atNanos() <= upgrade.atNanos())
                                .count(),
                upgrade.numbered(1 + all.stream().mapToInt(Strike::id).max().orElse(0)));
        return all;
    }

    /// Without one, all nodes run the new version from the start.
    public Optional<Strike> upgrade() {
        return strikes.stream().filter(strike -> strike.fault() instanceof Upgrade).findFirst();
    }

    public List<Strike> strikesBesideUpgrade() {
        return strikes.stream().filter(strike -> !(strike.fault() instanceof Upgrade)).toList();
    }

    /// Whether an upgrade is its only fault. Otherwise a failed request or a lost job could be due to another one.
    public boolean onlyUpgrades() {
        return upgrade().isPresent() && strikes.size() == 1 && episodes.isEmpty();
    }

    /// Adds the planned repetitions. They have random numbers of their own, so that the rest of the plan does not depend on them.
    private static List<Arrival> retried(RunSpec spec, LoadVariant load, List<Arrival> arrivals) {
        if (load.retried() == 0) {
            return arrivals;
        }
        RandomGenerator random = random(spec, RETRIES);
        int nodes = spec.nodes();
        return ArrivalList.of(
                arrivals.stream()
                        .map(it ->
                                it.operation().reads()
                                        ? it
                                        : it.repeated(load.retries(random, nodes))));
    }

    /// Reads the keys of the first demands, then those of the load, each once. The keys of demands belong to them because an
    /// acknowledged demand must not be lost either.
    private static List<Operation> finalReads(
            RunSpec spec, List<Operation> demands, List<Arrival> arrivals) {
        long changes = Math.max(spec.keys(), CHANGES_READ_BACK);
        Stream<Operation> load = arrivals.stream().map(Arrival::operation);
        return Stream.concat(demands.stream().limit(2 * changes), load)
                .flatMap(operation -> spec.workload().keys(operation).stream())
                .distinct()
                .flatMap(key -> spec.workload().finalReads(key).stream())
                .toList();
    }

    /// The same plan with more load after the specified time, and with more strikes.
    RunPlan extended(RunSpec spec, Duration more, List<Strike> moreStrikes) {
        long fromNanos = spec.time().toNanos();
        List<Arrival> added = LoadPlan.drawContinuation(spec, more, arrivals.size());
        List<Arrival> all =
                ArrivalList.of(
                        Stream.concat(
                                arrivals.stream(),
                                added.stream()
                                        .map(arrival ->
                                                arrival.at(fromNanos + arrival.atNanos()))));
        return new RunPlan(
                all,
                Stream.concat(strikes.stream(), moreStrikes.stream()).toList(),
                demands,
                finalReads(spec, demands, all),
                episodes,
                requests);
    }

    public RunPlan requesting(FaultRequests faults) {
        return new RunPlan(arrivals, strikes, demands, finalReads, episodes, faults);
    }

    /// The same plan with a share of the specified load added, mostly on the keys that it already uses.
    ///
    /// @param share of the rate, from 0 to 1
    public RunPlan withAddedLoad(RunSpec spec, double share, SplittableRandom random) {
        Set<String> usedKeys =
                arrivals.stream()
                        .flatMap(arrival -> spec.workload().keys(arrival.operation()).stream())
                        .collect(Collectors.toSet());
        Stream<Arrival> added =
                LoadPlan.drawAddition(spec, usedKeys, random).stream()
                        .filter(arrival -> random.nextDouble() < share);
        List<Arrival> merged =
                Stream.concat(arrivals.stream(), added)
                        .sorted(Comparator.comparingLong(Arrival::atNanos))
                        .toList();
        return new RunPlan(merged, strikes, demands, finalReads(spec, demands, merged), episodes);
    }

    /// The same plan with a final read of every key that it uses, after those that shrinking has left.
    public RunPlan withAllFinalReads(RunSpec spec) {
        List<Operation> missing = new ArrayList<>(finalReads(spec, demands, arrivals));
        finalReads.forEach(missing::remove);
        return new RunPlan(
                arrivals,
                strikes,
                demands,
                Stream.concat(finalReads.stream(), missing.stream()).toList(),
                episodes);
    }

    /// Whether a strike needs this control.
    public boolean needs(Control control) {
        return allStrikes().stream().anyMatch(strike -> strike.fault().needs().contains(control));
    }

    /// The number of operations of the load, without demands, final reads, and the probes and reads of episodes.
    public int operationCount() {
        return arrivals.size()
                + episodes.stream()
                        .mapToInt(episode ->
                                episode.withRecovery(null).requests().size()
                                        - episode.reads().size())
                        .sum();
    }

    /// Whether one episode is all of its load and faults.
    public boolean isOneEpisode() {
        return episodes.size() == 1 && arrivals.isEmpty() && strikes.isEmpty();
    }

    /// The timed strikes, and those of the episodes.
    List<Strike> allStrikes() {
        return Stream.concat(
                        strikes.stream(),
                        episodes.stream().flatMap(episode -> episode.strike().stream()))
                .toList();
    }

    public RunPlan withStrikes(List<Strike> others) {
        return new RunPlan(arrivals, others, demands, finalReads, episodes, requests);
    }

    RunPlan with(List<Arrival> others) {
        return new RunPlan(others, strikes, demands, finalReads, episodes);
    }

    /// The same plan with as many demands as a new plan has. A shrunk plan has fewer, and a real cluster may need more than a
    /// simulated one. The added values are not numbers, so that they differ from all planned ones.
    public RunPlan withMoreDemands(Workload workload) {
        if (demands.size() >= GeneratedDemands.COUNT) {
            return this;
        }
        Stream<String> used = demands.stream().flatMap(demand -> workload.keys(demand).stream());
        List<String> keys = used.distinct().toList();
        List<Operation> more = new ArrayList<>(demands);
        GeneratedDemands.fill(more, workload, keys, i -> "more" + i);
        return new RunPlan(arrivals, strikes, more, finalReads, episodes);
    }

    /// Each part of a plan has its own random numbers, so that another draw in one part does not change the others.
    private static RandomGenerator random(RunSpec spec, int concern) {
        return new SplittableRandom(spec.seed() * 31 + concern);
    }

    /// Whether one of its strikes aims at a role.
    public boolean hasRoles() {
        return allStrikes().stream().anyMatch(strike -> strike.primary() != null);
    }
}
