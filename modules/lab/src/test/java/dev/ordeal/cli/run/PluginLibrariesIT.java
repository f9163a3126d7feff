package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.virtual.agent.ChildJvm;
import dev.ordeal.virtual.kernel.Requirements;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A plugin whose client needs its own version of one library that Ordeal has, and Ordeal's copy of another.
final class PluginLibrariesIT {
    private static final String OTHER_GRPC =
            """
            package io.grpc;

            public class Status {
                public static String onlyInThisVersion(String text) { return text; }
            }
            """;

    private static final String DRIVER =
            """
            import dev.ordeal.nemesis.client.*;
            import dev.ordeal.nemesis.system.*;
            import dev.ordeal.nemesis.system.Launch;
            import java.util.*;

            public class Driver implements TestedSystem {
                static final Map<String, String> VALUES = new java.util.concurrent.ConcurrentHashMap<>();

                public String name() { return "driver"; }
                public List<Port> ports() { return List.of(new Port(CLIENT, 8000)); }
                public int usualNodes() { return 1; }
                public Claims claims() { return Claims.linearizable("register").without("cas"); }

                public Launch launch(Placement node) {
                    return Launch.of("perl", "-MIO::Socket::INET", "-e",
                            "$l = IO::Socket::INET->new(LocalAddr => shift, Listen => 99); 1 while $l->accept", "" + node.listen(CLIENT));
                }

                public Client open(Placement node, long process) {
                    return (operation, timeout) -> {
                        String key = io.grpc.Status.onlyInThisVersion(com.google.common.base.Strings.nullToEmpty(operation.key()));
                        if (operation.reads()) return Completion.saw(VALUES.get(key));
                        VALUES.put(key, operation.text());
                        return Completion.done();
                    };
                }
            }
            """;

    @TempDir private static Path folder;

    @BeforeAll
    static void compilePlugin() throws IOException {
        Path services = Files.createDirectories(folder.resolve("plugin/META-INF/services"));
        Files.writeString(services.resolve(TestedSystem.class.getName()), "Driver\n");
        String classPath =
                ChildJvm.classPath().stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        String[] arguments = {
            "-cp",
            classPath,
            "-d",
            folder.resolve("plugin").toString(),
            Files.writeString(folder.resolve("Status.java"), OTHER_GRPC).toString(),
            Files.writeString(folder.resolve("Driver.java"), DRIVER).toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }

    private static String runOn(String cluster) throws Exception {
        String run =
                "run register --plugins plugin --system driver --time 2s --rate 20 --seed 1 --cluster ";
        return NewJvm.ordeal(folder, List.of((run + cluster).split(" ")));
    }

    @Test
    void itsVersionComesFirstOnRealNodes() throws Exception {
        assertThat(runOn("process")).endsWith("exit code 0");
    }

    @Test
    void itsVersionComesFirstInSimulation() throws Exception {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        assertThat(runOn("virtual")).endsWith("exit code 0");
    }
}
