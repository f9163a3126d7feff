package dev.ordeal.nemesis.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.Deadline;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A running helper. Any thread may send it requests. It undoes its changes when it is closed, or when Ordeal is killed.
public final class HelperProcess implements AutoCloseable {
    private static final Pattern RESPONSE = Pattern.compile("(\\d{1,9}) ([+-]) (.*)");

    /// The first response includes the start of a container, perhaps on a busy machine.
    private static final Duration PATIENCE = Deadline.LIMIT.dividedBy(2);

    private static final int FAREWELL_SECONDS = 5;

    private final OutputStream input;
    private final Closeable remains;
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<String>> pending = new ConcurrentHashMap<>();

    /// Completes when the helper has ended, with all that it printed beside its responses.
    private final CompletableFuture<String> lastWords = new CompletableFuture<>();

    /// Whether it has missed the deadline of a request, and has not responded since.
    private volatile boolean isSilent;

    /// @param remains removes what is left of the helper, whether or not it has ended
    public HelperProcess(InputStream output, OutputStream input, Closeable remains) {
        this.input = input;
        this.remains = remains;
        Thread.ofPlatform().daemon().name("helper").start(() -> read(output));
    }

    /// Starts a command that is a helper, or that passes its streams on to one.
    public static HelperProcess start(List<String> command) throws IOException {
        Process process =
                new ProcessBuilder(Command.detached(command)).redirectErrorStream(true).start();
        return new HelperProcess(
                process.getInputStream(),
                process.getOutputStream(),
                () -> {
                    process.getOutputStream().close();
                    process.onExit()
                            .completeOnTimeout(process, FAREWELL_SECONDS, TimeUnit.SECONDS)
                            .join()
                            .destroyForcibly();
                });
    }

    private void read(InputStream output) {
        StringBuilder other = new StringBuilder();
        try (var lines = new BufferedReader(new InputStreamReader(output, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher response = RESPONSE.matcher(line);
                if (response.matches()) {
                    respond(
                            Integer.parseInt(response.group(1)),
                            response.group(2),
                            response.group(3));
                } else {
                    other.append(line).append(' ');
                }
            }
        } catch (IOException e) {
            // This counts as its end.
        }
        lastWords.complete(other.toString().strip());
        pending.values().forEach(response -> response.completeExceptionally(ended()));
    }

    private void respond(int id, String sign, String text) {
        isSilent = false;
        CompletableFuture<String> response = pending.get(id);
        if (response == null) {
            return; // It came too late.
        }
        if (sign.equals("+")) {
            response.complete(text);
        } else {
            response.completeExceptionally(new IOException(text));
        }
    }

    private IOException ended() {
        String words = lastWords.getNow("");
        return new IOException("the helper has ended" + (words.isEmpty() ? "" : ": " + words));
    }

    public boolean hasEnded() {
        return lastWords.isDone();
    }

    /// Whether it has ended, or no longer responds.
    public boolean isBroken() {
        return hasEnded() || isSilent;
    }

    /// Returns the result of a request, or throws the helper's reason.
    public String ask(String request) throws IOException {
        Optional<String> response = ask(request, PATIENCE);
        if (response.isEmpty()) {
            isSilent = true;
            throw new Deadline.Exceeded(
                    "the helper did not respond within " + PATIENCE.toSeconds() + " s");
        }
        return response.get();
    }

    /// The same; empty if there is no response in time.
    public Optional<String> ask(String request, Duration timeout) throws IOException {
        int id = lastId.incrementAndGet();
        CompletableFuture<String> response = new CompletableFuture<>();
        pending.put(id, response);
        try {
            if (hasEnded()) {
                throw ended();
            }
            send(id + " " + request);
            return await(response, timeout);
        } finally {
            pending.remove(id);
        }
    }

    private synchronized void send(String line) {
        try {
            input.write((line + "\n").getBytes(UTF_8));
            input.flush();
        } catch (IOException e) {
            // It is ending, and the reader will fail the request with its last words.
        }
    }

    private static Optional<String> await(CompletableFuture<String> text, Duration timeout)
            throws IOException {
        try {
            return Deadline.after(timeout).await(Deadline.completionOf(text))
                    ? Optional.of(text.get())
                    : Optional.empty();
        } catch (ExecutionException e) {
            throw (IOException) e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /// Waits for a helper that was started with `trial`, and throws its reason if it cannot shift clocks.
    public void requireSuccessfulTrial() throws IOException {
        String verdict = await(lastWords, PATIENCE).orElse("the helper did not respond");
        // An engine may print warnings first.
        if (!verdict.equals("ok") && !verdict.endsWith(" ok")) {
            throw new IOException(verdict.isEmpty() ? "the helper ended without a word" : verdict);
        }
    }

    /// Returns when the helper has undone its changes and is gone.
    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try (remains) {
            send("quit");
            lastWords.completeOnTimeout("", FAREWELL_SECONDS, TimeUnit.SECONDS).join();
        } catch (IOException e) {
            // It has ended before.
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
