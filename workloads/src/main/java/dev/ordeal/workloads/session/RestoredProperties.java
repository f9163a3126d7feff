package dev.ordeal.workloads.session;

import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sets the stored properties of a [JavaTest] in the JVM of the command line. A test may read them once, in a static initializer, so
/// all tests of one class loader must have the same.
public final class RestoredProperties {
    private static @Nullable TestProperties stored;

    /// The properties that the user has typed with `-D`.
    private static Map<String, String> typed = Map.of();

    /// The names of the properties that [#adopt] has set.
    private static final Set<String> ADOPTED = new HashSet<>();

    private RestoredProperties() {}

    /// Sets properties that the user has typed. They override the stored ones, and records get them too.
    public static synchronized void override(Map<String, String> properties) {
        typed = new TreeMap<>(properties);
        typed.forEach(System::setProperty);
        // The output must mask the secrets.
        var _ = TestProperties.of(typed, JavaTest.projectDirectory());
    }

    /// Returns the properties that the user has typed.
    public static synchronized Map<String, String> overrides() {
        return typed;
    }

    /// Gives this JVM the directory and the properties of a module's tests, in place of those of the previous module.
    public static synchronized void adopt(ListedTest.Module module) {
        forget();
        Map<String, String> values = new HashMap<>(module.properties());
        values.put(JavaTest.PROJECT, module.directory());
        values.forEach((name, value) -> {
            if (System.getProperties().putIfAbsent(name, value) == null) {
                ADOPTED.add(name);
            }
        });
        stored = TestProperties.of(module.properties(), Path.of(module.directory()));
    }

    /// Clears the system properties of the test module that was [adopted][#adopt] last. Those that were set before it stay.
    public static synchronized void forget() {
        ADOPTED.forEach(System::clearProperty);
        ADOPTED.clear();
        stored = null;
    }

    /// Sets the properties that the user has not set. A secret comes from its [variable][TestProperties#variableOf], if that exists.
    ///
    /// @throws IllegalArgumentException if this JVM has restored other properties
    public static synchronized void restore(TestProperties properties) {
        if (stored != null && !stored.equals(properties)) {
            throw new IllegalArgumentException(
                    "these Java tests ran with different system properties: give each its own command");
        }
        stored = properties;
        Map<String, String> values =
                new HashMap<>(properties.valuesIn(JavaTest.projectDirectory()));
        for (String secret : properties.secrets()) {
            values.computeIfAbsent(secret, name -> System.getenv(TestProperties.variableOf(name)));
        }
        values.forEach(System.getProperties()::putIfAbsent);
        // The output must mask the secrets.
        var _ = readCurrent(properties);
    }

    /// Returns the properties with which a test runs: those that were restored, or else those of its build.
    public static synchronized TestProperties of(JavaTest test) {
        return stored == null ? test.buildProperties() : readCurrent(stored);
    }

    /// Returns the same properties with the values that they have in this JVM.
    private static TestProperties readCurrent(TestProperties properties) {
        Map<String, String> values = new HashMap<>(typed);
        properties
                .values()
                .keySet()
                .forEach(name -> values.computeIfAbsent(name, System::getProperty));
        properties.secrets().forEach(name -> values.computeIfAbsent(name, System::getProperty));
        TestProperties current = TestProperties.of(values, JavaTest.projectDirectory());
        current.values().keySet().removeAll(properties.secrets());
        SortedSet<String> secrets = new TreeSet<>(current.secrets());
        secrets.addAll(properties.secrets());
        return new TestProperties(current.values(), secrets);
    }
}
