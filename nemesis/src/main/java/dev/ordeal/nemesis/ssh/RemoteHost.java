package dev.ordeal.nemesis.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.transfer.FileServer;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;

/// A host to which the run has logged in. It runs commands there, outside of the nodes' namespaces unless they ask to join some.
final class RemoteHost implements Shell {
    /// The flags of [#spawn]; the same as in `host.c`.
    static final int AS_ROOT = 1;

    static final int NEW_PID_NAMESPACE = 2;
    static final int ERRORS_TO_OUTPUT = 4;
    static final int MAY_FINISH = 8;

    /// The id of no channel.
    static final int NO_NAMESPACES = 0;

    static final String HELPER = "ordeal-helper";
    static final Path ROOT = Path.of("/");

    private static final Duration TRANSFER_LIMIT = Duration.ofMinutes(10);
    private static final int BUFFER_BYTES = 32 << 10;

    private final SshTarget target;
    private final SshConnection connection;
    private final SshConnection.Login login;
    private volatile Map<String, String> variables;

    /// The channel of the process whose namespaces scripts join; see [#serve].
    private volatile int sandbox = NO_NAMESPACES;

    /// Writes the input of a command.
    interface Input {
        void writeTo(OutputStream stream) throws IOException;
    }

    /// Waits for the login.
    RemoteHost(SshTarget target, SshConnection connection) {
        this.target = target;
        this.connection = connection;
        this.login = connection.awaitLogin();
        this.variables = LoginVariables.parse(login.variables());
    }

    /// Adds the variables that the user's profile sets, and returns all. `sshd` reads no profile if it is given a command.
    Map<String, String> addLoginVariables() throws IOException {
        try (InputStream printed = streamScript(LoginVariables.PRINT)) {
            variables = LoginVariables.merge(variables, new String(printed.readAllBytes(), UTF_8));
        }
        return variables;
    }

    /// @param assignments each as `NAME=VALUE`
    static Map<String, String> parseVariables(List<String> assignments) {
        Map<String, String> variables = new TreeMap<>();
        assignments.stream()
                .map(assignment -> assignment.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> variables.put(parts[0], parts[1]));
        return variables;
    }

    String name() {
        return target.destination();
    }

    /// As `uname -m` prints it.
    String processor() {
        return login.processor();
    }

    /// The run's directory, which the helper deletes at the end.
    Path directory() {
        return login.directory();
    }

    String helper() {
        return directory().resolve(HELPER).toString();
    }

    /// The variables of the user's login shell, without those of the SSH session.
    Map<String, String> variables() {
        return variables;
    }

    /// Returns the IP address at which the other hosts reach this one.
    String findAddress() {
        // The variable has the addresses and ports of the client and of the server.
        String[] ends =
                parseVariables(login.variables()).getOrDefault("SSH_CONNECTION", "").split(" ", -1);
        return target.address()
                .or(() ->
                        Optional.of(ends.length == 4 ? ends[2] : "").filter(IpAddresses::isLiteral))
                .orElseThrow(() ->
                        new ClusterException(
                                "the host %1$s does not tell its address: add it, as in --hosts %1$s=10.1.2.3"
                                        .formatted(name())));
    }

    /// Throws [ClusterException.EnvironmentFailed] if the connection is lost.
    void requireConnection() {
        Optional<String> loss = connection.findLoss();
        if (loss.isPresent()) {
            throw new ClusterException.EnvironmentFailed(loss.get());
        }
    }

    boolean isConnected() {
        return connection.findLoss().isEmpty();
    }

    /// Does work that is needed before the nodes can start. If it fails, the message says that the host cannot do `what`.
    <T> T attempt(String what, ClusterException.Work<T> work) {
        try {
            return work.result();
        } catch (IOException e) {
            requireConnection();
            throw new ClusterException(
                    "the host %s cannot %s: %s".formatted(name(), what, e.getMessage()), e);
        }
    }

    /// Starts a process with exactly the job's variables. They travel in the connection, and so are in no command line.
    ///
    /// @param joined the id of a channel whose process has the namespaces for this one
    Channel spawn(int flags, int joined, Job job) throws IOException {
        List<String> words =
                new ArrayList<>(List.of(flags + " " + joined, job.directory().toString()));
        job.environment().forEach((name, value) -> words.add(name + "=" + value));
        words.add("");
        words.addAll(job.command());
        if (words.stream().anyMatch(word -> word.contains("\0"))) {
            throw new IOException("a command or a variable contains a zero byte");
        }
        return connection.open(Frame.Kind.SPAWN, String.join("\0", words));
    }

