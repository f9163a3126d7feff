package dev.ordeal.cli.terminal;

import dev.ordeal.results.record.OrdealBuild;
import dev.ordeal.workloads.session.PluginLoader;
import dev.ordeal.workloads.session.RestoredProperties;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestProperties;
import dev.ordeal.workloads.workload.TestSelector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the user's Java tests, and lets this JVM call them. A test that is not among the plugins comes from the [ProjectBuild].
///
/// One module of that build is *loaded* at a time: its class path is that of the thread which has loaded it, and of the threads that
/// this one starts, and its directory and properties are those of the JVM. Each module has a class loader of its own, so the tests of
/// one suite may use different versions of a library.
public final class ProjectTests {
    /// A question to the build.
    ///
    /// @param properties of a stored finding, which the tests get in addition to those of the build
    private record Request(TestSelector selector, TestProperties properties) {}

    /// @param stored the properties of the finding for which it was loaded
    /// @param plugins the class loader that the thread had before
    private record Loaded(ListedTest.Module module, TestProperties stored, ClassLoader plugins) {}

    private static final Map<Request, List<ListedTest>> ANSWERS = new HashMap<>();
    private static final Map<ListedTest.Module, ClassLoader> LOADERS = new HashMap<>();

    /// The tests that have the same parts here as under JUnit.
    private static final Set<ListedTest> COMPARED = new HashSet<>();

    private static @Nullable Loaded loaded;

    private ProjectTests() {}

    /// Has the build list those of these tests that are not among the plugins, all at once. That saves [#list] a build for each.
    ///
    /// @throws WrongArgument if that fails
    public static synchronized void prepare(List<TestSelector> selectors) {
        askBuild(
                selectors.stream().filter(selector -> !isPlugin(selector)).toList(),
                TestProperties.NONE);
    }

    /// Lists the tests that a selector names, in the order of their names.
    ///
    /// @throws WrongArgument if there is none
    public static synchronized List<ListedTest> list(TestSelector selector) {
        if (!isPlugin(selector)) {
            return listInBuild(selector, TestProperties.NONE);
        }
        unload();
        List<ListedTest> tests =
                ServiceLoader.load(ListedTest.Source.class)
                        .findFirst()
                        .orElseThrow(() -> refuseIncompletePlugins(selector.toString()))
                        .list(selector);
        WrongArgument.when(tests.isEmpty(), "%s names no method with @OrdealTest", selector);
        return tests.stream().sorted(Comparator.comparing(ListedTest::system)).toList();
    }

    /// Returns the error for plugins that have a test's class, but not the libraries that call it.
    static WrongArgument refuseIncompletePlugins(String test) {
        return new WrongArgument(
                "%s needs its whole class path in --plugins, with ordeal-junit and JUnit. In the top directory of its build, leave that option out",
                test);
    }

    /// Whether a system is a Java test whose class is not among the plugins, so that only a build can supply it.
    public static synchronized boolean needsBuild(String system) {
        return JavaTest.isName(system) && !isPlugin(TestSelector.ofSystem(system));
    }

    /// Loads the module of a system that [needs a build][#needsBuild], and does nothing for other systems.
    ///
    /// @throws WrongArgument if the build has no such test, or the command line cannot run it
    public static synchronized void load(String system) {
        load(system, TestProperties.NONE);
    }

    /// The same for the test of a stored finding, which had these properties.
    public static synchronized void load(String system, TestProperties properties) {
        if (!needsBuild(system)) {
            return;
        }
        String withoutSeed = system.replaceFirst("/seed-[^/]*$", "");
        List<ListedTest> ofMethod = listInBuild(TestSelector.ofSystem(system), properties);
        ofMethod.forEach(ProjectTests::requireNoRefusal);
        ListedTest test =
                ofMethod.stream()
                        .filter(each -> each.system().equals(withoutSeed))
                        .filter(each -> each.kind() != ListedTest.Kind.WITHOUT_SYSTEM)
                        .findFirst()
                        .orElseThrow(() ->
                                new WrongArgument(
                                        "the build has no system %s: it needs the whole name of the class, and a method that ends ordeal.system(…) with run() or explore(…)",
                                        system));
        ListedTest.Built built = Objects.requireNonNull(test.built());
        switchTo(built.module(), properties);
        if (!COMPARED.contains(test)) {
            requireSameTest(test.system(), built);
            COMPARED.add(test);
        }
    }

    /// Checks that the command line can run a listed test.
    ///
    /// @throws WrongArgument if only JUnit can
    public static void requireNoRefusal(ListedTest test) {
        WrongArgument.when(
                !test.refusal().isEmpty(),
                "the command line cannot run %s, because %s",
                TestSelector.ofSystem(test.system()),
                test.refusal());
    }

