package dev.ordeal;

import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.virtual.kernel.host.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Gives each test its own copy of the programs and results that a release has stored, and runs today's Ordeal in it.
abstract class StoredProjectTests {
    private final String release;

    @TempDir private Path directory;

    /// @param release its commit, which names its folder in `released/`
    StoredProjectTests(String release) {
        this.release = release;
    }

    final Path project() {
        return directory.resolve("project");
    }

    final String ordeal(String arguments) throws IOException, InterruptedException {
        return NewJvm.ordeal(project(), List.of(arguments.split(" ")));
    }

    @BeforeEach
    final void copyTheProject() throws IOException {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        FileTrees.copy(
                Path.of("src/test/resources/released", release, "programs"),
                project(),
                file -> false);
    }
}
