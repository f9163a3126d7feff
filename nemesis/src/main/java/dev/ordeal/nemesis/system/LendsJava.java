package dev.ordeal.nemesis.system;

import java.nio.file.Path;

/// A [ContainerImage] that takes its Java from its base, and can bring this machine's if the base offers none.
public interface LendsJava {
    /// The words with which the build of the image fails in that case.
    String NO_JAVA = "offers no Java";

    /// Makes a copy of the image's folder that also contains this machine's Java.
    Path imageFolderWithJava();
}
