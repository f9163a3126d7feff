package dev.ordeal.virtual.agent;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/// What the JDK's classes for processes and signals do in a simulation, whose processes see none of the real machine. Each method has the
/// name and the arguments of the one whose work it does.
@NullUnmarked
public final class ProcessHooks {
    static final Set<String> ASKED =
            Set.of(
                    "java/lang/ProcessHandle.of(J)Ljava/util/Optional;",
                    "java/lang/ProcessHandle.current()Ljava/lang/ProcessHandle;",
                    "java/lang/ProcessHandle.allProcesses()Ljava/util/stream/Stream;",
                    "java/lang/ProcessHandleImpl.destroyProcess(Z)Z",
                    "java/io/DeleteOnExitHook.add(Ljava/lang/String;)V",
                    "java/lang/ApplicationShutdownHooks.add(Ljava/lang/Thread;)V",
                    "java/lang/ApplicationShutdownHooks.remove(Ljava/lang/Thread;)Z",
                    "java/lang/Shutdown.exit(I)V",
                    "java/lang/Shutdown.halt(I)V",
                    "jdk/internal/misc/Signal.handle(Ljdk/internal/misc/Signal;Ljdk/internal/misc/Signal$Handler;)Ljdk/internal/misc/Signal$Handler;",
                    "jdk/internal/misc/Signal.raise(Ljdk/internal/misc/Signal;)V",
                    "sun/management/VMManagementImpl.getVmId()Ljava/lang/String;");

    /// Of a class that only some programs load.
    static final String JVMS =
            "sun/tools/attach/HotSpotAttachProvider.listVirtualMachines()Ljava/util/List;";

    private ProcessHooks() {}

    private static VirtualNode node() {
        return Simulation.inside().node();
    }

    public static Object of(long number) {
        return node().neighbours.find(number);
    }

    public static Object current() {
        return node().process;
    }

    public static Object allProcesses() {
        return node().neighbours.all();
    }

    /// Whoever has found a real process, a simulated one cannot end it.
    public static boolean destroyProcess(Object handle, boolean forcibly) {
        return false;
    }

    /// "PID@HOST", where programs found their number before [ProcessHandle].
    public static Object getVmId(Object management) {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            host = "localhost";
        }
        return node().process.pid() + "@" + host;
    }

    public static Object listVirtualMachines(Object provider) {
        return List.of();
    }

    // The end of this process

    public static void exit(int status) {
        Hooks.exit(status);
    }

    public static void halt(int status) {
        Hooks.halt(status);
    }

    /// A shutdown hook, or a file to delete then.
    public static void add(Object act) {
        if (act instanceof Thread hook) {
            node().lastActs.add(hook);
        } else {
            node().lastActs.delete((String) act);
        }
    }

    public static boolean remove(Object hook) {
        return node().lastActs.remove((Thread) hook);
    }

    // Signals

    public static Object handle(Object signal, Object handler) {
        return node().signals.handle(signal, handler);
    }

    public static void raise(Object signal) {
        node().signals.raise(signal);
    }
}
