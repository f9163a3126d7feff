package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.process.Credentials.UNCHANGED;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.process.Credentials.Ids;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// The calls that read and change the pretended [Credentials]. All threads of a process share them, as C libraries make it seem.
public final class CredentialCalls {
    private static final int NGROUPS_MAX = 65_536;

    public Result getuid(LinuxThread thread) {
        return id(of(thread).user().real());
    }

    public Result geteuid(LinuxThread thread) {
        return id(of(thread).user().effective());
    }

    public Result getresuid(LinuxThread thread, long ruid, long euid, long suid) {
        return write(thread, of(thread).user(), ruid, euid, suid);
    }

    public Result setuid(LinuxThread thread, int uid) {
        int others = of(thread).isPrivileged() ? uid : UNCHANGED;
        return uid == UNCHANGED ? EINVAL : setresuid(thread, others, uid, others);
    }

    public Result setreuid(LinuxThread thread, int ruid, int euid) {
        return change(thread, of(thread).withUser(of(thread).user().with(ruid, euid)));
    }

    public Result setresuid(LinuxThread thread, int ruid, int euid, int suid) {
        return change(thread, of(thread).withUser(of(thread).user().with(ruid, euid, suid)));
    }

    public Result setfsuid(LinuxThread thread) {
        return geteuid(thread);
    }

    public Result getgid(LinuxThread thread) {
        return id(of(thread).group().real());
    }

    public Result getegid(LinuxThread thread) {
        return id(of(thread).group().effective());
    }

    public Result getresgid(LinuxThread thread, long rgid, long egid, long sgid) {
        return write(thread, of(thread).group(), rgid, egid, sgid);
    }

    public Result setgid(LinuxThread thread, int gid) {
        int others = of(thread).isPrivileged() ? gid : UNCHANGED;
        return gid == UNCHANGED ? EINVAL : setresgid(thread, others, gid, others);
    }

    public Result setregid(LinuxThread thread, int rgid, int egid) {
        return change(thread, of(thread).withGroup(of(thread).group().with(rgid, egid)));
    }

    public Result setresgid(LinuxThread thread, int rgid, int egid, int sgid) {
        return change(thread, of(thread).withGroup(of(thread).group().with(rgid, egid, sgid)));
    }

    public Result setfsgid(LinuxThread thread) {
        return getegid(thread);
    }

    public Result getgroups(LinuxThread thread, int size, long list) {
        List<Integer> groups = of(thread).groups();
        if (size != 0 && size < groups.size()) {
            return EINVAL;
        }
        for (int i = 0; size != 0 && i < groups.size(); i++) {
            thread.memory().putInt(list + (long) Integer.BYTES * i, groups.get(i));
        }
        return Result.of(groups.size());
    }

    public Result setgroups(LinuxThread thread, int size, long list) {
        if (!of(thread).isPrivileged()) {
            return EPERM;
        }
        if (size < 0 || size > NGROUPS_MAX) {
            return EINVAL;
        }
        List<Integer> groups =
                IntStream.range(0, size)
                        .mapToObj(i -> thread.memory().i32(list + (long) Integer.BYTES * i))
                        .sorted()
                        .toList();
        return change(thread, of(thread).withGroups(groups));
    }

    private static Credentials of(LinuxThread thread) {
        return Objects.requireNonNull(thread.process.credentials);
    }

    private static Result id(int id) {
        return Result.of(Integer.toUnsignedLong(id));
    }

    private static Result write(
            LinuxThread thread, Ids ids, long real, long effective, long saved) {
        thread.memory().putInt(real, ids.real());
        thread.memory().putInt(effective, ids.effective());
        thread.memory().putInt(saved, ids.saved());
        return OK;
    }

    private static Result change(LinuxThread thread, Credentials wanted) {
        Credentials current = of(thread);
        boolean hasThem =
                current.user().contain(wanted.user()) && current.group().contain(wanted.group());
        if (!hasThem && !current.isPrivileged()) {
            return EPERM;
        }
        thread.process.credentials = wanted;
        return OK;
    }
}
