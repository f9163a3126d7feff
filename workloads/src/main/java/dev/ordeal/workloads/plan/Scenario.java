package dev.ordeal.workloads.plan;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.nodes.RemovedNodes;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.workloads.workload.KeyLifetime;
import dev.ordeal.workloads.workload.OperationMix;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Everything that determines a simulated run: the same scenario gives the same run, byte for byte. On a real cluster it gives
/// the same operations and strikes at the same times. [PlanJson] writes it to `plan.json`.
///
/// @param spec the specification; a shrunk plan may have fewer strikes and operations than it says
/// @param conditions the network, disks and clocks of a simulated cluster; ignored on a real one
/// @param deliveries the planned deliveries of single messages on a simulated cluster, which override the conditions; those of a
/// link are in the order of their message numbers
/// @param disk lenient on a cluster that has no [kinds of disk][RunSpec.ClusterKind#hasDiskKinds]
/// @param timing of simulated Linux machines; null: the usual one. Without one, and in a plan with probes, strikes wait as they do on real nodes
public record Scenario(
        RunSpec spec,
        Conditions conditions,
        List<Delivery> deliveries,
        RunPlan plan,
        DiskKind disk,
        @Nullable Timing timing,
        RunRules rules) {
    static final int SHORT_RUN_SECONDS = 30;

    /// @throws IllegalArgumentException with a message of one line, if the plan does not fit the cluster
    public Scenario {
        deliveries = List.copyOf(deliveries);
        disk = spec.cluster().hasDiskKinds() ? disk : DiskKind.LENIENT;
        Set<NodeId> nodes = new TreeSet<>(spec.services().nodes());
        for (Strike strike : plan.allStrikes()) {
            Course course = strike.course();
            if (course != null && !nodes.containsAll(course.touched())) {
                throw new IllegalArgumentException(
                        "strike %s affects %s, but the nodes are %s"
                                .formatted(strike.id(), course.touched(), nodes));
            }
        }
        if (plan.strikes().size() - plan.strikesBesideUpgrade().size()
                > (spec.upgradeFrom() == null ? 0 : 1)) {
            throw new IllegalArgumentException(
                    "a plan can have one upgrade, and only with spec.upgradeFrom");
        }
        Map<Link, Integer> last = new HashMap<>();
        for (Delivery delivery : deliveries) {
            Link link = delivery.link();
            if (!nodes.contains(link.from()) || !nodes.contains(link.to())) {
                throw new IllegalArgumentException(
                        "%s: there is no such link; the nodes are %s".formatted(delivery, nodes));
            }
            Integer before = last.put(link, delivery.number());
            if (before != null && before >= delivery.number()) {
                throw new IllegalArgumentException(
                        "%s: the messages of a link must be in the order of their numbers"
                                .formatted(delivery));
            }
        }
        ArrivalList.requireOrdered(plan.arrivals());
        if (plan.demands().isEmpty()) {
            throw new IllegalArgumentException(
                    "there are no demands: without them, nothing tests the healed cluster");
        }
    }

    /// A scenario with the default rules and without a timing.
    public Scenario(
            RunSpec spec,
            Conditions conditions,
            List<Delivery> deliveries,
            RunPlan plan,
            DiskKind disk) {
        this(spec, conditions, deliveries, plan, disk, null, RunRules.DEFAULT.withDateOf(spec));
    }

    /// A scenario with lenient disks.
    public Scenario(RunSpec spec, Conditions conditions, List<Delivery> deliveries, RunPlan plan) {
        this(spec, conditions, deliveries, plan, DiskKind.LENIENT);
    }

    public static Scenario of(RunSpec spec, Conditions conditions) {
        return new Scenario(spec, conditions, List.of(), RunPlan.of(spec));
    }

    /// The same with another pace of faults. Runs of our own service also have the [differences][LoadVariant] of their seed from a plain load.
    public static Scenario drawn(RunSpec spec, Conditions conditions, FaultPace pace) {
        boolean ours = spec.system().equals(RunSpec.DEFAULT_SYSTEM);
        LoadVariant load =
                ours
                        ? LoadVariant.drawn(spec.workload(), LoadVariant.random(spec.seed()))
                        : LoadVariant.PLAIN;
        RunPlan plan = RunPlan.of(spec, OperationMix.NONE, pace, load);
        return new Scenario(spec, conditions, List.of(), plan);
    }

    /// The checks that judge a run of this scenario.
    public List<String> checks() {
        return spec.checks(rules.judging().claim()).stream()
                .filter(check -> !rules.judging().ignoredChecks().contains(check) && applies(check))
                .toList();
    }

    /// The name of the check for reads that may lag, also if it is ignored; empty if they must not.
    public Optional<String> staleReadsCheck() {
        return spec.staleReadsCheck(rules.judging().claim());
    }

    public boolean checksDurability() {
        return checks().contains(Durability.NAME);
    }

    /// Whether the final reads ask every node, until each key has settled. Nodes that record their logs are compared
    /// by those.
    public boolean settlesFinalReads() {
        return staleReadsCheck().isPresent()
                || checksDurability()
                || (Claims.readsMayLag(spec.workload().name()) && !spec.nodesRecordElections());
    }

    /// The serial check needs its episodes. These send single steps of flows, which the other checks of operations would misread.
    private boolean applies(String check) {
        if (check.equals(VersionCheck.NAME) && spec.upgradeFrom() != null) {
            return plan.onlyUpgrades();
        }
        if (check.equals(SerialCheck.NAME) && spec.finalChecks().serial() != null) {
            return hasSerialEpisodes();
        }
        if ((check.equals(RemovedNodes.NAME) || check.equals(MemberChanges.NAME))
                && !takesVotes()) {
            return false;
        }
        return !hasSerialEpisodes() || roleOf(check) == CheckRole.NODES;
    }

    /// Whether a fault of the run, or one that may be added to it, removes or demotes a member.
    private boolean takesVotes() {
        return Stream.concat(spec.faults().stream(), strikes().stream().map(Strike::fault))
                .anyMatch(Membership::mayChangeVoters);
    }

    /// The check that compares its episodes with each other; empty unless they are those of the serial check.
    public Optional<SerialCheck> serialCheck() {
        return hasSerialEpisodes() ? spec.finalChecks().serialCheck() : Optional.empty();
    }

    /// Whether this check compares its episodes, which then prove something only together. A user's check may have the same name.
    public boolean isSerialCheck(String check) {
        return check.equals(SerialCheck.NAME) && hasSerialEpisodes();
    }

    /// Whether the run has no final reads. Serial episodes bring their own.
    public boolean endsWithLoad() {
        return hasSerialEpisodes();
    }

    public boolean hasSerialEpisodes() {
        return !plan.episodes().isEmpty()
                && Purpose.ofLabel(plan.episodes().getFirst().purpose()).isPresent();
    }

    public CheckRole roleOf(String check) {
        return CheckRole.of(check, spec.userChecks());
    }

    public Optional<ExamPlan> exam() {
        return Optional.ofNullable(rules.probes().exam());
    }

    /// Returns the same scenario with this exam; null: with none.
    public Scenario withExam(@Nullable ExamPlan exam) {
        return withRules(rules.with(rules.probes().withExam(exam)));
    }

    public boolean endsFaultsAtFailover() {
        return timing != null && timing.endsFaultsAtFailover();
    }

    /// The rounds of faults after the first that begin before the load ends.
    public List<Timing.Round> laterRounds() {
        return timing == null
                ? List.of()
                : timing.laterRounds().stream()
                        .filter(round -> round.atNanos() < spec.time().toNanos())
                        .toList();
    }

    /// Whether it is a try of an application, as opposed to one of a replicated store or a plain run.
    public boolean isApplicationTry() {
        return timing != null && timing.startsFast();
    }

    public Scenario withRules(RunRules others) {
        return new Scenario(spec, conditions, deliveries, plan, disk, timing, others);
    }

    /// The same scenario with the date that its description has today, so that certificates which were renewed since are valid.
    public Scenario withDescribedDate() {
        return withRules(rules.withDateOf(spec));
    }

    /// The same scenario with keys that retire, if it is longer and has more operations than a default run, or if
    /// its reads may lag.
    public Scenario retiringKeysIfLong() {
        double defaultOperations =
                (double) RunDefaults.RATE
                        * SHORT_RUN_SECONDS
                        * Math.min(spec.keys(), RunDefaults.KEYS)
                        / RunDefaults.KEYS;
        boolean isLong =
                spec.time().toSeconds() > SHORT_RUN_SECONDS
                        && plan.arrivals().size() > defaultOperations;
        boolean mayRetire = KeyLifetime.of(spec.workload()).isPresent();
        return withRules(
                isLong && mayRetire
                        ? rules.with(rules.settings().retiringKeys())
                        : rules.retiringKeysIfReadsLag(spec));
    }

    /// The same scenario with these checks ignored, too.
    public Scenario ignoring(List<String> checks) {
        return withRules(rules.ignoring(checks));
    }

    /// The same scenario, judged by this check alone. For a lack of progress during a held strike it keeps the others too, because
    /// no strike is held without a check of the history.
    public Scenario checkingOnly(String check) {
        if (roleOf(check) == CheckRole.PROGRESS && !rules.probes().heldStrikes().isEmpty()) {
            return this;
        }
        return ignoring(
                spec.checks(rules.judging().claim()).stream()
                        .filter(other -> !other.equals(check))
                        .toList());
    }

    public Scenario on(RunSpec.ClusterKind kind) {
        return new Scenario(spec.on(kind), conditions, deliveries, plan, disk, timing, rules);
    }

    public Scenario of(String system) {
        return new Scenario(spec.of(system), conditions, deliveries, plan, disk, timing, rules);
    }

    /// The same scenario for a process in another directory.
    public Scenario fromAnywhere() {
        return KnownSystems.isFile(spec.system())
                ? of(Path.of(spec.system()).toAbsolutePath().normalize().toString())
                : this;
    }

    /// The same scenario with this planted bug instead; null: none.
    public Scenario planting(@Nullable String bug) {
        return with(spec.planting(bug), plan);
    }

    public Scenario with(RunPlan other) {
        return with(spec, other);
    }

    public Scenario withDisk(DiskKind kind) {
        return new Scenario(spec, conditions, deliveries, plan, kind, timing, rules);
    }

    public Scenario withTiming(Timing other) {
        return new Scenario(spec, conditions, deliveries, plan, disk, other, rules);
    }

    /// Returns a plan in which the triggers of the strikes can fire. In simulation they need a timing and no probes, which the plan of
    /// a plain run lacks when a user adds a trigger to it.
    public Scenario enablingTriggers() {
        boolean isExact = timing != null && !rules.probes().sendsProbes();
        if (isExact || spec.cluster() != RunSpec.ClusterKind.VIRTUAL || !hasTriggers()) {
            return this;
        }
        return withTiming(timing == null ? Timing.CALM : timing)
                .withRules(rules.with(ProbePlan.NONE));
    }

    public boolean hasTriggers() {
        return plan.strikes().stream().anyMatch(strike -> strike.trigger() != null);
    }

    public Scenario under(Conditions others) {
        return new Scenario(spec, others, deliveries, plan, disk, timing, rules);
    }

    public Scenario delivering(List<Delivery> others) {
        return new Scenario(spec, conditions, others, plan, disk, timing, rules);
    }

    /// The same plan with another seed for the random decisions during the run.
    public Scenario withSeed(long seed) {
        return with(spec.withSeed(seed), plan);
    }

    /// The timed strikes, and those of the episodes.
    public List<Strike> strikes() {
        return plan.allStrikes();
    }

    /// The same scenario with these strikes. Its specification names only their faults. An episode gets the one with the id of its own, or
    /// loses its fault.
    public Scenario withStrikes(List<Strike> strikes) {
        List<Strike> timed = new ArrayList<>(strikes);
        List<Episode> episodes = new ArrayList<>();
        for (Episode episode : plan.episodes()) {
            Optional<Strike> own =
                    episode.strike()
                            .flatMap(old ->
                                    timed.stream()
                                            .filter(strike -> strike.id() == old.id())
                                            .findFirst());
            own.ifPresent(timed::remove);
            episodes.add(
                    own.map(strike -> episode.changingStrike(old -> strike))
                            .orElse(episode.withDisruption(null)));
        }
        return with(
                spec.with(strikes.stream().map(Strike::fault).distinct().toList()),
                new RunPlan(plan.arrivals(), timed, plan.demands(), plan.finalReads(), episodes));
    }

    /// The same scenario with only these episodes as its load. Their strikes are numbered by their places, from 1. The time of its
    /// specification is an estimate.
    public Scenario withEpisodes(List<Episode> episodes) {
        List<Episode> numbered =
                IntStream.range(0, episodes.size())
                        .mapToObj(place ->
                                episodes.get(place)
                                        .changingStrike(strike -> strike.numbered(place + 1)))
                        .toList();
        RunPlan other =
                new RunPlan(List.of(), List.of(), plan.demands(), plan.finalReads(), numbered);
        long seconds =
                1
                        + episodes.stream()
                                .mapToLong(episode -> 1 + episode.waitsNanos() / 1_000_000_000L)
                                .sum();
        return with(
                spec.with(other.allStrikes().stream().map(Strike::fault).distinct().toList())
                        .withTime(
                                Duration.ofSeconds(
                                        Math.min(seconds, Duration.ofDays(1).toSeconds()))),
                other);
    }

    /// The same scenario with this upgrade in place of its own, if it has one. If it would begin after the load, it is moved into its middle.
    public Scenario withUpgrade(OldVersion from, Strike upgrade) {
        Strike inTime =
                upgrade.atNanos() < spec.time().toNanos()
                        ? upgrade
                        : upgrade.beginningAt(spec.time().toNanos() / 2);
        return with(spec.upgradingFrom(from), plan)
                .withStrikes(RunPlan.withUpgrade(strikes(), inTime));
    }

    /// Whether the requests of the [VersionCheck] are all of its load. Only then can that check count rows and calls to stubs.
    public boolean onlyComparesVersions() {
        return plan.onlyUpgrades()
                && plan.arrivals().isEmpty()
                && spec.versionComparison().isPresent();
    }

    public Scenario withArrivals(List<Arrival> arrivals) {
        return with(plan.with(arrivals));
    }

    /// The same scenario with these arrivals. Unlike a list of them, the stream of a long plan never has to be in memory as objects.
    public Scenario withArrivals(Stream<Arrival> arrivals) {
        return withArrivals(ArrivalList.of(arrivals));
    }

    public Scenario withDemands(List<Operation> demands) {
        return with(
                new RunPlan(
                        plan.arrivals(),
                        plan.strikes(),
                        demands,
                        plan.finalReads(),
                        plan.episodes()));
    }

    public Scenario withFinalReads(List<Operation> reads) {
        return with(
                new RunPlan(
                        plan.arrivals(), plan.strikes(), plan.demands(), reads, plan.episodes()));
    }

    /// The same scenario with a load that ends at this time, but lasts at least a second. Later operations and strikes are left
    /// out.
    public Scenario until(long nanos) {
        List<Arrival> arrivals =
                ArrivalList.of(plan.arrivals().stream().takeWhile(it -> it.atNanos() < nanos));
        List<Strike> strikes = plan.strikes().stream().filter(it -> it.atNanos() < nanos).toList();
        RunPlan shorter =
                new RunPlan(arrivals, strikes, plan.demands(), plan.finalReads(), plan.episodes());
        return with(spec.withTime(Duration.ofNanos(Math.max(1_000_000_000L, nanos))), shorter);
    }

    /// The same scenario on fewer nodes. Each node keeps its number of clients. The remaining clients take over the operations of
    /// the others.
    ///
    /// @throws IllegalArgumentException if a strike affects a removed node, or if the system cannot have this number of nodes
    public Scenario withNodes(int nodes) {
        int now = spec.nodes();
        int rows = (spec.clients() + now - 1) / now;
        List<NodeId> left = NodeId.first(nodes);
        Stream<Delivery> among =
                deliveries.stream()
                        .filter(it ->
                                left.contains(it.link().from()) && left.contains(it.link().to()));
        RunPlan onLeft = slots(slot -> slot / now * nodes + slot % now % nodes);
        return delivering(among.toList()).with(spec.withSize(nodes, rows * nodes), onLeft);
    }

    /// The same scenario with another number of clients. If there are fewer, they take over the operations of the others.
    public Scenario withClients(int clients) {
        return with(spec.withSize(spec.nodes(), clients), slots(slot -> slot % clients));
    }

    private RunPlan slots(IntUnaryOperator other) {
        return plan.with(
                ArrivalList.of(
                        plan.arrivals().stream().map(it -> it.by(other.applyAsInt(it.slot())))));
    }

    public Scenario with(RunSpec other, RunPlan otherPlan) {
        return new Scenario(other, conditions, deliveries, otherPlan, disk, timing, rules);
    }
}
