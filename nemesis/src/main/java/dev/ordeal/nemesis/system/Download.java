package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.nio.file.Path;

/// The files of a system that are downloaded into the user's cache, once for each version.
public interface Download {
    /// The version of the system: `3.9.4`, or `debian` for the version of this machine's Debian packages.
    String version();

    /// The licence of the files: `Apache-2.0`.
    String licence();

    /// The number and source of the files, and their size if it is known: `12 files from Maven Central, 14.1 MB`.
    /// It must be quick, because lists of systems call it for each version.
    String contents();

    /// Whether all files are in the cache, so that no network is needed.
    boolean present();

    /// The folder with the files, which are downloaded first if one is missing. The exception says what went wrong and what to do.
    Path folder() throws IOException;
}
