package dev.ordeal.descriptions.image;

import dev.ordeal.nemesis.cluster.ResultsDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A digest of what a build reads, so that an unchanged image is not built again. In doubt an input is included: a needless build costs only
/// time, but a missed one tests an old program.
final class BuildInputs {
    /// Larger files count by their size and modification time.
    private static final long MAX_HASHED_BYTES = 1 << 20;

    /// Inputs from outside of the context, and base images whose names are put together.
    private static final Pattern UNKNOWN_INPUT =
            Pattern.compile(
                    "(?im)^\\h*(ADD\\b.*(://|git@|\\$|\\\\$)|FROM\\h+\\S*([\\w}-]\\$|}[\\w-]))");

    private final MessageDigest digest = ImageCache.sha256();
    private final Path context;
    private final List<PathMatcher> ignored;

    private BuildInputs(ImageSource.Build build) throws IOException {
        context = build.context().toRealPath();
        ignored = ignored(build);
    }

    /// Empty if the inputs cannot be known.
    ///
    /// @param images a line `NAME:TAG ID` for each image of the engine. Those that the build mentions may be its bases.
    static Optional<String> digest(ImageSource.Build build, List<String> images)
            throws IOException {
        String dockerfile = Files.readString(build.dockerfile(), StandardCharsets.ISO_8859_1);
        if (UNKNOWN_INPUT.matcher(dockerfile).find()) {
            return Optional.empty();
        }
        BuildInputs inputs = new BuildInputs(build);
        String recipe = build + dockerfile;
        inputs.add(recipe);
        images.stream()
                .filter(image -> recipe.contains(image.replaceAll("^.*/|:.*", "")))
                .sorted()
                .forEach(inputs::add);
        inputs.addTree(inputs.context);
        return Optional.of(HexFormat.of().formatHex(inputs.digest.digest()));
    }

    /// The simple patterns of `.dockerignore`; none if it has exceptions, or if the engine may prefer another file.
    private static List<PathMatcher> ignored(ImageSource.Build build) throws IOException {
        Path file = build.context().resolve(".dockerignore");
        if (!Files.isRegularFile(file)
                || Files.exists(file.resolveSibling(".containerignore"))
                || Files.exists(Path.of(build.dockerfile() + ".dockerignore"))) {
            return List.of();
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.contains("!")
                ? List.of()
                : text.lines()
                        .map(line -> line.strip().replaceAll("^/|/$", ""))
                        .filter(line -> line.matches("[\\w.*/-]+"))
                        .map(line -> file.getFileSystem().getPathMatcher("glob:" + line))
                        .toList();
    }

    private void addTree(Path path) throws IOException {
        Path relative = context.relativize(path);
        if (!path.equals(context)
                && (ResultsDirectories.isOne(path)
                        || ignored.stream().anyMatch(pattern -> pattern.matches(relative)))) {
            return;
        }
        add(relative + " " + Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS));
        if (Files.isSymbolicLink(path)) {
            add(Files.readSymbolicLink(path).toString());
        } else if (!Files.isReadable(path)) {
            add("unreadable");
        } else if (Files.isDirectory(path)) {
            try (Stream<Path> entries = Files.list(path)) {
                for (Path entry : entries.sorted().toList()) {
                    addTree(entry);
                }
            }
        } else if (Files.isRegularFile(path) && Files.size(path) <= MAX_HASHED_BYTES) {
            digest.update(Files.readAllBytes(path));
        } else {
            add(Files.size(path) + " " + Files.getLastModifiedTime(path));
        }
    }

    private void add(String text) {
        digest.update(("\0" + text + "\0").getBytes(StandardCharsets.UTF_8));
    }
}
