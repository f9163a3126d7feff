package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDWR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_WRONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.PIPE_BUF;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import java.util.Arrays;
import java.util.List;

/// One end of a pipe, or both: a named pipe can be opened to read and to write.
final class PipeEnd extends Description {

    final Pipe pipe;
    final boolean reads;
    final boolean writes;
    private final int lookalike;

    // Whether there was somebody on the other side since it was opened
    private boolean hadWriter;
    private boolean hadReader;

    /// @param lookalike a descriptor of this supervisor, which is closed with this end
    PipeEnd(Pipe pipe, boolean reads, boolean writes, int lookalike) {
        this.pipe = pipe;
        this.reads = reads;
        this.writes = writes;
        this.lookalike = lookalike;
        pipe.add(this);
        looks();
    }

    private void looks() {
        hadWriter |= pipe.hasWriter();
        hadReader |= pipe.hasReader();
    }

    /// Whether nobody has opened the other side yet.
    boolean isAlone() {
        return !hadWriter || !hadReader;
    }

    /// The end to read from, and the one to write to.
    static PipeEnd[] pair(boolean nonblocking) {
        int[] real = Linux.pipe();
        Pipe pipe = new Pipe();
        PipeEnd reader = new PipeEnd(pipe, true, false, real[0]);
        PipeEnd writer = new PipeEnd(pipe, false, true, real[1]);
        reader.nonblocking = nonblocking;
        writer.nonblocking = nonblocking;
        return new PipeEnd[] {reader, writer};
    }

    @Override
    int lookalike() {
        return lookalike;
    }

    @Override
    int directions() {
        if (reads && writes) {
            return O_RDWR;
        }
        return reads ? O_RDONLY : O_WRONLY;
    }

    @Override
    void changed() {
        looks();
        super.changed();
    }

    @Override
    int ready() {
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
    int available() {
        return pipe.bytes.size();
    }

    @Override
    long read(Memory memory, List<Memory.Piece> to) {
        if (!reads) {
            return LinuxError.BAD_DESCRIPTOR;
        }
        if (pipe.bytes.size() == 0) {
            return !pipe.hasWriter() || Memory.size(to) == 0 ? 0 : Calls.WAITS;
        }
        byte[] taken = pipe.bytes.take(Memory.size(to));
        memory.scatter(to, taken);
        pipe.changed(this);
        return taken.length;
    }

    @Override
    int room() {
        return pipe.bytes.room();
    }

    @Override
    long write(Memory memory, List<Memory.Piece> from) {
        return writes && pipe.hasReader() && !hasRoom(Memory.size(from))
                ? Calls.WAITS
                : writeBytes(memory.gather(from));
    }

    /// What fits into a page is written whole or not at all.
    private boolean hasRoom(int size) {
        return size == 0 || room() >= (size <= PIPE_BUF ? size : 1);
    }

    @Override
    long writeBytes(byte[] bytes) {
        if (!writes) {
            return LinuxError.BAD_DESCRIPTOR;
        }
        if (!pipe.hasReader()) {
            return LinuxError.BROKEN_PIPE;
        }
        if (!hasRoom(bytes.length)) {
            return Calls.WAITS;
        }
        byte[] part = bytes.length <= room() ? bytes : Arrays.copyOf(bytes, room());
        pipe.bytes.add(part);
        pipe.changed(this);
        return part.length;
    }

    @Override
    void close() {
        Linux.close(lookalike);
        pipe.remove(this);
    }
}
