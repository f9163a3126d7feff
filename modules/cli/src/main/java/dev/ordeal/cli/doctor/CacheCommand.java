package dev.ordeal.cli.doctor;

import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.descriptions.isolation.KeptImage;
import dev.ordeal.descriptions.isolation.ProjectResources;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.UserCache;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.Program;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "cache",
        description = {
            "Shows what Ordeal keeps in its cache and in Docker, and frees it.",
            "Later runs download, build or unpack it again. Results, and images that were only pulled, are never removed."
        },
        footer = {"", "Example: ordeal cache --free"})
public final class CacheCommand extends OrdealCommand {
    /// The directories of the cache that can be freed. It also has the key that marks the user's own records.
    private enum Part {
        IMAGES("unpacked images"),
        SYSTEMS("downloaded systems and drivers"),
        VIRTUAL("instrumented classes"),
        REVISIONS("old revisions, for upgrades"),
        CLASSES("class archives");

        private final String contents;

        Part(String contents) {
            this.contents = contents;
        }

        Path directory() {
            return UserCache.directory().resolve(name().toLowerCase(Locale.ROOT));
        }
    }

    @Option(names = "--free", description = "Remove all of it.")
    private boolean frees;

    @Override
    public Integer call() throws IOException {
        if (!frees) {
            visitAll();
            out().println("to remove all of it: " + Program.command("cache", "--free"));
            return 0;
        }
        Closeable lock =
                UserCache.tryLockExclusively()
                        .orElseThrow(() ->
                                new ClusterException(
                                        "a run is using "
                                                + UserCache.directory()
                                                + ": try again when it has ended"));
        try (lock) {
            visitAll();
        }
        return 0;
    }

    private void visitAll() throws IOException {
        for (Part part : Part.values()) {
            if (Files.isDirectory(part.directory())) {
                String size = String.format(Locale.ROOT, "%.1fMB", bytes(part.directory()) / 1e6);
                visit(size, part.directory() + ": " + part.contents, () -> empty(part));
            }
        }
        List<ProjectResources> projects;
        List<KeptImage> images;
        try {
            projects = ProjectResources.orphans();
            images = KeptImage.all();
        } catch (IOException e) {
            out().println("no Docker engine answers, so its images are not included");
            return;
        }
        projects.forEach(project ->
                visit(
                        "",
                        "Docker project %s of a killed run".formatted(project.name()),
                        project::remove));
        images.forEach(image -> visit(image.size(), "Docker image " + image.name(), image::remove));
        if (!images.isEmpty()) {
            out().println("the size of a Docker image includes layers that it shares with others");
        }
    }

    private interface Removal {
        void run() throws IOException;
    }

    private void visit(String size, String name, Removal removal) {
        String outcome = "";
        if (frees) {
            try {
                removal.run();
                outcome = ": removed";
            } catch (IOException e) {
                outcome =
                        ": not removed: "
                                + (e instanceof Commands.Failed failed
                                        ? failed.lastWords()
                                        : Failure.inOneLine(e));
            }
        }
        out().printf("%10s  %s%s%n", size, name, outcome);
    }

    /// The directory itself may be a link to another disk. The jars that a user has saved by hand stay.
    private static void empty(Part part) throws IOException {
        for (Path entry : Folders.list(part.directory())) {
            boolean mayHaveSavedJars =
                    part == Part.SYSTEMS && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
            for (Path removed : mayHaveSavedJars ? Folders.list(entry) : List.of(entry)) {
                if (!removed.toString().endsWith(".jar")) {
                    Folders.delete(removed);
                }
            }
        }
    }

    /// Images share files through hard links, which count once.
    private static long bytes(Path directory) throws IOException {
        Map<Object, Long> sizes = new HashMap<>();
        Files.walkFileTree(
                directory.toRealPath(),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        sizes.put(
                                Objects.requireNonNullElse(attributes.fileKey(), file),
                                attributes.size());
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
}
