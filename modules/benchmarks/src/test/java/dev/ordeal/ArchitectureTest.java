package dev.ordeal;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.ordeal.checker.Judge;
import dev.ordeal.virtual.agent.Agent;
import dev.ordeal.workloads.run.Runner;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks which package may depend on which, as in the table of modules in docs/inside/architecture.md. The test is in this module
/// because only this one depends on all others.
@Tag("landing")
final class ArchitectureTest {
    /// For each module, the modules that it may import.
    private static final Map<String, List<String>> IMPORTS =
            Map.ofEntries(
                    allow("checker", ""),
                    allow("virtual", ""),
                    allow("node", ""),
                    allow("application-checks", "checker"),
                    allow("results", "checker application-checks"),
                    allow("nemesis", "checker application-checks virtual"),
                    allow("descriptions", "checker application-checks nemesis"),
                    allow("systems", "checker nemesis descriptions"),
                    // A run in virtual time is a program of a simulated process.
                    allow("workloads", "checker application-checks virtual nemesis results"),
                    allow("search", "checker application-checks virtual nemesis results workloads"),
                    allow(
                            "junit",
                            "checker virtual nemesis descriptions systems results workloads search"),
                    allow("cli", "checker nemesis descriptions systems results workloads search"),
                    allow(
                            "lab",
                            "checker node nemesis descriptions systems results workloads search cli"),
                    allow(
                            "benchmarks",
                            "checker node nemesis descriptions systems results workloads search cli lab"));

    /// The name of a module in the place of its classes: in the name of its jar, which another module may have copied, or else in its folder.
    private static final Pattern PLACE =
            Pattern.compile(".*(?:/ordeal-([a-z-]+)-\\d[^/]*\\.jar!|/([\\w-]+)/target/)");

    private static final JavaClasses ALL =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    // Those of other modules.
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages("dev.ordeal");

    /// Code that protoc generated. It is not null-marked.
    private static final String STUBS = "dev.ordeal.node.rpc.proto";

    /// Virtual time, without the programs in it.
    private static final String WORLD = "dev.ordeal.virtual.world";

    private static final String PROTOCOL = "dev.ordeal.virtual.protocol";

    private static final JavaClasses OURS = ALL.that(not(resideInAPackage(STUBS)));

    /// The packages in which the same input must always give the same output, on every machine.
    private static final String[] REPEATABLE = {
        "dev.ordeal.node.raft..",
        "dev.ordeal.node.machine..",
        "dev.ordeal.node.member..",
        "dev.ordeal.nemesis.sim..",
        "dev.ordeal.nemesis.simulated..",
        "dev.ordeal.lab.raft.sim..",
        PROTOCOL,
        "dev.ordeal.virtual.world..",
        "dev.ordeal.workloads.plan.."
    };

    /// The classes that read a record or a night.
    private static final String READERS_OF_RESULTS =
            "HistoryLines|ReplayComparison|RunDirectory|RecordedExchanges|RecordedLogs|Night|Signatures|Progress|NightShard";

    /// The classes that compare a stored id of a bug with a violation.
    private static final String READERS_OF_IDS =
            "BugId|Violation|KnownBugs|SeenBugs|Regression|ModelAnomalies";

    /// The classes that read a stored format.
    private static final List<String> READERS =
            List.of(
                    READERS_OF_RESULTS,
                    READERS_OF_IDS,
                    "PlanJson",
                    "PlanText",
                    "UserChecks",
                    "Journal",
                    "CorpusFile",
                    "SearchShard");

    private static final String REAL_DATE =
            "java\\.(lang\\.System\\.currentTimeMillis|time\\.\\w+\\.(now|system\\w*))\\(.*|java\\.util\\.Date\\.<init>\\(\\)";

