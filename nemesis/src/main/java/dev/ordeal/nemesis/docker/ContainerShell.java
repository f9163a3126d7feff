package dev.ordeal.nemesis.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A shell of root that stays in a container until that ends. A script takes milliseconds there, and a `docker exec` of its own a tenth
/// of a second of CPU, which a partition would pay twice for each node.
final class ContainerShell extends ResultCallback.Adapter<Frame> {
    private static final Pattern END = Pattern.compile("(?s)(.*)ordeal-exit-code (\\d+)\n");
    private static final int PATIENCE_SECONDS = 30;

    private final Pipe input = Pipe.open();
    private final StringBuilder output = new StringBuilder();
    private final BlockingQueue<String> results = new LinkedBlockingQueue<>();
    private volatile boolean ended;

    ContainerShell(DockerClient docker, String container) throws IOException {
        String exec =
                docker.execCreateCmd(container)
                        .withUser("root")
                        .withCmd("sh")
                        .withAttachStdin(true)
                        .withAttachStdout(true)
                        .exec()
                        .getId();
        docker.execStartCmd(exec)
                .withStdIn(quiet(Channels.newInputStream(input.source())))
                .exec(this);
    }

    /// The library copies this stream on a thread of its own, which would print a stack trace when the shell ends.
    private static InputStream quiet(InputStream stream) {
        return new FilterInputStream(stream) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                Thread.currentThread().setUncaughtExceptionHandler((thread, end) -> {});
                return super.read(bytes, offset, length);
            }
        };
    }

    boolean hasEnded() {
        return ended;
    }

    /// Runs a script, one at a time.
    ///
    /// @return why it failed; empty if it did not
    String run(String script) throws IOException, InterruptedException {
        input.sink()
                .write(
                        UTF_8.encode(
                                "(\n"
                                        + script
                                        + "\n) </dev/null 2>&1; echo ordeal-exit-code $?\n"));
        String result = results.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (result == null) {
            close();
            return "no answer within " + PATIENCE_SECONDS + " s";
        }
        return result;
    }

    @Override
    public void onNext(Frame frame) {
        Matcher end = END.matcher(output.append(new String(frame.getPayload(), UTF_8)));
        if (end.matches()) {
            results.add(
                    end.group(2).equals("0")
                            ? ""
                            : "code " + end.group(2) + " " + end.group(1).strip());
            output.setLength(0);
        }
    }

    /// The library calls it, too, when the shell ends or its connection fails.
    @Override
    public void close() throws IOException {
        ended = true;
        results.add("the shell in the container has ended");
        input.sink().close();
        input.source().close();
        super.close();
    }
}
