package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.kernel.abi.Errno;

/// A row of the [SystemCallTable].
///
/// @param note the limits of the call, for users; may be empty
/// @param inImage the treatment for a program that runs in an image
record Row(Treatment treatment, String note, Treatment inImage) {
    Row(Treatment treatment, String note) {
        this(treatment, note, treatment);
    }

    sealed interface Treatment {}

    /// A handler decides. It may still leave the work to the kernel.
    record Simulated(Class<?> handlers, Cost cost) implements Treatment {}

    /// The kernel carries it out, in the thread's turn.
    record Passed() implements Treatment {}

    /// The supervisor never hears of it: it concerns only its own process, or reads what nobody else changes.
    record NotIntercepted() implements Treatment {}

    /// @param isLogged false if programs commonly try it and do without
    record Refused(Errno errno, boolean isLogged) implements Treatment {}

    /// It fails without a step of the run.
    record RefusedByFilter(Errno errno) implements Treatment {}

    /// What a simulated call takes of virtual time.
    enum Cost {
        STEP,
        /// A step, and the time of an access to the disk.
        DISK,
        /// Nothing: how often a program makes it depends on trifles, such as the length of a path.
        NO_STEP,
        /// Nothing, unless a thread makes it again and again, so that time would stand still.
        STEP_IN_LOOP
    }

    Row note(String limits) {
        return new Row(treatment, limits, inImage);
    }

    /// In an image, where users and groups are pretended, a handler answers instead.
    Row pretendedBy(Class<?> handlers) {
        return new Row(
                treatment,
                "in an image, `" + handlers.getSimpleName() + "` pretends it",
                new Simulated(handlers, Cost.STEP));
    }
}
