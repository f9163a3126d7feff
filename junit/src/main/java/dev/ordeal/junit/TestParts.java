package dev.ordeal.junit;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.checker.model.Model;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.docker.ContainerLauncher;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.TestProperties;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The objects that a test has passed to its [SystemOrdeal]. No plan can store them, so other processes get them by calling the test.
final class TestParts implements JavaTest {
    private static final String DEFAULT_WORKLOAD = "register";
    private static final List<String> REGISTER_OPERATIONS =
            List.of(Operation.READ, Operation.WRITE, Operation.CAS);

    @Nullable TestClient<?> client;
    @Nullable String workloadName;
    @Nullable Workload workloadInstance;
    @Nullable Function<Draw, Operation> generator;
    @Nullable String finalOperation;
    @Nullable String claim;
    boolean mayLoseCommits;
    @Nullable LockExpiry lockExpiry;
    @Nullable Model<?> model;
    final List<Check> checks = new ArrayList<>();

    final List<FaultDefinition> faults = new ArrayList<>();

    /// Null: Ordeal starts containers itself.
    @Nullable Supplier<ContainerLauncher> launchers;

    /// Taken when the test starts its run.
    Map<String, String> fingerprints = Map.of();

    /// Null until the test starts its run.
    @Nullable WrittenRun written;

    /// Plans compare their workloads, so it is created once.
    private @Nullable Workload drawnWorkload;

    /// Whether the test adds nothing to its system, so that a plan may name that system instead of the test.
    boolean isEmpty() {
        return client == null
                && testWorkload().isEmpty()
                && claim == null
                && !mayLoseCommits
                && lockExpiry == null
                && model == null
                && checks.isEmpty()
                && faults.isEmpty()
                && launchers == null;
    }

    /// Forgets the workload that an earlier call has chosen.
    void resetWorkload() {
        workloadName = null;
        workloadInstance = null;
        generator = null;
        drawnWorkload = null;
    }

    Workload workload() {
        return testWorkload()
                .orElseGet(() ->
                        findRegistered(Objects.requireNonNullElse(workloadName, DEFAULT_WORKLOAD)));
    }

    private static Workload findRegistered(String name) {
        return Workload.named(name)
                .orElseThrow(() ->
                        new IllegalArgumentException("there is no workload \"" + name + "\""));
    }

    @Override
    public synchronized Optional<Workload> testWorkload() {
        if (workloadInstance != null || workloadName != null) {
            return Optional.ofNullable(workloadInstance);
        }
        if (drawnWorkload == null) {
            drawnWorkload = findGenerator().map(this::createWorkload).orElse(null);
        }
        return Optional.ofNullable(drawnWorkload);
    }

    /// Where the register does not fit, because the test has a model or other operations, all operations of the client are drawn.
    private Optional<Function<Draw, Operation>> findGenerator() {
        if (generator != null
                || client == null
                || (model == null && REGISTER_OPERATIONS.containsAll(client.operationNames()))) {
            return Optional.ofNullable(generator);
        }
        List<String> names =
                client.operationNames().stream()
                        .filter(name -> !name.equals(finalOperation))
                        .toList();
        if (names.isEmpty()) {
            throw new IllegalArgumentException("the test's client has no operations for the load");
        }
        return Optional.of(draw -> draw.operation(names.get(draw.random().nextInt(names.size()))));
    }

    private Workload createWorkload(Function<Draw, Operation> draws) {
        boolean hasRead = client != null && client.operationNames().contains(Operation.READ);
        Operation read =
                DrawnWorkload.sample(draws, "k1", "1")
                        .filter(Operation::reads)
                        .findFirst()
                        .orElse(hasRead ? Operation.read("k1") : null);
        return new DrawnWorkload(draws, read, finalOperation);
    }

    /// Returns the claims of a system under this test. They name the workload, since the test has supplied what it needs.
    Claims adjustClaims(Claims ofSystem) {
        Claims claims = adjustWorkloads(ofSystem);
        return new Claims(
                claims.levels(),
                claims.lacking(),
                mayLoseCommits || ofSystem.mayLoseCommits(),
                Objects.requireNonNullElse(lockExpiry, ofSystem.lockExpiry()));
    }

