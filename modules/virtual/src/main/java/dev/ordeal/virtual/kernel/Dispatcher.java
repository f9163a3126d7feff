package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.EILSEQ;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.Row.Cost;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.files.AioCalls;
import dev.ordeal.virtual.kernel.files.CopyCalls;
import dev.ordeal.virtual.kernel.files.DiskAccess;
import dev.ordeal.virtual.kernel.files.FdCalls;
import dev.ordeal.virtual.kernel.files.IoCalls;
import dev.ordeal.virtual.kernel.files.MemoryCalls;
import dev.ordeal.virtual.kernel.files.NameCalls;
import dev.ordeal.virtual.kernel.files.OpenCalls;
import dev.ordeal.virtual.kernel.files.OwnerCalls;
import dev.ordeal.virtual.kernel.files.PollCalls;
import dev.ordeal.virtual.kernel.files.SizeCalls;
import dev.ordeal.virtual.kernel.files.StatCalls;
import dev.ordeal.virtual.kernel.files.StatusCalls;
import dev.ordeal.virtual.kernel.files.SyncCalls;
import dev.ordeal.virtual.kernel.files.UtimeCalls;
import dev.ordeal.virtual.kernel.process.CredentialCalls;
import dev.ordeal.virtual.kernel.process.LimitCalls;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.ProcessCalls;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.process.SignalCalls;
import dev.ordeal.virtual.kernel.sockets.MessageCalls;
import dev.ordeal.virtual.kernel.sockets.SocketCalls;
import dev.ordeal.virtual.kernel.time.ClockCalls;
import dev.ordeal.virtual.kernel.time.TimerCalls;
import java.nio.file.InvalidPathException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/// Does with the system calls of one program what the [SystemCallTable] says.
final class Dispatcher {
    /// More than a runtime needs to set the action of every signal.
    private static final int LEAST_LOOP = 1_000;

    private static final Map<SystemCall, Row> ROWS = new EnumMap<>(SystemCall.class);

    static {
        for (SystemCall call : SystemCall.values()) {
            ROWS.put(call, SystemCallTable.row(call));
        }
    }

    /// The method that simulates a call, and the object of this program that has the method.
    private record Target(Handler handler, Object instance) {}

    private final Program program;
    private final Object[] handlers;
    private final Map<SystemCall, Target> targets = new EnumMap<>(SystemCall.class);

    Dispatcher(Program program) {
        this.program = program;
        DiskAccess disk = new DiskAccess(program);
        NameCalls names = new NameCalls(program);
        handlers =
                new Object[] {
                    program.futexes,
                    program.tracers,
                    new IoCalls(program, disk),
                    new PollCalls(program),
                    new ClockCalls(program),
                    new MessageCalls(program),
                    new SocketCalls(program),
                    new FdCalls(program),
                    new OpenCalls(program, names),
                    names,
                    new StatCalls(program),
                    new SyncCalls(program, disk),
                    new SizeCalls(program, disk),
                    new UtimeCalls(program),
                    new StatusCalls(program),
                    new MemoryCalls(program, disk),
                    new CopyCalls(disk),
                    new AioCalls(program, disk),
                    new TimerCalls(program),
                    new SignalCalls(program),
                    new ProcessCalls(program),
                    new LimitCalls(),
                    new CredentialCalls(),
                    new OwnerCalls(program),
                    new MachineCalls(program)
                };
    }

    static Row.Treatment treatment(SystemCall call) {
        return Objects.requireNonNull(ROWS.get(call)).treatment();
    }

    static Row.Treatment treatmentInImage(SystemCall call) {
        return Objects.requireNonNull(ROWS.get(call)).inImage();
    }

    static boolean isStep(LinuxThread thread) {
        Cost cost =
                treatment(thread.call) instanceof Row.Simulated simulated
                        ? simulated.cost()
                        : Cost.STEP;
        return switch (cost) {
            case STEP, DISK -> true;
            case NO_STEP -> false;
            case STEP_IN_LOOP -> thread.repetitions() > LEAST_LOOP;
        };
    }

    Result dispatch(LinuxThread thread) {
        Row.Treatment treatment =
                program.paths.image == null
                        ? treatment(thread.call)
                        : treatmentInImage(thread.call);
        if (treatment instanceof Row.Simulated simulated) {
            return simulate(thread, simulated);
        }
        if (treatment instanceof Row.Refused refused) {
            return refused.isLogged() ? thread.refuse("", refused.errno()) : refused.errno();
        }
        return BY_KERNEL;
    }

    private Result simulate(LinuxThread thread, Row.Simulated row) {
        try {
            Target target = findTarget(thread.call, row.handlers());
            Result result = target.handler.call(target.instance, thread);
            if (row.cost() == Cost.DISK) {
                program.advanceClock(DiskAccess.NANOS);
            }
            return result;
        } catch (InvalidPathException e) {
            return thread.refuse(
                    "file names must be UTF-8, and beyond ASCII Ordeal needs a locale such as LC_ALL=C.UTF-8",
                    EILSEQ);
        }
    }

    private Target findTarget(SystemCall call, Class<?> type) {
        Target target = targets.get(call);
        if (target == null) {
            target = new Target(Handler.of(call, type), instance(type));
            targets.put(call, target);
        }
        return target;
    }

    private Object instance(Class<?> type) {
        for (Object each : handlers) {
            if (each.getClass() == type) {
                return each;
            }
        }
        throw new IllegalStateException("the dispatcher has no " + type);
    }
}
