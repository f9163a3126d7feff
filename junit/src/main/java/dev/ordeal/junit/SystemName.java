package dev.ordeal.junit;

import dev.ordeal.workloads.workload.JavaTest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The name by which a plan refers to the system of a test: `test:com.example.EtcdTest#method`, followed by `/2` for the second run
/// of that method, and by `/seed-7` if it has asked for its seed.
///
/// @param testClass its binary name
/// @param run which of the method's runs it is, from 1
/// @param seed null: the system does not depend on it
record SystemName(String testClass, String method, int run, @Nullable Long seed) {
    private static final Pattern FORM =
            Pattern.compile(
                    JavaTest.PREFIX + "([^#]+)#([^/]+)(?:/(\\d{1,9}))?(?:/seed-(-?\\d{1,19}))?");

    /// Empty for the names of other systems.
    static Optional<SystemName> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(
                        new SystemName(
                                parts.group(1),
                                parts.group(2),
                                parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3)),
                                parts.group(4) == null ? null : Long.valueOf(parts.group(4))))
                : Optional.empty();
    }

    SystemName withSeed(@Nullable Long other) {
        return new SystemName(testClass, method, run, other);
    }

    boolean hasSameMethod(SystemName other) {
        return testClass.equals(other.testClass) && method.equals(other.method);
    }

    @Override
    public String toString() {
        return JavaTest.PREFIX
                + testClass
                + "#"
                + method
                + (run == 1 ? "" : "/" + run)
                + (seed == null ? "" : "/seed-" + seed);
    }
}
