package dev.ordeal.junit;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Finds the launcher and the engine that run a test. Their versions must fit the user's JUnit, so Ordeal brings none. Builds and IDEs add
/// them to the JVM of the tests, but not always to the class path that they name.
final class JUnitJars {
    /// A class of each jar.
    private static final List<String> CLASSES =
            List.of(
                    "org.junit.platform.launcher.Launcher",
                    "org.junit.platform.engine.TestEngine",
                    "org.junit.jupiter.engine.JupiterTestEngine");

    private JUnitJars() {}

    static List<Path> of(ExtensionContext context) {
        return CLASSES.stream().map(name -> jar(load(name, context))).distinct().toList();
    }

    private static Class<?> load(String name, ExtensionContext context) {
        ClassLoader ofEngine = context.getClass().getClassLoader();
        ClassLoader ofTests = Thread.currentThread().getContextClassLoader();
        for (ClassLoader loader : Arrays.asList(ofEngine, ofTests)) {
            try {
                return Class.forName(name, false, loader);
            } catch (ClassNotFoundException e) {
                // The next one may have it.
            }
        }
        throw new IllegalStateException(
                "repeatable = true needs org.junit.platform:junit-platform-launcher among the dependencies of the tests: there is no "
                        + name);
    }

    private static Path jar(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
