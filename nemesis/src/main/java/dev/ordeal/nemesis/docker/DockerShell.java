package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs commands in a container that has the [helper][HelperProgram#IN_CONTAINER].
record DockerShell(DockerClient docker, String container) implements Shell {
    /// How long the engine may take beyond the limit.
    private static final long GRACE_MILLIS = 3_000;

    @Override
    public Exit run(Job job, Duration limit) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                HelperProgram.IN_CONTAINER,
                                "timeout",
                                Long.toString(Math.max(1, limit.toMillis()))));
        command.addAll(job.command());
        long began = System.nanoTime();
        try (Printed printed = new Printed()) {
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
            docker.execStartCmd(exec)
                    .exec(printed)
                    .awaitCompletion(limit.toMillis() + GRACE_MILLIS, TimeUnit.MILLISECONDS);
            Long code = docker.inspectExecCmd(exec).exec().getExitCodeLong();
            boolean isLate = System.nanoTime() - began >= limit.toNanos();
            return printed.exit(
                    code == null || (code != 0 && isLate) ? Exit.TIMED_OUT : code.intValue());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (DockerException e) {
            throw new IOException(e.getMessage(), e); // It is paused, or does not run.
        }
    }

    private static final class Printed extends ResultCallback.Adapter<Frame> {
        private final OutputTail output = new OutputTail();
        private final OutputTail errors = new OutputTail();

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
