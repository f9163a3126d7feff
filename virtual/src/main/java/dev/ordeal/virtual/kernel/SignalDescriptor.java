package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;

import java.util.List;

/// The signals of a process, read from a descriptor (`signalfd`). The kernel has a real one behind it, which carries out the read.
final class SignalDescriptor extends Description {
    private final LinuxProcess process;
    private final int real;
    long wanted;

    SignalDescriptor(LinuxProcess process, long wanted) {
        this.process = process;
        this.wanted = wanted;
        real = Linux.signals(wanted);
    }

    @Override
    int lookalike() {
        return real;
    }

    @Override
    int ready() {
        return (SignalState.of(process.id, process.id).pending() & wanted) != 0 ? POLLIN : 0;
    }

    @Override
    long read(Memory memory, List<Memory.Piece> to) {
        return ready() == 0 ? Calls.WAITS : Calls.BY_KERNEL;
    }

    @Override
    void close() {
        Linux.close(real);
    }
}
