package dev.ordeal.workloads.session;

import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sets the stored properties of a [JavaTest] in the JVM of the command line. A test may read them once, in a static initializer, so
/// all tests of one command must have the same.
public final class RestoredProperties {
    private static @Nullable TestProperties stored;

    private RestoredProperties() {}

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
        var unused = readCurrent(properties);
    }

    /// Returns the properties with which a test runs: those that were restored, or else those of its build.
    public static synchronized TestProperties of(JavaTest test) {
        return stored == null ? test.buildProperties() : readCurrent(stored);
    }

    /// Returns the same properties with the values that they have in this JVM.
    private static TestProperties readCurrent(TestProperties properties) {
        Map<String, String> values = new HashMap<>();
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
