package dev.ordeal.descriptions.yaml;

import static dev.ordeal.checker.io.Json.JSON;
import static java.lang.ProcessBuilder.Redirect.appendTo;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.process.ChildProcesses;
import dev.ordeal.nemesis.system.Shell;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A program in any language that is the client for all processes of a run. It reads operations from its standard input and writes
/// their outcomes to its standard output, one JSON object in each line.
///
/// ```
/// → {"id":7,"lane":3,"node":"127.0.0.1:20002","name":"n2","f":"write","key":"x","value":"5"}
/// ← {"id":7,"type":"ok"}
/// ```
///
/// An operation is unknown if the program does not answer it in time, or ends first. If the program ended, or was silent for
/// [#SILENCE] during an operation, it is started again at the next operation. If that does not help, the program is broken and the
/// run ends, because the system cannot be judged by operations that it never received.
final class ClientProgram implements AutoCloseable {
    /// The longest silence while operations are open.
    static final Duration SILENCE = Duration.ofSeconds(10);

    /// After this number of consecutive starts, each with a life shorter than [#LONG_LIFE], the program counts as broken.
    private static final int LIVES = 3;

    private static final Duration LONG_LIFE = Duration.ofMinutes(1);

    /// The time for the first answer after a line that is none. Programs may greet, but most that print something else never answer.
    private static final Duration AFTER_GARBAGE = Duration.ofSeconds(3);

    private static final Duration RESTART_PAUSE = Duration.ofMillis(500);
    private static final Duration FAREWELL = Duration.ofSeconds(1);

    /// The user's command, for messages.
    private final List<String> command;

    /// What is started. Its variables replace those of this process.
    private final Shell.Job job;

    private final Path log;

    private final AtomicLong ids = new AtomicLong();
    private final ChildProcesses children = ChildProcesses.open();
    private @Nullable Running running;
    private boolean closed;

    /// The number of consecutive short lives.
    private int shortLives;

    /// Whether this number was ever given to an operation, so that the program may answer it.
    private volatile boolean numbers;

    /// @param log receives its standard error, and lines on its standard output that are not responses
    ClientProgram(List<String> command, Path here, Path log) {
        this(command, new Shell.Job(command, System.getenv(), here), log);
    }

    ClientProgram(List<String> command, Shell.Job job, Path log) {
        this.command = command;
        this.job = job;
        this.log = log;
    }

    /// Sends the first operation, whose response shows that the program understands the protocol.
    ///
    /// @throws ClusterException if it does not, with a sentence for the author of the program
    JsonNode setUp(ObjectNode request, Duration timeout) throws InterruptedException {
        Running program = running();
        JsonNode answer = program.ask(request, timeout);
        if (answer.has("id")) {
            return answer;
        }
        String garbage = program.garbage;
        if (garbage != null) {
            throw printed(garbage);
        }
        if (!program.process.isAlive()) {
            throw wrong(
                    "ended with exit code %s before it answered: %s (%s)"
                            .formatted(program.process.exitValue(), lastLine(), log));
        }
        throw wrong(
                "did not answer %s within %s s: it must answer each line that it reads with a line, and flush its standard output after it"
                        .formatted(request, timeout.toSeconds()));
    }

    private ClusterException wrong(String what) {
        return new ClusterException(
                "the client program (%s) %s".formatted(String.join(" ", command), what));
    }

    private ClusterException printed(String garbage) {
        return wrong(
                "printed \"%s\", which is not a valid answer: it must print one JSON object per line, such as {\"id\":1,\"type\":\"ok\"}, and everything else to its standard error"
                        .formatted(garbage));
    }

    /// @throws ClusterException if another start would not help
    private void requireHope(Running ended) {
        String garbage = ended.garbage;
        if (!ended.over && garbage != null) {
            throw printed(garbage);
        }
        boolean isShort = System.nanoTime() - ended.startedNanos < LONG_LIFE.toNanos();
        int lives = isShort ? shortLives + 1 : 0;
        if (ended.over && lives >= LIVES) {
            String how =
                    ended.process.isAlive()
                            ? "by closing its standard output"
                            : "with exit code " + ended.process.exitValue();
            throw wrong(
                    "ended %s times, most recently %s: %s; it must keep running until its standard input ends (%s)"
                            .formatted(lives, how, lastLine(), log));
        }
        if (!ended.over && (!ended.answered || lives >= LIVES)) {
            throw wrong(
                    "has stopped answering, even after a restart: it must answer each line that it reads, after a timeout with \"type\":\"info\" (%s)"
                            .formatted(log));
        }
        shortLives = lives;
    }

    private String lastLine() {
        try (var lines = Files.lines(log)) {
            return lines.filter(line -> !line.isBlank())
                    .reduce((earlier, later) -> later)
                    .map(String::strip)
                    .orElse("it wrote nothing to its standard error");
        } catch (IOException e) {
            return "its log cannot be read";
        }
    }

    /// The response to an operation. Without one it has the type `info`, and no id.
    JsonNode ask(ObjectNode request, Duration timeout) throws InterruptedException {
        if (request.path("value").isNumber()) {
            numbers = true;
        }
        return running().ask(request, timeout);
    }

    /// Notes that the client of a lane is closed, so that the program need not answer it.
    synchronized void endLane(ObjectNode request) {
        if (running != null) {
            running.lines.add(request.put("id", ids.incrementAndGet()) + "\n");
        }
    }

