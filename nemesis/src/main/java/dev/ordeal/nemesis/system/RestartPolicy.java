package dev.ordeal.nemesis.system;

import java.time.Duration;
import java.util.Optional;

/// When Docker starts a container again that has exited.
///
/// @param afterSuccess whether it does so after exit code 0, too
public record RestartPolicy(boolean afterSuccess, int maxRestarts) {
    public static final RestartPolicy NO = new RestartPolicy(false, 0);

    /// A container that has run for so long counts as started successfully, which resets the back-off.
    public static final Duration STABLE = Duration.ofSeconds(10);

    /// Returns the policy with a name of Docker or Compose, such as `on-failure`; empty if there is none.
    ///
    /// @param maxAttempts of `on-failure`; 0: any number
    public static Optional<RestartPolicy> named(String name, int maxAttempts) {
        return switch (name) {
            case "always", "unless-stopped", "any" ->
                    Optional.of(new RestartPolicy(true, Integer.MAX_VALUE));
            case "on-failure" ->
                    Optional.of(
                            new RestartPolicy(
                                    false, maxAttempts == 0 ? Integer.MAX_VALUE : maxAttempts));
            case "", "no", "none" -> Optional.of(NO);
            default -> Optional.empty();
        };
    }

    /// Whether a container that has been restarted this often is restarted once more.
    public boolean restartsAfter(int exitCode, int restarts) {
        return restarts < maxRestarts && (exitCode != 0 || afterSuccess);
    }

    /// Docker's delay before a restart: 100 ms, doubled each time up to a minute.
    ///
    /// @param previous zero before the first restart
    public static Duration backOff(Duration previous, Duration uptime) {
        long doubled = uptime.compareTo(STABLE) < 0 ? 2 * previous.toMillis() : 0;
        return Duration.ofMillis(Math.clamp(doubled, 100, 60_000));
    }
}
