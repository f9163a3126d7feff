package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTSYS;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGURG;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.host.SeccompNotifier;
import dev.ordeal.virtual.kernel.patch.Preparation;
import dev.ordeal.virtual.kernel.patch.Tracee;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.virtual.world.Strand;
import dev.ordeal.virtual.world.ThreadProfile;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// One thread of a program. It runs until its next system call, which is answered when the scheduler draws it again. While it waits, its
/// call stays unanswered.
public final class LinuxThread extends Strand {
    public static final long NEVER = Long.MAX_VALUE;

    /// Runtimes that poll every few microseconds would be most of the work. POSIX lets a sleep be longer.
    public static final long SHORTEST_SLEEP = 1_000_000;

    public final LinuxProcess process;

    /// Its number, as the supervisor sees it.
    final int hostTid;

    /// Which thread of its process it is, in the order in which they began.
    private final int ordinal;

    private int tid;

    // The call that it has made
    long notification;
    public SystemCall call = SystemCall.UNKNOWN;
    private int callNumber;
    private long repetitions;
    public final long[] arguments = new long[6];

    /// The address of the instruction after the call.
    public long returnsTo;

    /// The arguments of the call that it is [about to repeat][#expectRestart]; null at other times.
    private long @Nullable [] restartedArguments;

    private byte @Nullable [] copiedIn;
    final PollingLoop pollingLoop = new PollingLoop();
    final IdleWaits idleWaits;

    private long callsMade;
    private long callsAnswered;
    private long signalsBeforeCall;

    // Waiting
    private boolean queued;
    private boolean waited;
    private boolean woken;
    private boolean timedOut;

    /// The bytes that its call has written or read so far, while it waits to go on with the rest.
    public int transferred;

    /// How a signal ends its wait; see signal(7).
    public Errno onSignal = ERESTARTSYS;

    /// The address of the signals that it blocks during this call; 0 if there is none.
    public long sigmask;

    /// Tells the program the nanoseconds that its call has not waited; null if it does not ask.
    public @Nullable LongConsumer timeLeft;

    @Nullable BooleanSupplier resumption;

    /// What a `FileDescription` runs when the thread may go on.
    public final Runnable waker = this::wake;

    /// No signal ends such a wait.
    public boolean waitsForDisk;

    /// While it calls `sigsuspend` in place of its own call.
    @Nullable WaitMask suspendedBy;

    private long deadline = NEVER;

    private @Nullable Runnable afterwards;

    /// Where the kernel writes a zero when the thread ends, and wakes who waits there.
    long clearChildTid;

    /// The [signals of its process][LinuxProcess#signalsSent] after which none was pending for it.
    long signalsSeen;

    /// Whether ptrace still has it, after a program could not be started.
    boolean isHeld;

    /// While it waits for another thread without a call.
    @Nullable BusyLoop busyLoop;

    /// How often it was held in a loop that counts, since its last call.
    int countingLoops;

    /// Whether Go has sent it a signal that it has not got yet.
    boolean isToBePreempted;

    /// Null unless it is parked at a place.
    @Nullable Preemption preemption;

    /// Whether the kernel may still be carrying out its last call, or the call that started it.
    boolean mayBeInKernel = true;

    /// The virtual time that it has worked.
    public long busyNanos;

    private long countedUntil;
    private boolean over;
    final CallWatch watch = new CallWatch(this);
    private final TimerWatch timers = new TimerWatch();

    LinuxThread(LinuxProcess process, int hostTid) {
        super(process.program, process.program.newNumber());
        this.process = process;
        this.hostTid = hostTid;
        ordinal = process.threadsBegun++;
        idleWaits = new IdleWaits(this);
        process.program.addThread(this);
    }

    @Override
    protected void run() {
        queued = false;
        if (!over) {
            countedUntil = process.program.nanos();
            if (profile().shouldSampleNextTurn()) {
                takeMeasuredTurn();
            } else {
                process.program.timeSlice().take(this);
            }
            countWork();
            process.virtualTimer.expireIfDue();
            process.profilingTimer.expireIfDue();
        }
    }

    ThreadProfile profile() {
        return process.program.events().threads;
    }

    private void takeMeasuredTurn() {
        long beforeNanos = workedNanos();
        process.program.timeSlice().take(this);
        // A process that has ended has no clock.
        long nanos = over ? 0 : Math.max(0, workedNanos() - beforeNanos);
        if (idleWaits.wasIdle()) {
            profile().addSample(new ThreadProfile.Samples(0, nanos, 0));
        } else if (process.program.isStarting()) {
            profile().addSample(new ThreadProfile.Samples(nanos, 0, 0));
        } else {
            profile().addSample(new ThreadProfile.Samples(0, 0, nanos));
        }
    }

