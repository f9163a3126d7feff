package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.world.Nanos.SECOND;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.Credentials;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.Rlimit;
import dev.ordeal.virtual.kernel.sockets.ProcNet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The files of `/proc` that would tell of the real machine: its mounts, limits and processors, and how much a process has worked.
/// Runtimes read them when they start, and a longer text already takes one more call, after which the run is another one.
public final class ProcFs {
    private static final Pattern ABSENT = Pattern.compile("/proc/cgroups|/proc/pressure/.+");

    /// Counters and parts of the real machine, which programs show and do not need.
    private static final Pattern EMPTY =
            Pattern.compile(
                    "/proc/(vmstat|diskstats|interrupts|softirqs|schedstat|zoneinfo|slabinfo|buddyinfo|timer_list|partitions|swaps|modules|cmdline)");

    /// Devices that keep nothing, and the settings of its own processes.
    private static final Pattern WRITABLE =
            Pattern.compile("/dev/(null|zero|full|u?random)|/proc/\\d+/.+");

    /// Servers warn of these, which is another run. An image is to run alike on each machine.
    private static final Map<String, Integer> SETTINGS_IN_IMAGE =
            Map.of(
                    "/proc/sys/vm/overcommit_memory",
                    1,
                    "/proc/sys/vm/max_map_count",
                    1 << 20,
                    "/proc/sys/vm/swappiness",
                    1,
                    "/proc/sys/fs/file-max",
                    1 << 20,
                    "/proc/sys/kernel/pid_max",
                    1 << 22,
                    "/proc/sys/kernel/threads-max",
                    1 << 15);

    /// A process, perhaps one of its threads, and a name.
    private static final Pattern OF_PROCESS =
            Pattern.compile("/proc/(self|thread-self|\\d+)((?:/task/\\d+)?)/(\\w+)");

    /// Counted from 1, as `man proc_pid_stat` does: faults, times of work, the start, the processor, and waits for the disk.
    private static final int[] COUNTERS_OF_STAT = {10, 11, 12, 13, 14, 15, 16, 17, 22, 39, 42};

    private static final int RESIDENT_OF_STAT = 24;

    /// What each process seems to have in memory: 64 MiB.
    private static final String PAGES = "16384";

    /// The oldest Linux that virtual time runs on, so that no program counts on more than there is.
    private static final String RELEASE = "5.19.0";

    private static final String VERSION = "#1 SMP";
    private static final int NAME_BYTES = 65;

    private ProcFs() {}

    static boolean isWritable(String path) {
        return WRITABLE.matcher(path).matches();
    }

    static boolean isAbsent(String path) {
        return ABSENT.matcher(path).matches();
    }

    /// What a process reads at a path; null if the kernel's own file is right.
    static @Nullable String text(LinuxProcess reader, String path) {
        if (reader.program.paths.image != null && SETTINGS_IN_IMAGE.containsKey(path)) {
            return SETTINGS_IN_IMAGE.get(path) + "\n";
        }
        long up = reader.program.time(CLOCK_MONOTONIC);
        return switch (path) {
            case "/proc/mounts", "/etc/mtab" -> inUtf8(reader.program.paths.mountTable.mounts());
            case "/proc/net/if_inet6", "/proc/self/net/if_inet6" -> addresses(reader);
            case "/proc/sys/fs/file-nr" -> "1024\t0\t1048576\n";
            case "/proc/uptime" -> String.format(Locale.ROOT, "%1$.2f %1$.2f\n", up / 1e9);
            case "/proc/stat" ->
                    work(up / SECOND, (reader.program.time(CLOCK_REALTIME) - up) / SECOND);
            case "/proc/version" -> "Linux version " + RELEASE + " " + VERSION + "\n";
            case "/proc/sys/kernel/osrelease" -> RELEASE + "\n";
            case "/proc/sys/kernel/version" -> VERSION + "\n";
            case "/etc/machine-id" -> uuid("machine " + reader.program.name).replace("-", "");

            case "/proc/sys/kernel/random/uuid" -> uuid(reader.program.random.nextLong());
            case "/proc/sys/kernel/random/boot_id" -> uuid(reader.program.name);
            default -> EMPTY.matcher(path).matches() ? "" : ofProcess(reader, path);
        };
    }

