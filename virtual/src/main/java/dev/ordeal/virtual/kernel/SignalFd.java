package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.Memory.Iovec;
import dev.ordeal.virtual.kernel.abi.Result;
import java.util.List;

/// The signals of a process, read from a descriptor (`signalfd`). The kernel has a real one behind it, which carries out the read.
final class SignalFd extends FileDescription {
    private final LinuxProcess process;
    private final int real;
    long wanted;

    SignalFd(LinuxProcess process, long wanted) {
        this.process = process;
        this.wanted = wanted;
        real = Linux.signalfd(wanted);
    }

    @Override
    int lookalike() {
        return real;
    }

    @Override
    int ready() {
        return (SignalState.of(process.hostPid, process.hostPid).pending() & wanted) != 0
                ? POLLIN
                : 0;
    }

    @Override
    Result read(Memory memory, List<Iovec> to) {
        return ready() == 0 ? BLOCKED : BY_KERNEL;
    }

    @Override
    void close() {
        Linux.close(real);
    }
}
