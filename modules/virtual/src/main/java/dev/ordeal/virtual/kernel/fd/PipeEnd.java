package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.EPIPE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDWR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_WRONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.PIPE_BUF;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.Arrays;
import java.util.List;

/// One end of a pipe, or both: a named pipe can be opened to read and to write.
public final class PipeEnd extends FileDescription {

    final Pipe pipe;
    final boolean reads;
    final boolean writes;
    private final int lookalike;

    // Whether there was somebody on the other side since it was opened
    private boolean hadWriter;
    private boolean hadReader;

    /// @param lookalike a descriptor of this supervisor, which is closed with this end
    public PipeEnd(Pipe pipe, boolean reads, boolean writes, int lookalike) {
        this.pipe = pipe;
        this.reads = reads;
        this.writes = writes;
        this.lookalike = lookalike;
        pipe.add(this);
        notePeers();
    }

    private void notePeers() {
        hadWriter |= pipe.hasWriter();
        hadReader |= pipe.hasReader();
    }

    /// Whether nobody has opened the other side yet.
    public boolean isAlone() {
        return !hadWriter || !hadReader;
    }

    /// The end to read from, and the one to write to.
    public static PipeEnd[] pair() {
        int[] real = Linux.pipe();
        Pipe pipe = new Pipe();
        PipeEnd reader = new PipeEnd(pipe, true, false, real[0]);
        PipeEnd writer = new PipeEnd(pipe, false, true, real[1]);

        return new PipeEnd[] {reader, writer};
    }

    @Override
    public int lookalike() {
        return lookalike;
    }

    @Override
    public int accessMode() {
        if (reads && writes) {
            return O_RDWR;
        }
        return reads ? O_RDONLY : O_WRONLY;
    }

    @Override
    public void wakeWaiters() {
        notePeers();
        super.wakeWaiters();
    }

    @Override
    public int ready() {
        int ready = 0;
        if (reads) {
            ready |= pipe.bytes.size() > 0 ? POLLIN : 0;
            ready |= hadWriter && !pipe.hasWriter() ? POLLHUP : 0;
        }
        if (writes) {
            ready |= pipe.bytes.room() >= PIPE_BUF ? POLLOUT : 0;
            ready |= pipe.hasReader() ? 0 : POLLERR;
        }
        return ready;
    }

    @Override
    public int available() {
        return pipe.bytes.size();
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        if (!reads) {
            return EBADF;
        }
        if (pipe.bytes.size() == 0) {
            return !pipe.hasWriter() || Memory.size(to) == 0 ? OK : BLOCKED;
        }
        byte[] taken = pipe.bytes.take(Memory.size(to));
        memory.scatter(to, taken);
        pipe.wakeOtherEnds(this);
        return Result.of(taken.length);
    }

    @Override
    public int room() {
        return pipe.bytes.room();
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return writes && pipe.hasReader() && !hasRoom(Memory.size(from))
                ? BLOCKED
                : writeBytes(memory.gather(from));
    }

    /// What fits into a page is written whole or not at all.
    private boolean hasRoom(int size) {
        return size == 0 || room() >= (size <= PIPE_BUF ? size : 1);
    }

    @Override
    public Result writeBytes(byte[] bytes) {
        if (!writes) {
            return EBADF;
        }
        if (!pipe.hasReader()) {
            return EPIPE;
        }
        if (!hasRoom(bytes.length)) {
            return BLOCKED;
        }
        byte[] part = bytes.length <= room() ? bytes : Arrays.copyOf(bytes, room());
        pipe.bytes.add(part);
        pipe.wakeOtherEnds(this);
        return Result.of(part.length);
    }

    @Override
    public void close() {
        Linux.close(lookalike);
        pipe.remove(this);
    }
}
