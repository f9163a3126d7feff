package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.virtual.agent.points.AssertionOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Enables Java's assertions in a node whose command begins with `java`.
final class JvmAssertions {
    private JvmAssertions() {}

    /// Returns the launch with `-ea`. It is the first option, so that a `-da` of the user overrides it.
    static Launch enable(Launch launch) {
        String program = launch.command().getFirst();
        boolean isJava = program.equals("java") || program.endsWith("/java");
        if (!isJava || AssertionOptions.areDisabledBy(name -> readVariable(launch, name))) {
            return launch;
        }
        List<String> command = new ArrayList<>(launch.command());
        command.add(1, AssertionOptions.ENABLE);
        return new Launch(
                command,
                launch.environment(),
                launch.files(),
                launch.companions(),
                launch.after(),
                launch.brought());
    }

    private static String readVariable(Launch launch, String name) {
        return launch.environment()
                .getOrDefault(name, Objects.requireNonNullElse(System.getenv(name), ""));
    }
}
