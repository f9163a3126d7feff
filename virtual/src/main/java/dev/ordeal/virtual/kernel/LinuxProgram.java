package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME_ALARM;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME_COARSE;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_TAI;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGKILL;

import dev.ordeal.virtual.world.Equipment;
import dev.ordeal.virtual.world.Network;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.Timers;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A program that runs as it is on a simulated machine, with all processes that it starts. Each system call comes here, and one thread of
/// all programs runs at a time, until its next call.
public final class LinuxProgram extends Node {
    /// What is to be started.
    ///
    /// @param directory where it starts, as the program sees it
    public record Start(
            List<String> command,
            Map<String, String> environment,
            Path directory,
            Folders folders,
            Equipment equipment) {}

    /// What the program finds on its machine. The rest of the real file system is there, too, and read-only.
    ///
    /// @param own where it may write
    /// @param view where the program finds that folder: the same path in each run
    /// @param machine a folder for what its machine keeps beside that, such as `/tmp`
    /// @param visible what it needs of folders that the machine has its own of, such as its program below `/tmp`
    /// @param neighbours the folders of other nodes, by where it finds them; it can only read them
    public record Folders(
            Path own,
            Path view,
            Path machine,
            List<Path> visible,
            SortedMap<Path, Path> neighbours) {}

    /// Who takes what a program prints, line by line.
    public record Printed(Consumer<String> output, Consumer<String> errors) {}

    /// What each machine has.
    static final long MEMORY_BYTES = 4L << 30;

    private final World world;
    private final Printed printed;
    private final Set<String> said = new HashSet<>();
    private final Input input = new Input();
    private final Console output;
    private final Console errors;
    final Equipment equipment;
    final SharedClock sharedClock = new SharedClock(this);
    final SignalCalls signals;
    final FileCalls files;
    private final Launcher launched;
    private final Filter filter;
    private final Processes processes = new Processes(this);
    private final Lives lives;
    private final Turns turns;
    private boolean over;

    /// To be called once before simulations begin.
    public static void begins() {
        Launcher.begins();
        Batch.begins();
    }

    /// Starts a program on the machine of this name.
    ///
    /// Called in the simulation, by a thread of another node or by a timer.
    ///
    /// @throws IOException if it cannot start; the message says why, and what to do
    public static LinuxProgram start(World world, String name, Start start, Printed printed)
            throws IOException {
        LinuxProgram program = new LinuxProgram(world, name, start, printed);
        Descriptors descriptors = new Descriptors();
        descriptors.put(0, program.input, false);
        descriptors.put(1, program.output, false);
        descriptors.put(2, program.errors, false);
        program.lives.begins(descriptors);
        MachineState.of(program.host).begins(program);
        return program;
    }

    private LinuxProgram(World world, String name, Start start, Printed printed)
            throws IOException {
        super(world.net.host(name), world.newRandom());
        this.world = world;
        this.printed = printed;
        output = new Console(printed.output);
        errors = new Console(printed.errors);
        equipment = start.equipment;
        signals = new SignalCalls(this);
        files = new FileCalls(this, start.folders);
        launched = Launcher.start(arguments(start), new TreeMap<>(start.environment));
        filter = Filter.of(launched);
        Futexes futexes = new Futexes();
        Handover handover = new Handover(this, filter, process -> lives().ended(process));
        lives = new Lives(this, filter, handover, futexes);
        turns = new Turns(this, handover, lives, futexes);
    }

