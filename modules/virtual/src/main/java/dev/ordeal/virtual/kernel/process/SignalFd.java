package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.host.SignalState;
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
    public int lookalike() {
        return real;
    }

    @Override
    public int ready() {
        return (SignalState.of(process.hostPid, process.hostPid).pending() & wanted) != 0
                ? POLLIN
                : 0;
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        return ready() == 0 ? BLOCKED : BY_KERNEL;
    }

    @Override
    public void close() {
        Linux.close(real);
    }
}