    /// Its name for the user, which the same thread has on other machines too.
    ///
    /// @param hasOwnName false if it still has the name of its program
    String describe(boolean hasOwnName) {
        String name = Linux.text("/proc/" + process.hostPid + "/task/" + hostTid + "/comm").strip();
        return hasOwnName ? '"' + name + '"' : "thread " + (ordinal + 1) + " of " + name;
    }

    @Override
    protected void starved() {
        process.sysmon.onBlocked(this);
    }

    /// The goroutine that was preempted on this thread may be parked on any other by now.
    @Override
    protected void preemptionEnded() {
        process.threads.values().stream()
                .filter(each -> each.preemption != null)
                .forEach(LinuxThread::wake);
    }

    /// Sends it the signal by which Go has asked to preempt it.
    void deliverGoPreemption() {
        isToBePreempted = false;
        var _ = Linux.call(SystemCall.TGKILL, process.hostPid, hostTid, SIGURG);
    }

    boolean hasRunSince(long nanos) {
        return countedUntil > nanos;
    }

    /// Adds the virtual time of its turn so far to its work, and to that of its process.
    public void countWork() {
        long nanos = process.program.nanos() - countedUntil;
        countedUntil += nanos;
        busyNanos += nanos;
        process.busyNanos += nanos;
    }

    /// The time that the processor has worked for its process, in which no other thread runs meanwhile.
    long workedNanos() {
        return Linux.clock((~process.hostPid << 3) | 2);
    }

    /// The part of that outside of the kernel. It grows in steps of some milliseconds.
    long ownCodeNanos() {
        return Linux.clock((~process.hostPid << 3) | 1);
    }

    /// As `ps` shows it: `R` if it runs or waits for a processor, `Z` if it has ended, `X` if it is gone.
    char realState() {
        String stat = Linux.text("/proc/" + process.hostPid + "/task/" + hostTid + "/stat");
        return stat.isEmpty() ? 'X' : stat.charAt(stat.lastIndexOf(") ") + 2);
    }

    /// Whether Linux would report its end without the supervisor's help. The first thread of a process ends after the others, and that of
    /// process 1 after all processes. The supervisor has to reap those that ptrace holds.
    boolean endsByItself() {
        return hostTid != process.hostPid
                || (!process.isInit()
                        && process.threads.values().stream()
                                .allMatch(each -> each.busyLoop == null));
    }

    /// Its number, as the program sees it.
    int tid() {
        if (tid == 0) {
            tid = LinuxProcess.innerNumber(process.hostPid, hostTid);
        }
        return tid;
    }

    /// Whether the fault `fail` has hit its present call.
    public boolean failsCall() {
        return watch.failsCall();
    }

    public Memory memory() {
        return process.memory;
    }

    /// The memory that an argument points to, as it was when the call was made. A call can have one such copy.
    public byte[] copyIn(long address, int size) {
        if (copiedIn == null) {
            copiedIn = memory().bytes(address, size);
        }
        return copiedIn;
    }

    /// It has made another call.
    void beginCall(SeccompNotifier.Notification made) {
        notification = made.id();
        boolean isRestart =
                made.number() == callNumber && Arrays.equals(arguments, restartedArguments);
        restartedArguments = null;
        if (isRestart) {
            callsAnswered = callsMade - 1;
            return;
        }
        repetitions = made.number() == callNumber ? repetitions + 1 : 0;
        callNumber = made.number();
        call = SystemCall.of(callNumber);
        returnsTo = made.returnsTo();
        resumption = null;
        onSignal = ERESTARTSYS;
        sigmask = 0;
        timeLeft = null;
        copiedIn = null;
        callsMade++;
        signalsBeforeCall = process.signalsSent;
        waited = false;
        woken = false;
        timedOut = false;
        waitsForDisk = false;
        transferred = 0;
        countingLoops = 0;
        deadline = NEVER;
    }

    /// Notes that the supervisor makes it repeat its call. The repetition does not count as a new call.
    void expectRestart() {
        restartedArguments = arguments.clone();
    }

    /// Fails its call, and names it in the program's log.
    ///
    /// @param what the part of the call that is not supported; empty for all of it
    public Errno refuse(String what, Errno errno) {
        logUnsupported(what, "returned " + errno);
        return errno;
    }

    /// Says in the program's log that a part of its call has no effect.
    public void logIgnored(String what) {
        logUnsupported(what, "ignored");
    }

