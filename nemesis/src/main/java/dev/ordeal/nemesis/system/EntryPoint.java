package dev.ordeal.nemesis.system;

import java.util.Map;

/// How the first process of a [Container] is started and stopped. The components mean what the keys of a compose file do.
///
/// @param stopsAtEnd whether it is also stopped gracefully at the end of the run, instead of being killed
/// @param ulimits by their names in a compose file, such as `nofile`
public record EntryPoint(
        boolean init,
        boolean stdinOpen,
        boolean tty,
        GracefulStop stop,
        boolean stopsAtEnd,
        Map<String, Ulimit> ulimits) {
    public static final EntryPoint DEFAULT =
            new EntryPoint(false, false, false, GracefulStop.DEFAULT, false, Map.of());

    /// -1 stands for no limit.
    public record Ulimit(long soft, long hard) {}

    public EntryPoint {
        ulimits = Map.copyOf(ulimits);
    }
}
