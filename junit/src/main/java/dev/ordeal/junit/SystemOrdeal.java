package dev.ordeal.junit;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.docker.ContainerLauncher;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tests a whole replicated system, like `ordeal run`: it starts the nodes, clients work, faults strike and are lifted, and the
/// record is judged.
///
/// ```java
/// ordeal.system(ETCD).client(JETCD).linearizable(MODEL).faults("partition").cluster("simulation").run();
/// ```
///
/// A simulation runs in another JVM. It gets the test's objects by calling the test method again, after its `@BeforeAll` and
/// `@BeforeEach` methods, up to [#run()] or [#explore]. It sees the same system properties there, but no JUnit extensions, and
/// finds its files with [Ordeal#projectFile]. A test that comes out differently there is refused.
public final class SystemOrdeal {
    private static final String TESTCONTAINERS = "testcontainers";
    private static final Duration DEFAULT_RETESTING = Duration.ofSeconds(5);

    private final Ordeal ordeal;
    final BaseSystem base;
    final TestParts parts = new TestParts();
    final RunOptions options = new RunOptions();
    SessionOptions.ClusterFactory clusters = LiveClusters::create;

    /// Whether plans name the system by its own name, although the test has passed an instance.
    boolean isBuiltIn;

    /// Null: a run is not shrunk, and a search takes its default.
    @Nullable Duration shrinking;

    Duration retesting = DEFAULT_RETESTING;
    boolean keeps;
    boolean hasRun;

    SystemOrdeal(Ordeal ordeal, BaseSystem base) {
        this.ordeal = ordeal;
        this.base = base;
    }

    /// Sets the client, in place of the one that the system may have.
    public SystemOrdeal client(TestClient<?> client) {
        parts.client = client;
        return this;
    }

    /// Chooses a built-in workload, such as `register`, `set` or `list-append`, which brings its checks. The default is `register`,
    /// unless the test's [client][#client] has other operations than `read`, `write` and `cas`, or the test has a
    /// [model][#linearizable] for them: the load then consists of all operations of that client, equally often.
    public SystemOrdeal workload(String name) {
        parts.resetWorkload();
        parts.workloadName = name;
        return this;
    }

    /// Sets a workload of your own, which needs no service file. [#operations] is shorter, if it is enough.
    public SystemOrdeal workload(Workload workload) {
        parts.resetWorkload();
        parts.workloadInstance = workload;
        return this;
    }

    /// Draws each operation of the load with a function, in place of a workload. The test then needs a [model][#linearizable] or a
    /// [check][#check(String, Consumer)].
    ///
    /// ```java
    /// .operations(draw -> draw.random().nextInt(4) == 0 ? draw.operation("put", draw.fresh()) : draw.operation("read"))
    /// ```
    public SystemOrdeal operations(Function<Draw, Operation> generator) {
        parts.resetWorkload();
        parts.generator = generator;
        return this;
    }

    /// Names the operation that reads a key after healing, in a test with its own operations; by default `read`, if the client has
    /// that. It has no argument, and is sent three times for each key, through different clients.
    public SystemOrdeal finalOperation(String name) {
        parts.finalOperation = name;
        return this;
    }

    /// Sets the consistency that a built-in workload is checked against, such as `serializable`, `snapshot-isolation` or
    /// `stale-reads`. By default it is what the system claims, or else `linearizable`, and `serializable` for transactions.
    public SystemOrdeal claim(String level) {
        parts.claim = level;
        return this;
    }

    /// Says that the system may lose acknowledged transactions, as asynchronous replication does in a failover. Their durability is
    /// then not checked, and the verdict says so.
    public SystemOrdeal mayLoseCommits() {
        parts.mayLoseCommits = true;
        return this;
    }

    /// Says when a lock may end without a release. Without that, a second grant of a held lock is undecided.
    public SystemOrdeal lockExpiry(LockExpiry expiry) {
        parts.lockExpiry = expiry;
        return this;
    }

