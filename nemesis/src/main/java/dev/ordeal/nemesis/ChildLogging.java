package dev.ordeal.nemesis;

import java.util.Map;

/// Configures the log of a JVM that gets the class path of the command line. That has Logback, but no `logback.xml`, which would also
/// configure every project that uses our jars. Without a configuration, Logback prints the debug messages of all libraries.
public final class ChildLogging {
    private static final String CONFIGURATION = "logback-ordeal-child.xml";

    private ChildLogging() {}

    /// Returns the system properties for a JVM with the class path of this main class; none if that has a configuration of its own.
    public static Map<String, String> listProperties(Class<?> main) {
        boolean needsOurs =
                main.getResource("/" + CONFIGURATION) != null
                        && main.getResource("/logback.xml") == null
                        && main.getResource("/logback-test.xml") == null;
        return needsOurs ? Map.of("logback.configurationFile", CONFIGURATION) : Map.of();
    }
}