    /// Opens a TCP connection in the network namespace of a channel's process.
    Channel connect(int joined, String ip, int port) throws IOException {
        Channel socket =
                connection.open(
                        Frame.Kind.CONNECT, joined + " " + IpAddresses.toHex(ip) + " " + port);
        try {
            var _ = socket.awaitOpened();
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// Starts the helper as root, and returns its channel.
    Channel spawnHelper(int flags, int joined, String... command) throws IOException {
        return spawn(
                flags | AS_ROOT | ERRORS_TO_OUTPUT,
                joined,
                new Job(List.of(command), Map.of(), ROOT));
    }

    static HelperProcess talkTo(Channel helper) {
        return new HelperProcess(helper.incoming, helper.outgoing, helper);
    }

    @Override
    public Exit run(Job job, Duration limit) throws IOException {
        return collect(spawn(0, NO_NAMESPACES, addVariables(variables, job)), stream -> {}, limit);
    }

    /// Runs the user's install command. If it is still running when the connection ends, the host gives it time to finish.
    Exit runInstallCommand(Job job, Duration limit) throws IOException {
        Channel process = spawn(MAY_FINISH, NO_NAMESPACES, addVariables(variables, job));
        return collect(process, stream -> {}, limit);
    }

    /// Returns the job with these variables, which its own override.
    static Job addVariables(Map<String, String> inherited, Job job) {
        Map<String, String> all = new TreeMap<>(inherited);
        all.putAll(job.environment());
        return new Job(job.command(), all, job.directory());
    }

    /// Runs a script of `sh` in the run's directory, and returns what it has printed.
    ///
    /// @throws IOException with what it has printed, unless it succeeds
    String runScript(String script, String... arguments) throws IOException {
        return runScript(stream -> {}, script, arguments);
    }

    /// The same for a script that reads its input.
    String runScript(Input input, String script, String... arguments) throws IOException {
        return collect(spawnScript(script, arguments), input, TRANSFER_LIMIT).requireSuccess();
    }

    private Channel spawnScript(String script, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
        command.addAll(List.of(arguments));
        return spawn(0, sandbox, new Job(command, variables, directory()));
    }

    /// Returns all that a script prints to its standard output. The caller must be able to tell whether that is complete.
    InputStream streamScript(String script, String... arguments) throws IOException {
        Channel process = spawnScript(script, arguments);
        process.outgoing.close();
        CompletableFuture.delayedExecutor(TRANSFER_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .execute(process::close);
        return process.incoming;
    }

    /// Gives a process its input, and waits for its end. At the limit, or if the thread is interrupted, it is killed with its group.
    static Exit collect(Channel process, Input input, Duration limit) throws IOException {
        try (process) {
            CompletableFuture<String> output =
                    CompletableFuture.supplyAsync(
                            () -> readTail(process.incoming), Thread::startVirtualThread);
            try (OutputStream stream = new BufferedOutputStream(process.outgoing, BUFFER_BYTES)) {
                input.writeTo(stream);
            } catch (IOException e) {
                if (!process.hasEnded()) {
                    throw e; // Otherwise its exit code and its errors say more.
                }
            }
            OptionalInt code = process.awaitExit(limit);
            process.close();
            String printed = output.completeOnTimeout("", 3, TimeUnit.SECONDS).join();
            return new Exit(code.orElse(Exit.TIMED_OUT), printed, process.errors());
        }
    }

    private static String readTail(InputStream stream) {
        OutputTail tail = new OutputTail();
        Reader reader = new InputStreamReader(stream, UTF_8);
        char[] chunk = new char[BUFFER_BYTES / Character.BYTES];
        try {
            for (int count = reader.read(chunk); count >= 0; count = reader.read(chunk)) {
                tail.add(new String(chunk, 0, count));
            }
        } catch (IOException e) {
            // The process was not started, or the connection is lost. Waiting for the exit code
            // reports that.
        }
        return tail.toString();
    }

    /// Unpacks a tar archive as the login user, who then owns its files.
    void unpack(Input archive, Path directory) throws IOException {
        var _ =
                runScript(
                        archive,
                        "mkdir -p \"$1\"; tar -xof - -C \"$1\"; cat > /dev/null",
                        directory.toString());
    }

    private synchronized void enterSandbox() throws IOException {
        if (sandbox == NO_NAMESPACES) {
            Channel holder =
                    spawnHelper(
                            NEW_PID_NAMESPACE,
                            NO_NAMESPACES,
                            helper(),
                            "sandbox",
                            directory().toString());
            var _ = talkTo(holder).ask("time"); // It responds when its namespaces are complete.
            sandbox = holder.id;
        }
    }

    /// Makes a directory below the run's for a node, and starts a helper that serves it. From now on that helper and all scripts
    /// run in a sandbox, because a node may leave links there that lead to the host's files.
    FileServer serve(Path directory) throws IOException {
        enterSandbox();
        var _ = runScript("mkdir -p \"$1\"", directory.toString());
        return new FileServer(
                talkTo(spawnHelper(0, sandbox, helper(), "files", directory.toString())),
                new FileServer.Archives() {
                    @Override
                    public void unpack(byte[] archive) throws IOException {
                        RemoteHost.this.unpack(stream -> stream.write(archive), directory);
                    }

                    // It is compressed, because write-ahead logs are often mostly empty.
                    @Override
                    public InputStream pack(String path) throws IOException {
                        return new GZIPInputStream(
                                streamScript(
                                        "cd \"$1\"; tar -cf - . | gzip -1",
                                        directory.resolve(path).toString()),
                                BUFFER_BYTES);
                    }
                });
    }

    /// Why the helper cannot shift the clock of a process on this host; empty if it can.
    Optional<String> whyNoClocks() {
        try (HelperProcess trial =
                talkTo(spawnHelper(NEW_PID_NAMESPACE, NO_NAMESPACES, helper(), "trial"))) {
            trial.requireSuccessfulTrial();
            return Optional.empty();
        } catch (IOException e) {
            requireConnection();
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
