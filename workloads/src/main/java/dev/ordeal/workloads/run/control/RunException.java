package dev.ordeal.workloads.run.control;

/// Thrown if a run could not be carried out, so that there is nothing to judge. The message has one line for the user.
public sealed class RunException extends RuntimeException {
    public RunException(String message) {
        super(message);
    }

    /// All nodes were running, but the cluster answered no operation within the start timeout.
    public static final class Unanswered extends RunException {
        public Unanswered(String message) {
            super(message);
        }
    }
}
