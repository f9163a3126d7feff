package dev.ordeal.virtual.kernel.process;

import java.util.ArrayList;
import java.util.List;

/// The programs whose processes see each other: the one that it was made for, and the commands that have joined its container, such as
/// health checks.
final class PidNamespace {
    final Program owner;
    final List<Program> commands = new ArrayList<>();

    /// The processes that have ended, until their parents hear of it.
    final List<LinuxProcess> zombies = new ArrayList<>();

    /// Whether all its processes are being killed, so that none is left to hear of the others.
    boolean isEnding;

    PidNamespace(Program owner) {
        this.owner = owner;
    }

    List<LinuxProcess> alive() {
        List<LinuxProcess> alive = new ArrayList<>(owner.processes().alive());
        commands.forEach(command -> alive.addAll(command.processes().alive()));
        return alive;
    }
}
