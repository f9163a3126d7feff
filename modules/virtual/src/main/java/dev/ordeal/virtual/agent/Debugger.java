package dev.ordeal.virtual.agent;

import java.util.List;

/// Lets a debugger into a JVM that runs code in virtual time, at a moment that the tool chooses. All threads stand still then, and so does
/// their time: the run is the same afterwards.
public final class Debugger {
    private static final String AWAITED = "ordeal.virtual.debugger";

    /// The JVM waits for a debugger when this is thrown.
    private static final class Moment extends RuntimeException {
        private static final long serialVersionUID = 1;

        Moment() {
            super("here", null, false, false);
        }
    }

    private Debugger() {}

    /// The options of a JVM to which a debugger can connect, at this port of this machine only.
    public static List<String> options(int port) {
        String moment = Moment.class.getName();
        return List.of(
                "-D" + AWAITED + "=true",
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,includevirtualthreads=y,address=127.0.0.1:%s,onthrow=%s,launch=true"
                        .formatted(port, moment));
    }

    /// Whether this JVM has these options. Then its threads may stand still for as long as the user likes.
    static boolean isAwaited() {
        return Boolean.getBoolean(AWAITED);
    }

    /// Waits until a debugger has connected, which finds all threads suspended. The next time nothing happens.
    @SuppressWarnings("EmptyCatch") // the JVM has done what is to do
    public static void await() {
        if (isAwaited()) {
            // Some debuggers would set breakpoints in the classes of earlier runs only.
            System.gc();
            try {
                throw new Moment();
            } catch (Moment e) {
                // It goes on.
            }
        }
    }
}
