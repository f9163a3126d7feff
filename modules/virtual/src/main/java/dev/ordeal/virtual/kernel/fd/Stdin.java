package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.List;

/// The standard input of a program: what the tool writes to it.
public final class Stdin extends FileDescription {
    private final Bytes bytes = new Bytes(Integer.MAX_VALUE);
    private final int lookalike;
    private boolean ended;

    public Stdin() {
        int[] pipe = Linux.pipe();
        Linux.close(pipe[1]);
        lookalike = pipe[0];
    }

    public void add(byte[] more) {
        bytes.add(more);
        wakeWaiters();
    }

    public void end() {
        ended = true;
        wakeWaiters();
    }

    @Override
    public int lookalike() {
        return lookalike;
    }

    @Override
    public int ready() {
        return (bytes.size() > 0 ? POLLIN : 0) | (ended ? POLLHUP : 0);
    }

    @Override
    public int available() {
        return bytes.size();
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        if (bytes.size() == 0) {
            return ended || to.isEmpty() ? OK : BLOCKED;
        }
        byte[] taken = bytes.take(Memory.size(to));
        memory.scatter(to, taken);
        return Result.of(taken.length);
    }

    @Override
    public void close() {
        Linux.close(lookalike);
    }
}
