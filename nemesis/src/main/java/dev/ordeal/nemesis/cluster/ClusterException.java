package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import java.io.IOException;

/// Reports a broken environment: Docker is down, a port is in use. The message is one line for the user, and says what to do.
public sealed class ClusterException extends RuntimeException
        permits ClusterException.EnvironmentFailed,
                ClusterException.ProgramFailed,
                OldVersionException {
    /// The Docker engine or another part of the environment has failed, so the same run may succeed later.
    public static final class EnvironmentFailed extends ClusterException {
        public EnvironmentFailed(String message) {
            super(message);
        }
    }

    /// The program of a node was started and does not serve, or that of a job has failed. In an upgrade, that is a finding.
    public static final class ProgramFailed extends ClusterException {
        public final String machine;

        /// Whether a job ended with a signal or a logged failure, such as a panic, and not with an ordinary error.
        public final boolean hasCrashed;

        public ProgramFailed(NodeId machine, String message) {
            this(machine, message, /* hasCrashed= */ false);
        }

        public ProgramFailed(NodeId machine, String message, boolean hasCrashed) {
            super(message);
            this.machine = machine.name();
            this.hasCrashed = hasCrashed;
        }
    }

    /// Begins each line of details after the sentence of a message, such as quoted logs. Other line breaks are printed as spaces.
    public static final String DETAIL = "\n  | ";

    /// Work with files, which fails only if the environment is broken.
    public interface Work<T> {
        T result() throws IOException;
    }

    /// Does this work. If it fails, the message says that Ordeal cannot do `what`.
    public static <T> T attempt(String what, Work<T> work) {
        try {
            return work.result();
        } catch (IOException e) {
            throw new ClusterException("cannot " + what + ": " + e, e);
        }
    }

    public ClusterException(String message) {
        super(message);
    }

    public ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
