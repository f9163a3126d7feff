package dev.ordeal.lab.raft;

import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;

/// Builds the node of an earlier revision of our service, for an upgrade from it.
record RevisionBuild(Path checkout) {
    private static final String IMAGE = "built-node-image";

    static boolean hasMade(Path imageFolder) {
        return imageFolder.endsWith(IMAGE);
    }

    /// The context of its image, with its jars. It exists only after a complete build.
    Path image() {
        return checkout.resolve(IMAGE);
    }

    /// @param mavenWrapper our own `mvnw`, because early revisions have none
    void run(Path mavenWrapper, Consumer<String> notes) throws IOException {
        try (FileChannel lock =
                FileChannel.open(
                        checkout.resolve("build.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            lock.lock();
            if (Files.exists(image())) {
                return;
            }
            notes.accept("building its node, once");
            ProcessBuilder maven =
                    new ProcessBuilder(
                                    mavenWrapper.toString(),
                                    "-B",
                                    "-q",
                                    "-Dmaven.test.skip=true",
                                    "-pl",
                                    "node",
                                    "-am",
                                    "package")
                            .redirectErrorStream(true);
            maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
            var _ = Commands.run(maven, checkout, Duration.ofMinutes(30));
            Files.move(checkout.resolve("node/target/image"), image());
        }
    }
}
