package dev.ordeal.descriptions.image;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.ResultsDirectories;
import dev.ordeal.nemesis.docker.BuildKit;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Gets images from the command `docker`, or from `podman`.
record Engine(String program, ImageCache cache) {
    /// How many directories down in a build's context results are looked for.
    private static final int DEEPEST_RESULTS = 4;

    /// Empty if none answers.
    static Optional<Engine> find(ImageCache cache) {
        return Stream.of("docker", "podman")
                .map(program -> new Engine(program, cache))
                .filter(Engine::answers)
                .findFirst();
    }

    private boolean answers() {
        try {
            var _ = Commands.run(List.of(program, "version"), Path.of("/"), Duration.ofSeconds(20));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Builds an image, or pulls it if the engine lacks it, and returns its id in the cache. Only the engine's own cache decides whether
    /// an earlier build is current.
    String fetch(ImageSource source, Consumer<String> notes) throws IOException {
        ImageSource.Build build = source.build();
        if (build == null || !source.isBuilt()) {
            if (build != null) {
                notes.accept(
                        "there is no %s, so %s runs the image %s"
                                .formatted(build.dockerfile(), source.service(), source.name()));
            }
            return unpacked(pulled(source.name(), notes), source, notes);
        }
        notes.accept("building the image of " + source.service());
        return unpacked(built(build), source, notes);
    }

    private String unpacked(String inEngine, ImageSource source, Consumer<String> notes)
            throws IOException {
        Optional<String> known = cache.recall(inEngine);
        if (known.isPresent()) {
            return known.get();
        }
        notes.accept("unpacking the image of " + source.service() + ", once");
        try (ImageCache.Scratch scratch = cache.scratch()) {
            Path tar = scratch.path().resolve("image.tar");
            var _ = run(List.of("save", "-o", tar.toString(), inEngine));
            String id = SavedImages.read(tar, cache).getFirst().id();
            cache.remember(inEngine, id);
            return id;
        }
    }

    private String pulled(String name, Consumer<String> notes) throws IOException {
        try {
            return id(name);
        } catch (Commands.Failed missing) {
            notes.accept("pulling " + name);
            var _ = run(List.of("pull", "-q", "--", name));
            return id(name);
        }
    }

    /// Warnings may come before it.
    private String id(String name) throws IOException {
        return run(List.of("image", "inspect", "--format", "{{.Id}}", "--", name))
                .replaceFirst("(?s).*\n", "");
    }

    private String built(ImageSource.Build build) throws IOException {
        if (!Files.isRegularFile(build.dockerfile())) {
            throw new IOException("there is no file " + build.dockerfile());
        }
        // With containerd's image store, the id of an image without a tag cannot be looked up.
        String tag = BuiltImages.tagOf(build.toString());
        try (ImageCache.Scratch scratch = cache.scratch()) {
            Path context = build.context().toRealPath();
            if (hasResults(context, DEEPEST_RESULTS)) {
                context = scratch.path().resolve("context");
                linkWithoutResults(build.context().toRealPath(), context);
            }
            Path dockerfile =
                    build.dockerfile().startsWith(build.context())
                            ? context.resolve(build.context().relativize(build.dockerfile()))
                            : build.dockerfile();
            List<String> words =
                    new ArrayList<>(
                            List.of(
                                    "build",
                                    "--force-rm",
                                    "--tag=" + tag,
                                    "--label=" + BuiltImages.LABEL + "=true",
                                    "-f",
                                    dockerfile.toString()));
            words.addAll(build.options());
            words.add(context.toString());
            buildUntilExit(words, "--tag=" + tag);
            return id(tag);
        } catch (BuildKit.Failed e) {
            throw new IOException(build.dockerfile() + " cannot be built: " + e.getMessage(), e);
        } catch (Commands.Failed e) {
            // Not its command line, whose arguments may be secrets.
            throw new IOException(
                    build.dockerfile()
                            + " cannot be built: "
                            + e.lastWords()
                            + (isDocker() ? ". " + BuildKit.HINT : ""));
        }
    }

    /// Runs a build that ends with this process, also if a signal ends that.
    ///
    /// @param mark an argument by which the build's process is found
    private void buildUntilExit(List<String> words, String mark) throws IOException {
        Thread hook =
                new Thread(() ->
                        ProcessHandle.current()
                                .descendants()
                                .filter(child ->
                                        child.info().commandLine().orElse("").contains(mark))
                                .forEach(ProcessHandle::destroy));
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            if (!isDocker() || !BuildKit.build(engineId(), words.subList(1, words.size()))) {
                var _ = run(words);
            }
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException exiting) {
                // The hook has ended the build.
            }
        }
    }

    private boolean isDocker() {
        return program.equals("docker");
    }

    /// Empty if the engine has none, such as a Podman that is installed under the name `docker`.
    private String engineId() throws IOException {
        try {
            return Commands.standardOutput(
                    List.of(program, "info", "--format", "{{.ID}}"), Path.of("/"), Deadline.LIMIT);
        } catch (Commands.Failed e) {
            return "";
        }
    }

    private static boolean hasResults(Path directory, int depth) {
        File[] below = depth == 0 ? null : directory.toFile().listFiles(File::isDirectory);
        return below != null
                && Stream.of(below)
                        .map(File::toPath)
                        .anyMatch(path ->
                                ResultsDirectories.isOne(path) || hasResults(path, depth - 1));
    }

    /// With the results of earlier runs, `COPY . .` would give another image each time.
    private static void linkWithoutResults(Path context, Path copy) throws IOException {
        Files.walkFileTree(
                context,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) throws IOException {
                        if (ResultsDirectories.isOne(directory)
                                || directory.equals(copy.getParent())) {
                            return FileVisitResult.SKIP_SUBTREE;
                        }
                        Path made =
                                Files.createDirectory(copy.resolve(context.relativize(directory)));
                        Files.setAttribute(
                                made,
                                "unix:mode",
                                (int) Files.getAttribute(directory, "unix:mode") | 0700);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        if (attributes.isSymbolicLink()
                                || (attributes.isRegularFile() && Files.isReadable(file))) {
                            linkOrCopy(file, copy.resolve(context.relativize(file)));
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    // Such as the data of a container, which `.dockerignore` names.
                    @Override
                    public FileVisitResult visitFileFailed(Path unreadable, IOException e) {
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    private static void linkOrCopy(Path file, Path to) throws IOException {
        try {
            Files.createLink(to, file);
        } catch (IOException onAnotherDisk) {
            Files.copy(file, to, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private String run(List<String> words) throws IOException {
        return Commands.run(
                Stream.concat(Stream.of(program), words.stream()).toList(), Path.of("/"));
    }
}
