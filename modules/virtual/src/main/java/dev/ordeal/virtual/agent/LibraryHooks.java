package dev.ordeal.virtual.agent;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/// Loads the native libraries that [Refusals] allows.
@NullUnmarked
public final class LibraryHooks {
    static final Set<String> ASKED =
            Set.of("java/lang/Runtime.load0(Ljava/lang/Class;Ljava/lang/String;)V");

    /// Of the JVM, and not of the process. Files in memory, where simulations run, may not be loaded.
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    private LibraryHooks() {}

    /// Loads a copy: a JVM loads no file for two class loaders, and each process has its own.
    public static void load0(Object runtime, Object from, Object file) throws IOException {
        Refusals.loads((Class<?>) from, file);
        File library = new File(file.toString());
        if (!library.isAbsolute()) {
            throw new UnsatisfiedLinkError("Expecting an absolute path of the library: " + file);
        }
        if (Refusals.isOfJdk((Class<?>) from) || !library.exists()) {
            Jdk.loadLibrary((Class<?>) from, library);
            return;
        }
        Path copy = FileHooks.outside(view -> copy(view, library.toPath()));
        try {
            Jdk.loadLibrary((Class<?>) from, copy.toFile());
        } finally {
            FileHooks.outside(view -> Files.deleteIfExists(copy));
        }
    }

    private static Path copy(FileView view, Path library) throws IOException {
        Path placed = view == null ? library : view.reads(library, true);
        Path copy = Files.createTempFile(TEMPORARY, "ordeal-", ".library");
        return Files.copy(placed, copy, StandardCopyOption.REPLACE_EXISTING);
    }
}
