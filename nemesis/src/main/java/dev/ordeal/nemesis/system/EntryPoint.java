package dev.ordeal.nemesis.system;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// How the first process of a [Container] is started and stopped. The components mean what the keys of a compose file do.
///
/// @param stop null: it is killed at the end of the run
public record EntryPoint(boolean init, boolean stdinOpen, boolean tty, @Nullable Stop stop) {
    public static final EntryPoint DEFAULT = new EntryPoint(false, false, false, null);

    /// The number of a signal, and the time after which `SIGKILL` follows.
    public record Stop(int signal, Duration gracePeriod) {}
}
