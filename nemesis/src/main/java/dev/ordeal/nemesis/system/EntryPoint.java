package dev.ordeal.nemesis.system;

/// How the first process of a [Container] is started and stopped. The components mean what the keys of a compose file do.
///
/// @param stopsAtEnd whether it is also stopped gracefully at the end of the run, instead of being killed
public record EntryPoint(
        boolean init, boolean stdinOpen, boolean tty, GracefulStop stop, boolean stopsAtEnd) {
    public static final EntryPoint DEFAULT =
            new EntryPoint(false, false, false, GracefulStop.DEFAULT, false);
}