    /// Without this test, a rule about a renamed package would apply to no class, and would always pass.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev.ordeal.node.raft",
                "dev.ordeal.node.machine",
                "dev.ordeal.node.member",
                "dev.ordeal.lab.bug",
                "dev.ordeal.node.client",
                "dev.ordeal.node.codec",
                "dev.ordeal.node.rpc",
                "dev.ordeal.nemesis.sim",
                "dev.ordeal.nemesis.simulated",
                "dev.ordeal.virtual.agent",
                WORLD,
                "dev.ordeal.workloads.plan",
                "dev.ordeal.cli"
            })
    void packagesInTheRulesExist(String name) {
        assertThat(OURS.containPackage(name)).isTrue();
        assertThat(OURS.getPackage(name).getClasses()).hasSizeGreaterThan(1);
    }

    private static Map.Entry<String, List<String>> allow(String module, String imported) {
        return Map.entry(module, imported.isEmpty() ? List.of() : List.of(imported.split(" ")));
    }

    @Test
    void modulesDependOnlyOnAllowedModules() {
        var modules = layeredArchitecture().consideringOnlyDependenciesInAnyPackage("dev.ordeal..");
        for (String module : IMPORTS.keySet()) {
            modules =
                    modules.layer(module)
                            .definedBy(
                                    describe(
                                            module,
                                            (JavaClass type) -> module.equals(module(type))));
        }
        for (var allowed : IMPORTS.entrySet()) {
            var layer = modules.whereLayer(allowed.getKey());
            modules =
                    allowed.getValue().isEmpty()
                            ? layer.mayNotAccessAnyLayer()
                            : layer.mayOnlyAccessLayers(allowed.getValue().toArray(String[]::new));
        }
        modules.ensureAllClassesAreContainedInArchitecture().check(ALL);
    }

    @Test
    void eachPackageIsNamedAfterItsModule() {
        assertThat(ALL)
                .allSatisfy(type ->
                        assertThat(type.getName())
                                .startsWith("dev.ordeal." + module(type).replace("-", "") + "."));
    }

    /// Returns the name of the module whose folder or jar has this class; empty if the class is not ours.
    private static String module(JavaClass type) {
        if (!type.getPackageName().startsWith("dev.ordeal")) {
            return "";
        }
        JavaClass one = type.getBaseComponentType();
        Matcher place = PLACE.matcher(one.getSource().orElseThrow().getUri().toString());
        assertThat(place.find()).as(type.getName()).isTrue();
        return place.group(1) == null ? place.group(2) : place.group(1);
    }

    /// The readers of other tools' formats are found by `ServiceLoader`, so that nothing that decides a verdict depends on them.
    @Test
    void nothingImportsTheForeignFormats() {
        String formats = "dev.ordeal.checker.formats..";
        noClasses()
                .that()
                .resideOutsideOfPackage(formats)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(formats)
                .check(OURS);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.ordeal.(**)")
                .should()
                .beFreeOfCycles()
                // A stored id is a hash, so its migration derives it from today's violation.
                .ignoreDependency(
                        resideInAPackage("dev.ordeal.search.triage.migration"),
                        resideInAPackage("dev.ordeal.search.triage"))
                // It runs the checks, and the manual imports it from the package of the types that
                // the checks use.
                .ignoreDependency(
                        belongToAnyOf(Judge.class), resideInAPackage("dev.ordeal.checker.*"))
                .check(ALL);
    }

    /// The agent and whoever else lets programs into virtual time know the world, and not each other.
    @Test
    void waysIntoVirtualTimeDoNotKnowEachOther() {
        slices().matching("dev.ordeal.virtual.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(alwaysTrue(), resideInAnyPackage(WORLD, PROTOCOL))
                .check(OURS);
    }

    /// Programs wait in the world's scheduler, so the world itself has no threads.
    @Test
    void theWorldHasNoThreads() {
        classes()
                .that()
                .resideInAPackage(WORLD)
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(
                                        WORLD,
                                        PROTOCOL,
                                        "java.io",
                                        "java.lang",
                                        "java.lang.annotation",
                                        "java.lang.invoke",
                                        "java.lang.runtime",
                                        "java.net",
                                        "java.nio..",
                                        "java.time",
                                        "java.util",
                                        "java.util.function",
                                        "java.util.stream",
                                        "org.jspecify.annotations")
                                .and(not(assignableTo(Thread.class))))
                .check(OURS);
    }

    @Test
    void onlyAnExecutorStartsARun() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.ordeal.workloads.execute")
                .and()
                .doNotBelongToAnyOf(Runner.class)
                .should()
                .callConstructorWhere(
                        describe(
                                "it creates a runner",
                                call -> call.getTargetOwner().isEquivalentTo(Runner.class)))
                .check(OURS);
    }

    /// Old data is converted as it is read, so all other code knows only today's formats.
    @Test
    void onlyReadersUseMigrations() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..migration..")
                .and()
                .haveNameNotMatching(".*\\.(%s)(\\$.*)?".formatted(String.join("|", READERS)))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.ordeal..migration..")
                .check(OURS);
    }

    @Test
    void onlyTriageShrinks() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.ordeal.search.triage")
                .should()
                .accessTargetWhere(
                        describe(
                                "it is a shrinker",
                                access ->
                                        access.getTarget()
                                                .getFullName()
                                                .matches(
                                                        ".*(Shrinker\\.shrink|DeltaDebugging\\.minimize)\\(.*")))
                .check(OURS);
    }

    /// Runs use every system, also our own, only through `TestedSystem`.
    @Test
    void runsUseSystemsOnlyThroughTheirPort() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.ordeal.workloads.plan..",
                        "dev.ordeal.workloads.run..",
                        "dev.ordeal.workloads.workload..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.ordeal.node..", "dev.ordeal.systems..")
                .check(OURS);
    }

    /// The simulator uses nodes only through its port, so that it can simulate other systems too.
    @Test
    void simulatorDependsOnNoSystem() {
        noClasses()
                .that()
                .resideInAnyPackage("dev.ordeal.nemesis.sim..", "dev.ordeal.nemesis.simulated..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.ordeal.node..", "dev.ordeal.systems..")
                .check(OURS);
    }

    /// Plans are the same for every kind of cluster, so they must not depend on the code that controls nodes.
    @Test
    void plansDependOnNoDriver() {
        noClasses()
                .that()
                .resideInAPackage("dev.ordeal.workloads.plan..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.ordeal.nemesis.attached..",
                        "dev.ordeal.nemesis.docker..",
                        "dev.ordeal.nemesis.netns..",
                        "dev.ordeal.nemesis.process..",
                        "dev.ordeal.nemesis.ssh..",
                        "dev.ordeal.nemesis.sim..")
                .check(OURS);
    }

    /// A simulated system may depend on the port of the simulator, but not on the simulator.
    @Test
    void simulatedSystemsDependOnlyOnTheSimulationPort() {
        noClasses()
                .that()
                .resideInAnyPackage("dev.ordeal.systems..", "dev.ordeal.nemesis.simulated..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.ordeal.nemesis.sim..")
                .check(OURS);
    }

    /// The shipped service must not contain planted bugs. Only the search for them depends on them.
    @Test
    void onlyTheScoreboardDependsOnPlantedBugs() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "dev.ordeal.lab.bug..",
                        "dev.ordeal.lab.scoreboard..",
                        "dev.ordeal.lab.cli.scoreboard..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.ordeal.lab.bug..")
                .check(OURS);
    }

    /// A member works without a network, so its messages and its storage must not depend on gRPC.
    @Test
    void onlyTheTransportUsesGrpc() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.ordeal.node.client..",
                        "dev.ordeal.node.codec..",
                        "dev.ordeal.node.member..",
                        "dev.ordeal.node.store..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.ordeal.node.rpc", "dev.ordeal.node.server..", "io.grpc..")
                .check(OURS);
    }

    @Test
    void raftCoreIsPure() {
        classes()
                .that()
                .resideInAnyPackage("dev.ordeal.node.raft..", "dev.ordeal.node.machine..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.ordeal.node.raft..",
                        "dev.ordeal.node.machine..",
                        // Without java.util.concurrent and java.util.logging: the core has no
                        // threads and does not log.
                        "java.lang",
                        "java.lang.annotation",
                        "java.lang.invoke",
                        "java.lang.runtime",
                        // For UTF-8: the log contains memberships as text.
                        "java.nio.charset",
                        "java.util",
                        "java.util.function",
                        "java.util.random",
                        "java.util.stream",
                        "org.jspecify.annotations")
                .check(OURS);
    }

    @Test
    void repeatableCodeUsesNoClocksAndNoUnseededRandomness() {
        Set<String> unrepeatable =
                Set.of(
                        "java.lang.System.nanoTime()",
                        "java.lang.System.currentTimeMillis()",
                        "java.lang.Math.random()",
                        "java.util.Random.<init>()",
                        "java.util.SplittableRandom.<init>()",
                        "java.util.Collections.shuffle(java.util.List)",
                        "java.util.UUID.randomUUID()",
                        "java.util.concurrent.ThreadLocalRandom.current()",
                        "java.util.random.RandomGenerator.getDefault()",
                        "java.time.Instant.now()");
        noClasses()
                .that()
                .resideInAnyPackage(REPEATABLE)
                .should()
                .accessTargetWhere(
                        describe(
                                "it is a clock or unseeded randomness",
                                access -> unrepeatable.contains(access.getTarget().getFullName())))
                .check(OURS);
    }

    /// The agent gives our own code the simulated clock, but only some of the JDK's classes. Clients, stubs and the runner must not use
    /// another one that reads the date, or runs would depend on the day on which they happen.
    @Test
    void codeInASimulationUsesNoJdkClassThatReadsTheRealDate() {
        assertThat(readsTheRealDate("sun.security.ssl.SSLSessionImpl")).isTrue();
        assertThat(readsTheRealDate("java.util.Date")).isFalse();

        Set<String> outsideOfSimulations = Set.of("cli", "lab", "benchmarks");
        assertThat(
                        OURS.stream()
                                .filter(type -> !outsideOfSimulations.contains(module(type)))
                                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                                .map(dependency -> dependency.getTargetClass().getName())
                                .filter(name -> name.matches("(javax?|jdk|sun|com\\.sun)\\..*"))
                                .distinct()
                                // Calls of its methods are rewritten in the caller.
                                .filter(name -> !name.equals(System.class.getName()))
                                .filter(ArchitectureTest::readsTheRealDate))
                .isEmpty();
    }

    private static boolean readsTheRealDate(String jdkClass) {
        String name = jdkClass.replace('.', '/');
        try (InputStream code = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            return code != null
                    && new String(code.readAllBytes(), StandardCharsets.ISO_8859_1)
                            .contains("currentTimeMillis")
                    && !Agent.rewrites(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The agent does not rewrite the simulation itself.
    @Test
    void theSimulationNeverReadsTheRealDate() {
        noClasses()
                .that()
                .resideInAPackage("dev.ordeal.virtual..")
                // It answers the threads that are outside of any simulation.
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.virtual.agent.Hooks")
                .should()
                .accessTargetWhere(
                        describe(
                                "it is the real date",
                                access -> access.getTarget().getFullName().matches(REAL_DATE)))
                .check(OURS);
    }

    @Test
    void onlyTheCommandLinePrints() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.ordeal.cli")
                // What simulated programs print passes through here.
                .and()
                .resideOutsideOfPackage("dev.ordeal.virtual.agent")
                // These are separate programs. They print a line when they are ready.
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.node.server.Main")
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.nemesis.netns.Relay")
                // These run tests in another JVM, and show what the tests print.
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.junit.VirtualTest")
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.junit.Repeatable")
                // This tells a build what its tests have tested.
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.junit.BuildLog")
                // These carry out runs in a JVM of their own, whose output is read.
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.workloads.execute.InsideRun")
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.workloads.execute.SimulatedJvmMain")
                // This is a separate program, which a benchmark measures.
                .and()
                .doNotHaveFullyQualifiedName("dev.ordeal.benchmarks.cli.PrintsALine")
                .should(ACCESS_STANDARD_STREAMS)
                .check(OURS);
    }

    @Test
    void classNamesAreSpecific() {
        noClasses()
                .should()
                .haveNameMatching(".*(Manager|Helper|Utils?|Impl|Context|Common)")
                .check(OURS);
    }

    @Test
    void everyPackageIsNullMarked() {
        Set<JavaPackage> packages =
                OURS.stream().map(JavaClass::getPackage).collect(Collectors.toSet());
        assertThat(packages).hasSizeGreaterThanOrEqualTo(IMPORTS.size());
        assertThat(packages)
                .filteredOn(p -> !isNullMarked(p))
                .extracting(JavaPackage::getName)
                .isEmpty();
    }

    private static boolean isNullMarked(JavaPackage p) {
        return p.tryGetPackageInfo()
                .map(info -> info.isAnnotatedWith(NullMarked.class))
                .orElse(false);
    }
}