    /// Checks that the history is linearizable by a model, such as one from [Model#of]. This replaces a workload's own checks of
    /// the data.
    public SystemOrdeal linearizable(Model<?> model) {
        parts.model = model;
        return this;
    }

    /// Adds a check that makes assertions about the history, with JUnit, AssertJ or any other library. An [AssertionError] is a
    /// violation. It is called for every run, also for those of a search and of shrinking, and must depend only on the history.
    public SystemOrdeal check(String name, Consumer<History> assertions) {
        return check(new AssertedCheck(name, assertions));
    }

    /// Adds a check that returns a finding itself, and so can name the operations that are its evidence.
    public SystemOrdeal check(Check check) {
        if (Judge.isTaken(check.name())
                || parts.checks.stream().anyMatch(other -> other.name().equals(check.name()))) {
            throw new IllegalArgumentException(
                    "there is already a check named \"" + check.name() + "\": rename yours");
        }
        parts.checks.add(check);
        return this;
    }

    /// Sets the faults, as `ordeal run --faults` takes them: `partition,kill:one`. By default, a run has none, and a
    /// [search][#explore] has all that the system tolerates.
    public SystemOrdeal faults(String list) {
        options.faults = list;
        return this;
    }

    /// Defines a fault of your own, and injects it beside the other [faults][#faults]. [TestClient#step] makes a step that uses your
    /// client library.
    ///
    /// ```java
    /// .fault(FaultDefinition.of("failover", At.LEADER, FaultStep.kill(), JDBC.step("promote", db -> promote(db)).at(Role.OTHER)))
    /// ```
    public SystemOrdeal fault(FaultDefinition definition) {
        if (Faults.isBuiltIn(definition.name()) || options.ownFaults.contains(definition.name())) {
            throw new IllegalArgumentException(
                    "there is already a fault named \"" + definition.name() + "\": rename yours");
        }
        parts.faults.add(definition);
        options.ownFaults.add(definition.name());
        return this;
    }

    /// The same for a fault that runs these steps at one node, and needs none to undo them, such as a compaction.
    public SystemOrdeal fault(String name, FaultStep... steps) {
        return fault(FaultDefinition.of(name, FaultDefinition.At.ONE, steps));
    }

    /// Sets the length of the load and the faults; by default 10 s, without healing and judging.
    public SystemOrdeal time(Duration duration) {
        options.time = duration;
        return this;
    }

    /// Sets about how long each fault lasts, and the gap before the next one, as `ordeal run --pace` does.
    public SystemOrdeal pace(Duration lasting, Duration gap) {
        options.pace = FaultPace.of(lasting, gap);
        return this;
    }

    /// Sets the clients' time-out; by default 1 s.
    public SystemOrdeal timeout(Duration duration) {
        options.timeout = duration;
        return this;
    }

    /// Sets the number of nodes; by default the system's usual number.
    public SystemOrdeal nodes(int number) {
        options.nodes = number;
        return this;
    }

    /// Sets the number of concurrent clients, which are spread evenly over the nodes.
    public SystemOrdeal clients(int number) {
        options.clients = number;
        return this;
    }

    /// Sets the operations in a second, of all clients together. By default it is 150, or as much of that as real nodes sustain.
    public SystemOrdeal rate(double perSecond) {
        options.rate = perSecond;
        return this;
    }

    /// Sets the number of keys that are in use at one time.
    public SystemOrdeal keys(int number) {
        options.keys = number;
        return this;
    }

    /// Keeps the same keys for the whole run, however long it is.
    public SystemOrdeal fixedKeys() {
        options.hasFixedKeys = true;
        return this;
    }

