package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.ESRCH;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.Rlimit.Limit;
import java.util.Objects;

/// [Resource limits][Rlimit]. A process sees those of its simulated machine, and really has them as far as the host's hard limits allow.
public final class LimitCalls {
    public Result getrlimit(LinuxThread thread, int resource, long rlim) {
        return prlimit64(thread, 0, resource, 0, rlim);
    }

    public Result setrlimit(LinuxThread thread, int resource, long rlim) {
        return prlimit64(thread, 0, resource, rlim, 0);
    }

    public Result prlimit64(
            LinuxThread thread, int pid, int resource, long newLimit, long oldLimit) {
        LinuxProcess process =
                pid == 0 ? thread.process : thread.process.program.processes().withThread(pid);
        if (process == null) {
            return ESRCH;
        }
        Rlimit which = Rlimit.of(resource);
        if (which == null) {
            return EINVAL;
        }
        Limit old = Objects.requireNonNull(process.limits.get(which));
        if (newLimit != 0) {
            Limit wanted =
                    new Limit(
                            thread.memory().i64(newLimit),
                            thread.memory().i64(newLimit + Long.BYTES));
            if (Long.compareUnsigned(wanted.soft(), wanted.hard()) > 0) {
                return EINVAL;
            }
            Limit initial = Objects.requireNonNull(process.program.initialLimits().get(which));
            if (Long.compareUnsigned(wanted.hard(), initial.hard()) > 0) {
                return EPERM;
            }
            if (!set(process, which, wanted)) {
                thread.logIgnored("RLIMIT_" + which + " after setuid, without CAP_SYS_RESOURCE");
            }
        }
        if (oldLimit != 0) {
            thread.memory().putLongs(oldLimit, old.soft(), old.hard());
        }
        return OK;
    }

    /// Returns false if the host does not let the supervisor change the real limit.
    static boolean set(LinuxProcess process, Rlimit resource, Limit limit) {
        process.limits.put(resource, limit);
        return !resource.isEnforced()
                || Linux.setSoftLimit(process.hostPid, resource.number, limit.soft());
    }

    // A simulated machine has no swap, so its memory is as good as locked. Real locks would depend
    // on the host's RLIMIT_MEMLOCK.

    public Result mlock(LinuxThread thread) {
        return OK;
    }

    public Result mlock2(LinuxThread thread) {
        return OK;
    }

    public Result mlockall(LinuxThread thread) {
        return OK;
    }
}
