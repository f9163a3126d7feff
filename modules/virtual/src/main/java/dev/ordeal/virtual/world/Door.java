package dev.ordeal.virtual.world;

/// Lets the threads of real programs into the world, where parts of them can be woken by something that the [Scheduler] does not see, such
/// as the machine's kernel.
public interface Door {
    /// Makes ready whoever was woken so. Called before each step.
    void settle();

    /// Waits a moment for what the machine is still doing for the programs. Called when nothing else is left to happen.
    ///
    /// @return whether a strand has become ready
    boolean awaitOutside() throws InterruptedException;
}