    /// Sets where the nodes run: `process` (the default), `netns`, `docker`, `testcontainers`, `ssh` with `-Dordeal.hosts=a,b,c`, or `simulation`, which is also called
    /// `virtual`. `-Dordeal.cluster=…` overrides it.
    public SystemOrdeal cluster(String kind) {
        if (kind.equals("jvm") || kind.equals("one-jvm")) {
            throw new IllegalArgumentException(
                    "a test runs nodes in one JVM with ordeal.nodes(…), and any program with cluster(\"simulation\"), not with cluster(\""
                            + kind
                            + "\")");
        }
        boolean usesTestcontainers = kind.equals(TESTCONTAINERS);
        String problem =
                "there is no cluster \"%s\"; choose from process, netns, docker, testcontainers, ssh, simulation, attach"
                        .formatted(kind);
        options.cluster =
                usesTestcontainers
                        ? ClusterKind.DOCKER
                        : ClusterKind.named(kind)
                                .orElseThrow(() -> new IllegalArgumentException(problem));
        parts.launchers = usesTestcontainers && !ordeal.isRecall() ? findLaunchers() : null;
        return this;
    }

    /// The launcher's class cannot even be loaded without Testcontainers.
    private static Supplier<ContainerLauncher> findLaunchers() {
        OptionalLibraries.TESTCONTAINERS.require();
        return TestcontainersLauncher::create;
    }

    /// Names failures that nodes may have, as `ordeal run --allow` takes them.
    public SystemOrdeal allow(String... texts) {
        options.allowed.addAll(List.of(texts));
        return this;
    }

    /// Spends about this time on reducing a violation to the few faults and operations that it needs. By default, a [run][#run()] is
    /// not shrunk, and a [search][#explore] takes 3 minutes. On real nodes a violation repeats
    /// only by chance, so shrinking takes much longer there.
    public SystemOrdeal shrink(Duration time) {
        shrinking = time;
        return this;
    }

    /// Writes a violation to `src/test/resources/ordeal/PACKAGE.CLASS.METHOD/`, as `-Dordeal.keep=true` does. From then on, the test first
    /// retests it.
    public SystemOrdeal keep() {
        keeps = true;
        return this;
    }

    /// Limits the time for each [kept][#keep] violation; by default 5 s. Its plan is always replayed, and variants of it follow until this
    /// time is over. If those tries have tested too little for a verdict, it goes on until they have.
    public SystemOrdeal retest(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("a retest needs a time of 0 or more, not " + time);
        }
        retesting = time;
        return this;
    }

    /// Stores the system's own name and its planted bug in the plan, so that the command line can replay it.
    SystemOrdeal builtIn(@Nullable String plantedBug) {
        isBuiltIn = true;
        options.bug = plantedBug;
        return this;
    }

    SystemOrdeal on(SessionOptions.ClusterFactory factory) {
        clusters = factory;
        return this;
    }

    /// Runs the test once and judges the record. A failure is [thrown][OrdealTest] when the test ends.
    ///
    /// @throws IllegalArgumentException before any node starts, if the parts of the test do not fit together
    /// @throws ClusterException if the system does not run, or the faults cannot be injected
    public void run() {
        ordeal.start(this, null);
    }

    /// Searches for a violation in simulation, like `ordeal explore`: it makes many short runs, and varies the faults and all
    /// settings that the test has left open. It shrinks the first violation, which is [thrown][OrdealTest] when the test ends.
    ///
    /// @param budget the real time of the search, for each seed of the test; shrinking comes on top
    /// @throws IllegalArgumentException before any node starts, if the test has chosen another cluster
    /// @throws ClusterException if the system does not run, or the faults cannot be injected
    public void explore(Duration budget) {
        if (!budget.isPositive()) {
            throw new IllegalArgumentException("a search needs a budget above 0, not " + budget);
        }
        ordeal.start(this, budget);
    }

    /// Returns the system with all that the test adds to it.
    TestedSystem createSystem() {
        return SystemOverlay.apply(createBaseSystem(), parts);
    }

    /// Returns the system without what the test adds to it.
    TestedSystem createBaseSystem() {
        return base.create(parts.client != null);
    }

    /// Whether the first run on such a cluster closes the test's instance of a system, or leaves its data in the test's own nodes.
    boolean isSingleUse(ClusterKind kind) {
        return kind.isRealTime()
                && base instanceof BaseSystem.Instance(TestedSystem system)
                && (system instanceof AutoCloseable || system instanceof OwnNodes);
    }
}
