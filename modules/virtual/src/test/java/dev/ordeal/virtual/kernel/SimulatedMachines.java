package dev.ordeal.virtual.kernel;

import static dev.ordeal.testing.Installed.assumePrograms;

import dev.ordeal.virtual.kernel.process.ContainerOptions;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.world.Equipment;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/// Runs programs on simulated machines, and keeps what they print.
final class SimulatedMachines {
    static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", "/usr/bin:/bin", "LANG", "C.UTF-8", "TZ", "UTC");

    final World world;
    final List<String> printed = new ArrayList<>();
    final SortedMap<Path, Path> neighbours = new TreeMap<>();
    Equipment equipment = Equipment.NONE;
    @Nullable RootFs image;
    @Nullable ContainerOptions container;
    private final Path folder;

    SimulatedMachines(Path folder, long seed) {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        LinuxProgram.begins();
        this.folder = folder;
        world = new World(seed);
    }

    /// Where the programs of a machine may write.
    Path own(String machine) {
        return folder.resolve(machine);
    }

    /// Starts a program, or skips the test if the command calls Python and this machine has none.
    LinuxProgram start(String machine, List<String> command) throws IOException {
        if (command.stream().anyMatch(word -> word.contains("python3"))) {
            assumePrograms("/usr/bin/python3");
        }
        Path beside = folder.resolve("machines").resolve(machine);
        for (Path each : List.of(own(machine), beside.resolve("tmp"), beside.resolve("shm"))) {
            Files.createDirectories(each);
        }
        Files.writeString(
                beside.resolve("hosts"),
                "127.0.0.1 localhost\n%s %s\n"
                        .formatted(world.net.host(machine).address.getHostAddress(), machine));
        SysFs.write(beside, world.net.host(machine));
        Path view = Path.of("/tmp/own");
        List<Path> classes =
                List.of(Path.of(System.getProperty("user.dir")), folder).stream()
                        .filter(each -> each.startsWith("/tmp") || each.startsWith("/var/tmp"))
                        .toList();
        LinuxProgram program =
                LinuxProgram.start(
                        world,
                        machine,
                        new LinuxProgram.Start(
                                command,
                                ENVIRONMENT,
                                view,
                                new LinuxProgram.Folders(
                                        own(machine), view, beside, classes, neighbours, image),
                                equipment,
                                container),
                        new LinuxProgram.Printed(printed::add, printed::add));
        program.endInput();
        return program;
    }

    /// Runs everything to its end, and ends what waits for ever.
    void run(LinuxProgram... programs) throws InterruptedException {
        world.scheduler.run(Duration.ofDays(2).toNanos());
        for (LinuxProgram each : programs) {
            if (!each.isDead()) {
                printed.add(each + " waits for ever");
                world.crash(each);
            }
        }
    }
}
