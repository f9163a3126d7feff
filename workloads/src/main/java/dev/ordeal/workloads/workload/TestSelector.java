package dev.ordeal.workloads.workload;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Names the tests of a class, or one of them: `com.example.LeaseTest`, `LeaseTest#search`, `LeaseTest$WhenFull#search`.
///
/// @param className its binary name, with or without the package
/// @param method null: all tests of the class, and of the classes nested in it
public record TestSelector(String className, @Nullable String method) {
    private static final Pattern FORM =
            Pattern.compile("([\\p{javaJavaIdentifierPart}.]+)(?:#([^#/,'\\\\]+))?");

    /// Reads a selector as a suite has it.
    ///
    /// @throws IllegalArgumentException if the text has another form
    public static TestSelector parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "a test is named like com.example.StoreTest or StoreTest#method, not \"%s\""
                            .formatted(text));
        }
        return new TestSelector(parts.group(1), parts.group(2));
    }

    /// Returns the method that the name of a [JavaTest] refers to.
    public static TestSelector ofSystem(String system) {
        return parse(system.substring(JavaTest.PREFIX.length()).split("/", 2)[0]);
    }

    /// Whether this selects the [JavaTest] with that name.
    public boolean selects(String system) {
        TestSelector test = ofSystem(system);
        String nested = method == null ? "(\\$.+)?" : "";
        return test.className.matches("(.+\\.)?" + Pattern.quote(className) + nested)
                && (method == null || method.equals(test.method));
    }

    @Override
    public String toString() {
        return method == null ? className : className + "#" + method;
    }
}
