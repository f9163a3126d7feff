package dev.ordeal.lab.raft;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// Makes what the build leaves in `node/target/image` from this program's jars, once, in the user's cache.
record ImageFromJars(List<File> jars) implements Fetched.Source {
    static Path folder() {
        try {
            OwnJars own = OwnJars.find();
            ImageFromJars image = new ImageFromJars(own.files());
            return new Fetched(
                            Fetched.userCache(),
                            "ordeal-raft",
                            own.version("image"),
                            "",
                            List.of(image))
                    .folder();
        } catch (IOException e) {
            throw new ClusterException("the nodes' image cannot be built: " + e.getMessage(), e);
        }
    }

    @Override
    public String contents() {
        return jars.size() + " jars of this program";
    }

    @Override
    public void into(Path folder) throws IOException {
        for (String name : List.of("Dockerfile", "install", "start")) {
            String text = Fetched.resource(ImageFromJars.class, "/dev/ordeal/node/image/" + name);
            Files.writeString(folder.resolve(name), text);
        }
        Path lib = Files.createDirectory(folder.resolve("lib"));
        for (File jar : jars) {
            Files.copy(
                    jar.toPath(), lib.resolve(jar.getName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
