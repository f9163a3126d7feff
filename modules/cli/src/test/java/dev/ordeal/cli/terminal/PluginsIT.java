package dev.ordeal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// Tests what `--plugins` loads, in processes, because it changes the class loader for good.
@Tag("smoke")
@Timeout(120)
final class PluginsIT {
    @TempDir Path folder;

    public static final class Greetings implements CommandSource {
        @Override
        public Map<String, Supplier<Object>> commands() {
            return Map.of("hello", Hello::new);
        }
    }

    @Command(name = "hello")
    static final class Hello implements Runnable {
        @Spec CommandSpec command;

        @Override
        public void run() {
            command.commandLine().getOut().println("hello from a plugin");
        }
    }

    /// What `ordeal` prints, with a plugin that has one service.
    private String ordeal(Class<?> port, Class<?> service, String... arguments) throws IOException {
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(port.getName()), service.getName() + "\n");
        String usual = System.getProperty("java.class.path");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"));
        command.add(System.getProperty("surefire.test.class.path", usual));
        command.add(Main.class.getName());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void bringsCommandsIfItComesFirst() throws IOException {
        assertThat(
                        ordeal(
                                CommandSource.class,
                                Greetings.class,
                                "--plugins",
                                folder.toString(),
                                "hello"))
                .isEqualTo("hello from a plugin\n");
    }

    @Test
    void refusesASecondWorkloadOfTheSameName() throws IOException {
        assertThat(
                        ordeal(
                                Workload.class,
                                Register.class,
                                "run",
                                "register",
                                "--plugins",
                                folder.toString()))
                .contains("two workloads are named register");
    }

    public static final class Sharded extends NeverStarted {
        @Override
        public String name() {
            return "sharded";
        }

        @Override
        public List<SystemOption> options() {
            return List.of(SystemOption.number("ranges", 4, "The number of ranges of sharded."));
        }
    }

    @Test
    void bringsTheOptionsOfItsSystems() throws IOException {
        String[] run = {
            "run",
            "register",
            "--plugins",
            folder.toString(),
            "--system",
            "sharded",
            "--ranges",
            "0"
        };
        assertThat(ordeal(TestedSystem.class, Sharded.class, run))
                .contains("--ranges must be at least 1, not 0");
    }
}
