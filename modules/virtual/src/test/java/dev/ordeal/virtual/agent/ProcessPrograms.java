package dev.ordeal.virtual.agent;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// What programs do to other processes. `-Dvictims=PID,PID` names real ones, which [ProcessTest] has started and which must survive.
public final class ProcessPrograms extends InSimulation {
    private static final List<Long> VICTIMS =
            Stream.of(System.getProperty("victims", "").split(",", -1))
                    .filter(each -> !each.isEmpty())
                    .map(Long::valueOf)
                    .toList();

    public static void main(String[] arguments) throws Exception {
        run(new ProcessPrograms(), arguments[0]);
    }

    private VirtualNode node() {
        return sim().node("n1");
    }

    /// Each way by which a program ends a process whose number it has found in a file.
    public void endsRealProcesses() {
        start(
                node(),
                () -> {
                    for (long victim : VICTIMS) {
                        say(ProcessHandle.of(victim).map(ProcessHandle::destroyForcibly));
                        LongFunction<Optional<ProcessHandle>> find = ProcessHandle::of;
                        say(find.apply(victim).isPresent());
                        Method of = ProcessHandle.class.getMethod("of", long.class);
                        say(((Optional<?>) of.invoke(null, victim)).isPresent());
                        String number = Long.toString(victim);
                        sayThrown(() -> new ProcessBuilder("kill", "-9", number).start());
                        sayThrown(() ->
                                ProcessBuilder.startPipeline(
                                        List.of(new ProcessBuilder("kill", "-9", number))));
                    }
                    say(
                            ProcessHandle.allProcesses()
                                    .filter(each -> VICTIMS.contains(each.pid()))
                                    .count());
                    ProcessHandle.allProcesses()
                            .filter(each -> !each.equals(ProcessHandle.current()))
                            .forEach(ProcessHandle::destroyForcibly);
                    say(ProcessHandle.current().parent().map(ProcessHandle::destroyForcibly));
                });
    }

    /// By reflection, as libraries do that also support older JDKs.
    public void callsNativeFunctions() {
        start(
                node(),
                () -> {
                    Class<?> linker = Class.forName("java.lang.foreign.Linker");
                    Class<?> type = Class.forName("java.lang.foreign.FunctionDescriptor");
                    Class<?> layout = Class.forName("java.lang.foreign.MemoryLayout");
                    Class<?> option = Class.forName("java.lang.foreign.Linker$Option");
                    Object none = Array.newInstance(layout, 0);
                    sayCause(() ->
                            linker.getMethod("downcallHandle", type, option.arrayType())
                                    .invoke(
                                            linker.getMethod("nativeLinker").invoke(null),
                                            type.getMethod("ofVoid", layout.arrayType())
                                                    .invoke(null, none),
                                            Array.newInstance(option, 0)));
                    sayCause(() ->
                            System.class
                                    .getMethod("load", String.class)
                                    .invoke(null, "/opt/zstd/libother.so"));
                });
    }

    private void sayCause(Body body) throws Exception {
        try {
            body.run();
            say("nothing");
        } catch (InvocationTargetException e) {
            say(String.valueOf(e.getCause()));
        }
    }

    /// A process that follows another one on its machine.
    public void endsItsPredecessor() {
        VirtualNode first = node();
        long[] number = new long[1];
        start(first, () -> number[0] = ProcessHandle.current().pid());
        sim().world
                .after(
                        TimeUnit.SECONDS.toNanos(1),
                        () -> {
                            sim().world.crash(first);
                            start(
                                    sim().restart(first),
                                    () -> {
                                        say(ProcessHandle.current().pid() == number[0]);
                                        say(ProcessHandle.of(number[0]));
                                    });
                        });
    }

