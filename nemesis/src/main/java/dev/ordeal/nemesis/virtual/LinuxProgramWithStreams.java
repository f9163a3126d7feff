package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.virtual.kernel.LinuxProgram;
import dev.ordeal.virtual.world.Equipment;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// A program in any language that the tool starts and speaks to in virtual time, such as a client. It has a machine of its own.
final class LinuxProgramWithStreams extends SimulatedProcess {
    private final LinuxProgram program;

    private final OutputStream in =
            new OutputStream() {
                @Override
                public void write(int value) {
                    program.write(new byte[] {(byte) value});
                }

                @Override
                public void write(byte[] bytes, int from, int count) {
                    program.write(Arrays.copyOfRange(bytes, from, from + count));
                }

                @Override
                public void close() {
                    program.endInput();
                }
            };

    LinuxProgramWithStreams(ProcessBuilder builder, String name) {
        File here = Objects.requireNonNullElse(builder.directory(), new File("."));
        LinuxProgram.Printed printed =
                new LinuxProgram.Printed(line -> inParent(() -> out.add(line)), errors(builder));
        Path folder = Path.of("programs", name).toAbsolutePath();
        Path view = Path.of("/tmp", name);
        Map<String, String> environment = environment(builder.environment());
        Equipment equipment = Equipment.NONE;
        String asserted = environment.get(Assertions.DIRECTORY_VARIABLE);
        if (asserted != null) {
            equipment = new AssertionSinks(equipment, view, Path.of(asserted));
            environment.putAll(Assertions.variables(view));
        }
        program =
                new Machine(name, folder.resolve("own"), view, folder.resolve("machine"), equipment)
                        .start(
                                builder.command(),
                                environment,
                                here.toPath().toAbsolutePath().normalize(),
                                printed);
    }

    /// Those that were added to the variables of this process stay, whatever their names are.
    private static Map<String, String> environment(Map<String, String> wanted) {
        Map<String, String> added = new TreeMap<>(wanted);
        added.entrySet().removeAll(System.getenv().entrySet());
        Map<String, String> environment = Variables.withoutSession(wanted);
        environment.putAll(added);
        return environment;
    }

    @Override
    public OutputStream getOutputStream() {
        return in;
    }

    @Override
    boolean isOver() {
        return program.isOver();
    }

    @Override
    int exitCode() {
        return program.exitCode();
    }

    @Override
    public void destroy() {
        if (!program.isDead()) {
            world.crash(program);
        }
        out.end();
    }
}
