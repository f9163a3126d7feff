package dev.ordeal.junit;

import static org.junit.platform.commons.support.HierarchyTraversalMode.BOTTOM_UP;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import dev.ordeal.workloads.workload.JavaTest;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/// Runs a test and its `@Before…` and `@After…` methods without extensions, where one of those needs the real world. JUnit cannot be told to
/// leave an extension out.
record BareLifeCycle(Ordeal ordeal, Request.Test test) {
    void run(ClassLoader classes) throws ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        for (String name : test.classes()) {
            types.add(classes.loadClass(name));
        }
        List<Object> instances = new ArrayList<>();
        try {
            for (Class<?> type : types) {
                // A constructor may need what the static methods prepare.
                methods(type, BeforeAll.class)
                        .filter(BareLifeCycle::isStatic)
                        .forEach(method -> call(method, null));
                Object instance =
                        instances.isEmpty()
                                ? ReflectionSupport.newInstance(type)
                                : ReflectionSupport.newInstance(type, instances.getLast());
                instances.add(instance);
                methods(type, BeforeAll.class)
                        .filter(method -> !isStatic(method))
                        .forEach(method -> call(method, instance));
            }
            requireSameFields(instances);
            runOn(instances);
        } finally {
            callAll(instances.reversed(), AfterAll.class);
        }
    }

    private void requireSameFields(List<Object> instances) {
        List<String> differences =
                JavaTest.findDifferences(test.fields(), TestFingerprints.ofFields(instances));
        if (!differences.isEmpty()) {
            throw new IllegalArgumentException(
                    "one extension of the test's class fails in simulation, so none runs there, and the test differs in %s. Move the repeatable test to a class without that extension, or mark a field that it does not need as transient"
                            .formatted(String.join(", ", differences)));
        }
    }

    private void runOn(List<Object> instances) {
        Object innermost = instances.getLast();
        Method tested =
                methods(innermost.getClass(), OrdealTest.class)
                        .filter(method -> method.toString().equals(test.method()))
                        .findFirst()
                        .orElseThrow();
        try {
            callAll(instances, BeforeEach.class);
            call(tested, innermost);
            ordeal.closeChaos();
        } finally {
            callAll(instances.reversed(), AfterEach.class);
        }
    }

    private static Stream<Method> methods(Class<?> type, Class<? extends Annotation> kind) {
        boolean after = kind == AfterEach.class || kind == AfterAll.class;
        return AnnotationSupport.findAnnotatedMethods(type, kind, after ? BOTTOM_UP : TOP_DOWN)
                .stream();
    }

    private static boolean isStatic(Method method) {
        return Modifier.isStatic(method.getModifiers());
    }

    private void callAll(List<Object> instances, Class<? extends Annotation> kind) {
        for (Object instance : instances) {
            methods(instance.getClass(), kind).forEach(method -> call(method, instance));
        }
    }

    private void call(Method method, @Nullable Object instance) {
        for (Class<?> type : method.getParameterTypes()) {
            if (type != Ordeal.class) {
                throw new IllegalArgumentException(
                        "%s gets no %s: one extension of its class fails in simulation, so none runs there. Move the repeatable test to a class without that extension"
                                .formatted(method.getName(), type.getSimpleName()));
            }
        }
        ReflectionSupport.invokeMethod(
                method,
                instance,
                Collections.nCopies(method.getParameterCount(), ordeal).toArray());
    }
}
