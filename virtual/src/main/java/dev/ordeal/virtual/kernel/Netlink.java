package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.Memory.Iovec;
import dev.ordeal.virtual.kernel.abi.Result;
import java.util.List;

/// A socket at which a program asks the kernel about its machine's interfaces, or waits for news of them. The kernel answers, for the
/// machine's own namespace; only the waiting happens here.
final class Netlink extends Description {
    private final int real;

    private Netlink(int real) {
        this.real = real;
    }

    /// Lets the kernel make one, at the lowest free descriptor.
    static Result open(LinuxThread thread, boolean nonblocking, boolean closesOnExec) {
        LinuxProcess process = thread.process;
        int descriptor = process.freeDescriptor(0);
        thread.afterwards(() -> {
            int real = Linux.copy(process.handle, descriptor);
            if (real >= 0) {
                Netlink made = new Netlink(real);
                made.nonblocking = nonblocking;
                process.descriptors.put(descriptor, made, closesOnExec);
            }
        });
        return BY_KERNEL;
    }

    @Override
    int lookalike() {
        return real;
    }

    @Override
    int ready() {
        return POLLOUT | ((Linux.readable(real, -1, 0) & 1) != 0 ? POLLIN : 0);
    }

    /// What a call that receives is answered with.
    Result receives() {
        return (ready() & POLLIN) != 0 ? BY_KERNEL : BLOCKED;
    }

    /// What a call that sends is answered with. The kernel has replied when it ends.
    Result sends() {
        changed();
        return BY_KERNEL;
    }

    @Override
    Result read(Memory memory, List<Iovec> to) {
        return receives();
    }

    @Override
    Result write(Memory memory, List<Iovec> from) {
        return sends();
    }

    @Override
    void close() {
        Linux.close(real);
    }
}