    /// Takes the loaded module from this thread and from the JVM, if there is one.
    public static synchronized void unload() {
        if (loaded != null) {
            Thread.currentThread().setContextClassLoader(loaded.plugins);
            RestoredProperties.forget();
            loaded = null;
        }
    }

    /// The class path of the loaded module; empty if there is none.
    static synchronized List<Path> loadedClassPath() {
        return loaded == null
                ? List.of()
                : loaded.module.classPath().stream().map(Path::of).map(Path::normalize).toList();
    }

    /// Returns the properties that the tests have in addition to those of their build: those of a stored finding, and the typed ones.
    static synchronized Map<String, String> listAddedProperties() {
        TestProperties stored = loaded == null ? TestProperties.NONE : loaded.stored;
        return stored.with(RestoredProperties.overrides()).valuesIn(JavaTest.projectDirectory());
    }

    private static ClassLoader findPlugins() {
        return loaded == null ? Thread.currentThread().getContextClassLoader() : loaded.plugins;
    }

    private static boolean isPlugin(TestSelector test) {
        return findPlugins().getResource(test.className().replace('.', '/') + ".class") != null;
    }

    private static List<ListedTest> listInBuild(TestSelector selector, TestProperties properties) {
        askBuild(List.of(selector), properties);
        List<ListedTest> tests =
                Objects.requireNonNull(ANSWERS.get(new Request(selector, properties)));
        WrongArgument.when(
                tests.isEmpty(),
                "the build has started no method with @OrdealTest for %s. Check the name, that the build neither skips nor excludes it, and that it has ordeal-junit %s",
                selector,
                OrdealBuild.CURRENT.version());
        return tests;
    }

    /// Runs the build for those selectors about which it has not been asked yet, and stores its answers.
    private static void askBuild(List<TestSelector> selectors, TestProperties properties) {
        List<TestSelector> open =
                selectors.stream()
                        .filter(selector -> !ANSWERS.containsKey(new Request(selector, properties)))
                        .toList();
        if (open.isEmpty()) {
            return;
        }
        ProjectBuild build =
                ProjectBuild.find()
                        .orElseThrow(() ->
                                new WrongArgument(
                                        "%s is a Java test: run this command in the top directory of its Maven or Gradle build, or name its class path with --plugins",
                                        open.getFirst()));
        List<ListedTest> tests = WrongArgument.ifRefused(() -> build.list(open, properties));
        // A command that names a listed class's method later needs no further build.
        List<TestSelector> answered = new ArrayList<>(open);
        tests.forEach(test -> answered.add(TestSelector.ofSystem(test.system())));
        for (TestSelector selector : answered) {
            ANSWERS.put(new Request(selector, properties), select(tests, selector));
        }
    }

    /// Returns the tests that a selector names, once each, although several tasks of a module may have started them.
    private static List<ListedTest> select(List<ListedTest> tests, TestSelector selector) {
        Map<String, ListedTest> bySystem = new TreeMap<>();
        for (ListedTest test : tests) {
            if (selector.selects(test.system())) {
                ListedTest other = bySystem.putIfAbsent(test.system(), test);
                WrongArgument.when(
                        other != null && !directoryOf(other).equals(directoryOf(test)),
                        "two modules have the test %s: rename one of the classes",
                        TestSelector.ofSystem(test.system()));
            }
        }
        return List.copyOf(bySystem.values());
    }

    private static String directoryOf(ListedTest test) {
        return Objects.requireNonNull(test.built()).module().directory();
    }

    private static void switchTo(ListedTest.Module module, TestProperties stored) {
        if (loaded == null || !loaded.module.equals(module)) {
            unload();
            loaded = new Loaded(module, stored, Thread.currentThread().getContextClassLoader());
            RestoredProperties.adopt(module);
        }
        Thread.currentThread()
                .setContextClassLoader(LOADERS.computeIfAbsent(module, ProjectTests::createLoader));
    }

    private static ClassLoader createLoader(ListedTest.Module module) {
        try {
            PluginLoader.install(module.classPath().stream().map(Path::of).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Thread.currentThread().getContextClassLoader();
    }

    /// Refuses a test that has other parts when it is called here than it had under JUnit.
    private static void requireSameTest(String system, ListedTest.Built built) {
        List<String> differences =
                JavaTest.findDifferences(
                        built.fingerprints(), JavaTest.named(system).orElseThrow().fingerprints());
        WrongArgument.when(
                !differences.isEmpty(),
                "%s is another test on the command line, where neither JUnit's extensions nor earlier tests have run: it differs in %s. Let the test or its @BeforeEach set the same values each time, or mark a field that does not matter to the run as transient",
                system,
                String.join(", ", differences));
    }
}
