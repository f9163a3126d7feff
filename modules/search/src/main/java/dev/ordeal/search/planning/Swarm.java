package dev.ordeal.search.planning;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.search.Rng;
import dev.ordeal.search.application.Calibration;
import dev.ordeal.search.application.Survey;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.LoadVariant;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.OperationMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;

/// Draws what a try has beside its strikes: its load, its settings, and the speed and kind of its machines.
public final class Swarm {
    private static final int MOST_CLIENTS_OF_NODE = 16;

    /// Bursts pass over most of these, because they choose keys and kinds.
    private static final int SUPPLIED_OPERATIONS = 6_000;

    /// The load of a plain run goes on by itself while strikes are held.
    private static final Duration PLAIN_RUN_TIME = Duration.ofSeconds(1);

    private final Space space;
    private final RunSpec base;
    private final TestedSystem system;

    public Swarm(Space space) {
        this.space = space;
        this.base = space.base();
        this.system = space.system();
    }

    /// The part of a specification that is drawn.
    private record Size(
            int nodes, int clients, long rate, int keys, long timeNanos, long timeoutNanos) {}

    /// A try with the usual settings on quick machines, whose clients notice soon when the system answers again.
    public Candidate calm(int nodes, long lengthNanos) {
        return calm(nodes, lengthNanos, 20, 3);
    }

    public Candidate calm(int nodes, long lengthNanos, long rate, int keys) {
        Size size = new Size(nodes, 10 * nodes, rate, keys, lengthNanos, SECOND);
        RunSpec spec = spec(size, base.seed(), base.options());
        return new Candidate(
                scenario(spec, OperationMix.CHANGES, Timing.CALM.compilingInForeground()),
                spec.time().toNanos());
    }

    /// As [#calm], but with drawn settings, another seed, and the user's timeout.
    public Candidate drawCalm(int nodes, long lengthNanos, long rate, int keys, Rng rng) {
        Size size = new Size(nodes, 10 * nodes, rate, keys, lengthNanos, base.timeout().toNanos());
        RunSpec spec = spec(size, rng.seed(), drawnOptions(rng));
        return new Candidate(
                scenario(spec, OperationMix.CHANGES, Timing.CALM.compilingInForeground()),
                spec.time().toNanos());
    }

    /// Draws a short load whose operations follow each other closely, on a few keys.
    public Candidate drawDense(int nodes, Rng rng) {
        long rate = rng.logBetween(60, 200);
        long lengthNanos = rng.logBetween(300, 700) * SECOND / rate;
        return drawCalm(nodes, lengthNanos, rate, (int) rng.logBetween(1, 4), rng);
    }

    /// The same for an application, on quick machines.
    public Candidate drawDense(Calibration calibration, Rng rng) {
        Timing timing = Timing.CALM.forApplication(0);
        long rate = Math.clamp(SECOND / calibration.operationNanos(), 1, rng.logBetween(60, 200));
        Size size =
                new Size(
                        base.nodes(),
                        applicationClients(),
                        rate,
                        (int) rng.logBetween(1, 4),
                        rng.logBetween(300, 700) * SECOND / rate,
                        calibration.drawTimeout(timing, rng));
        return Candidate.of(
                scenario(spec(size, rng.seed(), drawnOptions(rng)), OperationMix.NONE, timing));
    }

    /// Plans a short load without faults as `ordeal run` would, with its timeout.
    public Scenario planPlainRun(int nodes, long seed) {
        RunSpec drawn =
                spec(
                        new Size(nodes, 3 * nodes, 20, 16, SECOND, base.timeout().toNanos()),
                        seed,
                        base.options());
        RunSpec spec = drawn.withTime(PLAIN_RUN_TIME);
        return Scenario.of(spec, Conditions.calm(buildTuning(spec)))
                .withDisk(selectDisk(spec))
                .withTiming(Timing.CALM.compilingInForeground());
    }

