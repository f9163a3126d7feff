package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.Memory.Iovec;
import dev.ordeal.virtual.kernel.abi.Result;
import java.util.List;

/// The standard input of a program: what the tool writes to it.
final class Stdin extends FileDescription {
    private final Bytes bytes = new Bytes(Integer.MAX_VALUE);
    private final int lookalike;
    private boolean ended;

    Stdin() {
        int[] pipe = Linux.pipe();
        Linux.close(pipe[1]);
        lookalike = pipe[0];
    }

    void add(byte[] more) {
        bytes.add(more);
        wakeWaiters();
    }

    void end() {
        ended = true;
        wakeWaiters();
    }

    @Override
    int lookalike() {
        return lookalike;
    }

    @Override
    int ready() {
        return (bytes.size() > 0 ? POLLIN : 0) | (ended ? POLLHUP : 0);
    }

    @Override
    int available() {
        return bytes.size();
    }

    @Override
    Result read(Memory memory, List<Iovec> to) {
        if (bytes.size() == 0) {
            return ended || to.isEmpty() ? OK : BLOCKED;
        }
        byte[] taken = bytes.take(Memory.size(to));
        memory.scatter(to, taken);
        return Result.of(taken.length);
    }

    @Override
    void close() {
        Linux.close(lookalike);
    }
}
