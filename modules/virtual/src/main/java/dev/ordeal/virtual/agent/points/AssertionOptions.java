package dev.ordeal.virtual.agent.points;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The options of `java` that enable and disable assertions.
public final class AssertionOptions {
    public static final String ENABLE = "-ea";

    private static final Pattern OPTION =
            Pattern.compile(
                    "-(?:(?<enable>ea|enableassertions)|da|disableassertions)(?::(?<scope>.+))?");

    private static final String ALL_BELOW = "...";

    private AssertionOptions() {}

    public static boolean isOption(String word) {
        return OPTION.matcher(word).matches();
    }

    /// Whether a variable disables all assertions. The JVM reads these variables before its command, so [#ENABLE] would override them.
    ///
    /// @param variables gives the value of a variable; empty if it is not set
    public static boolean areDisabledBy(UnaryOperator<String> variables) {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
                .flatMap(name -> Stream.of(variables.apply(name).split("\\s+")))
                .anyMatch(List.of("-da", "-disableassertions")::contains);
    }

    /// Applies options to the classes of a loader, in their order.
    public static void apply(List<String> options, ClassLoader loader) {
        for (String word : options) {
            Matcher option = OPTION.matcher(word);
            if (!option.matches()) {
                throw new IllegalArgumentException(word + " is no option for assertions");
            }
            boolean enables = option.group("enable") != null;
            String scope = option.group("scope");
            if (scope == null) {
                loader.setDefaultAssertionStatus(enables);
            } else if (scope.endsWith(ALL_BELOW)) {
                String name = scope.substring(0, scope.length() - ALL_BELOW.length());
                loader.setPackageAssertionStatus(name.isEmpty() ? null : name, enables);
            } else {
                loader.setClassAssertionStatus(scope, enables);
            }
        }
    }
}
