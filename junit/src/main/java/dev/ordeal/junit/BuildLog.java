package dev.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;

/// Prints into the log of the build that runs this JVM.
final class BuildLog {
    /// Gradle hides what a passing test prints to `System.out`, but shows the output of its worker process.
    private static final PrintStream OF_PROCESS =
            new PrintStream(new FileOutputStream(FileDescriptor.out), /* autoFlush= */ true, UTF_8);

    private BuildLog() {}

    static void print(String text) {
        (TestJvm.isOfGradle() ? OF_PROCESS : System.out).println(text);
    }
}
