package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.agent.Races.Watched;
import org.jspecify.annotations.NullUnmarked;

/// What the user's classes call, as [Watching] has changed them. Outside of a simulation that looks for [Races] nothing happens.
@NullUnmarked
public final class RaceHooks {
    private RaceHooks() {}

    private static Watched watched() {
        Simulation sim = Simulation.inside();
        JvmStrand strand = sim == null || sim.threads.races == null ? null : sim.threads.current();
        return strand == null ? null : strand.watched;
    }

    private static Races races() {
        return Simulation.running.threads.races;
    }

    public static void enters(Object lock) {
        Watched thread = watched();
        if (thread != null) {
            races().enters(thread, lock);
        }
    }

    public static void leaves() {
        Watched thread = watched();
        if (thread != null) {
            races().leaves(thread);
        }
    }

    public static void initializes(int classes) {
        Watched thread = watched();
        if (thread != null) {
            races().initializes(thread, classes);
        }
    }

    public static void meets(Object object) {
        if (object != null && watched() != null) {
            races().meets(object);
        }
    }

    /// Another thread may come in between here.
    public static void point(String where) {
        Simulation sim = Simulation.inside();
        JvmStrand current = sim == null ? null : sim.threads.current();
        if (current != null) {
            sim.accesses(current, where);
        }
    }

    public static void locks(Object lock, String where) {
        Watched thread = watched();
        if (thread != null) {
            races().locks(thread, lock, where);
        }
    }

    public static void unlocks(Object lock) {
        Watched thread = watched();
        if (thread != null) {
            races().unlocks(thread, lock);
        }
    }

    public static void field(Object target, String field, boolean reads, String where) {
        Watched thread = target == null ? null : watched();
        if (thread != null) {
            races().field(thread, target, field, reads, where);
        }
    }

    public static void element(Object array, int index, boolean reads, String where) {
        Watched thread = array == null || index < 0 ? null : watched();
        if (thread != null && index < java.lang.reflect.Array.getLength(array)) {
            races().element(thread, array, index, reads, where);
        }
    }

    public static void calls(Object receiver, String method, String where) {
        Watched thread = receiver == null ? null : watched();
        if (thread != null) {
            races().calls(thread, receiver, method, where);
        }
    }

    public static void calls(String method, String where) {
        Watched thread = watched();
        if (thread != null) {
            races().calls(thread, null, method, where);
        }
    }

    public static void returned() {
        Watched thread = watched();
        if (thread != null) {
            races().returned(thread);
        }
    }

    // Values, each in the form that it has there

    public static void saw(Object value) {
        Watched thread = watched();
        if (thread != null) {
            races().saw(thread, value);
        }
    }

    private static boolean wantsValues() {
        return watched() != null && races().wantsValues();
    }

    public static void saw(boolean value) {
        if (wantsValues()) {
            saw((Object) value);
        }
    }

    public static void saw(char value) {
        if (wantsValues()) {
            saw((Object) value);
        }
    }

    public static void saw(int value) {
        if (wantsValues()) {
            saw((Object) value);
        }
    }

    public static void saw(long value) {
        if (wantsValues()) {
            saw((Object) value);
        }
    }

    public static void saw(float value) {
        if (wantsValues()) {
            saw((Object) value);
        }
    }

    public static void saw(double value) {
        if (wantsValues()) {
            saw((Object) value);
        }
    }
}
