package dev.ordeal.junit;

import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.workload.JavaTest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/// Takes a fingerprint of each part of a test. A JVM that calls the test without JUnit compares them with those that JUnit's call gave,
/// and so notices what a parameter, an extension or an earlier test has changed.
///
/// A lambda does not tell which code it has. So the fields from which the test may have chosen it count too: those of the test's
/// instances, the static ones of the classes whose code it passes, and the static variables of the test classes that these use.
final class TestFingerprints {
    private final List<Object> instances;
    private final String testPlace;
    private final Map<Class<?>, String> places = new HashMap<>();
    private final ValueDigests digests;
    private final SortedMap<String, String> prints = new TreeMap<>();

    /// @param instances of the test's class, after those of the classes in which it is nested
    /// @param folder of the invocation, which each JVM has elsewhere; null: it has none
    private TestFingerprints(List<Object> instances, @Nullable Path folder) {
        this.instances = instances;
        this.testPlace = ClassFiles.findPlace(instances.getLast().getClass());
        this.digests = new ValueDigests(this::isUsers, text -> normalize(text, folder));
    }

    /// Returns the fingerprints of a test's fields, by their names.
    static SortedMap<String, String> ofFields(List<Object> instances) {
        return new TestFingerprints(instances, null).addFields();
    }

    /// Returns those, and the fingerprints of the objects with which the test has described a run. The plan has its other settings.
    static SortedMap<String, String> ofRun(
            SystemOrdeal test, List<Object> instances, @Nullable Path folder) {
        TestFingerprints prints = new TestFingerprints(instances, folder);
        TestParts parts = test.parts;
        prints.add(
                "the system",
                test.base instanceof BaseSystem.Named named && RunOrigin.isDescription(named.name())
                        ? Ordeal.projectFile(named.name())
                        : test.base);
        prints.add("the client", parts.client);
        prints.add(
                "the workload",
                Arrays.asList(
                        parts.workloadName,
                        parts.workloadInstance,
                        parts.generator,
                        parts.finalOperation));
        prints.add("the checks", Arrays.asList(parts.claim, parts.model, parts.checks));
        prints.add("the faults", parts.faults);
        return prints.addFields();
    }

    private void add(String part, @Nullable Object value) {
        prints.put(part, digests.digest(value));
    }

    private SortedMap<String, String> addFields() {
        List<Class<?>> types = instances.stream().<Class<?>>map(Object::getClass).toList();
        add("the enclosing classes", types);
        List<Class<?>> withCode = new ArrayList<>(digests.usersClasses());
        for (Object instance : instances) {
            // Only code that has captured the instance can still read its temporary directory.
            boolean isCaptured = digests.hasSeen(instance);
            ValueDigests.findFields(instance.getClass()).stream()
                    .filter(field -> !field.isSynthetic())
                    .filter(field ->
                            isCaptured
                                    || isStatic(field)
                                    || !field.isAnnotationPresent(TempDir.class))
                    .forEach(field -> addField(field, instance));
            Stream.<Class<?>>iterate(instance.getClass(), this::isUsers, Class::getSuperclass)
                    .forEach(withCode::add);
        }
        withCode.stream().distinct().filter(this::isBesideTest).forEach(this::addStaticFields);
        return prints;
    }

    private void addStaticFields(Class<?> type) {
        findStaticFields(type).forEach(field -> addField(field, null));
        // Reading a constant would initialize a class that this test may never use.
        ClassFiles.findUsedNeighbours(type).stream()
                .flatMap(TestFingerprints::findStaticFields)
                .filter(field -> !Modifier.isFinal(field.getModifiers()))
                .forEach(field -> addField(field, null));
    }

    private static Stream<Field> findStaticFields(Class<?> type) {
        return ValueDigests.findFields(type).stream().filter(TestFingerprints::isStatic);
    }

    private static boolean isStatic(Field field) {
        return Modifier.isStatic(field.getModifiers());
    }

    private void addField(Field field, @Nullable Object instance) {
        if (isUsers(field.getDeclaringClass())) {
            add(
                    "the field " + field.getDeclaringClass().getName() + "." + field.getName(),
                    ValueDigests.read(field, instance));
        }
    }

    private boolean isBesideTest(Class<?> type) {
        return places.computeIfAbsent(type, ClassFiles::findPlace).equals(testPlace);
    }

    /// The user's classes are beside the test or in another folder, and libraries in jars.
    private boolean isUsers(Class<?> type) {
        return isBesideTest(type)
                || (places.computeIfAbsent(type, ClassFiles::findPlace).startsWith("file:")
                        && !type.getName().startsWith("dev.ordeal."));
    }

    private static String normalize(String text, @Nullable Path folder) {
        String normal =
                folder == null
                        ? text
                        : text.replace(folder.toAbsolutePath().toString(), "{folder}")
                                .replace(folder.toString(), "{folder}");
        return normal.replace(System.getProperty("java.class.path"), "{class path}")
                .replace(System.getProperty("java.home"), "{java}")
                .replace(JavaTest.projectDirectory().toString(), "{project}");
    }

    /// Formats fingerprints as the value of a system property.
    static String format(Map<String, String> prints) {
        return prints.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(";"));
    }

    static Map<String, String> parse(String formatted) {
        return Stream.of(formatted.split(";"))
                .map(entry -> entry.split("=", 2))
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1]));
    }
}
