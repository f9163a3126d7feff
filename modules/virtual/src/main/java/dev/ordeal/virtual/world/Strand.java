package dev.ordeal.virtual.world;

/// One thread of a program. It runs only when the [Scheduler] carries out a step of it, until its next wait.
public abstract class Strand {
    public final Node node;
    public final int number;
    boolean isStarved;

    /// @param number from [Scheduler#newNumber]
    protected Strand(Node node, int number) {
        this.node = node;
        this.number = number;
    }

    /// Carries out one step. Returns when the thread waits, can go on again, or is over.
    protected abstract void run();

    /// Lets the thread go on whose own carrier sleeps in the middle of an earlier step. That one then goes on with the loop, too.
    ///
    /// @return false if this thread has no such carrier, so that [#run()] is called
    protected boolean resumesElsewhere() {
        return false;
    }

    /// Its process has ended while it waited: it never runs again.
    protected void killed() {}

    /// It gets no processor for a while.
    protected void starved() {}

    /// Its [preemption][StoppedCall#preempt] has been lifted.
    protected void preemptionEnded() {}

    public final boolean isStarved() {
        return isStarved;
    }

    /// As its program calls it.
    protected abstract String name();

    /// Where in its program it will go on, for the file of all steps.
    protected abstract String place();

    @Override
    public final String toString() {
        return node + "/" + name() + "#" + number;
    }
}