    public void endsAnotherOnItsMachine() {
        VirtualNode other = node();
        start(other, () -> Thread.sleep(Long.MAX_VALUE));
        VirtualNode elsewhere = sim().node("n2");
        start(
                node(),
                () -> {
                    ProcessHandle own = ProcessHandle.current();
                    List<ProcessHandle> others =
                            own.parent()
                                    .orElseThrow()
                                    .children()
                                    .filter(each -> !each.equals(own))
                                    .toList();
                    say(others.size());
                    ProcessHandle found = ProcessHandle.of(others.getFirst().pid()).orElseThrow();
                    say(found.isAlive() + " " + found.info().startInstant().isPresent());
                    var exit = found.onExit();
                    say(found.destroyForcibly());
                    say(exit.get(1, TimeUnit.SECONDS).equals(found));
                    say(
                            found.isAlive()
                                    + " "
                                    + found.destroy()
                                    + " "
                                    + ProcessHandle.of(found.pid()));
                    say(other.isOver() + " " + other.exitCode() + " " + elsewhere.isOver());
                });
    }

    public void endsItself() {
        VirtualNode node = node();
        start(
                node,
                () -> {
                    ProcessHandle own = ProcessHandle.current();
                    sayThrown(own::destroy);
                    sayThrown(() -> say(own.onExit()));
                    say(own.equals(ProcessHandle.of(own.pid()).orElseThrow()));
                    String name = ManagementFactory.getRuntimeMXBean().getName();
                    say(name.equals(own.pid() + "@n1"));
                    Method exit = Runtime.class.getMethod("halt", int.class);
                    sim().world.after(1_000_000, () -> say(node.isOver() + " " + node.exitCode()));
                    exit.invoke(Runtime.getRuntime(), 3);
                    say("not reached");
                });
    }

    public void endsInOrder() {
        for (String how : List.of("exits", "returns", "halts")) {
            VirtualNode node = sim().node(how);
            node.surroundings.output(this::say, this::say);
            node.main(ChildJvm.classPath(), Ending.class.getName(), how);
        }
    }

    /// Says so when it ends in order.
    public static final class Ending {
        public static void main(String[] arguments) throws Exception {
            String how = arguments[0];
            File file = File.createTempFile("ending", "");
            file.deleteOnExit();
            Consumer<Thread> add = Runtime.getRuntime()::addShutdownHook;
            add.accept(new Thread(() -> System.out.println(how + " " + file.exists())));
            Thread removed = new Thread(() -> System.out.println("removed"));
            add.accept(removed);
            Runtime.getRuntime().removeShutdownHook(removed);
            switch (how) {
                case "exits" -> System.exit(1);
                case "halts" -> Runtime.getRuntime().halt(1);
                default -> {}
            }
        }
    }

    private static Object signal(String name) throws ReflectiveOperationException {
        return Class.forName("sun.misc.Signal").getConstructor(String.class).newInstance(name);
    }

    /// The compiler warns of each direct use of these classes.
    private void handle(String name, String answer) throws ReflectiveOperationException {
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        Object says =
                Proxy.newProxyInstance(
                        ProcessPrograms.class.getClassLoader(),
                        new Class<?>[] {handler},
                        (proxy, method, arguments) -> {
                            say(answer + " " + arguments[0]);
                            return null;
                        });
        Object signal = signal(name);
        signal.getClass()
                .getMethod("handle", signal.getClass(), handler)
                .invoke(null, signal, says);
    }

    private static void raise(String name) throws ReflectiveOperationException {
        Object signal = signal(name);
        signal.getClass().getMethod("raise", signal.getClass()).invoke(null, signal);
    }

    public void signals() {
        VirtualNode asked = node();
        start(
                asked,
                () -> {
                    handle("USR2", "handles");
                    raise("USR2");
                    Thread.sleep(1);
                    sayCause(() -> raise("WINCH"));
                    handle("TERM", "refuses to end");
                    Thread.sleep(Long.MAX_VALUE);
                });
        VirtualNode usual = node();
        start(usual, () -> Thread.sleep(Long.MAX_VALUE));
        start(
                node(),
                () -> {
                    Thread.sleep(1_000);
                    ProcessHandle own = ProcessHandle.current();
                    own.parent()
                            .orElseThrow()
                            .children()
                            .filter(each -> !each.equals(own))
                            .forEach(ProcessHandle::destroy);
                    Thread.sleep(1_000);
                    say(asked.isOver() + " " + usual.isOver() + " " + usual.exitCode());
                    raise("TERM");
                });
    }
}
