package dev.ordeal.junit;

import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.TestOrigin;
import dev.ordeal.workloads.workload.TestProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides what a call of `run()` or `explore(…)` does in this invocation of a test, and under which name plans find its system.
final class SystemStart {

    /// More than the command line takes, because each run loads the test's client library again.
    private static final Duration DEFAULT_SHRINKING = Duration.ofMinutes(3);

    private final SystemOrdeal test;
    private final SystemName testName;
    private final TestInvocation invocation;
    private final long seed;
    private final Path folder;
    private final TestedSystem system;

    /// The name in plans: that of the test, unless every process knows the system without it.
    private final String name;

    private final SystemRun runs;

    SystemStart(
            SystemOrdeal test,
            SystemName testName,
            TestInvocation invocation,
            long seed,
            Path folder) {
        this.test = test;
        this.testName = testName;
        this.invocation = invocation;
        this.seed = seed;
        this.folder = folder;
        if (invocation.cluster() != null) {
            test.cluster(invocation.cluster());
        }
        this.system = test.createBaseSystem();
        if (test.parts.model != null) {
            test.options.fitTo(test.parts.model, system);
        }
        Optional<String> registered =
                test.isBuiltIn ? Optional.of(system.name()) : test.base.registeredName();
        this.name = registered.filter(any -> test.parts.isEmpty()).orElse(testName.toString());
        this.runs =
                new SystemRun(
                        folder,
                        SessionOptions.DEFAULT
                                .repeatedBy(run -> invocation.replayCommand(run.plan()).format())
                                .on(test.clusters));
    }

    /// Returns the outcome; empty if the invocation is about a stored plan of another run of the same test method.
    ///
    /// @param keptFinding the file that this invocation retests; null: none
    /// @param budget of a search; null: the test wants one run
    Optional<SystemOutcome> execute(@Nullable Path keptFinding, @Nullable Duration budget) {
        test.parts.requireComplete(system);
        Instances.add(testName.toString(), test::createSystem);
        try {
            if (keptFinding != null) {
                return retest(keptFinding);
            }
            Path replayed = invocation.replayedPlan();
            Optional<SystemOutcome> outcome =
                    replayed != null
                            ? replay(replayed)
                            : Optional.of(budget == null ? run() : explore(budget));
            return outcome.map(this::keepIfWanted);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("the test was interrupted", e);
        } catch (RuntimeException e) {
            throw SystemOutcome.maskFailure(e);
        } finally {
            Instances.remove(testName.toString());
        }
    }

    private SystemOutcome run() throws InterruptedException {
        requireCluster(test.options.clusterFor(system), name);
        if (test.shrinking != null && test.isSingleUse(test.options.clusterFor(system))) {
            throw new IllegalArgumentException(
                    "shrinking needs new nodes for each run, but this system can run only once: let Ordeal start its nodes, or leave out shrink(…)");
        }
        if (test.shrinking != null && test.shrinking.isPositive()) {
            requireVirtualLibrary("shrink(…)");
        }
        TestedSystem tested = test.createSystem();
        Scenario plan = test.options.drawPlan(name, tested, test.parts.workload(), seed, folder);
        SystemOutcome outcome =
                runs.record(
                        plan,
                        runs.sessions()
                                .choosingRate(test.options.rate == null)
                                .adapting((drawn, cluster) ->
                                        test.options.fitFaults(drawn, tested, cluster)));
        return test.shrinking != null
                        && test.shrinking.isPositive()
                        && outcome.verdict() instanceof Verdict.Violated
                ? runs.shrink(outcome, test.shrinking)
                : outcome;
    }

    private SystemOutcome explore(Duration budget) throws InterruptedException {
        ClusterKind chosen = test.options.cluster;
        if (chosen != null && chosen != ClusterKind.VIRTUAL) {
            throw new IllegalArgumentException(
                    "explore(…) needs the cluster simulation; on %s, use run() with several seeds"
                            .formatted(chosen.word()));
        }
        requireCluster(ClusterKind.VIRTUAL, name);
        Space space =
                test.options.createSpace(name, test.createSystem(), test.parts.workload(), seed);
        return runs.explore(
                space, budget, Objects.requireNonNullElse(test.shrinking, DEFAULT_SHRINKING));
    }

    /// @param given a plan, or the directory of a run
    static Path findPlanFile(Path given) {
        return Files.isDirectory(given) ? given.resolve("plan.json") : given;
    }

