package dev.ordeal.nemesis.sim;

import static dev.ordeal.checker.history.Nanos.MILLI;
import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.DesiredState;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.Administrator;
import dev.ordeal.nemesis.fault.ClockError;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.nemesis.simulated.Setting;
import dev.ordeal.nemesis.simulated.SimulatedClient;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// A cluster whose nodes, network and disks are simulated, in the virtual time of its scheduler. The same seed and the same calls give the
/// same run. Its [Conditions] are disturbances without an injection, which end when the cluster is calmed: late, lost and repeated
/// messages, slow disks, drifting clocks.
public final class SimulatedCluster implements Cluster {
    private static final long ASK_NANOS = 1_000_000;

    /// How long a probe of the links waits beyond the usual latency. Short, because many bugs need two faults in quick succession.
    private static final long LOOK_NANOS = 2_000_000;

    /// The number of messages that a probe sends over an open link, because some are lost.
    private static final int PROBES = 20;

    /// A probe of the members takes no time.
    private static final Administrator.Timeouts TIMEOUTS =
            new Administrator.Timeouts(1_000 * MILLI, 0);

    /// The bytes that a full disk still takes: often less than a frame of the log, so that a frame is torn.
    private static final long MAX_LEFT_BYTES = 400;

    /// Makes the random numbers differ from those of other concerns.
    private static final int MOMENTS = 17;

    private final List<NodeId> ids;
    private final Path directory;
    final Scheduler time;
    private Conditions conditions;
    final Network network;
    private final RandomGenerator clients;
    private final Map<NodeId, Machine> nodes = new LinkedHashMap<>();
    private final Administrator administrator;
    final Deployment deployment;
    boolean losesAllUnsyncedData;
    boolean servesClientsFirstOnResume;
    private final SimulatedSystem system;
    final Breaches breaches = new Breaches();
    private Consumer<NodeFailed> failureListener = failure -> {};

    /// Null if nobody reads the record.
    private final @Nullable MessageLog messages;

    final Moments moments;
    final List<Consumer<String>> logListeners = new ArrayList<>();
    private BiConsumer<Delivery, String> onDelivery = (delivery, what) -> {};

    /// The injections in force. A list, because they are few, and comparing them is faster than hashing their many links.
    private final Set<Injection> injections = new CopyOnWriteArraySet<>();

    /// The flapping links that are down at the moment.
    private final Set<Injection.Impaired> flapped = new CopyOnWriteArraySet<>();

    /// @param bug planted in every process; empty: none
    /// @param recorded whether the nodes' evidence is written to their folders in the directory, and not kept in memory
    public SimulatedCluster(
            SimulatedSystem system,
            List<NodeId> ids,
            Path directory,
            Scheduler time,
            Conditions conditions,
            long seed,
            Deliveries deliveries,
            Optional<String> bug,
            boolean recorded) {
        this.system = system;
        this.ids = List.copyOf(ids);
        this.directory = directory;
        this.time = time;
        this.conditions = conditions;
        this.messages =
                recorded
                        ? new MessageLog(breaches.first().thenApply(breach -> time.nanos()))
                        : null;
        Optional<Path> evidence = recorded ? Optional.of(directory) : Optional.empty();
        Setting setting = new Setting(this.ids, time, breaches, evidence);
        this.deployment = system.deploy(setting, conditions.tuning(), bug);
        // Each concern has its own random numbers, so that a new draw in one of them does not
        // change the others.
        SplittableRandom random = new SplittableRandom(seed);
        this.network =
                new Network(
                        time,
                        conditions,
                        random.split(),
                        random.split(),
                        deliveries,
                        (delivery, what) -> onDelivery.accept(delivery, deployment.describe(what)),
                        recorded ? this::arrived : null);
        this.clients = random.split();
        this.moments = new Moments(new SplittableRandom(seed * 31 + MOMENTS));
        for (NodeId id : this.ids) {
            nodes.put(id, new Machine(id, this, random.split()));
        }
        this.administrator = new Administrator(time, random.split(), new Members(), TIMEOUTS);
    }

