package dev.ordeal.descriptions.isolation;

import dev.ordeal.descriptions.image.BuiltImages;
import dev.ordeal.nemesis.docker.OwnerLabels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// An image that Ordeal has built and left in the Docker engine, so that the next build is faster.
///
/// @param name its tag, or its id if a later build has taken the tag
/// @param size as Docker prints it, including the layers that it shares with other images
public record KeptImage(String name, String size) {
    /// An image that a user builds from one of ours inherits its label, so the name must be ours too.
    private static final Pattern OURS =
            Pattern.compile(
                    "("
                            + BuiltImages.REPOSITORY
                            + "|ordeal-node):([0-9a-f]{16}|empty)|<none>:<none>");

    public static List<KeptImage> all() throws IOException {
        List<KeptImage> images = new ArrayList<>();
        for (String label : List.of(BuiltImages.LABEL, OwnerLabels.IMAGE_FOLDER)) {
            for (String line :
                    DockerCommand.lines(
                            "images",
                            "--filter",
                            "label=" + label,
                            "--format",
                            "{{.Repository}}:{{.Tag}} {{.ID}} {{.Size}}")) {
                String[] fields = line.split(" ", 3);
                if (OURS.matcher(fields[0]).matches()) {
                    images.add(
                            new KeptImage(
                                    fields[0].startsWith("<") ? fields[1] : fields[0], fields[2]));
                }
            }
        }
        return images.stream().distinct().toList();
    }

    /// Removes it, unless a container uses it.
    public void remove() throws IOException {
        var _ = DockerCommand.run("rmi", name);
    }
}
