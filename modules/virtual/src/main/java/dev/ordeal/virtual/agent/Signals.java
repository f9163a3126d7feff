package dev.ordeal.virtual.agent;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What one simulated process does when it gets a signal. Signals, and their handlers, are those of the JDK's `jdk.internal.misc.Signal`.
@SuppressWarnings("JdkObsolete") // the JDK has a Hashtable
final class Signals {
    private static final Class<?> SIGNAL;
    private static final Method HANDLE;
    private static final Object DEFAULT;

    /// Those of the JVM: its own end the process.
    private static final VarHandle OF_JVM;

    static {
        try {
            SIGNAL = Class.forName("jdk.internal.misc.Signal");
            Class<?> handler = Class.forName("jdk.internal.misc.Signal$Handler");
            HANDLE = handler.getMethod("handle", SIGNAL);
            DEFAULT = handler.getField("SIG_DFL").get(null);
            OF_JVM = Jdk.field(SIGNAL, "handlers");
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Map<Object, Object> own = new HashMap<>();

    private Object handler(Object signal) {
        Object ofJvm = ((Hashtable<?, ?>) OF_JVM.get()).get(signal);
        return own.getOrDefault(signal, ofJvm == null ? DEFAULT : ofJvm);
    }

    /// Sets who handles a signal.
    ///
    /// @return who did until now
    Object handle(Object signal, Object handler) {
        Object before = handler(signal);
        own.put(signal, handler);
        return before;
    }

    private static boolean isNative(Object handler) {
        return handler.getClass().equals(DEFAULT.getClass());
    }

    /// The process sends a signal to itself.
    void raise(Object signal) {
        Object handler = handler(signal);
        if (isNative(handler)) {
            throw new IllegalArgumentException("Unhandled signal: " + signal);
        }
        new Thread(() -> call(handler, signal), signal + " handler").start();
    }

    /// Another process asks this one to end. Runs on a thread of this one.
    void terminate() {
        Object signal = signal("TERM");
        Object handler = handler(signal);
        if (handler.equals(DEFAULT)) {
            Hooks.exit(143);
        } else if (!isNative(handler)) {
            call(handler, signal);
        }
    }

    private static Object signal(String name) {
        try {
            return SIGNAL.getConstructor(String.class).newInstance(name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable Object call(Object handler, Object signal) {
        try {
            return HANDLE.invoke(handler, signal);
        } catch (ReflectiveOperationException e) {
            throw Jdk.thrown(e.getCause() == null ? e : e.getCause());
        }
    }
}
