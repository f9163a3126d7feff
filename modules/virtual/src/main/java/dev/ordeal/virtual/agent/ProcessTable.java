package dev.ordeal.virtual.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The processes of one machine, by the numbers that they know of each other. No two processes of a simulation have the same number.
final class ProcessTable {
    private final long first;
    private int begun;
    private final List<MachineProcess> running = new ArrayList<>();

    /// How they see the user's files; null: they can change them.
    @Nullable FileView view;

    private final MachineProcess init = new MachineProcess(this, 1, null);

    /// @param machine its name, which decides about the numbers, so that they are the same in each run
    ProcessTable(String machine) {
        first = 1_000L + (machine.hashCode() & 0xFFFF);
    }

    /// A process begins.
    MachineProcess begins(VirtualNode process) {
        MachineProcess entry = new MachineProcess(this, first + 65_537L * begun++, process);
        running.add(entry);
        return entry;
    }

    /// The one that has started all others, as on each machine.
    MachineProcess init() {
        return init;
    }

    Stream<ProcessHandle> started() {
        running.removeIf(each -> !each.isAlive());
        return List.<ProcessHandle>copyOf(running).stream();
    }

    Stream<ProcessHandle> all() {
        return Stream.concat(Stream.of(init), started());
    }

    Optional<ProcessHandle> find(long number) {
        return all().filter(each -> each.pid() == number).findFirst();
    }
}
