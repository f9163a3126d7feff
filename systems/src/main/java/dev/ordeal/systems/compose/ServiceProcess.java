package dev.ordeal.systems.compose;

import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.GracefulStop;
import java.time.Duration;

/// The keys of a service that say how its first process is started and stopped.
final class ServiceProcess {
    final boolean tty;
    private final boolean init;
    private final boolean stdinOpen;
    private final boolean stopsGracefully;
    private final String stopSignal;
    private final Duration gracePeriod;

    ServiceProcess(Value keys) {
        tty = keys.get("tty").isTrue();
        init = keys.get("init").isTrue();
        stdinOpen = keys.get("stdin_open").isTrue();
        stopSignal = keys.get("stop_signal").text();
        gracePeriod = keys.get("stop_grace_period").durationOr(GracefulStop.DEFAULT.gracePeriod());
        stopsGracefully = !stopSignal.isEmpty() || keys.get("stop_grace_period").exists();
        if (!stopSignal.isEmpty() && GracefulStop.parseSignal(stopSignal).isEmpty()) {
            keys.get("stop_signal").problem("this must be a signal, such as SIGINT or 2");
        }
    }

    /// @param imageSignal the `STOPSIGNAL` of its image; empty if that has none
    EntryPoint entryPoint(String imageSignal) {
        int signal =
                GracefulStop.parseSignal(stopSignal.isEmpty() ? imageSignal : stopSignal)
                        .orElse(GracefulStop.SIGTERM);
        return new EntryPoint(
                init, stdinOpen, tty, new GracefulStop(signal, gracePeriod), stopsGracefully);
    }
}
