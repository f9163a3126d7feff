package dev.ordeal.lab.raft;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Copies the folder of the node's image into the user's cache, and adds this machine's Java as `runtime`.
/// Only a base image that offers no Java needs it.
record ImageWithJava(Path image) implements Fetched.Source {
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    /// `java.xml` is for the tool's logging library, which the node finds among the jars of [ImageFromJars].
    private static final String MODULES =
            "java.base,java.logging,java.management,java.naming,java.xml,jdk.httpserver,jdk.unsupported";

    static Path folder(Path image) {
        try (Stream<Path> files = Files.walk(image)) {
            String version =
                    new OwnJars(files.sorted().map(Path::toFile).toList())
                            .version(image + " " + JAVA);
            Fetched copy =
                    new Fetched(
                            Fetched.userCache(),
                            "ordeal-raft-with-java",
                            version,
                            "",
                            List.of(new ImageWithJava(image)));
            if (!copy.present()) {
                copy.removeVersionsOlderThan(Duration.ofDays(1));
            }
            return copy.folder();
        } catch (IOException e) {
            throw new ClusterException("the nodes' image cannot be built: " + e.getMessage(), e);
        }
    }

    @Override
    public String contents() {
        return "the node's image, and this machine's Java";
    }

    @Override
    public void into(Path folder) throws IOException {
        for (String name : List.of("Dockerfile", "install", "start", "lib")) {
            copy(image.resolve(name), folder.resolve(name));
        }
        List<String> jlink =
                List.of(
                        JAVA.resolve("bin/jlink").toString(),
                        "--add-modules",
                        MODULES,
                        "--generate-cds-archive",
                        "--output",
                        "linked");
        try {
            var _ = Commands.run(jlink, folder);
            Files.move(folder.resolve("linked"), folder.resolve("runtime"));
        } catch (IOException e) {
            // A JRE has no jlink, and some JDKs lack the modules for it.
            copy(JAVA, folder.resolve("runtime"));
        }
    }

    /// Follows links, because distributions link some files of Java to other places, and some to nowhere.
    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isReadable).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