    private void arrived(Link link, Object message) {
        if (messages != null) {
            messages.arrived(time.nanos(), link, message);
        }
    }

    public Deployment deployment() {
        return deployment;
    }

    @Override
    public void onPlannedDelivery(BiConsumer<Delivery, String> listener) {
        onDelivery = listener;
    }

    Conditions conditions() {
        return conditions;
    }

    @Override
    public void calm() {
        conditions = conditions.calmed();
        network.under(conditions);
    }

    Machine node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id), () -> "there is no " + id);
    }

    @Override
    public Scheduler scheduler() {
        return time;
    }

    @Override
    public List<NodeId> nodes() {
        return ids;
    }

    @Override
    public CompletableFuture<Void> start() {
        return reach(Set.of());
    }

    @Override
    public Connection connect(NodeId node, long process) {
        return new ClientConnection(node(node), deployment.client(process));
    }

    private final class ClientConnection implements Connection {
        private final Machine node;
        private final SimulatedClient client;

        ClientConnection(Machine node, SimulatedClient client) {
            this.node = node;
            this.client = client;
        }

        @Override
        public Optional<OperationId> identify(Operation operation) {
            return client.identify(operation);
        }

        @Override
        public void call(Operation operation, Duration timeout, Consumer<Completion> onCompletion) {
            Object request = client.request(operation);
            Consumer<Object> onResponse =
                    response -> {
                        onCompletion.accept(client.completion(request, response));
                        if (deployment.mayRepeat(request, response)
                                && clients.nextDouble() < conditions.duplication()) {
                            // The network repeats it. Nobody hears the response.
                            travel(() -> arrive(request, within(timeout, ignored -> {})));
                        }
                    };
            send(request, within(timeout, onResponse));
        }

        @Override
        public boolean repeat(
                Operation operation,
                OperationId first,
                Duration timeout,
                Consumer<Completion> onCompletion) {
            Optional<Object> again = client.again(operation, first);
            again.ifPresent(request -> {
                Consumer<Object> onResponse =
                        response -> onCompletion.accept(client.completion(request, response));
                send(request, within(timeout, onResponse));
            });
            return again.isPresent();
        }

        private Call within(Duration timeout, Consumer<Object> onResponse) {
            return new Call(node, timeout.toNanos(), onResponse);
        }

        private void send(Object request, Call call) {
            travel(() -> arrive(request, call));
        }

        private void arrive(Object request, Call call) {
            Consumer<Object> answer = response -> travel(() -> call.answer(response));
            Consumer<Object> observed = deployment.observed(node.id, request, answer);
            node.request(request, true, call.leftNanos(), observed);
        }

        private void travel(Runnable arrival) {
            time.after(Exponential.around(conditions.latencyNanos(), clients), arrival);
        }

        @Override
        public void close() {}
    }

    @Override
    public CompletableFuture<Map<NodeId, NodeStatus>> status() {
        return asked(this::statusNow);
    }

    private Map<NodeId, NodeStatus> statusNow() {
        Map<NodeId, NodeStatus> status = new LinkedHashMap<>();
        nodes.forEach((id, node) -> node.status().ifPresent(it -> status.put(id, it)));
        return status;
    }

    /// Without the statuses of followers, which are expensive and not needed here.
    @Override
    public CompletableFuture<List<NodeStatus>> leaders() {
        return asked(this::leadersNow);
    }

    private List<NodeStatus> leadersNow() {
        List<NodeStatus> leaders = new ArrayList<>(1);
        for (Machine node : nodes.values()) {
            if (node.leads()) {
                node.status().ifPresent(leaders::add);
            }
        }
        return leaders;
    }

    /// The nodes as their administrator sees them. Questions take no time.
    private final class Members implements Administrator.Administered {
        @Override
        public CompletableFuture<List<NodeStatus>> leaders() {
            return CompletableFuture.completedFuture(leadersNow());
        }

        @Override
        public void ask(NodeId node, Change change, Consumer<Boolean> onAnswer) {
            node(node).administer(change, onAnswer);
        }

        @Override
        public Address address(NodeId node) {
            // The simulated network needs only the name.
            return new Address(node.name(), 1);
        }

        @Override
        public NodeRoles roles() {
            return SimulatedCluster.this.roles();
        }

        @Override
        public Collection<NodeId> expected() {
            Set<NodeId> lost = lost();
            return ids.stream().filter(node -> !lost.contains(node)).toList();
        }

        @Override
        public boolean mayRemove() {
            return nodes.values().stream().noneMatch(Machine::atRisk);
        }

        @Override
        public long committed() {
            return statusNow().values().stream().mapToLong(NodeStatus::commitIndex).max().orElse(0);
        }

        @Override
        public boolean haveRemoved(NodeId removed, long index) {
            Map<NodeId, NodeStatus> status = statusNow();
            return ids.stream()
                    .filter(node -> !node.equals(removed))
                    .allMatch(node -> {
                        NodeStatus known = status.get(node);
                        return known != null
                                && known.appliedIndex() >= index
                                && !known.voters().contains(removed)
                                && !known.learners().contains(removed);
                    });
        }

        @Override
        public void replace(NodeId node) {
            node(node).replace();
        }
    }

    @Override
    public NodeRoles roles() {
        return NodeRoles.of(system, ids);
    }

    @Override
    public Optional<String> whyMissing(Control control) {
        return whyMissing(system, control);
    }

    private static Optional<String> whyMissing(SimulatedSystem system, Control control) {
        return Optional.ofNullable(
                switch (control) {
                    case THROTTLE -> "simulated messages have no size, so use network:slow";
                    case RESET ->
                            "simulated messages need no connection, so use network:duplicate, or --cluster virtual";
                    case DELAY_MESSAGES ->
                            "this simulator has no connections whose order it could keep, so use network:reorder, or --cluster virtual";
                    case TCP -> "simulated messages need no connection, so use --cluster virtual";
                    case FAIL_SYNC ->
                            "a simulated fsync never fails, so use disk:full, or --cluster process";
                    case DEMOTION ->
                            "simulated voters never become learners, so use membership:remove-one";
                    case MEMBERSHIP, TRANSFER, REPLACE_DISK ->
                            system.changesMembers()
                                    ? null
                                    : "the members of " + system.name() + " never change";
                    case WALL_CLOCK ->
                            "simulated nodes have only a monotonic clock, so use clock:jump, or --cluster virtual";
                    case DAMAGE_FILES ->
                            "simulated nodes have no real files, so use disk:flip, or --cluster virtual";
                    case OUTSIDE -> "simulated nodes call no outside services";
                    case NO_ROUTE ->
                            "simulated messages need no connection, so use partition:one, or --cluster virtual";
                    case BREAKPOINT, PREEMPT, CHORE, STEPS ->
                            "simulated nodes are not real programs: use --cluster virtual";
                    case ELECTION_TIMEOUT ->
                            system.drawsElectionTimeouts()
                                    ? null
                                    : system.name() + " draws no election timeouts";
                    default -> null;
                });
    }

    /// Whether a simulated cluster of this system can inject the fault.
    public static boolean supports(SimulatedSystem system, Fault fault) {
        return fault.needs().stream().allMatch(it -> whyMissing(system, it).isEmpty());
    }

    @Override
    public CompletableFuture<NodeId> next(Moment moment) {
        return moments.next(moment);
    }

    @Override
    public void loseAllUnsyncedData(boolean losesAll) {
        losesAllUnsyncedData = losesAll;
    }

    @Override
    public void serveClientsFirstOnResume(boolean clientsFirst) {
        servesClientsFirstOnResume = clientsFirst;
    }

    @Override
    public CompletableFuture<Void> strike(Injection injection) {
        boolean isNew = injections.add(injection);
        boolean power = injection instanceof Injection.PowerLoss;
        CompletableFuture<Void> reached = reach(power ? injection.nodes() : Set.of());
        return switch (injection) {
            case Injection.DiskFailed(var failure, int strength, var victims)
                    when failure == DiskFailure.FLIP ->
                    isNew ? reached.thenRun(() -> flip(victims)) : reached;
            case Injection.ClockSkew skewed when skewed.error() == ClockError.JUMP -> {
                leap(skewed);
                yield reached;
            }
            case Injection.Impaired impaired when impaired.impairment() == Impairment.FLAPPING -> {
                flap(impaired);
                yield reached;
            }
            case Injection.Reconfigured reconfigured ->
                    reached.thenCompose(struck -> administrator.strike(reconfigured));
            default -> reached;
        };
    }

    @Override
    public CompletableFuture<Void> heal(Injection injection) {
        injections.remove(injection);
        CompletableFuture<Void> reached = reach(Set.of());
        return injection instanceof Injection.Reconfigured reconfigured
                ? reached.thenCompose(healed -> administrator.heal(reconfigured))
                : reached;
    }

    @Override
    public CompletableFuture<Map<Link, Long>> traffic() {
        return CompletableFuture.completedFuture(network.traffic(ids));
    }

    @Override
    public Set<NodeId> lost() {
        Set<NodeId> lost = new TreeSet<>(ids);
        lost.removeIf(node -> node(node).whyLost().isEmpty());
        return lost;
    }

    /// Only a minority may be lost for good, and only if no members are removed: the first of the two kinds excludes the other.
    private void flip(Set<NodeId> victims) {
        for (NodeId victim : victims) {
            long atRisk = nodes.values().stream().filter(Machine::atRisk).count();
            boolean mayBeLost =
                    node(victim).atRisk()
                            || (atRisk < (roles().selectVoters(ids).size() - 1) / 2
                                    && !administrator.hasAskedToRemove());
            if (mayBeLost && node(victim).life() == Life.DEAD) {
                node(victim).flip();
            }
        }
    }

    private void leap(Injection.ClockSkew injection) {
        if (injections.contains(injection)) {
            injection.nodes().forEach(victim -> node(victim).leap(injection.leapNanos()));
            time.after(Injection.ClockSkew.BETWEEN_LEAPS_NANOS, () -> leap(injection));
        }
    }

    private void flap(Injection.Impaired injection) {
        if (!flapped.remove(injection) && injections.contains(injection)) {
            flapped.add(injection);
        }
        cut(DesiredState.of(injections));
        if (injections.contains(injection)) {
            long nanos = injection.strength() * Injection.Impaired.MAX_FLAP_NANOS / 100;
            time.after(nanos, () -> flap(injection));
        }
    }

    private void cut(DesiredState desired) {
        flapped.removeIf(injection -> !injections.contains(injection));
        Set<Link> cut = flapped.isEmpty() ? desired.cut() : new TreeSet<>(desired.cut());
        flapped.forEach(injection -> cut.addAll(injection.links()));
        network.cut(cut);
    }

    /// Applies the desired state of all injections in force. The `powerless` machines lose power now.
    private CompletableFuture<Void> reach(Set<NodeId> powerless) {
        DesiredState desired = DesiredState.of(injections);
        cut(desired);
        network.trouble(List.copyOf(injections));
        List<CompletableFuture<Void>> reached = new ArrayList<>();
        for (Machine node : nodes.values()) {
            reachMachine(node);
            reached.add(reach(node, desired.life(node.id), powerless.contains(node.id)));
        }
        return CompletableFuture.allOf(reached.toArray(CompletableFuture[]::new));
    }

    private void reachMachine(Machine node) {
        long slowSync = 0;
        long left = Long.MAX_VALUE;
        double rate = 1;
        boolean storm = false;
        for (Injection injection : injections) {
            if (!injection.nodes().contains(node.id)) {
                continue;
            }
            switch (injection) {
                case Injection.DiskFailed failed -> {
                    slowSync = Math.max(slowSync, failed.syncNanos());
                    if (failed.failure() == DiskFailure.FULL) {
                        left = failed.strength() * MAX_LEFT_BYTES / 100;
                    }
                }
                case Injection.ClockSkew skewed -> rate = skewed.rate();
                case Injection.Storm inElectionStorm -> storm = true;
                default -> {}
            }
        }
        node.slowSyncNanos = slowSync;
        node.rate(rate);
        node.storm(storm);
        if (left == Long.MAX_VALUE) {
            node.makeRoom();
        } else if (!node.full) {
            node.fill(left);
        }
    }

    private CompletableFuture<Void> reach(Machine node, Life wanted, boolean powerless) {
        if (node.life() == wanted && !powerless) {
            return CompletableFuture.completedFuture(null);
        }
        if (wanted != Life.DEAD && node.life() == Life.DEAD) {
            return CompletableFuture.runAsync(() -> start(node), in(node.startNanos()));
        }
        CompletableFuture<Void> reached = new CompletableFuture<>();
        if (wanted == Life.DEAD) {
            node.kill(powerless, () -> reached.complete(null));
            return reached;
        }
        if (wanted == Life.PAUSED) {
            node.pause();
        } else {
            node.resume();
        }
        return CompletableFuture.completedFuture(null);
    }

    /// Unless another fault has struck in the meantime.
    private void start(Machine node) {
        Life wanted = DesiredState.of(injections).life(node.id);
        if (wanted != Life.DEAD) {
            node.start();
        }
        if (wanted == Life.PAUSED) {
            node.pause();
        }
    }

    @Override
    public CompletableFuture<ProbeResult> probe(Injection injection, boolean expectEffect) {
        DesiredState desired = DesiredState.expected(injections, injection, expectEffect);
        return switch (injection) {
            case Injection.Cut(var links) -> probeLinks(links, desired);
            case Injection.Stopped(var victims) -> probeProcesses(victims, desired);
            case Injection.Silenced(var victims) -> probeProcesses(victims, desired);
            case Injection.AtConnections tcp ->
                    asked(() -> new ProbeResult(false, "no connections"));
            case Injection.Late late -> asked(() -> new ProbeResult(false, "no connections"));
            case Injection.LateMessages late ->
                    asked(() -> new ProbeResult(false, "no connections"));
            case Injection.Killed(var victims) -> probeProcesses(victims, desired);
            case Injection.Paused(var victims) -> probeProcesses(victims, desired);
            case Injection.PowerLoss(var victims) -> probeProcesses(victims, desired);
            case Injection.Impaired impaired ->
                    probeTrouble(impaired, impaired.impairment(), expectEffect);
            case Injection.Sized sized -> probeTrouble(sized, sized.impairment(), expectEffect);
            case Injection.DiskFailed(var failure, int strength, var victims) ->
                    probeEach(
                            victims,
                            ASK_NANOS,
                            node -> atDisk(node, failure, expectEffect, desired.life(node.id)));
            case Injection.ClockSkew skewed -> probeClocks(skewed, expectEffect);
            case Injection.Reconfigured reconfigured ->
                    CompletableFuture.runAsync(() -> {}, in(ASK_NANOS))
                            .thenCompose(asked -> administrator.probe(reconfigured, expectEffect));
            case Injection.FilesDamaged damaged -> asked(() -> new ProbeResult(false, "no files"));
            case Injection.AtOutside outside -> asked(() -> new ProbeResult(false, "no stubs"));
            case Injection.AtCall _, Injection.Preempted _ ->
                    asked(() -> new ProbeResult(false, "no system calls"));
            case Injection.Unreachable unreachable ->
                    asked(() -> new ProbeResult(false, "no routes"));
            case Injection.Lost lost ->
                    asked(() -> new ProbeResult(false, "no node is lost for good"));
            case Injection.Steps steps -> asked(() -> new ProbeResult(false, "no steps"));
            case Injection.Maintained chore -> asked(() -> new ProbeResult(false, "no chores"));
            case Injection.Storm(var victims) ->
                    asked(() -> {
                        List<NodeId> storming =
                                victims.stream().filter(it -> node(it).storms()).toList();
                        String evidence = "the shortest timeout is drawn by " + storming;
                        return new ProbeResult(storming.isEmpty() != expectEffect, evidence);
                    });
        };
    }

    private CompletableFuture<ProbeResult> probeProcesses(
            Set<NodeId> victims, DesiredState desired) {
        return asked(() -> {
            Map<NodeId, Life> lives = new TreeMap<>();
            victims.forEach(victim -> lives.put(victim, node(victim).life()));
            boolean asExpected = victims.stream().allMatch(it -> lives.get(it) == desired.life(it));
            return new ProbeResult(asExpected, "the processes are " + lives);
        });
    }

    private CompletableFuture<ProbeResult> probeLinks(Set<Link> links, DesiredState desired) {
        Set<Link> arrived = new TreeSet<>(links);
        arrived.removeIf(link -> latencies(link).findAny().isEmpty());
        boolean asExpected =
                links.stream().allMatch(it -> arrived.contains(it) != desired.cut().contains(it));
        String evidence =
                "of what was sent over %s links it arrived over %s"
                        .formatted(links.size(), arrived.size());
        return in(probeNanos(), () -> new ProbeResult(asExpected, evidence));
    }

    private long probeNanos() {
        return LOOK_NANOS + 10 * conditions.latencyNanos();
    }

    /// Sends messages over a link, and returns the latency of each copy that arrives while a probe waits.
    private LongStream latencies(Link link) {
        long wait = probeNanos();
        return LongStream.of(network.line(link).probe(PROBES)).filter(took -> took <= wait);
    }

    private CompletableFuture<ProbeResult> probeTrouble(
            Injection injection, Impairment impairment, boolean expectEffect) {
        if (injection instanceof Injection.Impaired flapping && impairment == Impairment.FLAPPING) {
            return asked(() -> {
                String state = flapped.contains(flapping) ? "down" : "up";
                boolean asExpected = injections.contains(injection) == expectEffect;
                return new ProbeResult(asExpected, "the links are " + state + " at this moment");
            });
        }
        int links = injection.impairedLinks().size();
        int sent = PROBES * links;
        long[] took = injection.impairedLinks().stream().flatMapToLong(this::latencies).toArray();
        double late = LongStream.of(took).average().orElse(LOOK_NANOS);
        boolean effective =
                switch (impairment) {
                    // Where links keep the order, messages that were sent together arrive one after
                    // the other.
                    case SLOW, SLOW_LINK, REORDER ->
                            took.length < sent / 2 || late > 4 * conditions.latencyNanos();
                    case LOSSY -> took.length < sent;
                    case DUPLICATE -> took.length > sent;
                    case FLAPPING, THROTTLED, RESET -> false;
                };
        String evidence =
                String.format(
                        Locale.ROOT,
                        "of %s messages over %s links %s arrived, after %.1f ms on average",
                        sent,
                        links,
                        took.length,
                        late / MILLI);
        return in(
                probeNanos(),
                () ->
                        new ProbeResult(
                                expectEffect ? effective : !injections.contains(injection),
                                evidence));
    }

    private static ProbeResult atDisk(
            Machine node, DiskFailure failure, boolean expectEffect, Life expected) {
        NodeId id = node.id;
        Life life = node.life();
        return switch (failure) {
            case SLOW -> {
                long millis = node.slowSyncNanos / MILLI;
                String evidence = "a sync of %s takes %s ms longer".formatted(id, millis);
                yield new ProbeResult(node.slowSyncNanos > 0 == expectEffect, evidence);
            }
            case FULL -> {
                String room = node.full ? " is full" : " has room";
                String evidence = "the disk of " + id + room + ", its process is " + life;
                yield new ProbeResult(node.full == expectEffect, evidence);
            }
            case FAIL -> new ProbeResult(!expectEffect, "syncs of " + id + " do not fail");
            case FLIP -> {
                Optional<String> lost = node.whyLost();
                String flip = node.atRisk() ? ", a bit on its disk changed" : "";
                String fate = lost.map(why -> " stays down: " + why).orElse(" is " + life + flip);
                boolean isExcused = !expectEffect && lost.isPresent();
                yield new ProbeResult(life == expected || isExcused, id + fate);
            }
        };
    }

    private CompletableFuture<ProbeResult> probeEach(
            Collection<NodeId> victims, long nanos, Function<Machine, ProbeResult> probe) {
        Supplier<List<ProbeResult>> each =
                () -> victims.stream().map(this::node).map(probe).toList();
        return in(nanos, each)
                .thenApply(seen ->
                        new ProbeResult(
                                seen.stream().allMatch(ProbeResult::asExpected),
                                seen.stream().map(ProbeResult::evidence).collect(joining("; "))));
    }

    /// Probes how long an interval takes on the clocks. A jumping clock may not jump within it.
    private CompletableFuture<ProbeResult> probeClocks(
            Injection.ClockSkew injection, boolean expectEffect) {
        boolean jumps = expectEffect && injection.error() == ClockError.JUMP;
        long interval = jumps ? Injection.ClockSkew.BETWEEN_LEAPS_NANOS : 10 * MILLI;
        long began = time.nanos();
        Map<NodeId, Long> before = new TreeMap<>();
        injection.nodes().forEach(victim -> before.put(victim, node(victim).clock.nanos()));
        Function<Machine, ProbeResult> probe =
                node -> {
                    double elapsed = time.nanos() - began;
                    double rate = (node.clock.nanos() - before.getOrDefault(node.id, 0L)) / elapsed;
                    boolean right = Math.abs(rate - 1) <= conditions.drift() + 1e-3;
                    String evidence =
                            String.format(
                                    Locale.ROOT,
                                    "the clock of %s went %.2f times as fast as time",
                                    node.id,
                                    rate);
                    return new ProbeResult(right != expectEffect, evidence);
                };
        return probeEach(injection.nodes(), interval, probe);
    }

    @Override
    public CompletableFuture<Breach> breach() {
        return breaches.first();
    }

    @Override
    public CompletableFuture<Optional<NodeStatus>> listMembers() {
        return administrator.listMembers();
    }

    @Override
    public void onMemberEvent(Consumer<LongFunction<NemesisEvent>> listener) {
        administrator.onEvent(listener);
    }

    @Override
    public void onNodeFailure(Consumer<NodeFailed> listener) {
        failureListener = listener;
    }

    /// Records an excused failure of a node. Any other is a [breach][#breach].
    void reportFailure(NodeFailed failure) {
        failureListener.accept(failure);
    }

    @Override
    public BooleanSupplier watchLogs(Pattern pattern) {
        AtomicBoolean isSeen = new AtomicBoolean();
        logListeners.add(line -> isSeen.compareAndSet(false, pattern.matcher(line).find()));
        return isSeen::get;
    }

    @Override
    public Path nodeDirectory(NodeId node) {
        return directory.resolve(node.name());
    }

    @Override
    public void close() {
        nodes.values().forEach(Machine::close);
        if (messages != null) {
            for (NodeId node : ids) {
                messages.write(
                        node, nodeDirectory(node), deployment::describe, deployment.explain(node));
            }
        }
    }

    private <T> CompletableFuture<T> asked(Supplier<T> answer) {
        return in(ASK_NANOS, answer);
    }

    private <T> CompletableFuture<T> in(long nanos, Supplier<T> outcome) {
        return CompletableFuture.supplyAsync(outcome, in(nanos));
    }

    private Executor in(long nanos) {
        return task -> time.after(nanos, task);
    }
}
