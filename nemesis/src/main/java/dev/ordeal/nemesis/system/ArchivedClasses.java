package dev.ordeal.nemesis.system;

import java.util.List;

/// A system whose nodes are JVMs that start sooner from an archive of their classes. Only real processes of this machine get it: in
/// virtual time, it would keep threads from being stalled.
public interface ArchivedClasses {
    /// The options that follow `java` in a node's command. It may take seconds to make the archive.
    List<String> archiveOptions();
}
