package dev.ordeal.junit;

import dev.ordeal.nemesis.attached.AttachedCluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.JvmCluster;
import dev.ordeal.virtual.agent.Simulation;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.workload.JavaTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/// The parameter of a test with [OrdealTest]: the seed, recorded clients, and the checks at the end.
public final class Ordeal {
    /// One step of a client, which repeats it.
    @FunctionalInterface
    public interface Step {
        void next(RecordedClient client) throws Exception;
    }

    /// Decides when a client has made enough steps.
    private interface Length {
        /// Calls that take nanoseconds rarely overlap: 50 steps did not show a lost update in any of 20 seeds, and 500 showed it in half of them.
        Length USUAL = (steps, nanos) -> steps >= 50 && (steps >= 1_000 || nanos >= 500_000_000);

        boolean isReached(int steps, long nanos);
    }

    /// Faults need some seconds.
    private static final Duration TIME_WITH_NODES = Duration.ofSeconds(10);

    private final long seed;

    /// Null in a [recall][TestRecall], until the test asks for it.
    private @Nullable Path folder;

    private final Recorder recorder;
    final Set<String> checks = new LinkedHashSet<>();
    final List<String> answers = new ArrayList<>();
    private final SplittableRandom seeds;
    final List<SystemOrdeal> systems = new ArrayList<>();
    final List<SystemOutcome> outcomes = new ArrayList<>();

    /// Null unless the test has nodes beside clients of its own.
    @Nullable Chaos chaos;

    private final List<String> allowed = new ArrayList<>();
    private final @Nullable Path plan;

    /// Null unless JUnit runs the test in this JVM.
    @Nullable TestInvocation invocation;

    /// The instance of the test's class, after those of the classes in which it is nested.
    final List<Object> instances = new ArrayList<>();

    /// The method of a [recall][TestRecall] or a [listing][TestListing], and the run at which that leaves it; null: the test runs.
    private @Nullable SystemName recalled;

    /// The test's calls of `run()` and `explore(…)` so far.
    final List<WrittenRun> startedRuns = new ArrayList<>();

    private volatile boolean wasAskedForSeed;
    private int clients = 4;
    private Length length = Length.USUAL;

    /// The time for which faults are planned at once.
    private volatile Duration faultTime = TIME_WITH_NODES;

    /// Whether the test runs in virtual time, where it has no nodes.
    private final boolean alone;

    /// @param plan the file of a finding for a [SystemOrdeal]; null: the seed makes the plan
    Ordeal(long seed, @Nullable Path folder, @Nullable Path plan, boolean alone) {
        this.alone = alone;
        this.recorder = new Recorder(alone);
        this.seed = seed;
        this.folder = folder;
        this.plan = plan;
        this.seeds = new SplittableRandom(seed);
    }

    /// Creates the parameter of a test that is called only for the description of one of its runs.
    static Ordeal forRecall(SystemName name) {
        Ordeal ordeal =
                new Ordeal(
                        Objects.requireNonNullElse(name.seed(), 1L),
                        null,
                        null,
                        /* alone= */ false);
        ordeal.recalled = name;
        return ordeal;
    }

    boolean isRecall() {
        return recalled != null;
    }

    /// Ends a test that is only being listed, where it would make calls or inject faults without a plan.
    private void abortIfListed() {
        if (recalled != null && recalled.run() == TestListing.ALL_RUNS) {
            throw new TestAbortedException("the test is only listed");
        }
    }

    /// Returns the absolute path of a file of the project, such as `target/server.jar`. Use it in the commands of nodes, and instead
    /// of `toAbsolutePath()`, because a simulation calls the test in another working directory.
    public static Path projectFile(String path) {
        return JavaTest.projectDirectory().resolve(path).normalize();
    }

    /// The seed of this invocation. It determines what each client does, and in a [repeatable][OrdealTest#repeatable()] test also how the
    /// threads interleave.
    public long seed() {
        wasAskedForSeed = true;
        return seed;
    }

    /// An existing folder for the files of this invocation.
    public Path folder() {
        if (folder == null) {
            folder =
                    ClusterException.attempt(
                            "create a temporary directory",
                            () -> Files.createTempDirectory("ordeal-test"));
        }
        return folder;
    }

    /// Sets the number of concurrent clients; by default 4.
    public Ordeal clients(int number) {
        clients = positive(number);
        return this;
    }

    /// Sets the number of steps of each client; by default 1,000, or as many as half a second allows, and 50 at least. With
    /// nodes, clients work for 10 s. Under faults they make further steps, until the healed cluster has served them.
    public Ordeal operations(int number) {
        int most = positive(number);
        length = (steps, nanos) -> steps >= most;
        return this;
    }

