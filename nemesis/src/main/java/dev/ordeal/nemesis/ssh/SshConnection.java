package dev.ordeal.nemesis.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.ssh.Frame.Kind;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The one SSH connection to a host: a process of the user's `ssh` command, whose streams lead to Ordeal's helper. Both sides send
/// heartbeats, so each notices a connection that has died without a FIN. Thread-safe.
final class SshConnection {
    /// Names another command than `ssh`, with options. A shell reads it, as Git does with `GIT_SSH_COMMAND`.
    static final String COMMAND_PROPERTY = "ordeal.ssh";

    private static final String COMMAND_VARIABLE = "ORDEAL_SSH";

    /// These turn off only what would disturb a connection without a terminal. Host keys, users and proxies stay as configured.
    private static final String OPTIONS =
            "-T -a -x -o BatchMode=yes -o ClearAllForwardings=yes -o RemoteCommand=none -o ControlMaster=no -o ServerAliveInterval=5";

    /// Begins the lines that `start.sh` and the helper print before the frames. Other lines are the banner of a login shell.
    private static final String GREETING = "ordeal-host: ";

    /// Shorter than the 15 s after which the helper gives up, so the run has ended before the host kills its nodes.
    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);

    private static final Duration FAREWELL = Duration.ofSeconds(30);
    private static final int QUOTED_LINES = 3;
    private static final Frame END_OF_INPUT = Frame.ofText(Kind.CLOSE, 0, "");

    /// Is told once if the connection ends before it is closed.
    interface LossListener {
        /// Takes the sentence about the loss, before any request fails because of it.
        ///
        /// @param lastHeardNanos when the last frame came from the host
        void onLoss(long lastHeardNanos, String sentence);
    }

    /// What a host has said about itself.
    ///
    /// @param processor as `uname -m` prints it
    /// @param directory the run's own
    /// @param variables those of the login shell, each as `NAME=VALUE`
    record Login(String processor, Path directory, List<String> variables) {}

    private final SshTarget target;
    private final Process ssh;
    private final LossListener listener;
    private final CompletableFuture<Login> login = new CompletableFuture<>();
    private final BlockingQueue<Frame> unsent = new LinkedBlockingQueue<>();
    private final Map<Integer, Channel> channels = new ConcurrentHashMap<>();
    private final AtomicInteger lastChannel = new AtomicInteger();

    /// Completes with the standard error of `ssh` when that ends.
    private final CompletableFuture<String> errors = new CompletableFuture<>();

    private volatile long lastHeardNanos = System.nanoTime();
    private volatile boolean isClosing;
    private volatile @Nullable String whyGivenUp;
    private volatile @Nullable IOException loss;

    /// Starts `ssh`, and does not wait for the login.
    SshConnection(SshTarget target, LossListener listener) {
        this.target = target;
        this.listener = listener;
        String command =
                System.getProperty(
                        COMMAND_PROPERTY, System.getenv().getOrDefault(COMMAND_VARIABLE, "ssh"));
        List<String> words =
                List.of(
                        "/bin/sh",
                        "-c",
                        "exec %s %s -- \"$0\" sh".formatted(command, OPTIONS),
                        target.destination());
        ssh =
                ClusterException.attempt(
                        "start ssh", () -> new ProcessBuilder(Command.detached(words)).start());
        startThread("reader", this::readUntilEnd);
        startThread("errors", this::readErrors);
        startThread("watchdog", this::killIfSilent);
    }

    private void startThread(String name, Runnable task) {
        Thread.ofPlatform()
                .daemon()
                .name("ssh " + name + " of " + target.destination())
                .start(task);
    }

    /// Waits until the helper runs on the host.
    ///
    /// @throws ClusterException with what `ssh` has printed, if it does not
    Login awaitLogin() {
        try {
            return login.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the cluster is being closed");
        } catch (ExecutionException e) {
            throw new ClusterException(String.valueOf(login.exceptionNow().getMessage()), e);
        }
    }

    /// Sends a request that opens a channel, and does not wait for the response.
    Channel open(Kind kind, String request) throws IOException {
        Channel channel = new Channel(lastChannel.incrementAndGet(), unsent::add);
        Frame frame = Frame.ofText(kind, channel.id, request);
        if (frame.payload.length > Frame.MAX_PAYLOAD_BYTES) {
            throw new IOException("a command and its variables have more than 1 MiB");
        }
        channels.put(channel.id, channel);
        IOException lost = loss;
        if (lost != null) {
            channels.remove(channel.id);
            throw new IOException(lost.getMessage(), lost);
        }
        unsent.add(frame);
        return channel;
    }

    /// The sentence about the end of the connection; empty while it lasts.
    Optional<String> findLoss() {
        return Optional.ofNullable(loss).map(IOException::getMessage);
    }

    private void readUntilEnd() {
        try {
            InputStream in = ssh.getInputStream();
            login.complete(startHelper(in));
            startThread("writer", this::writeUntilEnd);
            while (true) {
                Frame frame = Frame.read(in);
                lastHeardNanos = System.nanoTime();
                Channel channel =
                        frame.kind == Kind.ENDED
                                ? channels.remove(frame.channel)
                                : channels.get(frame.channel);
                if (channel != null) {
                    channel.accept(frame);
                }
            }
        } catch (EOFException e) {
            reportEnd();
        } catch (IOException | RuntimeException e) {
            giveUp(String.valueOf(e.getMessage()));
            reportEnd();
        }
    }

    /// Sends `start.sh` to the host's shell, and then the helper for its processor.
    private Login startHelper(InputStream in) throws IOException {
        String parent = "parent='" + target.directory().replace("'", "'\\''") + "'\n";
        try (InputStream script =
                Objects.requireNonNull(SshConnection.class.getResourceAsStream("start.sh"))) {
            sendRaw(parent.getBytes(UTF_8), script.readAllBytes());
        }
        String[] facts = readGreeting(in).split(" ", 3);
        if (!facts[0].equals("Linux")) {
            throw new IOException("it runs " + facts[0] + ", and Ordeal's helper needs Linux");
        }
        byte[] helper = HelperProgram.of(facts[1]).bytes();
        sendRaw((helper.length + "\n").getBytes(UTF_8), helper);
        var _ = readGreeting(in);
        List<String> variables = List.of(Frame.read(in).text().split("\0", -1));
        lastHeardNanos = System.nanoTime();
        return new Login(facts[1], Path.of(facts[2]), variables);
    }

    private void sendRaw(byte[] line, byte[] content) throws EOFException {
        try {
            ssh.getOutputStream().write(line);
            ssh.getOutputStream().write(content);
            ssh.getOutputStream().flush();
        } catch (IOException e) {
            throw new EOFException(); // `ssh` has ended, and its standard error says why.
        }
    }

    private static String readGreeting(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next != '\n') {
                line.write(next);
            } else if (line.toString(UTF_8).startsWith(GREETING)) {
                return line.toString(UTF_8).substring(GREETING.length());
            } else {
                line.reset();
            }
        }
        throw new EOFException();
    }

    @SuppressWarnings("ReferenceEquality") // END_OF_INPUT is a marker.
    private void writeUntilEnd() {
        try (OutputStream out = ssh.getOutputStream()) {
            for (Frame frame = takeUnsent(); frame != END_OF_INPUT; frame = takeUnsent()) {
                frame.write(out);
                if (unsent.isEmpty()) {
                    out.flush();
                }
            }
        } catch (IOException | InterruptedException e) {
            // `ssh` has ended, which the reader reports.
        }
    }

    private Frame takeUnsent() throws InterruptedException {
        return Objects.requireNonNullElseGet(
                unsent.poll(1, TimeUnit.SECONDS), () -> Frame.ofText(Kind.HEARTBEAT, 0, ""));
    }

    private void readErrors() {
        OutputTail tail = new OutputTail();
        try (BufferedReader lines = ssh.errorReader(UTF_8)) {
            lines.lines().forEach(tail::addLine);
        } catch (IOException | UncheckedIOException e) {
            // This counts as their end.
        }
        errors.complete(tail.toString());
    }

    /// A login may take longer than a heartbeat, for example through a jump host or with a hardware key.
    private void killIfSilent() {
        try {
            if (!Deadline.after(Deadline.LIMIT).await(Deadline.completionOf(login))) {
                giveUp("the login took more than " + Deadline.LIMIT.toSeconds() + " s");
            }
            while (ssh.isAlive() && !isClosing) {
                long heardNanos = lastHeardNanos;
                Deadline.TimedWait frameOrEnd =
                        (time, unit) ->
                                ssh.waitFor(time, unit)
                                        || lastHeardNanos != heardNanos
                                        || isClosing;
                if (!Deadline.after(MAX_SILENCE).await(frameOrEnd)) {
                    giveUp("nothing came from it for " + MAX_SILENCE.toSeconds() + " s");
                }
            }
        } catch (InterruptedException e) {
            // Nothing interrupts this thread.
        }
    }

    /// Kills `ssh` with its children, since a wrapper script or a proxy command would keep its streams open.
    private void giveUp(String reason) {
        whyGivenUp = reason;
        List<ProcessHandle> children = ssh.descendants().toList();
        ssh.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    private void reportEnd() {
        unsent.add(END_OF_INPUT);
        String reason = Objects.requireNonNullElseGet(whyGivenUp, this::quoteErrors);
        boolean hadLoggedIn = login.isDone();
        IOException cause =
                new IOException(
                        hadLoggedIn
                                ? "the SSH connection to %s was lost (%s)"
                                        .formatted(target.destination(), reason)
                                : "the host %s cannot be used: %s%s"
                                        .formatted(target.destination(), reason, adviseOn(reason)));
        // The incident must be in the record before anything fails because of it.
        if (hadLoggedIn && !isClosing) {
            listener.onLoss(lastHeardNanos, String.valueOf(cause.getMessage()));
        }
        loss = cause;
        login.completeExceptionally(cause);
        channels.values().forEach(channel -> channel.fail(cause));
    }

    /// Returns the last lines that `ssh` or the host has printed as errors. Earlier ones may be the server's banner.
    private String quoteErrors() {
        List<String> lines =
                errors.completeOnTimeout("", 1, TimeUnit.SECONDS)
                        .join()
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .toList();
        return lines.isEmpty()
                ? "ssh has ended"
                : String.join(
                        " ", lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size()));
    }

    private String adviseOn(String reason) {
        if (reason.contains("Host key verification failed")) {
            return " Log in once with ssh %s, and verify its key".formatted(target.destination());
        }
        if (reason.contains("Permission denied (")) {
            return " Ordeal cannot ask for a password: use a key or an agent";
        }
        if (reason.contains("sudo")) {
            return ". Log in as root, or as a user who may use sudo without a password";
        }
        return reason.contains("mktemp") || reason.contains("noexec")
                ? ". Name another directory, as in --hosts %s:/srv/tests"
                        .formatted(target.destination())
                : "";
    }

    /// Ends the helper's input, and waits until it has removed everything.
    ///
    /// @return why the host may not be clean yet; empty if it is, or if the connection was lost before
    Optional<String> close() {
        boolean wasUsable = login.isDone() && loss == null;
        isClosing = true;
        unsent.add(END_OF_INPUT);
        if (wasUsable) {
            ssh.onExit().completeOnTimeout(ssh, FAREWELL.toSeconds(), TimeUnit.SECONDS).join();
        }
        if (ssh.isAlive()) {
            giveUp("it was closed");
            return Optional.of("it did not confirm that in time").filter(why -> wasUsable);
        }
        return wasUsable && ssh.exitValue() != 0 ? Optional.of(quoteErrors()) : Optional.empty();
    }
}
