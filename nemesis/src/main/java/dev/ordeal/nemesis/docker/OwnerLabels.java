package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.ProcessIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The labels by which a later process can tell that a resource in the Docker engine is ours, and whether the tool that created it has ended.
public final class OwnerLabels {
    public static final String TOOL = "dev.ordeal.tool";

    /// Process ids are not comparable between containers, and a tool in a container may share the engine with others.
    public static final String PROCESS_SPACE = "dev.ordeal.process-space";

    /// When the tool started, in terms that no change of the wall clock affects: the id of the boot, and the ticks since. Empty on other
    /// systems than Linux.
    public static final String TOOL_START = "dev.ordeal.tool-start";

    /// On the images of `--cluster docker`: the directory that they were built from.
    public static final String IMAGE_FOLDER = "dev.ordeal.image.folder";

    static final String RUN = "dev.ordeal.run";
    static final String DIRECTORY = "dev.ordeal.directory";

    private OwnerLabels() {}

    /// Those of the containers and networks that [LabelledResources] removes.
    static Map<String, String> ofRun(String run, Path directory) {
        Map<String, String> labels = new HashMap<>(ofThisProcess());
        labels.put(RUN, run);
        labels.put(DIRECTORY, directory.toString());
        return labels;
    }

    public static Map<String, String> ofThisProcess() {
        return Map.of(
                TOOL,
                ProcessIdentity.of(ProcessHandle.current()).toString(),
                TOOL_START,
                readStart(ProcessHandle.current().pid()),
                PROCESS_SPACE,
                processSpace());
    }

    public static boolean isOrphan(Map<String, String> labels) {
        if (!processSpace().equals(labels.get(PROCESS_SPACE))) {
            return false;
        }
        Optional<ProcessIdentity> tool = ProcessIdentity.parse(labels.getOrDefault(TOOL, ""));
        String start = labels.getOrDefault(TOOL_START, "");
        return start.isEmpty()
                ? tool.flatMap(ProcessIdentity::running).isEmpty()
                : tool.filter(process -> readStart(process.pid()).equals(start)).isEmpty();
    }

    /// Returns the value of [#TOOL_START] for a process; empty if it has ended.
    private static String readStart(long pid) {
        try {
            String stat =
                    new String(
                            Files.readAllBytes(Path.of("/proc/" + pid + "/stat")),
                            StandardCharsets.UTF_8);
            // These begin with the third field, after the program's name; see proc(5).
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
            return fields[0].equals("Z") ? "" : boot + " " + fields[19];
        } catch (IOException e) {
            return "";
        }
    }

    private static String processSpace() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
        } catch (IOException e) {
            return "the machine's";
        }
    }
}
