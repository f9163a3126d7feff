package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import java.util.List;

/// A socket at which a program asks the kernel about its machine's interfaces, or waits for events of them. The kernel answers, for the
/// machine's own namespace; only the waiting happens here.
public final class Netlink extends FileDescription {
    private final int real;

    private Netlink(int real) {
        this.real = real;
    }

    /// Lets the kernel make one, at the lowest free descriptor.
    static Result open(LinuxThread thread, boolean nonblocking, boolean cloexec) {
        LinuxProcess process = thread.process;
        int fd = process.freeFd(0);
        thread.afterwards(() -> {
            int real = Linux.pidfdGetfd(process.pidfd, fd);
            if (real >= 0) {
                Netlink made = new Netlink(real);
                made.nonblocking = nonblocking;
                process.fds.put(fd, made, cloexec);
            }
        });
        return BY_KERNEL;
    }

    @Override
    public int lookalike() {
        return real;
    }

    @Override
    public int ready() {
        return POLLOUT | ((Linux.readable(real, -1, 0) & 1) != 0 ? POLLIN : 0);
    }

    /// What a call that receives is answered with.
    Result receive() {
        return (ready() & POLLIN) != 0 ? BY_KERNEL : BLOCKED;
    }

    /// What a call that sends is answered with. The kernel has replied when it ends.
    Result send() {
        wakeWaiters();
        return BY_KERNEL;
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        return receive();
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return send();
    }

    @Override
    public void close() {
        Linux.close(real);
    }
}
