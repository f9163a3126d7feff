package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Errno.ECHILD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETFD;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGKILL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIG_IGN;
import static dev.ordeal.virtual.kernel.abi.Wait.WNOHANG;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A process of the small program that makes a simulated machine around another one (`launch.c`). It ends with this JVM.
///
/// It is no [Process]: the JDK waits for those in a real thread, which shares a lock with whoever asks about them. A simulated thread
/// that met this lock would wait in virtual time, and the same seed would give another run.
public final class Launcher {
    private static final int LONGEST_FAILURE = 4096;
    private static final int UNKNOWN_END = 255;

    /// How long it may take to start or to end. Both take milliseconds, unless the real machine is very busy.
    static final long PATIENCE_NANOS = 60_000_000_000L;

    private static final Scratch ACTION = new Scratch(32);
    private static final Scratch STATUS = new Scratch(8);
    private static final Scratch COMMAND = new Scratch(1 << 20);
    private static final Scratch VARIABLES = new Scratch(1 << 20);

    /// The program in memory, as a path that can be started.
    private static final String PROGRAM =
            Linux.program(resource("launch-" + Architecture.CURRENT.machine));

    /// Its number, as the supervisor sees it.
    public final int id;

    /// The pipe into which it writes what fails.
    private final int output;

    private int exitCode = -1;

    private Launcher(int id, int output) {
        this.id = id;
        this.output = output;
    }

    /// To be called outside of a simulation, where files are real.
    public static void load() {}

    public static byte[] resource(String name) {
        try (InputStream in =
                Launcher.class.getResourceAsStream("/dev/ordeal/virtual/kernel/" + name)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Launcher start(List<String> arguments, Map<String, String> environment) {
        keepExitCodes();
        int[] pipe = Linux.pipe();
        var _ = Linux.call(SystemCall.FCNTL, pipe[1], F_SETFD, 0); // It is inherited.
        List<String> command = new ArrayList<>();
        command.addAll(List.of(PROGRAM, "-s", "" + Linux.getpid(), "-e", "" + pipe[1]));
        command.addAll(arguments);
        List<String> variables = new ArrayList<>();
        environment.forEach((name, value) -> variables.add(name + "=" + value));
        int id = Linux.spawn(PROGRAM, COMMAND.texts(command), VARIABLES.texts(variables));
        Linux.close(pipe[1]);
        if (id < 0) {
            Linux.close(pipe[0]);
            throw new HostException("start the launcher", "posix_spawn", Errno.ofRaw(id));
        }
        return new Launcher(id, pipe[0]);
    }

    /// Whoever started this JVM may have told it to ignore the ends of its children. Then the kernel would drop their exit codes.
    private static void keepExitCodes() {
        long unused = Linux.call(SystemCall.RT_SIGACTION, SIGCHLD, 0, ACTION.address, 8);
        if (ACTION.getLong(0) == SIG_IGN) {
            ACTION.clear();
            unused = Linux.call(SystemCall.RT_SIGACTION, SIGCHLD, ACTION.address, 0, 8);
        }
    }

    boolean isAlive() {
        if (exitCode < 0) {
            long ended = Linux.call(SystemCall.WAIT4, id, STATUS.address, WNOHANG, 0);
            if (ended == id) {
                int signal = STATUS.getInt(0) & 0x7f;
                exitCode = signal == 0 ? STATUS.getInt(0) >> 8 & 0xff : 128 + signal;
            } else if (ECHILD.is(ended)) {
                exitCode = UNKNOWN_END; // Somebody else has waited for it.
            }
        }
        return exitCode < 0;
    }

    /// Whether the program has ended by a signal, or with another code than 0. To be asked once, when its process is gone.
    public boolean hasProgramFailed() {
        return Linux.available(output) > 0 && Linux.read(output, -1, 1)[0] != 0;
    }

    /// Waits until a launcher that starts no program has written its zero byte.
    void awaitReady() throws IOException {
        for (Waiting waiting = new Waiting(); isAlive() && Linux.available(output) == 0; ) {
            waiting.pause(id, "get ready");
        }
        String first = new String(Linux.read(output, -1, 1), StandardCharsets.UTF_8);
        if (!first.equals("\0")) {
            throw failure(first + awaitEnd());
        }
    }

    /// Waits until a launcher that starts no program has done its work.
    void awaitSuccess() throws IOException {
        String message = awaitEnd();
        if (exitCode != 0) {
            throw failure(message);
        }
    }

    /// What the machine has refused, by the message with which the launcher has ended.
    ///
    /// @throws IOException if it has ended for another reason
    HostException failure(String message) throws IOException {
        return HostException.parse(message)
                .orElseThrow(() ->
                        new IOException(
                                "the launcher ended with exit code " + exitCode + ". " + message));
    }

    /// As a shell says it; -1 before its [end][#awaitEnd].
    public int exitCode() {
        return exitCode;
    }

    public void kill() {
        if (isAlive()) {
            var _ = Linux.call(SystemCall.KILL, id, SIGKILL, 0);
        }
    }

    /// Waits for its end, which follows that of the machine's last process.
    ///
    /// @return what it has said about a failure
    public String awaitEnd() {
        var _ = awaitExitCode();
        byte[] said = Linux.read(output, -1, Math.min(Linux.available(output), LONGEST_FAILURE));
        Linux.close(output);
        return new String(said, StandardCharsets.UTF_8).strip();
    }

    /// Without an init it ends with the program, also if children of that live on.
    public int awaitExitCode() {
        if (!endsInTime()) {
            kill();
            if (!endsInTime()) {
                throw new IllegalStateException(
                        "the process " + id + " does not end, although it was killed");
            }
        }
        return exitCode;
    }

    private boolean endsInTime() {
        long begun = Linux.clock(CLOCK_MONOTONIC);
        while (isAlive() && Linux.clock(CLOCK_MONOTONIC) - begun < PATIENCE_NANOS) {
            Linux.sleep(50_000);
        }
        return !isAlive();
    }
}