    /// The ranges from which the length of a load, in elections, the number of its operations and that of its clients are drawn.
    private record Extent(
            int minElections,
            int maxElections,
            int minOperations,
            int maxOperations,
            int maxClientsOfNode) {
        static final Extent OF_TRY = new Extent(8, 28, 100, 700, MOST_CLIENTS_OF_NODE);

        /// The systems that get rounds pay much for each operation and each client, and earlier rounds have already given them a history.
        static final Extent OF_ROUND = new Extent(6, 16, 40, 200, 6);

        /// Enough writes that a node which is away for half of it may need a snapshot.
        static final Extent OF_BUSY_ROUND = new Extent(10, 18, 200, 500, 8);
    }

    /// Draws one of several rounds, for [#joined].
    public Candidate drawRound(int nodes, long electionNanos, Rng rng) {
        return draw(Extent.OF_ROUND, nodes, electionNanos, OptionalInt.empty(), rng);
    }

    /// Draws a round with more operations.
    ///
    /// @param keys empty: a few
    public Candidate drawBusyRound(int nodes, long electionNanos, OptionalInt keys, Rng rng) {
        return draw(Extent.OF_BUSY_ROUND, nodes, electionNanos, keys, rng);
    }

    /// Its load is twice as long as it runs, so that it has room for new tails.
    public Candidate drawn(int nodes, long electionNanos, Rng rng) {
        return drawn(nodes, electionNanos, OptionalInt.empty(), rng);
    }

    /// Draws such a try with a given number of keys.
    ///
    /// @param keys empty: a few
    public Candidate drawn(int nodes, long electionNanos, OptionalInt keys, Rng rng) {
        return draw(Extent.OF_TRY, nodes, electionNanos, keys, rng);
    }

    private Candidate draw(
            Extent extent, int nodes, long electionNanos, OptionalInt keys, Rng rng) {
        long length =
                space.either(
                        Space.Part.TIME,
                        base.time().toNanos(),
                        Math.max(
                                SECOND,
                                rng.logBetween(
                                                extent.minElections * electionNanos,
                                                extent.maxElections * electionNanos)
                                        / (nodes == 1 ? 2 : 1)));
        long rate =
                Math.max(
                        1,
                        rng.logBetween(extent.minOperations, extent.maxOperations)
                                * SECOND
                                / length);
        long timeout =
                Math.clamp(
                        rng.logBetween(2 * electionNanos / 3, 5 * electionNanos),
                        SECOND / 5,
                        10 * SECOND);
        // Enough that a node which answers nobody is still asked.
        int clientsOfNode =
                Math.clamp(3 * rate * timeout / SECOND / nodes / 2, 4, extent.maxClientsOfNode);
        Size size =
                new Size(
                        nodes,
                        nodes * clientsOfNode,
                        rate,
                        keys.orElseGet(() -> (int) rng.logBetween(1, 16)),
                        2 * length,
                        timeout);
        Map<String, String> options = drawnOptions(rng);
        // Slower machines would never elect a leader, or answer in time.
        long slowest =
                Math.min(
                                electionNanos,
                                space.either(Space.Part.TIMEOUT, base.timeout().toNanos(), timeout))
                        / 12;
        boolean hasSlowLinks = rng.percent(Weights.SLOW_LINKS_PERCENT);
        boolean hasSlowDisks =
                rng.percent(
                        hasSlowLinks
                                ? Weights.SLOW_DISKS_WITH_SLOW_LINKS_PERCENT
                                : Weights.SLOW_DISKS_WITH_FAST_LINKS_PERCENT);
        Timing timing =
                new Timing(
                                speed(hasSlowLinks, slowest, rng),
                                speed(hasSlowDisks, slowest / 2, rng),
                                rng.percent(Weights.CUTS_RESET_PERCENT),
                                List.of())
                        .compilingInForeground();
        return new Candidate(
                scenario(spec(size, rng.seed(), options), drawnMix(rng), timing), length);
    }

