package dev.ordeal.virtual.agent;

import java.io.File;
import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What programs do to the user's files, which are in the folder `-Dhome`. Their machine keeps its files in `-Down`.
public final class FilePrograms extends InSimulation {
    private static final Path HOME = Path.of(System.getProperty("home"));
    private static final Path OWN = Path.of(System.getProperty("own"));

    public static void main(String[] arguments) throws Exception {
        run(new FilePrograms(), arguments[0]);
    }

    private void inNode(Body body) {
        VirtualNode node = sim().node("n1");
        Path own = OWN.resolve(Long.toString(System.nanoTime()));
        node.keepsFilesIn(own, own);
        start(
                node,
                () -> {
                    Files.createDirectories(own);
                    body.run();
                });
    }

    private static List<String> names(Path folder) throws Exception {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    public void changes() {
        inNode(() -> {
            Path file = HOME.resolve("settings");
            say(Files.readString(file));
            Files.writeString(file, " and mine", StandardOpenOption.APPEND);
            say(Files.readString(file));
            try (RandomAccessFile random = new RandomAccessFile(file.toFile(), "rw")) {
                random.setLength(5);
            }
            Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
            say(file.toFile().length() + " " + file.toFile().lastModified());
            try (FileOutputStream stream = new FileOutputStream(HOME + "/logs/../settings")) {
                stream.write('x');
            }
            say(Files.readString(file));
            say(
                    file.toRealPath().equals(file)
                            + " "
                            + file.toFile().getCanonicalFile().equals(file.toFile()));
        });
    }

    public void deletes() {
        inNode(() -> {
            Path logs = HOME.resolve("logs");
            sayThrown(() -> Files.delete(logs));
            say(logs.toFile().delete());
            Files.delete(logs.resolve("old.log"));
            say(names(logs));
            say(logs.resolve("today.log").toFile().delete());
            say(Files.exists(logs.resolve("today.log")));
            Files.delete(logs);
            say(names(HOME));
            Files.createDirectory(logs);
            say(names(logs));
            Files.writeString(logs.resolve("today.log"), "new");
            say(List.of(Objects.requireNonNull(logs.toFile().list())));
        });
    }

    public void renames() {
        inNode(() -> {
            Files.move(HOME.resolve("settings"), HOME.resolve("settings.old"));
            say(names(HOME));
            Files.writeString(Path.of("next"), "next");
            Files.move(Path.of("next"), HOME.resolve("settings"), StandardCopyOption.ATOMIC_MOVE);
            say(Files.readString(HOME.resolve("settings")));
            say(HOME.resolve("logs").toFile().renameTo(HOME.resolve("archive").toFile()));
            say(names(HOME) + " " + names(HOME.resolve("archive")));
        });
    }

    public void links() {
        inNode(() -> {
            Path link = Files.createSymbolicLink(Path.of("link"), HOME);
            Files.writeString(link.resolve("settings"), "by a link");
            say(
                    Files.readString(HOME.resolve("settings"))
                            + ", "
                            + Files.readString(link.resolve("settings")));
            Files.createLink(Path.of("hard"), HOME.resolve("logs/old.log"));
            Files.writeString(Path.of("hard"), "by a hard link");
            Files.writeString(HOME.resolve("latest"), "by the user's link");
            say(Files.readString(HOME.resolve("logs/today.log")));
        });
    }

    public void temporary() {
        inNode(() -> {
            Path made = Files.createTempFile("made", ".tmp");
            File other = File.createTempFile("other", ".tmp");
            say(names(Objects.requireNonNull(made.getParent())).contains(other.getName()));
            Path folder =
                    Files.createDirectories(Files.createTempDirectory("folder").resolve("a/b"));
            say(
                    Files.isDirectory(folder)
                            + " "
                            + new File("new").createNewFile()
                            + " "
                            + names(Path.of("")));
            Files.writeString(Path.of("/dev/null"), "x");
            sayThrown(() -> Files.createDirectory(HOME.resolve("logs")));
            sayThrown(() -> Files.writeString(HOME.resolve("none/file"), ""));
        });
    }

    public void processes() {
        inNode(() -> {
            long own = ProcessHandle.current().pid();
            say(Files.exists(Path.of("/proc/" + own)) + " " + new File("/proc/1").exists());
            say(Files.exists(Path.of("/proc/" + System.getProperty("victim"))));
        });
    }
}
