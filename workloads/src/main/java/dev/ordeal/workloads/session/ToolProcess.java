package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.system.Launch;
import java.util.ArrayList;
import java.util.List;

/// Starts Ordeal's command line as a child process, whose standard output is read.
public final class ToolProcess {
    private ToolProcess() {}

    /// The command, with the launcher's options that keep logs and warnings out of that output.
    public static List<String> command(
            Class<?> main, List<String> arguments, String... jvmOptions) {
        List<String> command = new ArrayList<>(Launch.java(main).command());
        command.addAll(
                1,
                List.of(
                        "--enable-native-access=ALL-UNNAMED",
                        "-Dlogback.configurationFile=logback-ordeal.xml"));
        command.addAll(1, List.of(jvmOptions));
        command.addAll(arguments);
        return command;
    }
}