    private Optional<SystemOutcome> replay(Path given) {
        Path file = findPlanFile(given);
        String stored = RegressionFile.readSystem(file);
        Optional<SystemName> owner = SystemName.parse(stored);
        if (owner.isPresent()
                && (!owner.get().hasSameMethod(testName) || owner.get().run() != testName.run())) {
            return Optional.empty();
        }
        return Optional.of(doubtWithoutProperties(runs.replay(read(file).plan(), file), file));
    }

    /// A kept file belongs to the test in whose directory it is, even if the test had another name then.
    private Optional<SystemOutcome> retest(Path file) throws InterruptedException {
        Optional<SystemName> owner = SystemName.parse(RegressionFile.readSystem(file));
        if (owner.isPresent() && owner.get().run() != testName.run()) {
            return Optional.empty();
        }
        requireVirtualLibrary("the retest of " + file.getFileName());
        Regression finding = read(file);
        Scenario plan = finding.plan();
        SystemOutcome outcome =
                runs.retest(finding, test.retesting, test.isSingleUse(plan.spec().cluster()));
        return Optional.of(doubtWithoutProperties(outcome, file));
    }

    /// Makes a valid outcome undecided if the stored plan ran with properties that this build lacks. It is too late to set them, since
    /// the test has described its system.
    private SystemOutcome doubtWithoutProperties(SystemOutcome outcome, Path file) {
        TestProperties stored =
                RegressionFile.readProperties(file)
                        .or(() ->
                                RunOrigin.in(
                                                Objects.requireNonNull(
                                                        file.toAbsolutePath().getParent()))
                                        .map(RunOrigin::test)
                                        .map(TestOrigin::properties))
                        .orElse(TestProperties.NONE);
        List<String> unset = stored.findUnset();
        if (unset.isEmpty() || !(outcome.verdict() instanceof Verdict.Valid)) {
            return outcome;
        }
        RerunCommand command = invocation.replayCommand(file).withProperties(stored);
        return SystemOutcome.of(
                /* isValid= */ false,
                "UNDECIDED: %s ran with the system properties %s, so this build may test something else. Set them, or remove them from a kept file if they do not matter%nwith them: %s"
                        .formatted(file, String.join(", ", unset), command.format()));
    }

    /// Reads a stored plan as one for the system of this test.
    private Regression read(Path file) {
        Regression finding = RegressionFile.read(file, this::chooseName);
        Scenario plan = finding.plan();
        // Real nodes can use the very instance that the test has configured.
        if (!Executor.of(plan).isDeterministic()
                && test.base instanceof BaseSystem.Instance
                && !test.isBuiltIn) {
            plan = plan.of(testName.toString());
        }
        requireCluster(plan.spec().cluster(), plan.spec().system());
        return finding.with(plan.withRules(plan.rules().allowing(test.options.allowed)));
    }

    /// Keeps the stored name if it says more than the test does: the version and mode of a registered system of which the test has an
    /// instance.
    private String chooseName(String stored) {
        boolean isSameClass =
                test.parts.isEmpty()
                        && test.base instanceof BaseSystem.Instance
                        && !RunOrigin.isDescription(stored)
                        && SystemName.parse(stored).isEmpty()
                        && Systems.named(stored)
                                .filter(named -> named.getClass() == system.getClass())
                                .isPresent();
        return isSameClass ? stored : name;
    }

    /// Checks that the tests have the library of the simulation. The results of tries use its types, also on real nodes.
    ///
    /// @param work what needs it, for the message
    private static void requireVirtualLibrary(String work) {
        if (!OptionalLibraries.VIRTUAL_TIME.found()) {
            throw new ClusterException(
                    work + " needs dev.ordeal:ordeal-virtual among the dependencies of the tests");
        }
    }

    private void requireCluster(ClusterKind kind, String systemName) {
        if (kind.isVirtual()) {
            requireVirtualLibrary("a simulation");
            if (SystemName.parse(systemName).isPresent()) {
                invocation.requireCallableInSimulation();
            }
        }
    }

    private SystemOutcome keepIfWanted(SystemOutcome outcome) {
        return (test.keeps || invocation.keeps()) && outcome.verdict() instanceof Verdict.Violated
                ? runs.keep(outcome, invocation.regressionDirectory(), invocation.keeps())
                : outcome;
    }
}