    /// Joins [drawn][#drawn] tries as the rounds of one. Each keeps its length, rate and speeds, and the first gives the settings. Each has
    /// new keys, so that it overwrites no evidence, and the judge gets short histories.
    ///
    /// @param recoveryNanos the pause of the load before each later round
    /// @param settings replace the drawn ones, but not those that the user has given
    public Candidate joined(
            List<Candidate> rounds, long recoveryNanos, Map<String, String> settings, Rng rng) {
        List<RunPlan.Period> periods = new ArrayList<>();
        List<Timing.Round> later = new ArrayList<>();
        long endNanos = 0;
        int keys = 0;
        int clients = 0;
        for (Candidate round : rounds) {
            RunSpec own = round.whole().spec();
            if (!periods.isEmpty()) {
                Timing speeds = Objects.requireNonNull(round.whole().timing());
                later.add(new Timing.Round(endNanos, speeds.latencyNanos(), speeds.syncNanos()));
                endNanos += recoveryNanos;
            }
            boolean isLast = periods.size() == rounds.size() - 1;
            periods.add(
                    new RunPlan.Period(
                            endNanos,
                            endNanos + (isLast ? round.longestNanos() : round.endNanos()),
                            own.rate(),
                            drawnMix(rng),
                            space.either(Space.Part.KEYS, 0, keys),
                            own.keys()));
            endNanos += round.endNanos();
            keys += own.keys();
            clients = Math.max(clients, own.clients());
        }
        Scenario first = rounds.getFirst().whole();
        Size size =
                new Size(
                        first.spec().nodes(),
                        clients,
                        Math.round(first.spec().rate()),
                        keys,
                        periods.getLast().toNanos(),
                        first.spec().timeout().toNanos());
        RunSpec spec = spec(size, first.spec().seed(), override(first.spec(), settings));
        return new Candidate(
                first.with(spec, RunPlan.of(spec, periods))
                        .withTiming(
                                Objects.requireNonNull(first.timing())
                                        .withLaterRounds(later)
                                        .sleepingWhenIdle()),
                endNanos);
    }

    /// Gives a [drawn][#drawn] try another load, and as many clients as a try may have.
    ///
    /// @param settings replace the drawn ones, but not those that the user has given
    public Scenario inPeriods(
            Candidate drawn, List<RunPlan.Period> periods, Map<String, String> settings) {
        RunSpec old = drawn.whole().spec();
        Size size =
                new Size(
                        old.nodes(),
                        old.nodes() * MOST_CLIENTS_OF_NODE,
                        Math.max(1, Math.round(periods.getFirst().rate())),
                        periods.stream()
                                .mapToInt(it -> it.firstKey() + it.keys())
                                .max()
                                .orElseThrow(),
                        periods.getLast().toNanos(),
                        old.timeout().toNanos());
        RunSpec spec = spec(size, old.seed(), override(old, settings));
        return drawn.whole().with(spec, RunPlan.of(spec, periods));
    }

    private Map<String, String> override(RunSpec drawn, Map<String, String> settings) {
        Map<String, String> options = new TreeMap<>(drawn.options());
        options.putAll(settings);
        options.putAll(base.options());
        return options;
    }

    private static OperationMix drawnMix(Rng rng) {
        return rng.percent(Weights.DEFAULT_OPERATION_MIX_PERCENT)
                ? OperationMix.NONE
                : rng.oneOf(List.of(OperationMix.values()));
    }

    private Map<String, String> drawnOptions(Rng rng) {
        Map<String, String> options = new TreeMap<>();
        Explorable.of(system)
                .settings()
                .forEach((name, values) -> options.put(name, rng.oneOf(values)));
        options.putAll(base.options());
        return options;
    }

    /// As [#drawn], for an application: speeds, rate and timeout follow from what its operations take.
    public Candidate drawnForApplication(Calibration calibration, long unitNanos, Rng rng) {
        Timing timing = calibration.drawTiming(rng);
        long length =
                space.either(
                        Space.Part.TIME,
                        base.time().toNanos(),
                        rng.logBetween(8 * unitNanos, 20 * unitNanos));
        long rate =
                Math.min(
                        rng.logBetween(100, 400) * SECOND / length,
                        SECOND / calibration.operationNanosAt(timing));
        Size size =
                new Size(
                        base.nodes(),
                        applicationClients(),
                        Math.max(1, rate),
                        (int) rng.logBetween(1, 16),
                        2 * length,
                        calibration.drawTimeout(timing, rng));
        return new Candidate(
                scenario(spec(size, rng.seed(), drawnOptions(rng)), OperationMix.NONE, timing),
                length);
    }

