package dev.ordeal.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/// Gives a `@TempDir` the same path in every run of a test. JUnit's own draws names until one is free, so a folder that a deadlock has left
/// would change the random numbers of the next run.
final class TemporaryFolders implements TempDirFactory {
    /// The parameter of JUnit's configuration that names the folder for them, which is empty at first.
    static final String PARENT = "ordeal.temporary";

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
            throws IOException {
        Path parent = Path.of(context.getConfigurationParameter(PARENT).orElseThrow());
        int number = 1;
        while (Files.exists(parent.resolve("folder-" + number))) {
            number++;
        }
        return Files.createDirectories(parent.resolve("folder-" + number));
    }
}
