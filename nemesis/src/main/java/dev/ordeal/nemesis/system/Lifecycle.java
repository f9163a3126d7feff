package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// When a container starts, when it is ready, and what happens when it exits.
///
/// @param dependencies the nodes and jobs that it waits for
/// @param ports it is ready when it listens on one of these; empty: on any port; null: it need not listen
/// @param postStart commands to run in it after its first start
/// @param mayFail whether it is a job without which the others start, too
public record Lifecycle(
        SortedMap<NodeId, Await> dependencies,
        @Nullable List<Integer> ports,
        @Nullable HealthCheck healthCheck,
        List<Hook> postStart,
        RestartPolicy restart,
        boolean mayFail) {
    public enum Await {
        STARTED,
        /// Its health check has passed, whether or not it listens.
        HEALTHY,
        /// Healthy and listening, or completed if it is a job.
        READY
    }

    /// A command as `docker exec` runs it.
    ///
    /// @param environment in addition to the container's
    public record Hook(
            List<String> command,
            Map<String, String> environment,
            String workingDirectory,
            Container.Owner user) {}

    public Lifecycle readyWhen(
            @Nullable List<Integer> otherPorts, @Nullable HealthCheck otherCheck) {
        return new Lifecycle(dependencies, otherPorts, otherCheck, postStart, restart, mayFail);
    }
}
