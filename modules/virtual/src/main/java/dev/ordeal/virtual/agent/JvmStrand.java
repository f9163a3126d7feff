package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Strand;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One thread of the tested code. It takes the place of the virtual thread's own continuation task, so the scheduler sees who runs.
final class JvmStrand extends Strand implements Runnable {
    /// The virtual thread.
    final Thread thread;

    /// The tested code's own Thread object, if it made a platform thread.
    final @Nullable Thread owner;

    private final Runnable continuation;
    private final Consumer<JvmStrand> afterStep;

    /// Whether it has left the code of its owner.
    boolean over;

    boolean atMonitor;

    /// Whether it is woken in the middle of its own step, and so needs no other.
    boolean keepsTurn;

    /// As the detector of races sees it; null: there is none.
    Races.@Nullable Watched watched;

    /// While it waits with a native frame on its stack, such as a class initializer: the carrier that sleeps with it, until when,
    /// and whether it is about to go on.
    volatile @Nullable Thread pinnedOn;

    long pinnedUntil;
    boolean resumes;

    /// @param thread a virtual thread that is about to start
    /// @param afterStep told after each step
    JvmStrand(int number, Thread thread, @Nullable Thread owner, Consumer<JvmStrand> afterStep) {
        super((VirtualNode) Jdk.scheduler(thread), number);
        this.thread = thread;
        this.owner = owner;
        this.continuation = Jdk.continuation(thread);
        this.afterStep = afterStep;
    }

    VirtualNode node() {
        return (VirtualNode) node;
    }

    @Override
    public void run() {
        continues();
        afterStep.accept(this);
    }

    /// Runs until it waits.
    void continues() {
        continuation.run();
    }

    @Override
    protected boolean resumesElsewhere() {
        Thread carrier = pinnedOn;
        if (!resumes) {
            return false;
        }
        resumes = false;
        pinnedOn = null;
        LockSupport.unpark(carrier);
        return true;
    }

    @Override
    protected void killed() {
        if (pinnedOn == null) {
            Jdk.empty(thread);
        }
    }

    @Override
    protected String name() {
        return (owner == null ? thread : owner).getName();
    }

    /// The first line of code outside of the JDK, or `start`.
    @Override
    protected String place() {
        StackTraceElement[] stack = Jdk.stack(thread);
        for (StackTraceElement frame : stack) {
            if (frame.getModuleName() == null
                    && !frame.getClassName().startsWith("dev.ordeal.virtual.")) {
                return text(frame);
            }
        }
        return stack.length == 0 ? "start" : text(stack[0]);
    }

    /// As in a stack trace, without the loader, whose name says nothing.
    static String text(StackTraceElement frame) {
        return "%s.%s(%s:%s)"
                .formatted(
                        frame.getClassName(),
                        frame.getMethodName(),
                        frame.getFileName(),
                        frame.getLineNumber());
    }
}