    /// A character of these texts stands for a byte.
    private static String inUtf8(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /// The kernel draws their order for each network.
    private static @Nullable String addresses(LinuxProcess reader) {
        String real = Linux.text("/proc/" + reader.hostPid + "/net/if_inet6");
        return real.isEmpty() ? null : String.join("\n", real.lines().sorted().toList()) + "\n";
    }

    /// The answer to `uname`.
    public static byte[] utsname(String machine) {
        List<String> names =
                List.of("Linux", machine, RELEASE, VERSION, Architecture.CURRENT.machine, "(none)");
        byte[] all = new byte[names.size() * NAME_BYTES];
        for (int i = 0; i < names.size(); i++) {
            byte[] name = names.get(i).getBytes(StandardCharsets.UTF_8);
            System.arraycopy(name, 0, all, i * NAME_BYTES, Math.min(name.length, NAME_BYTES - 1));
        }
        return all;
    }

    private static String uuid(Object of) {
        return UUID.nameUUIDFromBytes(of.toString().getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    /// One processor, which has been idle since the machine started.
    private static String work(long secondsUp, long startedAt) {
        return """
        cpu  0 0 0 %1$s 0 0 0 0 0 0
        cpu0 0 0 0 %1$s 0 0 0 0 0 0
        intr 0
        ctxt 0
        btime %2$s
        processes 100
        procs_running 1
        procs_blocked 0
        """
                .formatted(100 * secondsUp, startedAt);
    }

    private static @Nullable String ofProcess(LinuxProcess reader, String path) {
        Matcher parts = OF_PROCESS.matcher(path);
        if (!parts.matches()) {
            return ProcNet.text(reader, path);
        }
        Object number = parts.group(1).endsWith("self") ? reader.pid : parts.group(1);
        String name = parts.group(3);
        String real =
                "/proc/%s/root/proc/%s%s/%s"
                        .formatted(reader.hostPid, number, parts.group(2), name);
        if (!Linux.exists(real)) {
            return null;
        }
        return switch (name) {
            case "cmdline" ->
                    isLauncher(reader, Integer.parseInt(number.toString())) ? "init\0" : null;
            case "mounts" -> inUtf8(reader.program.paths.mountTable.mounts());
            case "mountinfo" -> inUtf8(reader.program.paths.mountTable.mountinfo());
            case "cgroup" -> "0::/\n";
            case "smaps" -> smaps(Linux.text(real.replaceFirst("smaps$", "maps")));
            case "smaps_rollup", "sched" -> "";
            case "schedstat" -> "0 0 0\n";
            case "io" -> Linux.text(real).replaceAll("\\d+", "0");
            case "stat" -> stat(Linux.text(real));
            case "statm" -> Linux.text(real).replaceFirst(" \\d+ \\d+ ", " " + PAGES + " 0 ");
            case "limits" -> limits(reader, Integer.parseInt(number.toString()));
            case "status" ->
                    withIds(
                            reader.program.processes().withPid(Integer.parseInt(number.toString())),
                            status(Linux.text(real)));
            default -> null;
        };
    }

    /// Its arguments tell of the real machine.
    private static boolean isLauncher(LinuxProcess reader, int pid) {
        LinuxProcess process = reader.program.processes().withPid(pid);
        return process == null ? pid == 1 : process.isLauncher;
    }

    /// Each writable mapping seems to have one page, which is dirty and shared. Redis on arm64 looks for such a page to test the kernel,
    /// and does not start without it.
    private static String smaps(String maps) {
        StringBuilder text = new StringBuilder();
        for (String line : maps.lines().toList()) {
            String[] fields = line.split(" ", 3);
            if (fields[1].contains("w")) {
                text.append(
                        fields[0]
                                + " "
                                + fields[1]
                                + " 00000000 00:00 0\nRss: 4 kB\nShared_Dirty: 4 kB\n");
            }
        }
        return text.toString();
    }

    /// The second field is the program's name in brackets, which may have blanks.
    private static String stat(String real) {
        int third = real.lastIndexOf(") ") + 2;
        String[] fields = real.substring(third).split(" ", -1);
        if (fields.length < COUNTERS_OF_STAT[COUNTERS_OF_STAT.length - 1]) {
            return real;
        }
        for (int counter : COUNTERS_OF_STAT) {
            fields[counter - 3] = "0";
        }
        fields[0] =
                fields[0].equals("Z") ? "Z" : "S"; // The kernel may not have put it to sleep yet.
        fields[RESIDENT_OF_STAT - 3] = PAGES;
        return real.substring(0, third) + String.join(" ", fields);
    }

    private static String status(String real) {
        return real.replaceAll("(?m)^(VmHWM|VmRSS|RssAnon):.*", "$1:\t   65536 kB")
                .replaceAll("(?m)^(RssFile|RssShmem|VmPTE|VmSwap):.*", "$1:\t       0 kB")
                .replaceAll("(?m)^(\\w+_ctxt_switches|Cpus_allowed_list):.*", "$1:\t0")
                .replaceAll("(?m)^(Cpus_allowed):.*", "$1:\t1")
                .replaceAll("(?m)^(State):\t[^Z].*", "$1:\tS (sleeping)")
                .replaceAll("(?m)^(SigQ):.*", "$1:\t0/4096");
    }

    private static String withIds(@Nullable LinuxProcess process, String status) {
        Credentials pretended = process == null ? null : process.credentials;
        if (pretended == null) {
            return status;
        }
        String groups =
                pretended.groups().stream().map(gid -> gid + " ").collect(Collectors.joining());
        return status.replaceFirst("(?m)^Uid:.*", "Uid:" + columns(pretended.user()))
                .replaceFirst("(?m)^Gid:.*", "Gid:" + columns(pretended.group()))
                .replaceFirst("(?m)^Groups:.*", "Groups:\t" + groups);
    }

    private static String columns(Credentials.Ids ids) {
        return "\t%1$s\t%2$s\t%3$s\t%2$s".formatted(ids.real(), ids.effective(), ids.saved());
    }

    private static String limits(LinuxProcess reader, int pid) {
        LinuxProcess process = reader.program.processes().withPid(pid);
        return Rlimit.table((process == null ? reader : process).limits);
    }
}
