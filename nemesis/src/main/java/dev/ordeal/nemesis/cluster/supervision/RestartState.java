package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.system.RestartPolicy;
import java.time.Duration;
import java.util.OptionalLong;

/// Applies the restart policy of one container to its exits, and decides which of them are findings. A policy explains an error exit while
/// the application starts and after a fault, but never a crash. Thread-safe.
public final class RestartState {
    /// A process that was started later than this after the last fault cannot blame it. Leases and sessions have expired by then.
    static final long RECOVERY_NANOS = 60_000_000_000L;

    private static final long STABLE_NANOS = RestartPolicy.STABLE.toNanos();

    public enum Status {
        RUNNING,
        /// It waits for the end of its back-off.
        RESTARTING,
        /// A one-shot service has done its work.
        COMPLETED,
        EXITED
    }

    enum Outcome {
        RESTARTED,
        COMPLETED,
        KEEPS_EXITING,
        FAILED
    }

    private final RestartPolicy policy;
    private Status status = Status.RUNNING;
    private long startedNanos;
    private int restarts;
    private Duration backOff = Duration.ZERO;
    private boolean isServer;
    private boolean hasSucceeded;

    /// How long it must run to have recovered from its last exit; 0 if that was no sign of trouble.
    private long probationNanos;

    RestartState(RestartPolicy policy) {
        this.policy = policy;
    }

    /// A start that is not the policy's resets the count and the back-off, as `docker start` does.
    synchronized void started(long nowNanos, boolean byPolicy) {
        status = Status.RUNNING;
        startedNanos = nowNanos;
        restarts = byPolicy ? restarts + 1 : 0;
        backOff = byPolicy ? backOff : Duration.ZERO;
    }

    boolean hasPolicy() {
        return policy.maxRestarts() > 0;
    }

    /// A server is no one-shot service, whatever its exit code.
    synchronized void markAsServer() {
        isServer = true;
    }

    /// @param loggedFailure whether its log has a panic or a failed assertion
    /// @param disturbedNanos the last time at which the application was starting or a fault was in force; empty if it has started, and there was no fault
    synchronized Outcome exited(
            int code, boolean loggedFailure, long nowNanos, OptionalLong disturbedNanos) {
        long uptime = nowNanos - startedNanos;
        boolean isSuccess = code == 0 && !isServer;
        boolean isTrouble =
                code != 0 || (isServer && uptime < STABLE_NANOS && disturbedNanos.isPresent());
        hasSucceeded |= isSuccess;
        // A process that lasts 20 s after each restart has not recovered after 10 s.
        long probation = Math.clamp(restarts == 0 ? 0 : 2 * uptime, STABLE_NANOS, RECOVERY_NANOS);
        probationNanos = isTrouble ? probation : 0;
        if (policy.restartsAfter(code, restarts)) {
            status = Status.RESTARTING;
            backOff = RestartPolicy.backOff(backOff, Duration.ofNanos(uptime));
        } else {
            status = isSuccess ? Status.COMPLETED : Status.EXITED;
        }

        boolean isCrash = loggedFailure || ExitWords.isSignal(code);
        if (isCrash || status == Status.EXITED || (isTrouble && disturbedNanos.isEmpty())) {
            return Outcome.FAILED;
        }
        if (isTrouble && startedNanos - disturbedNanos.orElseThrow() > RECOVERY_NANOS) {
            return Outcome.KEEPS_EXITING;
        }
        return status == Status.COMPLETED ? Outcome.COMPLETED : Outcome.RESTARTED;
    }

    /// Whether it has exited in trouble, and may be about to do so again.
    synchronized boolean isOnProbation(long nowNanos) {
        return switch (status) {
            case RUNNING -> nowNanos - startedNanos < probationNanos;
            case RESTARTING -> probationNanos > 0;
            case COMPLETED, EXITED -> false;
        };
    }

    /// Whether it has ever exited as a one-shot service does, even if its policy repeats it.
    synchronized boolean hasSucceeded() {
        return hasSucceeded;
    }

    synchronized boolean hasExited() {
        return restarts > 0 || status != Status.RUNNING;
    }

    synchronized Status status() {
        return status;
    }

    synchronized long startedNanos() {
        return startedNanos;
    }

    synchronized int restarts() {
        return restarts;
    }

    synchronized Duration backOff() {
        return backOff;
    }
}
