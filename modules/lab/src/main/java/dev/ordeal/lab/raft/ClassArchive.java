package dev.ordeal.lab.raft;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.descriptions.fetch.Fetched;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/// An archive of the classes that a node loads, with which it starts in half the time. Faults wait for a killed node to come back, so
/// without the archive a short run does not get through its plan. It is made in the user's cache: by the launcher after a build, or
/// else at its first use.
///
/// @param java the command of a node's JVM, up to its main class
record ClassArchive(List<String> java) implements Fetched.Source {
    private static final String FILE = "node.jsa";
    private static final Duration KEPT = Duration.ofDays(7);

    /// Makes the archive for commands that have the same class path.
    public static void main(String[] arguments) {
        var _ = OrdealRaft.correct().archiveOptions();
    }

    /// The options with which a JVM uses the archive; none if it cannot be made.
    List<String> options() {
        if (OwnJars.classPath().stream().anyMatch(File::isDirectory)) {
            return List.of(); // The JVM archives only the classes of jars.
        }
        String name = OwnJars.find().version(String.join(" ", java));
        Fetched archive =
                new Fetched(Fetched.userCache(), "ordeal-raft-classes", name, "", List.of(this));
        try {
            if (!archive.present()) {
                archive.removeVersionsOlderThan(KEPT);
            }
            return List.of(
                    "-XX:SharedArchiveFile=" + archive.folder().resolve(FILE), "-Xlog:cds*=off");
        } catch (IOException e) {
            LoggerFactory.getLogger(ClassArchive.class).warn("nodes start slowly", e);
            return List.of();
        }
    }

    @Override
    public String contents() {
        return "an archive of the node's classes";
    }

    @Override
    public void into(Path folder) throws IOException {
        List<String> command = new ArrayList<>(java);
        command.addAll(
                List.of(
                        "-XX:ArchiveClassesAtExit=" + FILE,
                        "dev.ordeal.node.server.TrainingRun",
                        "data"));
        var _ = Commands.run(command, folder, Duration.ofMinutes(2));
    }
}
