package dev.ordeal.descriptions.isolation;

import dev.ordeal.nemesis.docker.ContainerMounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Tells the volumes that a run has created from whatever else its containers mount. It asks the engine, because a
/// compose file has many ways to reach the user's data.
///
/// @param earlier the names of all volumes before the run
record OwnVolumes(ProjectResources project, Set<String> earlier) {
    static OwnVolumes before(ProjectResources project) throws IOException {
        return new OwnVolumes(project, Set.copyOf(DockerCommand.lines("volume", "ls", "-q")));
    }

    List<ContainerMounts.Mount> mountsOf(String container) throws IOException {
        List<ContainerMounts.Mount> mounts =
                new ArrayList<>(List.of(new ContainerMounts.Mount(Path.of("/"), true)));
        String format =
                "{{range .Mounts}}{{.Type}}|{{.RW}}|{{.Name}}|{{println .Destination}}{{end}}";
        for (String line : DockerCommand.lines("inspect", "--format", format, container)) {
            String[] fields = line.split("\\|", 4);
            boolean isOwn = line.startsWith("volume|true|") && isOwn(fields[2]);
            mounts.add(new ContainerMounts.Mount(Path.of(fields[3]), isOwn));
        }
        return mounts;
    }

    /// A new volume with a driver or with options may only be another name for old data. Those for our copies are not.
    private boolean isOwn(String volume) throws IOException {
        return !earlier.contains(volume)
                && (volume.contains(project.name() + EngineCopier.INFIX)
                        || DockerCommand.lines(
                                        "volume",
                                        "inspect",
                                        "--format",
                                        "{{.Driver}}{{range .Options}} {{.}}{{end}}",
                                        volume)
                                .equals(List.of("local")));
    }
}
