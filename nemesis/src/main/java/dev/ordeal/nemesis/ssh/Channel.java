package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.ssh.Frame.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/// A process or a TCP connection on a host. One thread may read while another writes.
final class Channel implements Closeable {
    /// The most data that may be sent beyond what the other side has consumed; the same as in `host.c`.
    private static final int WINDOW_BYTES = 1 << 20;

    private static final int CHUNK_BYTES = 32 << 10;

    final int id;
    private final Consumer<Frame> sender;
    private final CompletableFuture<String> opened = new CompletableFuture<>();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    private final BlockingQueue<Frame> received = new LinkedBlockingQueue<>();
    private final Semaphore credit = new Semaphore(WINDOW_BYTES);
    private final OutputTail errors = new OutputTail();

    /// What the process prints, or the socket receives.
    final InputStream incoming = new Incoming();

    /// What the process reads, or the socket sends. Closing it leaves [#incoming] open.
    final OutputStream outgoing = new Outgoing();

    Channel(int id, Consumer<Frame> sender) {
        this.id = id;
        this.sender = sender;
    }

    /// Takes a frame from the helper. It never blocks.
    void accept(Frame frame) {
        switch (frame.kind) {
            case OPENED -> opened.complete(frame.text());
            case DATA, END_OF_DATA -> received.add(frame);
            case ERRORS -> addErrors(frame.text());
            case CREDIT -> credit.release(Integer.parseInt(frame.text()));
            case ENDED -> {
                exitCode.complete(Integer.parseInt(frame.text()));
                fail(
                        new IOException(
                                errors().isBlank()
                                        ? "it was refused or has ended"
                                        : errors().strip()));
            }
            case HEARTBEAT, SPAWN, CONNECT, SIGNAL, CLOSE -> {}
        }
    }

    /// Wakes all threads that wait for this channel, which gets no more frames.
    void fail(IOException cause) {
        opened.completeExceptionally(cause);
        exitCode.completeExceptionally(cause);
        received.add(Frame.ofText(Kind.ENDED, id, String.valueOf(cause.getMessage())));
        credit.release(WINDOW_BYTES);
    }

    private synchronized void addErrors(String text) {
        errors.add(text);
    }

    /// The end of the process's standard error.
    synchronized String errors() {
        return errors.toString();
    }

    /// Waits until the process has started or the socket is connected, and returns the id of the process.
    String awaitOpened() throws IOException {
        if (!await(Deadline.completionOf(opened), Deadline.LIMIT)) {
            throw new Deadline.Exceeded("the host did not respond in time");
        }
        return resultOf(opened);
    }

    /// Waits for the end of the process, and returns its exit code; empty if it still runs after this time.
    ///
    /// @throws IOException if the connection to the host is lost first
    OptionalInt awaitExit(Duration limit) throws IOException {
        return await(Deadline.completionOf(exitCode), limit)
                ? OptionalInt.of(resultOf(exitCode))
                : OptionalInt.empty();
    }

    /// Whether it has ended, or the connection to its host is lost.
    boolean hasEnded() {
        return exitCode.isDone();
    }

    void signal(int number) {
        sender.accept(Frame.ofText(Kind.SIGNAL, id, Integer.toString(number)));
    }

    /// Kills the process with its group, or closes the socket. It does not wait.
    @Override
    public void close() {
        if (!hasEnded()) {
            sender.accept(Frame.ofText(Kind.CLOSE, id, ""));
        }
    }

    private static boolean await(Deadline.TimedWait event, Duration limit) throws IOException {
        try {
            return Deadline.after(limit).await(event);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static <T> T resultOf(CompletableFuture<T> done) throws IOException {
        if (done.isCompletedExceptionally()) {
            throw new IOException(done.exceptionNow().getMessage(), done.exceptionNow());
        }
        return done.resultNow();
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }

    private final class Incoming extends InputStream {
        private Frame current = new Frame(Kind.DATA, 0, new byte[0]);
        private int position;
        private int unreportedBytes;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0 && current.kind == Kind.DATA && position == current.payload.length) {
                takeNextFrame();
            }
            if (current.kind == Kind.END_OF_DATA) {
                return -1;
            }
            if (current.kind == Kind.ENDED) {
                throw new IOException(current.text().trim());
            }
            int count = Math.min(length, current.payload.length - position);
            System.arraycopy(current.payload, position, bytes, offset, count);
            position += count;
            return count;
        }

        private void takeNextFrame() throws IOException {
            unreportedBytes += position;
            if (unreportedBytes >= WINDOW_BYTES / 4) {
                sender.accept(Frame.ofText(Kind.CREDIT, id, Integer.toString(unreportedBytes)));
                unreportedBytes = 0;
            }
            current = new Frame(Kind.DATA, id, new byte[0]);
            position = 0;
            try {
                current = received.take();
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        @Override
        public void close() {
            Channel.this.close();
        }
    }

    private final class Outgoing extends OutputStream {
        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int from = offset; from < offset + length; from += CHUNK_BYTES) {
                byte[] chunk =
                        Arrays.copyOfRange(
                                bytes, from, Math.min(from + CHUNK_BYTES, offset + length));
                if (hasEnded()) {
                    throw new IOException("it has ended");
                }
                if (!await(
                        (time, unit) -> credit.tryAcquire(chunk.length, time, unit),
                        Deadline.LIMIT)) {
                    throw new Deadline.Exceeded("it has read nothing for too long");
                }
                sender.accept(new Frame(Kind.DATA, id, chunk));
            }
        }

        @Override
        public void close() {
            sender.accept(Frame.ofText(Kind.END_OF_DATA, id, ""));
        }
    }
}
