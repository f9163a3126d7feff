package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.world.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/// What a machine shows at `/sys`: one processor and its interfaces. Runtimes look at each processor, disk and control group that they
/// find there, so with the real directory a seed would give another run on another machine.
public final class SysFs {

    private static final List<String> EMPTY = List.of("block", "fs/cgroup", "kernel/mm");

    /// In each line a file and its text. Without `tsc_freq_khz`, Abseil measures the frequency with code in which the cycle counter may read 0.
    private static final String FILES =
            """
            devices/system/cpu/online 0
            devices/system/cpu/possible 0
            devices/system/cpu/present 0
            devices/system/cpu/cpu0/topology/core_id 0
            devices/system/cpu/cpu0/topology/physical_package_id 0
            devices/system/cpu/cpu0/topology/thread_siblings_list 0
            devices/system/cpu/cpu0/tsc_freq_khz 1000000
            class/net/lo/address 00:00:00:00:00:00
            class/net/lo/mtu 65536
            class/net/eth0/address 02:00:ADDRESS
            class/net/eth0/mtu 1500
            """;

    private SysFs() {}

    /// Writes it, unless it is there. To be called outside of a simulation, where files are real.
    ///
    /// @param machine the directory for what the machine keeps
    public static void write(Path machine, Host host) throws IOException {
        Path sys = machine.resolve(Paths.SYS);
        if (Files.exists(sys)) {
            return;
        }
        for (String each : EMPTY) {
            Files.createDirectories(sys.resolve(each));
        }
        String address = HexFormat.ofDelimiter(":").formatHex(host.address.getAddress());
        for (String line : FILES.replace("ADDRESS", address).lines().toList()) {
            String[] parts = line.split(" ", 2);
            Path file = sys.resolve(parts[0]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, parts[1] + "\n");
        }
    }
}
