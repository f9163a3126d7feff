package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Resource.RLIMIT_NOFILE;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Linux;

/// Resource limits. That of open files is pretended, because few real machines allow a million, and programs act on the number.
public final class LimitCalls {
    /// A `struct rlimit`.
    public record Limit(long soft, long hard) {}

    static final Limit NOFILE = new Limit(1024, 1 << 20);

    public Result getrlimit(LinuxThread thread, int resource, long rlim) {
        return prlimit64(thread, 0, resource, 0, rlim);
    }

    public Result setrlimit(LinuxThread thread, int resource, long rlim) {
        return prlimit64(thread, 0, resource, rlim, 0);
    }

    public Result prlimit64(
            LinuxThread thread, int pid, int resource, long newLimit, long oldLimit) {
        LinuxProcess process =
                pid == 0 ? thread.process : thread.process.program.processes().withPid(pid);
        if (resource != RLIMIT_NOFILE || process == null) {
            return BY_KERNEL;
        }
        Limit old = process.nofile;
        if (newLimit != 0) {
            Limit wanted =
                    new Limit(
                            thread.memory().i64(newLimit),
                            thread.memory().i64(newLimit + Long.BYTES));
            if (Long.compareUnsigned(wanted.soft, wanted.hard) > 0) {
                return EINVAL;
            }
            if (Long.compareUnsigned(wanted.hard, NOFILE.hard) > 0) {
                return EPERM;
            }
            if (!Linux.setRlimitNofile(process.hostPid, wanted.soft)) {
                thread.logIgnored("RLIMIT_NOFILE after setuid, without CAP_SYS_RESOURCE");
            }
            process.nofile = wanted;
        }
        if (oldLimit != 0) {
            thread.memory().putLongs(oldLimit, old.soft, old.hard);
        }
        return OK;
    }
}