    /// Operations for the bursts of an application, with its usual settings on quick machines.
    public Scenario calmSupply() {
        return supply(3, 15 * SECOND, base.seed(), base.options(), Timing.CALM.forApplication(0));
    }

    public Scenario planSerialTurn(SerialSearch.Turn turn) {
        Scenario plan = Survey.withEpisodes(calmSupply(), turn.episodes());
        return plan.plan().needs(Control.POWER)
                ? plan.withDisk(Objects.requireNonNullElse(space.disk(), DiskKind.STRICT))
                : plan;
    }

    public Scenario drawnSupply(Calibration calibration, Rng rng) {
        Timing timing = calibration.drawTiming(rng);
        return drawnSupply((int) rng.between(1, 4), timing, calibration, rng);
    }

    public Scenario drawnSupply(int keys, Timing timing, Calibration calibration, Rng rng) {
        return supply(
                keys, calibration.drawTimeout(timing, rng), rng.seed(), drawnOptions(rng), timing);
    }

    private Scenario supply(
            int keys, long timeoutNanos, long seed, Map<String, String> options, Timing timing) {
        RunSpec spec =
                spec(
                        new Size(base.nodes(), applicationClients(), 1, keys, SECOND, timeoutNanos),
                        seed,
                        options);
        return scenario(
                spec.withClientPace(1, spec.timeout())
                        .withTime(Duration.ofSeconds(SUPPLIED_OPERATIONS)),
                OperationMix.NONE,
                timing);
    }

    private int applicationClients() {
        return Math.clamp(12L * base.services().clientNodes().size(), 20, RunSpec.MAX_CLIENTS);
    }

    /// Slow machines widen the moments in which things can cross.
    private static long speed(boolean isSlow, long slowestNanos, Rng rng) {
        return isSlow
                ? rng.logBetween(slowestNanos / 5, slowestNanos)
                : rng.logBetween(50_000, slowestNanos / 8);
    }

    private RunSpec spec(Size size, long seed, Map<String, String> options) {
        return new RunSpec(
                new SystemSpec(base.system(), base.cluster(), size.nodes)
                        .planting(base.bug())
                        .withOptions(options),
                new LoadSpec(
                        base.workload(),
                        space.either(
                                Space.Part.TIME,
                                base.time(),
                                Duration.ofMillis(size.timeNanos / Window.MILLI)),
                        space.either(Space.Part.CLIENTS, base.clients(), size.clients),
                        space.either(Space.Part.RATE, base.rate(), (double) size.rate),
                        space.either(Space.Part.KEYS, base.keys(), size.keys),
                        space.either(
                                Space.Part.TIMEOUT,
                                base.timeout(),
                                Duration.ofMillis(size.timeoutNanos / Window.MILLI))),
                List.of(),
                seed);
    }

    private Tuning buildTuning(RunSpec spec) {
        Tuning usual = Simulation.tuning(spec);
        return SimulatedSystems.named(spec.system())
                .map(ours ->
                        ours.withOptions(
                                usual, SystemOption.values(system.options(), spec.options())))
                .orElse(usual);
    }

    private DiskKind selectDisk(RunSpec spec) {
        return Objects.requireNonNullElse(space.disk(), DiskKind.drawn(spec.seed()));
    }

    private Scenario scenario(RunSpec spec, OperationMix mix, Timing timing) {
        return new Draw(
                        spec,
                        mix,
                        FaultPace.USUAL,
                        Conditions.calm(buildTuning(spec)),
                        LoadVariant.PLAIN)
                .scenario()
                .withDisk(selectDisk(spec))
                .withTiming(timing);
    }
}