    /// Lets clients repeat their steps for this time, instead of a fixed number.
    public Ordeal time(Duration duration) {
        length = (steps, nanos) -> nanos >= duration.toNanos();
        faultTime = duration;
        return this;
    }

    private static int positive(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("at least 1 is needed, not " + number);
        }
        return number;
    }

    /// Names exceptions after which a call certainly had no effect and never will.
    @SafeVarargs
    @SuppressWarnings("varargs")
    public final Ordeal noEffect(Class<? extends Throwable>... exceptions) {
        recorder.noEffect(List.of(exceptions));
        return this;
    }

    /// Adds a check that the history is linearizable, beside the one in the annotation.
    public Ordeal expect(String model) {
        return expectCheck("linearizable " + model);
    }

    /// Adds a check of the judge, by its name.
    public Ordeal expectCheck(String check) {
        HistoryAssert.requireCheck(check);
        checks.add(check);
        return this;
    }

    /// Says what the recorded answers mean, as `--answers` does: `"cas=0:done,incr=old"`.
    public Ordeal answers(String... rules) {
        answers.addAll(List.of(rules));
        return this;
    }

    /// Describes a test of a whole replicated system, which must then be [run][SystemOrdeal#run()].
    public SystemOrdeal system(TestedSystem system) {
        return describe(new BaseSystem.Instance(system));
    }

    /// The same for nodes that a command starts. The test must add a [client][SystemOrdeal#client].
    public SystemOrdeal system(TestServer server) {
        return system(ServerSystem.of(server));
    }

    /// The same for a system that an `ordeal.yaml` describes. If the test adds a [client][SystemOrdeal#client], the file needs
    /// neither `client` nor `claims`.
    public SystemOrdeal system(Path yaml) {
        return system(yaml.toString());
    }

    /// The same for a system as `ordeal run --system` names it, such as `etcd` or `postgres@15.18`.
    public SystemOrdeal system(String name) {
        boolean isFile = isRecall() && RunOrigin.isDescription(name);
        return describe(new BaseSystem.Named(isFile ? projectFile(name).toString() : name));
    }

    /// The same for processes or containers that the test has started itself. The test must add a [client][SystemOrdeal#client],
    /// and cannot run in simulation.
    public SystemOrdeal system(ChaosNode first, ChaosNode... others) {
        return system(new OwnNodes(Stream.concat(Stream.of(first), Stream.of(others)).toList()));
    }

    private SystemOrdeal describe(BaseSystem base) {
        refuseNodes();
        SystemOrdeal test = new SystemOrdeal(this, base);
        systems.add(test);
        return test;
    }

    /// Runs or searches a system, and keeps the outcome for the end of the test.
    ///
    /// @param budget of a search; null: one run
    void start(SystemOrdeal test, @Nullable Duration budget) {
        test.hasRun = true;
        test.parts.fingerprints = TestFingerprints.ofRun(test, instances, folder);
        Class<?> testClass = instances.getLast().getClass();
        SystemName name =
                new SystemName(
                        testClass.getName(),
                        recalled != null
                                ? recalled.method()
                                : Objects.requireNonNull(invocation).method().getName(),
                        startedRuns.size() + 1,
                        wasAskedForSeed ? seed : null);
        test.parts.written = new WrittenRun(test, name, testClass, budget != null);
        startedRuns.add(test.parts.written);
        if (recalled != null) {
            if (name.run() == recalled.run()) {
                throw new TestRecall.Reached(test);
            }
            return;
        }
        new SystemStart(test, name, Objects.requireNonNull(invocation), seed, folder())
                .execute(plan, budget)
                .ifPresent(outcomes::add);
    }

    /// Starts Java programs as the nodes of a [repeatable][OrdealTest#repeatable()] test. Each is a process with its own classes, static
    /// fields, disk and clock, all in one JVM and in virtual time. Returns when they accept connections.
    ///
    /// @param main the class whose `main` method starts a node, with the class path of the test
    /// @param arguments of a node: its ports are `node.listen("client")` and `node.listen("peer")`, and the folder `node.data()` is on
    ///     its disk
    public Nodes nodes(int number, Class<?> main, Function<Placement, List<String>> arguments) {
        if (!alone) {
            throw new IllegalStateException(
                    "nodes(…) is for repeatable tests: write @OrdealTest(repeatable = true), or start the nodes yourself and call chaos(…)");
        }
        // A whole program has very many steps, so its threads may take turns less often.
        Simulation here = Objects.requireNonNull(Simulation.here());
        here.preemption *= 1_000;
        here.switches = null;
        Programs programs = new Programs(main, arguments);
        ClusterSpec spec = new ClusterSpec(number, folder().resolve("nodes"), programs, seed);
        return new Nodes(
                programs, begin(programs, loop -> JvmCluster.create(spec.allowing(allowed), loop)));
    }

    private Chaos begin(TestedSystem system, Function<EventLoop, LiveCluster> nodes) {
        abortIfListed();
        if (chaos != null) {
            throw new IllegalStateException(
                    "a test has one cluster: name all its nodes and faults in one call");
        }
        if (length.equals(Length.USUAL)) {
            time(TIME_WITH_NODES);
        }
        Chaos begun = new Chaos(recorder, system, nodes, () -> faultTime, seeds.nextLong());
        chaos = begun;
        begun.begin();
        return begun;
    }

    /// Lifts all faults, and stops the nodes that the test has not started itself.
    void closeChaos() {
        if (chaos != null) {
            chaos.close();
        }
    }

    /// Injects faults into these nodes while the clients of [#run(Step)] work. Then every node runs again, every link is open, and
    /// the clients go on until the cluster has served them. The test is judged as any run: it fails if the cluster does not
    /// recover, or if a fault never took effect.
    ///
    /// @param faults as `ordeal run --faults` takes them: `kill,pause:one,partition`
    public Ordeal chaos(String faults, ChaosNode... nodes) {
        refuseNodes();
        // A mistyped name is reported before anything starts.
        boolean needsClocks =
                Faults.parse(faults).stream()
                        .anyMatch(fault -> fault.needs().contains(Control.CLOCK));
        OwnNodes system = new OwnNodes(List.of(nodes));
        ClusterSpec plain = new ClusterSpec(nodes.length, folder().resolve("nodes"), system);
        ClusterSpec spec = needsClocks && system.areContainers() ? plain.withClocks() : plain;
        begin(system, loop -> AttachedCluster.create(spec.allowing(allowed), loop)).request(faults);
        return this;
    }

    /// Names failures that nodes may have. Otherwise the test fails if a node ends by itself or writes a panic to its log. Call it
    /// before [#chaos(String, ChaosNode...)].
    ///
    /// @param texts in the line of the log that says why the node failed, or in its exit code: `exit code 3`
    public Ordeal allow(String... texts) {
        allowed.addAll(List.of(texts));
        return this;
    }

    private void refuseNodes() {
        if (alone) {
            throw new IllegalStateException(
                    "a repeatable test runs in one JVM: start its nodes there with ordeal.nodes(…), or leave out repeatable = true");
        }
    }

    /// The recorded history.
    public Recorder recorder() {
        return recorder;
    }

    /// Makes a client for a thread of the test.
    public RecordedClient client() {
        return recorder.client(seeds.nextLong());
    }

    /// Runs all clients at the same time. Returns when they have ended and the [chaos][#chaos(String, ChaosNode...)] is over, so
    /// that the test may stop its nodes.
    ///
    /// @throws Exception that a step threw outside a recorded call, because the test is wrong
    public void run(Step step) throws Exception {
        abortIfListed();
        if (chaos != null) {
            chaos.clients.noteStarted(clients);
        }
        CountDownLatch ready = new CountDownLatch(clients);
        List<Future<?>> ends = new ArrayList<>();
        ThreadFactory daemons = Thread.ofPlatform().name("client-", 0).daemon().factory();
        try (ExecutorService threads = Executors.newFixedThreadPool(clients, daemons)) {
            for (int i = 0; i < clients; i++) {
                RecordedClient client = client();
                ends.add(
                        threads.submit(() -> {
                            ready.countDown();
                            ready.await();
                            if (chaos == null) {
                                repeat(step, client);
                            } else {
                                repeatUnder(chaos, new PacedStep(step, alone), client);
                            }
                            return null;
                        }));
            }
            for (Future<?> end : ends) {
                end.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Exception cause) {
                throw cause;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e;
        } finally {
            if (chaos != null) {
                chaos.awaitHealing();
            }
        }
    }

    private void repeat(Step step, RecordedClient client) throws Exception {
        long began = System.nanoTime();
        for (int steps = 0; !length.isReached(steps, System.nanoTime() - began); steps++) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            step.next(client);
        }
    }

    /// Repeats the step as the test has asked, and then for as long as the faults and the healing need clients.
    private void repeatUnder(Chaos faults, Step step, RecordedClient client) throws Exception {
        try {
            repeat(step, client);
            faults.clients.noteFinished();
            while (faults.needsClients() && !Thread.currentThread().isInterrupted()) {
                step.next(client);
            }
        } catch (Exception | Error e) {
            faults.clients.noteStopped(); // The test has failed, so further faults are in vain.
            throw e;
        }
    }
}
