package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The labels by which a later process can tell that a resource in the Docker engine is ours, and whether the tool that created it has ended.
public final class OwnerLabels {
    public static final String TOOL = "dev.ordeal.tool";

    /// Process ids are not comparable between containers, and a tool in a container may share the engine with others.
    public static final String PROCESS_SPACE = "dev.ordeal.process-space";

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
                PROCESS_SPACE,
                processSpace());
    }

    public static boolean isOrphan(Map<String, String> labels) {
        return processSpace().equals(labels.get(PROCESS_SPACE))
                && ProcessIdentity.parse(labels.getOrDefault(TOOL, ""))
                        .flatMap(ProcessIdentity::running)
                        .isEmpty();
    }

    private static String processSpace() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
        } catch (IOException e) {
            return "the machine's";
        }
    }
}
