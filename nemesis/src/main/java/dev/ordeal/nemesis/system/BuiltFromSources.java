package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/// A system without a description whose earlier revisions can be built, so that a run can upgrade from them.
public interface BuiltFromSources {
    /// A directory in its Git repository.
    Path sources();

    /// Builds a checkout of that directory, unless it has been built.
    void build(Path checkout, Consumer<String> notes) throws IOException;

    /// The same system with the program of that build.
    TestedSystem builtIn(Path checkout);
}
