package dev.ordeal.junit;

import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestSelector;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/// Gets the system of a test in a process where JUnit does not run it, such as a simulation or the command line. It calls the test's
/// `@Before…` methods and the test itself, and leaves the test where it would start the run.
final class TestRecall {

    /// Leaves the test method. It is an error, so that the test does not catch it by accident.
    static final class Reached extends Error {
        private final transient SystemOrdeal test;

        Reached(SystemOrdeal test) {
            super(null, null, false, false);
            this.test = test;
        }
    }

    private final SystemName name;
    private final Ordeal ordeal;

    private TestRecall(SystemName name) {
        this.name = name;
        this.ordeal = Ordeal.forRecall(name);
    }

    /// Calls the test method again, stops it where it starts the run that the name identifies, and returns that run's description.
    ///
    /// @throws InvalidSystemException if its class is missing, or if it fails or ends before that run, or if it is not
    ///     the test that the process which has started this simulation has
    static SystemOrdeal recall(SystemName name) {
        try {
            new TestRecall(name).callTest();
        } catch (Reached reached) {
            requireSameTest(name, reached.test);
            return reached.test;
        } catch (ClassNotFoundException e) {
            throw new InvalidSystemException(
                    "there is no class %s: name the class path of the test with --plugins"
                            .formatted(name.testClass()));
        } catch (Exception | AssertionError | LinkageError e) {
            InvalidSystemException failure =
                    new InvalidSystemException(
                            "%s failed when it was called in another process, without JUnit's extensions and in another directory: %s"
                                    .formatted(name, e));
            failure.addSuppressed(e);
            throw failure;
        }
        throw new InvalidSystemException(
                name + " ended without starting that run when it was called in another process");
    }

    /// Calls the test methods that a selector names, without starting their runs.
    ///
    /// @throws InvalidSystemException if their class is missing
    static List<ListedTest> list(TestSelector selector) {
        Class<?> type =
                ReflectionSupport.tryToLoadClass(selector.className())
                        .getOrThrow(missing ->
                                new InvalidSystemException(
                                        "there is no class " + selector.className()));
        return findTests(type)
                .filter(test -> selector.selects(test.toString()))
                .flatMap(test -> new TestRecall(test).listRuns().stream())
                .toList();
    }

    /// Finds the tests of a class and of its nested ones, except those that are disabled.
    private static Stream<SystemName> findTests(Class<?> type) {
        if (AnnotationSupport.isAnnotated(type, Disabled.class)) {
            return Stream.empty();
        }
        return Stream.concat(
                findMethods(type, OrdealTest.class)
                        .filter(method -> !AnnotationSupport.isAnnotated(method, Disabled.class))
                        .filter(method -> !method.getAnnotation(OrdealTest.class).repeatable())
                        .map(method -> TestListing.nameAllRuns(type, method)),
                ReflectionSupport.findNestedClasses(
                                type, nested -> AnnotationSupport.isAnnotated(nested, Nested.class))
                        .stream()
                        .flatMap(TestRecall::findTests));
    }

    private List<ListedTest> listRuns() {
        Throwable failure = null;
        try {
            callTest();
        } catch (Exception | AssertionError | LinkageError e) {
            failure = e;
        }
        return TestListing.describe(name, ordeal, failure, null);
    }

    private static void requireSameTest(SystemName name, SystemOrdeal test) {
        String expected = System.getProperty(TestJvm.FINGERPRINTS);
        if (expected == null) {
            return;
        }
        List<String> differences =
                JavaTest.findDifferences(TestFingerprints.parse(expected), test.parts.fingerprints);
        if (!differences.isEmpty()) {
            throw new InvalidSystemException(
                    "%s is another test in simulation, where neither JUnit's extensions nor earlier tests have run: it differs in %s. Let the test or its @BeforeEach set the same values each time, mark a field that does not matter to the run as transient, or use another cluster"
                            .formatted(name, String.join(", ", differences)));
        }
    }

    /// Checks that a class needs no arguments from JUnit, nor does one in which it is nested.
    static void requireNoParameters(Class<?> type) {
        // The annotation is newer than the oldest JUnit that we support.
        ReflectionSupport.tryToLoadClass("org.junit.jupiter.api.ClassTemplate")
                .toOptional()
                .filter(template ->
                        AnnotationSupport.isAnnotated(type, template.asSubclass(Annotation.class)))
                .ifPresent(template -> {
                    throw new IllegalArgumentException(
                            "only JUnit can give %s its parameters, so it cannot run in simulation or on the command line: write a test method or a subclass for each value"
                                    .formatted(type.getSimpleName()));
                });
        if (isInner(type)) {
            requireNoParameters(type.getEnclosingClass());
        }
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }

    private void callTest() throws ClassNotFoundException {
        Class<?> type =
                Class.forName(
                        name.testClass(), false, Thread.currentThread().getContextClassLoader());
        // A plan may be somebody else's, so it can only name a method that is meant to be called.
        Method test =
                findMethods(type, OrdealTest.class)
                        .filter(method -> method.getName().equals(name.method()))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("it is no method with @OrdealTest"));
        requireNoParameters(type);
        instantiate(type);
        for (Object instance : ordeal.instances) {
            findMethods(instance.getClass(), BeforeEach.class)
                    .forEach(method -> call(method, instance));
        }
        call(test, ordeal.instances.getLast());
    }

    private void instantiate(Class<?> type) {
        boolean isInner = isInner(type);
        if (isInner) {
            instantiate(type.getEnclosingClass());
        }
        List<Method> beforeAll = findMethods(type, BeforeAll.class).toList();
        beforeAll.stream().filter(TestRecall::isStatic).forEach(method -> call(method, null));
        Object instance =
                isInner
                        ? ReflectionSupport.newInstance(type, ordeal.instances.getLast())
                        : ReflectionSupport.newInstance(type);
        ordeal.instances.add(instance);
        beforeAll.stream()
                .filter(method -> !isStatic(method))
                .forEach(method -> call(method, instance));
    }

    private static Stream<Method> findMethods(Class<?> type, Class<? extends Annotation> kind) {
        return AnnotationSupport.findAnnotatedMethods(type, kind, TOP_DOWN).stream();
    }

    private static boolean isStatic(Method method) {
        return Modifier.isStatic(method.getModifiers());
    }

    private void call(Method method, @Nullable Object instance) {
        for (Class<?> type : method.getParameterTypes()) {
            if (type != Ordeal.class) {
                throw new IllegalArgumentException(
                        "%s gets no %s there, only an Ordeal"
                                .formatted(method.getName(), type.getSimpleName()));
            }
        }
        ReflectionSupport.invokeMethod(
                method,
                instance,
                Collections.nCopies(method.getParameterCount(), ordeal).toArray());
    }
}
