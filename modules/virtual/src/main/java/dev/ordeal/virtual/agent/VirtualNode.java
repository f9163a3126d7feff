package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.agent.points.AssertionOptions;
import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.UndoneChanges;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One simulated process of this JVM: the scheduler of its virtual threads, which new threads inherit.
public final class VirtualNode extends Node implements Executor {
    private static final int KILLED = 137;

    private static final long MOMENT_NANOS = 100_000;

    private final Simulation simulation;
    final long threadSeed;

    /// What its clock showed when it began.
    final long startMillis;

    /// What whoever starts it gives it.
    public final Surroundings surroundings = new Surroundings();

    final ProcessStatics statics = new ProcessStatics();
    final Signals signals = new Signals();
    final LastActs lastActs = new LastActs();

    /// All processes of its machine.
    final ProcessTable neighbours;

    /// What others on its machine see of it.
    final MachineProcess process;

    /// The arguments of the program `java` that would start it.
    List<String> command = List.of();

    final WeaklyHeld weaklyHeld = new WeaklyHeld();
    final OpenFiles files;

    /// Loads the classes of its program, which finds it as the system class loader.
    public @Nullable ClassLoader loader;

    private List<String> sharedClasses = List.of();

    private List<String> assertionOptions = List.of();

    private KeptClasses classes = new KeptClasses(List.of());
    boolean isObserver;

    /// Whether it runs a program, which ends with its last thread. Threads that a test starts are none.
    private boolean isProgram;

    /// The number of threads that keep the process alive.
    int lasting;

    int exitCode = KILLED;
    private @Nullable ForkJoinPool common;

    VirtualNode(Simulation simulation, String name, SplittableRandom random) {
        super(simulation.world.net.host(name), random);
        this.simulation = simulation;
        this.threadSeed = random.nextLong();
        this.files = new OpenFiles(disk);
        this.startMillis = clock.wallNanos() / 1_000_000;
        this.neighbours = simulation.processes(host);
        this.process = neighbours.begins(this);
    }

    @Override
    public void execute(Runnable task) {
        simulation.threads.runnable((JvmStrand) task);
    }

    /// Keeps what the processes of this machine write outside of a folder in that folder.
    ///
    /// @param workingFolder of the processes
    public void keepsFilesIn(Path folder, Path workingFolder) {
        if (neighbours.view == null) {
            neighbours.view = new FileView(folder, workingFolder);
        }
    }

    /// Lets its machine change this file instead of a copy. Call it after [#keepsFilesIn].
    public void shareFile(Path file) {
        Objects.requireNonNull(neighbours.view).shared.add(file.toAbsolutePath().normalize());
    }

    /// The user's files of which its machine has changed a copy.
    public Set<Path> changedCopies() {
        return neighbours.view == null ? Set.of() : neighbours.view.written();
    }

    /// What the tested code sees as the common pool.
    ForkJoinPool commonPool() {
        if (common == null) {
            common = new ForkJoinPool(3);
        }
        return common;
    }

    /// Sends it `SIGTERM`.
    public void terminate() {
        start("SIGTERM", signals::terminate);
    }

    /// Starts a thread of this node.
    public void start(String thread, Runnable main) {
        simulation.threads.start(this, thread, main);
    }

    /// Lets its program use this JVM's classes in some packages and below, which are compiled already in later runs. They must keep
    /// nothing that changes a run.
    public void shares(List<String> packages) {
        sharedClasses = packages.stream().map(each -> each + ".").toList();
    }

    /// Gives its program options such as `-ea`.
    public void setAssertionOptions(List<String> options) {
        assertionOptions = List.copyOf(options);
    }

    /// Lets its program use the classes that it had in an earlier run.
    public void reuse(KeptClasses kept) {
        classes = kept;
    }

    /// Lets its looks at the clock take no time. Their number depends on its class path, and on which [shared][#shares] classes an earlier
    /// run has initialized. Neither may change the run of the others.
    public void makeObserver() {
        isObserver = true;
    }

    /// Starts the main method of a program in a class loader of its own, so its static state is its own too.
    public void main(List<Path> classPath, String program, String... arguments) {
        isProgram = true;
        command =
                Stream.concat(
                                Stream.of("-cp", ChildJvm.joined(classPath), program),
                                Stream.of(arguments))
                        .toList();
        start(
                "starter",
                () -> {
                    Thread main = new Thread(() -> run(classPath, program, arguments), "main");
                    main.setDaemon(false);
                    main.start();
                });
    }

    private void run(List<Path> classPath, String program, String... arguments) {
        try {
            loader = classes.loader(classPath, sharedClasses);
            AssertionOptions.apply(assertionOptions, loader);
            Thread.currentThread().setContextClassLoader(loader);
            Hooks.currentThread().setContextClassLoader(loader); // The one that the program sees.
            Method main = loader.loadClass(program).getMethod("main", String[].class);
            main.setAccessible(true); // Its class need not be public.
            main.invoke(null, (Object) arguments);
        } catch (InvocationTargetException e) {
            failed(e.getCause());
        } catch (ReflectiveOperationException | MalformedURLException e) {
            failed(e);
        }
    }

    private void failed(@Nullable Throwable why) {
        exitCode = 1;
        System.err.print("Exception in thread \"main\" ");
        if (why != null) {
            why.printStackTrace();
        }
    }

    /// Whether the process has ended: it was killed, it exited, or its last thread ended that is no daemon.
    public boolean isOver() {
        return isDead();
    }

    public int exitCode() {
        return exitCode;
    }

    /// A thread has ended that kept the process alive.
    void ends() {
        lasting--;
        if (isProgram && lasting == 0 && !isDead() && !lastActs.haveBegun()) {
            exitCode = exitCode == KILLED ? 0 : exitCode;
            if (lastActs.isEmpty()) {
                simulation.world.crash(this);
            } else {
                start("DestroyJavaVM", () -> Hooks.exit(exitCode));
            }
        }
    }

    @Override
    protected void crashed() {
        files.close();
        simulation.threads.crashed(this);
        weaklyHeld.release();
    }

    // Power

    /// A thread of the program is about to sync. It stays here while the power is about to fail.
    void awaitPower() {
        while (disk.holds()) {
            simulation.passes(MOMENT_NANOS);
        }
    }

    /// The machine of this process, which has ended, lost its power.
    public UndoneChanges losePower() {
        return files.ask(Disk::losePower);
    }

    /// The same with a given share of what was not safe and has reached the disk all the same, from 0 to 1.
    public UndoneChanges losePower(double kept) {
        return files.ask(each -> each.losePower(kept));
    }
}