    private List<String> arguments(Start start) {
        byte[] address = host.address.getAddress();
        long number = 0;
        for (byte each : address) {
            number = (number << 8) | (each & 0xff);
        }
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "-h",
                                name,
                                "-a",
                                Long.toString(number),
                                "-p",
                                Integer.toString(100 + random.nextInt(30_000))));
        arguments.addAll(files.paths().binds());
        arguments.addAll(List.of("-d", start.directory.toString(), "--"));
        arguments.addAll(start.command);
        return arguments;
    }

    /// Ends a program that takes more than its machine has, as Linux does it.
    void checksMemory() {
        long bytes = 0;
        for (LinuxProcess each : processes.alive()) {
            bytes += each.residentBytes();
        }
        if (bytes > MEMORY_BYTES) {
            says("the program took more than 4 GiB of memory, and was killed");
            for (LinuxProcess each : processes.alive()) {
                long unused = Linux.call(SystemCall.KILL, each.id, SIGKILL, 0);
            }
        }
    }

    // The world

    int socket() {
        return filter.socket();
    }

    Network network() {
        return world.net;
    }

    long nanos() {
        return world.nanos();
    }

    int newNumber() {
        return world.scheduler.newNumber();
    }

    long syncNanos() {
        return world.syncNanos();
    }

    void passes(long nanos) {
        world.scheduler.works(nanos);
    }

    void after(long nanos, Runnable task) {
        Timers.Timer unused = world.after(this, Math.max(0, nanos), task);
    }

    void ready(LinuxThread thread) {
        world.scheduler.ready(thread);
    }

    void begins(LinuxThread thread) {
        world.scheduler.begins(thread);
    }

    void ends(LinuxThread thread) {
        world.scheduler.ends(thread);
    }

    /// Notes a call in the trace of the run.
    void notes(int call, long answer) {
        world.mix(31L * call + (answer < -4096 ? 0 : answer));
    }

    /// What one of Linux' clocks shows.
    long time(int clock) {
        return switch (clock) {
            case CLOCK_REALTIME, CLOCK_REALTIME_COARSE, CLOCK_REALTIME_ALARM, CLOCK_TAI ->
                    this.clock.wallNanos();
            default -> this.clock.monotonicNanos();
        };
    }

    /// When one of Linux' clocks will show a time.
    long worldTime(int clock, long time) {
        return nanos() + time - time(clock);
    }

    Map<String, LocalSocket> localSockets() {
        return MachineState.of(host).sockets;
    }

    /// Says what the program asked for and does not get.
    void lacks(String what) {
        says("virtual time has no " + what);
    }

    void cannotWrite(String path) {
        says(
                "the program wants to write "
                        + path
                        + ", which it cannot: it has its folder, and /tmp for itself");
    }

    /// Says something about the program in its log, once.
    void says(String line) {
        if (said.add(line)) {
            printed.errors.accept("ordeal: " + line);
        }
    }

    // Processes

    Processes processes() {
        return processes;
    }

    Lives lives() {
        return lives;
    }

    Turns turns() {
        return turns;
    }

    /// Its last process has ended.
    void over() {
        if (over) {
            return;
        }
        over = true;
        MachineState.of(host).ends(this);
        output.ends();
        errors.ends();
        String unused = launched.awaitEnd();
        filter.close();
        if (!isDead()) {
            world.crash(this);
        }
    }

    /// The node is killed, with everything in it.
    @Override
    protected void crashed() {
        if (!over) {
            List<LinuxProcess> killed = processes.alive();
            for (LinuxProcess each : killed) {
                long unused = Linux.call(SystemCall.KILL, each.id, SIGKILL, 0);
            }
            for (LinuxProcess each : killed) {
                each.awaitEnd();
                processes.ended(each);
            }
            over();
        }
    }

    /// Writes to the standard input of the program.
    public void write(byte[] bytes) {
        input.add(bytes);
    }

    /// The program reads the end of its standard input.
    public void endInput() {
        input.end();
    }

    /// Whether all its processes have ended.
    public boolean isOver() {
        return over;
    }

    /// As a shell says it: 128 and the number of the signal, if one ended the program.
    public int exitCode() {
        return launched.exitCode();
    }

    // Descriptors

    int open(LinuxThread thread, Description description, boolean closesOnExec) {
        return open(thread, description, closesOnExec, -1);
    }

    /// Gives a process a descriptor of the kernel's.
    int openFile(LinuxThread thread, int file, boolean closesOnExec) {
        int made = filter.add(thread, file, closesOnExec, -1);
        if (made >= 0) {
            thread.process.descriptors.close(
                    made); // What is known of an earlier one with this number.
        }
        return made;
    }

    /// Gives a process a descriptor for something that is answered here.
    ///
    /// @param at its number; negative: the lowest free one
    int open(LinuxThread thread, Description description, boolean closesOnExec, int at) {
        int made = filter.add(thread, description.lookalike(), closesOnExec, at);
        if (made >= 0) {
            thread.process.descriptors.put(made, description, closesOnExec);
        } else {
            description.release();
        }
        return made;
    }
}
