package dev.ordeal.virtual.kernel.places;

import dev.ordeal.virtual.world.Event;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names a place in a program's machine code without its address, so that a plan finds it again in another build. To reach the place is the
/// [Event] `place main.update: after atomic #2`.
///
/// @param step what the thread is about to do there, or has just done: `call sprintf`, `atomic`, `store`, `after call pthread_mutex_unlock`
/// @param number which of the function's places with this step it is, from 1
public record PlaceName(String function, String step, int number) {
    // The first words of steps
    public static final String CALL = "call";
    public static final String ATOMIC = "atomic";
    public static final String STORE = "store";
    public static final String AFTER = "after ";

    /// The event that stands for all places.
    public static final String ANY = Event.PLACE + " *";

    private static final Pattern EVENT = Pattern.compile(Event.PLACE + " (.+?): (.+) #(\\d{1,9})");

    /// Words in the names of locks, atomics, condition variables, semaphores and channels. `lock` must not match `block` and `clock`.
    private static final Pattern SYNCHRONIZATION =
            Pattern.compile(
                    "(?<![BbCc])lock|Lock|(?i:mutex|mtx_|atomic|futex|cond_|condvar|condition_variable|semaphore)"
                            + "|\\bsem_|\\bsync[.:]|runtime\\.(chan|select|closechan)");

    /// Reads the kind of an event; empty unless it names one place.
    public static Optional<PlaceName> parse(String event) {
        Matcher parts = EVENT.matcher(event);
        return parts.matches()
                ? Optional.of(
                        new PlaceName(
                                parts.group(1), parts.group(2), Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    /// Whether a step is at a lock, an atomic variable or their like.
    public static boolean synchronizes(String step) {
        return SYNCHRONIZATION.matcher(step).find();
    }

    /// Whether the thread is at something that others share: a lock, an atomic or a global variable.
    public boolean isAtSharedData() {
        return step.equals(STORE) || synchronizes(step);
    }

    public String event() {
        return Event.PLACE + " " + function + ": " + step + " #" + number;
    }

    /// Returns the event that stands for all places of its function.
    public String anyInFunction() {
        return Event.PLACE + " " + function + ": *";
    }

    /// Returns the event that stands for its step in any function.
    public String inAnyFunction() {
        return new PlaceName(Event.MASK, step, number).event();
    }
}
