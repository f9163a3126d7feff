package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/// Runs commands in a container that has the [helper][HelperProgram#IN_CONTAINER].
///
/// @param starting is held until the command has a process. Whoever pauses the container must exclude it: the engine waits
///     forever for a command that was frozen while it started, and then answers no request that concerns the container.
///     Null if the container is never paused.
record DockerShell(DockerClient docker, String container, @Nullable Lock starting)
        implements Shell {
    /// How long the engine may take beyond the limit.
    private static final long GRACE_MILLIS = 3_000;

    private static final long POLL_MILLIS = 10;

    @Override
    public Exit run(Job job, Duration limit) throws IOException {
        long began = System.nanoTime();
        Deadline deadline = Deadline.after(limit.plusMillis(GRACE_MILLIS));
        try (Printed printed = new Printed()) {
            String exec =
                    starting == null
                            ? start(job, limit, printed)
                            : startHolding(starting, job, limit, deadline, printed);
            var _ = deadline.await(Deadline.completionOf(printed.end));
            printed.requireOutput();
            Long code = docker.inspectExecCmd(exec).exec().getExitCodeLong();
            boolean isLate = System.nanoTime() - began >= limit.toNanos();
            return printed.exit(
                    code == null || (code != 0 && isLate) ? Exit.TIMED_OUT : code.intValue());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (DockerException e) {
            throw new IOException(EngineCalls.describe(e), e); // It is paused, or does not run.
        }
    }

    private String startHolding(
            Lock lock, Job job, Duration limit, Deadline deadline, Printed printed)
            throws InterruptedException {
        lock.lockInterruptibly();
        try {
            String exec = start(job, limit, printed);
            while (!printed.end.isDone() && !hasProcess(exec) && !deadline.isOver()) {
                Thread.sleep(POLL_MILLIS);
            }
            return exec;
        } finally {
            lock.unlock();
        }
    }

    /// Asks the engine to start the command, and returns its ID at once.
    private String start(Job job, Duration limit, Printed printed) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                HelperProgram.IN_CONTAINER,
                                "timeout",
                                Long.toString(Math.max(1, limit.toMillis()))));
        command.addAll(job.command());
        String exec =
                docker.execCreateCmd(container)
                        .withCmd(command.toArray(String[]::new))
                        .withEnv(
                                job.environment().entrySet().stream()
                                        .map(it -> it.getKey() + "=" + it.getValue())
                                        .toList())
                        .withWorkingDir(job.directory().toString())
                        .withAttachStdout(true)
                        .withAttachStderr(true)
                        .exec()
                        .getId();
        docker.execStartCmd(exec).exec(printed);
        return exec;
    }

    private boolean hasProcess(String exec) {
        Long pid = docker.inspectExecCmd(exec).exec().getPidLong();
        return pid != null && pid > 0;
    }

    private static final class Printed extends ResultCallback.Adapter<Frame> {
        private final OutputTail output = new OutputTail();
        private final OutputTail errors = new OutputTail();
        private final CompletableFuture<Boolean> end = new CompletableFuture<>();

        @Override
        public void onError(Throwable failure) {
            end.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            end.complete(true);
        }

        /// Throws if the engine has refused the command, or the connection broke before the end of its output.
        void requireOutput() throws IOException {
            if (end.isCompletedExceptionally()) {
                Throwable cause = EngineCalls.root(end.exceptionNow());
                throw new IOException(EngineCalls.describe(cause), cause);
            }
        }

        @Override
        public synchronized void onNext(Frame frame) {
            (frame.getStreamType() == StreamType.STDERR ? errors : output)
                    .add(new String(frame.getPayload(), StandardCharsets.UTF_8));
        }

        synchronized Exit exit(int code) {
            return new Exit(code, output.toString(), errors.toString());
        }
    }
}
