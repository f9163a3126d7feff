package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.Failure;

/// Adds [a system's advice][RunPreferences#startAdvice] to the failure of its start.
final class StartAdvice {
    private StartAdvice() {}

    static String addTo(String message, TestedSystem system) {
        return message
                + RunPreferences.of(system)
                        .startAdvice()
                        .map(ClusterException.DETAIL::concat)
                        .orElse("");
    }

    /// Returns the failure itself if there is no advice, or if the nodes are not to blame.
    static RuntimeException addTo(RuntimeException failure, TestedSystem system) {
        Throwable cause = Failure.unwrapped(failure);
        boolean isOfNodes =
                cause instanceof RunException
                        || (cause instanceof ClusterException
                                && !(cause instanceof ClusterException.EnvironmentFailed));
        return isOfNodes && RunPreferences.of(system).startAdvice().isPresent()
                ? new ClusterException(addTo(Failure.inOneLine(cause), system), cause)
                : failure;
    }
}
