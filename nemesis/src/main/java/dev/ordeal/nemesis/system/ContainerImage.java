package dev.ordeal.nemesis.system;

import java.nio.file.Path;
import java.util.Optional;

/// A system that can run in containers.
public interface ContainerImage {
    /// The folder with the `Dockerfile` of a node's image. Called once a run; it may make the folder.
    Path imageFolder();

    /// The name of an existing image, which is then used instead of [#imageFolder].
    default Optional<String> imageName() {
        return Optional.empty();
    }

    /// Whether it has an image; otherwise [#imageFolder] throws an exception that says what to add.
    default boolean hasImage() {
        return true;
    }

    /// The directory with the user's programs. Containers have it at the same path, read-only, and start in the node's own directory, as processes do.
    default Optional<Path> userDirectory() {
        return Optional.empty();
    }
}