    private Claims adjustWorkloads(Claims ofSystem) {
        Workload workload = workload();
        if (client == null && claim == null && testWorkload().isEmpty()) {
            return ofSystem;
        }
        String level =
                claim != null
                        ? claim
                        : ofSystem.of(workload.name()).orElseGet(() -> defaultClaim(workload));
        NavigableSet<String> lacking =
                new TreeSet<>(client == null ? ofSystem.lacking() : List.of());
        if (client != null) {
            Stream.of(Operation.CAS, Operation.DELETE)
                    .filter(optional -> !client.operationNames().contains(optional))
                    .forEach(lacking::add);
        }
        return new Claims(ofSystem.and(workload.name(), level).levels(), lacking);
    }

    private static String defaultClaim(Workload workload) {
        return workload.change(workload.key(1), "1").f().equals(Operation.TXN)
                ? "serializable"
                : Claims.LINEARIZABLE;
    }

    /// Returns the faults that a system defines under this test. One of the test replaces that of the system with the same name.
    List<FaultDefinition> addFaultsTo(List<FaultDefinition> ofSystem) {
        List<String> names = faults.stream().map(FaultDefinition::name).toList();
        return Stream.concat(
                        ofSystem.stream().filter(fault -> !names.contains(fault.name())),
                        faults.stream())
                .toList();
    }

    /// Checks that the parts fit together.
    ///
    /// @throws IllegalArgumentException with what the test must add or change
    void requireComplete(TestedSystem system) {
        Workload workload = workload();
        boolean isDrawn = workload instanceof DrawnWorkload;
        require(
                client != null || !(system instanceof ServerSystem || system instanceof OwnNodes),
                system.name() + " has no client: add client(TestClient.of(…))");
        require(
                !isDrawn || model != null || !checks.isEmpty(),
                "nothing checks the test's own operations: add linearizable(model) or check(…), or name a built-in workload(…)");
        require(
                isDrawn || finalOperation == null,
                "finalOperation(…) is for a test's own operations; the workload "
                        + workload.name()
                        + " has its final reads");
        if (claim != null) {
            requireKnownClaim(workload, claim);
        }
        if (client != null && !(workload instanceof DescribedWorkload)) {
            requireOperations(
                    client.operationNames(), workload, adjustClaims(system.claims()).lacking());
        }
    }

    /// Refuses a workload with an operation that the client lacks, unless plans can do without that.
    private void requireOperations(List<String> known, Workload workload, Set<String> optional) {
        String key = workload.key(1);
        RandomGenerator random = new SplittableRandom(1);
        Stream.of(
                        Stream.generate(() -> workload.next(key, "1", OperationMix.NONE, random))
                                .limit(DrawnWorkload.SAMPLES),
                        workload.openings(key).stream(),
                        workload.finalReads(key).stream())
                .flatMap(operations -> operations.map(Operation::f))
                .filter(name -> workload instanceof DrawnWorkload || !optional.contains(name))
                .forEach(name ->
                        require(
                                known.contains(name),
                                "the workload %s needs the operation \"%s\", but the client has only %s"
                                        .formatted(
                                                workload.name(), name, String.join(", ", known))));
    }

    /// A workload answers a level that it does not know with its default checks, which would hide a misspelt claim.
    private void requireKnownClaim(Workload workload, String level) {
        require(model == null, "a test has either claim(…) or linearizable(model), not both");
        List<String> ofLevel = workload.checks(level);
        require(
                ofLevel.stream().allMatch(new Judge()::knows)
                        && (level.equals(defaultClaim(workload))
                                || !ofLevel.equals(workload.checks())),
                "the workload %s cannot be checked as \"%s\"".formatted(workload.name(), level));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    @Override
    public Optional<Model<?>> testModel() {
        return Optional.ofNullable(model);
    }

    @Override
    public Optional<Check> modelCheck() {
        return Optional.ofNullable(model).map(new Judge()::linearizable);
    }

    @Override
    public List<Check> addedChecks() {
        return List.copyOf(checks);
    }

    @Override
    public List<Path> testClassPath() {
        return TestJvm.classPath();
    }

    @Override
    public List<String> jvmOptions() {
        return TestJvm.optionsForSystemTests(fingerprints);
    }

    @Override
    public TestProperties buildProperties() {
        return BuildProperties.get();
    }

    @Override
    public Map<String, String> fingerprints() {
        return fingerprints;
    }

    @Override
    public Optional<ContainerLauncher> createLauncher() {
        return Optional.ofNullable(launchers).map(Supplier::get);
    }
}
