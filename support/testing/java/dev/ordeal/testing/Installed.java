package dev.ordeal.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Skips a test that needs a program which this machine lacks.
public final class Installed {
    private Installed() {}

    /// Skips the test unless all of these programs exist. Each is a name on the `PATH`, or an absolute path.
    public static void assumePrograms(String... programs) {
        for (String program : programs) {
            assumeTrue(exists(program), program + " is missing: install it to run these tests");
        }
    }

    private static boolean exists(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder).resolve(program)));
    }
}
