package dev.ordeal.lab.cli.bench;

import dev.ordeal.cli.doctor.MachineCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

public final class Machine {
    private Machine() {}

    public static String description() {
        int cores = Runtime.getRuntime().availableProcessors();
        String system = System.getProperty("os.name") + " " + System.getProperty("os.version");
        return "%s × %s, %s, %s, Java %s"
                .formatted(cores, processor(), memory(), system, Runtime.version());
    }

    private static String memory() {
        long bytes = MachineCheck.memoryBytes();
        return bytes == 0 ? "memory unknown" : String.format(Locale.ROOT, "%s GiB", bytes >> 30);
    }

    private static String processor() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(System.getProperty("os.arch"));
        } catch (IOException e) {
            return System.getProperty("os.arch");
        }
    }
}
