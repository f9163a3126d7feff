package dev.ordeal.nemesis.system;

import java.nio.file.Path;
import java.util.Optional;

/// A system that can run in containers.
public interface ContainerImage {
    /// The folder with the `Dockerfile` of a node's image, which needs `sh` and `iptables`. Called once a run; it may make the folder.
    Path imageFolder();

    /// Whether [#imageFolder] has one; otherwise it throws an exception that says what to add.
    default boolean hasImage() {
        return true;
    }

    /// The directory with the user's programs. Containers have it at the same path, read-only, and start in the node's own directory, as processes do.
    default Optional<Path> userDirectory() {
        return Optional.empty();
    }
}
