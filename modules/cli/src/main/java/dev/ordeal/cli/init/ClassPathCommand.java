package dev.ordeal.cli.init;

import dev.ordeal.cli.terminal.OrdealCommand;
import java.io.File;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

@Command(
        name = "classpath",
        description = {
            "Prints the class path for compiling plugins.",
            "A plugin adds your own systems, workloads, faults or checks. Load it with --plugins."
        })
public final class ClassPathCommand extends OrdealCommand {
    @Override
    public Integer call() {
        out().println(
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                                .collect(Collectors.joining(File.pathSeparator)));
        return 0;
    }
}
