package dev.ordeal.systems.raft;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.systems.fetch.Commands;
import dev.ordeal.systems.fetch.Fetched;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/// Makes what the build leaves in `node/target/image` from this program's jars and its Java, once, in the user's cache.
record ImageFromJars(List<File> jars) implements Fetched.Source {
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    /// As in `node/pom.xml`, and `java.xml` for the tool's logging library, which the node finds among the jars.
    private static final String MODULES =
            "java.base,java.logging,java.management,java.naming,java.xml,jdk.httpserver,jdk.unsupported";

    static Path folder() {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new ClusterException(
                    "the image of ordeal-raft gets this machine's Java, which must be one for Linux: use --cluster process");
        }
        try {
            OwnJars own = OwnJars.find();
            ImageFromJars image = new ImageFromJars(own.files());
            return new Fetched(
                            Fetched.userCache(),
                            "ordeal-raft",
                            own.version(JAVA.toString()),
                            "",
                            List.of(image))
                    .folder();
        } catch (IOException e) {
            throw new ClusterException("the nodes' image cannot be built: " + e.getMessage(), e);
        }
    }

    @Override
    public String contents() {
        return jars.size() + " jars of this program, and its Java";
    }

    @Override
    public void into(Path folder) throws IOException {
        for (String name : List.of("Dockerfile", "start")) {
            String text = Fetched.resource(ImageFromJars.class, "/dev/ordeal/node/image/" + name);
            Files.writeString(folder.resolve(name), text);
        }
        Path lib = Files.createDirectory(folder.resolve("lib"));
        for (File jar : jars) {
            Files.copy(
                    jar.toPath(), lib.resolve(jar.getName()), StandardCopyOption.REPLACE_EXISTING);
        }
        String jlink = JAVA.resolve("bin/jlink").toString();
        try {
            String unused =
                    Commands.run(
                            List.of(
                                    jlink,
                                    "--add-modules",
                                    MODULES,
                                    "--generate-cds-archive",
                                    "--output",
                                    "linked"),
                            folder);
            Files.move(folder.resolve("linked"), folder.resolve("runtime"));
        } catch (IOException e) {
            // A JRE has no jlink, and some JDKs lack the modules for it.
            copyJava(folder.resolve("runtime"));
        }
    }

    /// Distributions link some of its files to other places, and some to nowhere.
    private static void copyJava(Path runtime) throws IOException {
        try (Stream<Path> files = Files.walk(JAVA, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isReadable).toList()) {
                Files.copy(file, runtime.resolve(JAVA.relativize(file)));
            }
        }
    }
}
