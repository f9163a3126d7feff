package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME_ALARM;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME_COARSE;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_TAI;
import static dev.ordeal.virtual.kernel.abi.Errno.EMFILE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGSTOP;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.Console;
import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.Stdin;
import dev.ordeal.virtual.kernel.fd.Terminal;
import dev.ordeal.virtual.kernel.host.Launcher;
import dev.ordeal.virtual.kernel.host.SeccompNotifier;
import dev.ordeal.virtual.kernel.places.Place;
import dev.ordeal.virtual.world.Attachments;
import dev.ordeal.virtual.world.Equipment;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.Events;
import dev.ordeal.virtual.world.HostAddress;
import dev.ordeal.virtual.world.Network;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.World;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A program with all processes that it starts, as the handlers of its system calls see it.
@SuppressWarnings("this-escape") // Its parts only keep the reference.
public abstract class Program extends Node {

    /// What the launcher is to start, and on which machine.
    public record Launch(
            List<String> command,
            Map<String, String> environment,
            Path directory,
            Paths paths,
            Equipment equipment,
            @Nullable ContainerOptions container,
            String seccompFilter) {}

    /// What each machine has.
    public static final long MEMORY_BYTES = 4L << 30;

    private final World world;
    private final Consumer<String> stderr;
    private final Set<String> logged = new HashSet<>();
    private final Stdin input = new Stdin();
    private final Console output;
    private final Console errors;
    public final Equipment equipment;

    /// Null unless it is the entry point of a container.
    final @Nullable ContainerOptions container;

    final SharedClock sharedClock = new SharedClock(this);
    public final Signals signals;
    public final Paths paths;
    public final FileLocks locks;
    public final MachineState machine;

    /// Keeps what is known of its files. All machines with shared volumes have the same.
    public final Attachments fileState;

    public final Inotifies inotifies;
    public final Inodes inodes;
    public final Futexes futexes;
    public final Tracers tracers = new Tracers(this);
    final PidNamespace namespace;
    final Handover handover;
    private final Launcher launched;
    private final SeccompNotifier notifier;
    private final Processes processes = new Processes(this);
    private final ProcessLifecycle lifecycle;
    private final TimeSlice timeSlice;
    private final long startedNanos;
    private boolean over;

    /// Starts the launcher, and waits for its first call.
    protected Program(
            World world,
            String name,
            Launch launch,
            Consumer<String> stdout,
            Consumer<String> stderr)
            throws IOException {
        super(world.net.host(name), world.newRandom());
        this.world = world;
        this.stderr = stderr;
        startedNanos = world.nanos();
        container = launch.container;
        output =
                new Console(
                        hasTerminal() ? line -> stdout.accept(Terminal.plainText(line)) : stdout);
        errors = new Console(stderr);
        equipment = launch.equipment;
        signals = new Signals(this);
        paths = launch.paths;
        fileState = disk.sharesFiles() ? world.net.attachments : host.attachments;
        inotifies = fileState.get(Inotifies.class, Inotifies::new);
        futexes = disk.sharesFiles() ? fileState.get(Futexes.class, Futexes::new) : new Futexes();
        inodes = fileState.get(Inodes.class, () -> new Inodes(paths.image));
        machine = MachineState.of(host);
        namespace =
                machine.containerNamespace()
                        .filter(running -> launch.container == null)
                        .orElseGet(() -> new PidNamespace(this));
        locks = FileLocks.of(world.net);
        disk.keepInMemory(paths.inMemory());
        disk.keepDurable(paths::isDurable);
        disk.askForOpenFiles(machine::openFiles);
        launched = Launcher.start(arguments(launch), new TreeMap<>(launch.environment));
        notifier = SeccompNotifier.of(launched);
        handover = new Handover(this, notifier);
        lifecycle = new ProcessLifecycle(this, notifier, handover, futexes);
        timeSlice = new TimeSlice(this, handover, lifecycle);
    }

    /// Gives the first process its standard streams, and its first turn.
    protected final void begin() {
        FdTable descriptors = new FdTable();
        if (hasTerminal()) {
            Terminal terminal = new Terminal(input, output);
            for (int fd = 0; fd <= 2; fd++) {
                terminal.share();
                descriptors.put(fd, terminal, false);
            }
            terminal.release();
        } else {
            descriptors.put(0, input, false);
            descriptors.put(1, output, false);
            descriptors.put(2, errors, false);
        }
        lifecycle.begin(descriptors);
        machine.add(this);
        if (hasJoined()) {
            namespace.commands.add(this);
        }
    }

    /// Whether it is a command in the container of another program.
    boolean hasJoined() {
        return !namespace.owner.equals(this);
    }

