package dev.ordeal.nemesis.system;

import java.nio.file.Path;
import java.util.List;

/// A system that says how its programs get onto the hosts of `--cluster ssh`, beyond what its [Launch] names.
public interface InstalledOnHosts {
    /// The files and directories of this machine of which each host gets a copy.
    default List<Path> uploads() {
        return List.of();
    }

    /// The command that runs once on each host, after the upload and before any node; empty: none. It runs as the login user, in the
    /// copy of the [user's directory][ContainerImage#userDirectory], and reaches the host's own network.
    default List<String> installCommand() {
        return List.of();
    }
}