    private void logUnsupported(String what, String outcome) {
        String part = what.isEmpty() ? "" : " (" + what + ")";
        process.program.log("unsupported system call " + place() + part + ": " + outcome);
    }

    /// Leaves its call to the kernel, under the eyes of something else than [Handover#resume].
    Result resumeBy(BooleanSupplier resumption) {
        this.resumption = resumption;
        return BY_KERNEL;
    }

    /// A call that has moved some bytes returns their number, and leaves the failure to the next one.
    public Result transferredOr(Result failure) {
        return transferred > 0 ? Result.of(transferred) : failure;
    }

    void markAnswered() {
        callsAnswered = callsMade;
    }

    /// Whether it has made a call since the last answer, and so stands still.
    boolean hasCalled() {
        return callsMade > callsAnswered;
    }

    /// Whether a signal may have come since it made its call.
    boolean mayBeSignalled() {
        return signalsBeforeCall != process.signalsSent;
    }

    /// How often in a row it has made the same call before.
    public long repetitions() {
        return repetitions;
    }

    public long callsMade() {
        return callsMade;
    }

    // Waiting

    /// Lets it go on when the scheduler draws it.
    void ready() {
        if (!queued && !over) {
            queued = true;
            process.program.ready(this);
        }
    }

    /// It may look again whether it can go on.
    void wake() {
        if (waited && hasCalled()) {
            ready();
        }
    }

    /// What it waited for has come, and will not be there when it looks again.
    void wakeForGood() {
        woken = true;
        wake();
    }

    boolean isWoken() {
        return woken;
    }

    /// Whether this call has waited before, and is looked at again.
    public boolean hasWaited() {
        return waited;
    }

    /// Whether the time until which it wanted to wait has come.
    public boolean hasTimedOut() {
        return timedOut;
    }

    /// Waits at most until a time of the world. Only the first look at a call sets it.
    public void setDeadline(long time) {
        if (!waited) {
            deadline = time;
        }
    }

    boolean hasDeadline() {
        return deadline != NEVER;
    }

    /// To be called when its wait ends.
    public void writeTimeLeft() {
        if (timeLeft != null && hasDeadline()) {
            try {
                timeLeft.accept(Math.max(0, deadline - process.program.nanos()));
            } catch (Memory.BadAddress e) {
                // It gave no address, or that of a constant, which Linux accepts too.
            }
        }
    }

    /// Looks at its call again after a while, whatever happens.
    public void retryIn(long nanos) {
        long mine = callsMade;
        process.program.after(
                nanos,
                () -> {
                    if (callsMade == mine) {
                        ready();
                    }
                });
    }

    /// Does something when the kernel has carried out the call.
    public void afterwards(Runnable task) {
        afterwards = task;
    }

    /// The same before the program sees the answer.
    void holdAfterAnswer(Runnable task) {
        isHeld = isHeld || Ptrace.seize(hostTid);
        afterwards = task;
    }

    /// Its call maps code, which is changed before it can run.
    public void patchCodeAfterAnswer() {
        holdAfterAnswer(() ->
                Preparation.replaceCounters(new Tracee(process.hostPid, hostTid), process.scanned));
    }

    boolean hasTaskAfterAnswer() {
        return afterwards != null;
    }

    void runAfterwards() {
        Runnable task = afterwards;
        afterwards = null;
        if (task != null) {
            task.run();
        }
    }

    /// The call cannot be answered yet.
    void block() {
        if (!waited) {
            waited = true;
            process.sysmon.onBlocked(this);
            long nowNanos = process.program.nanos();
            long lateNanos = 0;
            if (!waitsForDisk) {
                idleWaits.noteWait();
                lateNanos = idleWaits.computeLatenessNanos(deadline - nowNanos);
            }
            if (deadline != NEVER) {
                long mine = callsMade;
                ProgramTimers.Counter timer =
                        waitsForDisk
                                ? new ProgramTimers.Counter()
                                : timers.await(process.program, deadline);
                process.program.after(
                        deadline - nowNanos + lateNanos,
                        () -> {
                            if (callsMade == mine && !over) {
                                timedOut = true;
                                timer.fire();
                                ready();
                            }
                        });
            }
        }
    }

    // The end

    void end() {
        over = true;
        process.program.removeThread(this);
    }

    public boolean isOver() {
        return over;
    }

    @Override
    protected String name() {
        return process.pid + "." + ordinal;
    }

    @Override
    protected String place() {
        return call == SystemCall.UNKNOWN ? Integer.toString(callNumber) : call.toString();
    }
}