    /// A command has those of the container that it joins.
    Map<Rlimit, Rlimit.Limit> initialLimits() {
        ContainerOptions options = namespace.owner.container;
        return Rlimit.defaultsWith(options == null ? Map.of() : options.ulimits());
    }

    private boolean hasTerminal() {
        return container != null && container.tty();
    }

    /// Decides about the call that a thread has made.
    protected abstract Result dispatch(LinuxThread thread);

    /// Whether a thread's call takes a turn and virtual time. The others are answered at once.
    protected abstract boolean isStep(LinuxThread thread);

    private List<String> arguments(Launch launch) {
        List<String> arguments = new ArrayList<>(List.of("-h", host.hostname()));
        for (HostAddress each : host.addresses) {
            HexFormat hex = HexFormat.of();
            arguments.add("-a");
            arguments.add(
                    hex.formatHex(each.address().getAddress())
                            + hex.toHexDigits((byte) each.prefixLength()));
        }
        if (hasJoined()) {
            arguments.addAll(
                    List.of(
                            "-j",
                            Integer.toString(namespace.owner.lifecycle.firstProcess().hostPid)));
        } else {
            arguments.addAll(List.of("-p", Integer.toString(100 + random.nextInt(30_000))));
        }
        arguments.addAll(List.of("-f", launch.seccompFilter));
        if (hasJoined() || (container != null && !container.init())) {
            arguments.addAll(List.of("-i", "0"));
        }
        arguments.addAll(paths.binds());
        arguments.addAll(List.of("-d", launch.directory.toString(), "--"));
        arguments.addAll(launch.command);
        return arguments;
    }

    /// Ends a program that takes more than its machine has, as Linux does it.    ///
    /// @return whether it was killed
    boolean killIfOutOfMemory() {
        if (!processes.takeMoreThan(MEMORY_BYTES)) {
            return false;
        }
        log("the program took more than 4 GiB of memory, and was killed");
        lifecycle.killAll();
        return true;
    }

    // The world

    public int socket() {
        return notifier.socket();
    }

    Events events() {
        return world.events;
    }

    /// Returns the event that one of its threads reaches a place now.
    Event eventAt(Place place) {
        return new Event(nanos(), name, place.name().event(), "");
    }

    public Network network() {
        return world.net;
    }

    public long nanos() {
        return world.nanos();
    }

    int newNumber() {
        return world.scheduler.newNumber();
    }

    public long syncNanos() {
        return world.syncNanos();
    }

    long idleSlackNanos() {
        return world.idleSlackNanos();
    }

    /// Whether it is in its first virtual second, in which a program loads its code and its data.
    boolean isStarting() {
        return nanos() - startedNanos < 1_000_000_000L;
    }

    public void advanceClock(long nanos) {
        world.scheduler.works(nanos);
    }

    public void after(long nanos, Runnable task) {
        var _ = world.after(this, Math.max(0, nanos), task);
    }

    void ready(LinuxThread thread) {
        world.scheduler.ready(thread);
    }

    void addThread(LinuxThread thread) {
        world.scheduler.begins(thread);
    }

    void removeThread(LinuxThread thread) {
        world.scheduler.ends(thread);
    }

    /// Notes a call in the trace of the run.
    void traceCall(int call, long answer) {
        world.mix(31L * call + answer);
        world.events.syscalls.count();
    }

    /// What one of Linux' clocks shows.
    public long time(int clock) {
        return switch (clock) {
            case CLOCK_REALTIME, CLOCK_REALTIME_COARSE, CLOCK_REALTIME_ALARM, CLOCK_TAI ->
                    this.clock.wallNanos();
            default -> this.clock.monotonicNanos();
        };
    }

    /// When one of Linux' clocks will show a time.
    public long worldTime(int clock, long time) {
        return nanos() + time - time(clock);
    }

    /// In an image only that is read-only which is so in a container, too.
    public void logRefusedWrite(String path) {
        if (paths.image == null) {
            log(
                    "the program wants to write "
                            + path
                            + ", which it cannot: it has its directory, and /tmp for itself");
        }
    }

    /// Says something about the program in its log, once.
    void log(String line) {
        if (logged.add(line)) {
            stderr.accept("ordeal: " + line);
        }
    }

    // Processes

    public Processes processes() {
        return processes;
    }

    ProcessLifecycle lifecycle() {
        return lifecycle;
    }

    public TimeSlice timeSlice() {
        return timeSlice;
    }

    /// Its first process is gone, and others live. They are a daemon if it has succeeded. Otherwise they must not hide the failure.
    void afterFirstProcess() {
        if (hasJoined() ? launched.awaitExitCode() != 0 : launched.hasProgramFailed()) {
            after(0, () -> world.crash(this));
        }
    }

