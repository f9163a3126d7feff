package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.util.List;

/// A system that names the files in which its nodes keep their data. The fault `file` damages them.
public interface DataFiles {
    /// The [glob patterns][java.nio.file.FileSystem#getPathMatcher] of a node's files, relative to [Placement#data], or absolute in a container of a compose project. A system with
    /// [DurableFiles] that does not name them has all.
    static List<String> of(TestedSystem system, NodeId node) {
        if (system instanceof DataFiles named) {
            return named.dataFiles(node);
        }
        return system instanceof DurableFiles ? List.of("**") : List.of();
    }

    /// Patterns such as `wal/*.log`; empty if no file of this node may be damaged.
    List<String> dataFiles(NodeId node);
}
