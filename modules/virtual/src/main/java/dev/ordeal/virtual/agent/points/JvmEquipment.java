package dev.ordeal.virtual.agent.points;

import dev.ordeal.virtual.world.Equipment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Gives [Points] to each JVM that starts on a machine and can take them. `JAVA_TOOL_OPTIONS` would be simpler, but each JVM would print
/// it, and some would end because of it.
public final class JvmEquipment implements Equipment {
    private static final String JAR = "/dev/ordeal/points.jar";
    private static final String JAVA = "bin/java";

    /// Where a JVM has what it needs for agents: since Java 9, in a JRE before that, and in a JDK around that JRE.
    private static final List<String> FOLDERS = List.of("lib", "lib/amd64", "jre/lib/amd64");

    private static final List<String> VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /// With these options a JVM may be unable to load an agent, or has an archive of classes, and then refuses agents or complains of them.
    private static final Pattern WITHOUT_AGENTS =
            Pattern.compile(
                    "--limit-modules|-Djava\\.system\\.class\\.loader|-Xshare:(dump|on)"
                            + "|-XX:(SharedArchiveFile|ArchiveClassesAtExit|\\+RecordDynamicDumpInfo|AOTCache|AOTMode)");

    /// Only one thread runs at a time, so a compiler thread gets no turn while another thread computes without system calls, as during
    /// startup. Without this option, the busy thread would stay in the interpreter, and take up to three times as long.
    private static final String FOREGROUND_COMPILATION = "-XX:-BackgroundCompilation";

    /// Each compilation in the foreground costs some system calls, so only hotter methods get one. Java 8 lacks this option.
    private static final String FEWER_COMPILATIONS = "-XX:CompileThresholdScaling=10";

    private final String agent;
    private final boolean compilesInForeground;
    private final List<String> properties;
    private final Map<String, byte[]> files;

    /// To be called outside of a simulation, where files are real.
    ///
    /// @param properties options that every JVM gets, such as `-Dname=value`
    /// @param compilesInForeground whether the threads of a JVM block during JIT compilation
    public JvmEquipment(long seed, List<String> properties, boolean compilesInForeground)
            throws IOException {
        this.compilesInForeground = compilesInForeground;
        this.agent = "-javaagent:" + JAR + "=" + seed;
        this.properties = List.copyOf(properties);
        this.files = Map.of(JAR, PointsJar.bytes());
    }

    @Override
    public List<String> options(Loaded program) {
        if (!program.path().endsWith("/" + JAVA)) {
            return List.of();
        }
        List<String> options = new ArrayList<>(properties);
        if (AssertionOptions.areDisabledBy(program::variable)) {
            options.remove(AssertionOptions.ENABLE);
        }
        if (compilesInForeground) {
            options.add(FOREGROUND_COMPILATION);
            if (hasFile(program, "lib/modules")) {
                options.add(FEWER_COMPILATIONS);
            }
        }
        if (hasAgents(program) && given(program).noneMatch(WITHOUT_AGENTS.asPredicate())) {
            options.add(agent);
        }
        // A JVM may start itself again, or hand its options to a child.
        options.removeAll(program.arguments());
        return Collections.unmodifiableList(options);
    }

    private static boolean hasAgents(Loaded java) {
        return FOLDERS.stream().anyMatch(each -> hasFile(java, each + "/libinstrument.so"));
    }

    /// @param path relative to the JVM's home directory
    private static boolean hasFile(Loaded java, String path) {
        return java.exists(java.path().substring(0, java.path().length() - JAVA.length()) + path);
    }

    /// The texts from which a JVM takes its options.
    private static Stream<String> given(Loaded java) {
        return Stream.concat(java.arguments().stream(), VARIABLES.stream().map(java::variable))
                .flatMap(text -> Stream.of(text.split("\\s+(?=[-@])")))
                .map(word -> {
                    String file = word.replaceFirst("^(@|-XX:VMOptionsFile=)", "");
                    return file.equals(word) ? word : java.text(file);
                });
    }

    @Override
    public Map<String, byte[]> files() {
        return files;
    }

    @Override
    public Map<String, UnaryOperator<byte[]>> devices() {
        return Map.of(PointsAgent.DEVICE, PointPlacing::placed);
    }
}