    /// Converts a value to the form of our histories. Many stores turn a text that looks like a number into a number. If no number
    /// was ever written, it was a text. Objects stay as they are.
    @Nullable Object value(JsonNode json) {
        if (json.isNull() || json.isMissingNode()) {
            return null;
        }
        if (json.isArray()) {
            List<@Nullable Object> list = new ArrayList<>();
            json.forEach(one -> list.add(value(one)));
            return list;
        }
        if (json.isIntegralNumber() && numbers && json.canConvertToLong()) {
            return json.asLong();
        }
        return json.isValueNode() ? json.asText() : JSON.convertValue(json, Object.class);
    }

    private synchronized Running running() {
        if (closed) {
            throw new IllegalStateException("the client program is closed");
        }
        if (running != null && running.usable()) {
            return running;
        }
        if (running != null) {
            requireHope(running);
            children.kill(running.process);
            running.over("the client program was silent for " + SILENCE.toSeconds() + " s");
        }
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(job.command()).directory(job.directory().toFile());
            if (!job.environment().equals(System.getenv())) {
                builder.environment().clear();
                builder.environment().putAll(job.environment());
            }
            builder.environment().putAll(Assertions.variables(log.resolveSibling("")));
            running = new Running(children.start(builder.redirectError(appendTo(log.toFile()))));
            return running;
        } catch (IOException e) {
            throw wrong("cannot be started: " + e.getMessage());
        }
    }

    /// Ends the program: first by closing its standard input.
    @Override
    public void close() {
        Running program;
        synchronized (this) {
            closed = true;
            program = running;
        }
        if (program != null) {
            program.end();
        }
        children.close();
    }

    private static JsonNode none(String why) {
        return JSON.createObjectNode().put("type", "info").put("error", why);
    }

    private final class Running {
        private static final String END = "";

        private final Process process;
        private final LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();
        private final Map<Long, CompletableFuture<JsonNode>> open = new ConcurrentHashMap<>();

        /// The lines since its last response that are not responses.
        private volatile @Nullable String garbage;

        private final long startedNanos = System.nanoTime();

        /// The time of the first operation since its last response; 0: there is none.
        private volatile long waitingSinceNanos;

        private volatile boolean answered;
        private volatile boolean over;

        Running(Process process) {
            this.process = process;
            // A wait for a pipe would occupy the carrier thread of the clients' virtual threads.
            RunThreads.platform("client-program-in").start(this::write);
            RunThreads.platform("client-program-out").start(this::read);
        }

        /// A program that ended right after its start is not started again at once. Otherwise nothing else would happen from then
        /// on.
        boolean usable() {
            long now = System.nanoTime();
            if (over) {
                return now - startedNanos < RESTART_PAUSE.toNanos();
            }
            // At first the program may have to load something.
            Duration patience = answered ? SILENCE : ProgramClient.SET_UP_WAIT;
            return waitingSinceNanos == 0 || now - waitingSinceNanos < patience.toNanos();
        }

        JsonNode ask(ObjectNode request, Duration timeout) throws InterruptedException {
            CompletableFuture<JsonNode> answer = new CompletableFuture<>();
            if (waitingSinceNanos == 0) {
                waitingSinceNanos = System.nanoTime();
            }
            long id = ids.incrementAndGet();
            open.put(id, answer);
            hurryAfterGarbage();
            lines.add(request.put("id", id) + "\n");
            if (over) {
                over("the client program ended");
            }
            try {
                return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                return none("no answer within " + timeout.toMillis() + " ms");
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }

        private void write() {
            try (BufferedWriter out = process.outputWriter(StandardCharsets.UTF_8)) {
                for (String line = lines.take(); !line.equals(END); line = lines.take()) {
                    out.write(line);
                    if (lines.isEmpty()) {
                        out.flush();
                    }
                }
            } catch (IOException e) {
                // It no longer reads; the reader of its output will see its end.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void read() {
            try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = out.readLine(); line != null; line = out.readLine()) {
                    if (!line.isBlank()) {
                        take(line);
                    }
                }
            } catch (IOException e) {
                // It is closed.
            }
            try {
                process.waitFor(1, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            over("the client program ended");
        }

        private void take(String line) {
            try {
                JsonNode json = JSON.readTree(line);
                if (json != null && json.isObject() && json.path("id").isIntegralNumber()) {
                    waitingSinceNanos = 0;
                    answered = true;
                    garbage = null;
                    CompletableFuture<JsonNode> asked = open.remove(json.path("id").asLong());
                    if (asked != null) {
                        asked.complete(json);
                    }
                    return;
                }
            } catch (JsonProcessingException e) {
                // The message below covers it.
            }
            note("ordeal: this is no answer: " + line);
            if (garbage == null) {
                garbage = line.length() > 80 ? line.substring(0, 80) + "…" : line;
                hurryAfterGarbage();
            }
        }

        /// The line may come before the first operation is open, or after.
        private void hurryAfterGarbage() {
            if (garbage != null && !answered) {
                JsonNode none = none("the client program printed something else");
                long millis = AFTER_GARBAGE.toMillis();
                open.values().forEach(it -> it.completeOnTimeout(none, millis, MILLISECONDS));
            }
        }

        private void note(String text) {
            try {
                Files.writeString(
                        log, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                // The log is only a help.
            }
        }

        /// Completes all open operations without a response.
        private void over(String why) {
            over = true;
            open.values().forEach(asked -> asked.complete(none(why)));
        }

        void end() {
            List<ProcessHandle> descendants = process.descendants().toList();
            lines.add(END);
            try {
                if (!process.waitFor(FAREWELL.toMillis(), MILLISECONDS)) {
                    note("ordeal: it did not end when its standard input did, and is killed");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            descendants.forEach(ProcessHandle::destroyForcibly);
            over("the run is over");
        }
    }
}