    /// Its last process has ended.
    void finish() {
        if (over) {
            return;
        }
        over = true;
        machine.remove(this);
        futexes.wakeAtAbandonedLocks(); // Those of another machine may wait.
        namespace.commands.remove(this);
        output.flushLastLine();
        errors.flushLastLine();
        var _ = launched.awaitEnd();
        notifier.close();
        if (!isDead()) {
            world.crash(this);
        }
    }

    /// The node is killed, with everything in it.
    @Override
    protected void crashed() {
        if (!over) {
            lifecycle.killAll();
        }
    }

    /// What its standard output and error have got since their last line breaks.
    public List<String> unfinishedLines() {
        String line = output.unfinishedLine();
        return List.of(hasTerminal() ? Terminal.plainText(line) : line, errors.unfinishedLine());
    }

    /// Sends a signal to the process that was started, as `docker kill --signal` does, or else to the daemon that it has left.
    public void signal(int signal) {
        after(
                0,
                () -> {
                    LinuxProcess first = lifecycle.firstProcess();
                    LinuxProcess main =
                            first.over
                                    ? processes.alive().stream().findFirst().orElse(first)
                                    : first;
                    if (signal != SIGSTOP && !Signals.wouldStop(main, signal)) {
                        signals.send(main, signal);
                    }
                });
    }

    /// Writes to the standard input of the program.
    public void write(byte[] bytes) {
        input.add(bytes);
    }

    /// The program reads the end of its standard input, unless its container keeps that open.
    public void endInput() {
        if (container == null || !(container.stdinOpen() || container.tty())) {
            input.end();
        }
    }

    /// Collects its standard output as it is, in place of lines.
    public void redirectOutput(ByteArrayOutputStream to) {
        output.redirect(to);
    }

    /// Stops its processes for good, so that a debugger can attach: a thread that waits for its answer would never stop for one.
    ///
    /// @return their numbers on the real machine, the one with the most memory first
    public List<Integer> stopForDebugger() {
        List<LinuxProcess> alive = new ArrayList<>(processes.alive());
        alive.forEach(process -> process.threads.values().forEach(handover::stopBeforeCall));
        alive.sort(Comparator.comparingLong(LinuxProcess::residentBytes).reversed());
        return alive.stream().map(process -> process.hostPid).toList();
    }

    /// Whether all its processes have ended.
    public boolean isOver() {
        return over;
    }

    /// Whether it has an exit code. A command in a container may leave daemons behind, as with `docker exec`.
    public boolean hasExited() {
        return over || (hasJoined() && lifecycle.firstProcess().over);
    }

    /// The commands that run in its container.
    public List<Program> commands() {
        return List.copyOf(namespace.commands);
    }

    /// As a shell says it: 128 and the number of the signal, if one ended the program.
    public int exitCode() {
        return launched.exitCode();
    }

    // Descriptors

    /// Gives a process the lowest free descriptor for something new.
    ///
    /// @param flags may have `O_NONBLOCK` and `O_CLOEXEC`; `SOCK_NONBLOCK`, `EFD_CLOEXEC` and their like have the same values
    public Result openNew(LinuxThread thread, FileDescription description, int flags) {
        description.nonblocking = (flags & O_NONBLOCK) != 0;
        return open(thread, description, (flags & O_CLOEXEC) != 0);
    }

    /// Opens both ends of something new, and writes their descriptors to an address.
    public Result openPair(LinuxThread thread, FileDescription[] ends, int flags, long to) {
        if (!thread.process.hasRoomFor(2)) {
            ends[0].release();
            ends[1].release();
            return EMFILE;
        }
        int first = (int) openNew(thread, ends[0], flags).raw();
        int second = (int) openNew(thread, ends[1], flags).raw();
        thread.memory().putInts(to, first, second);
        return OK;
    }

    public Result open(LinuxThread thread, FileDescription description, boolean cloexec) {
        return open(thread, description, cloexec, -1);
    }

    /// Gives a process a descriptor of the kernel's.
    public Result openFile(LinuxThread thread, int file, boolean cloexec) {
        int made = notifier.addFd(thread.notification, file, cloexec, -1);
        if (made >= 0) {
            thread.process.fds.close(made); // What is known of an earlier one with this number.
        }
        return Result.ofRaw(made);
    }

    /// Gives a process a descriptor for something that is answered here.
    ///
    /// @param at its number; negative: the lowest free one
    public Result open(LinuxThread thread, FileDescription description, boolean cloexec, int at) {
        int made = notifier.addFd(thread.notification, description.lookalike(), cloexec, at);
        if (made >= 0) {
            thread.process.fds.put(made, description, cloexec);
        } else {
            description.release();
        }
        return Result.ofRaw(made);
    }
}
