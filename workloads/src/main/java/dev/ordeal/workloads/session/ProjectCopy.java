package dev.ordeal.workloads.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.cluster.Sha256;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunSetup;
import dev.ordeal.results.record.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the files beside a description that its run needs, and keeps copies of them with a violation.
///
/// A file is needed if a simulated program has used it, or if the description or another needed file names it: by its path, or as a
/// module of the same language. Hidden files and private keys are never among them, because the copies may be published.
public final class ProjectCopy {
    /// Stands for a secret in a copy. Unlike the usual mask it is a plain word, so the copy still parses and runs.
    public static final String PLACEHOLDER = "masked-by-ordeal";

    private static final int MAX_TEXT_BYTES = 256 << 10;
    private static final int MAX_FILES = 300;
    private static final Pattern WORD = Pattern.compile("[\\w.@+/-]+");

    /// A directory that an image is built from, or that is named with a slash. A bare word would match many by chance.
    private static final Pattern DIRECTORY =
            Pattern.compile(
                    "\\b(?:build|context): *['\"]?([\\w./-]+)|(?<![\\w.])\\./([\\w-][\\w./-]*)");

    private static final Set<String> GENERATED = Set.of("__pycache__", "node_modules");

    private record FileVersion(Path file, long size, FileTime modified) {}

    /// The sums of programs and other large files, so that a series of runs reads each only once.
    private static final Map<FileVersion, String> BINARY_SUMS = new ConcurrentHashMap<>();

    private final Path description;
    private final Path directory;
    private final RunDirectory run;
    private final Set<Path> files = new TreeSet<>();
    private final Set<Path> definitions = new TreeSet<>();
    private final Deque<Path> unread = new ArrayDeque<>();

    /// The names in each directory that a word has pointed to. Most words name no file, and these tell so without a system call.
    private final Map<Path, Set<String>> namesByFolder = new HashMap<>();

    ProjectCopy(Path description, RunDirectory run) {
        this.description = description;
        this.directory = Objects.requireNonNull(description.getParent());
        this.run = run;
        files.add(description);
        unread.add(description);
        RunInputs.read(run)
                .ifPresent(inputs ->
                        inputs.files().keySet().forEach(name -> add(directory.resolve(name))));
        while (!unread.isEmpty()) {
            Path file = unread.remove();
            readText(file).ifPresent(text -> addNamedIn(file, text));
        }
    }

    Path directory() {
        return directory;
    }

    private void addNamedIn(Path file, String text) {
        String name = String.valueOf(file.getFileName());
        String extension = name.contains(".") ? name.substring(name.lastIndexOf('.')) : "";
        WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .map(word -> word.startsWith("/") ? word.substring(1) : word)
                .forEach(word -> {
                    add(directory.resolve(word));
                    add(file.resolveSibling(word));
                    add(file.resolveSibling(word + extension));
                    add(directory.resolve(word.replace('.', '/') + extension));
                });
        if (file.equals(description)
                || (extension.matches("\\.ya?ml") && text.matches("(?sm).*^services:.*"))) {
            definitions.add(file);
            DIRECTORY
                    .matcher(text)
                    .results()
                    .map(match ->
                            file.resolveSibling(
                                    Objects.requireNonNullElse(match.group(1), match.group(2))))
                    .forEach(this::addDirectory);
        }
    }

    private void addDirectory(Path folder) {
        if (!Files.isDirectory(folder)
                || !mayCopy(folder.normalize())
                || files.size() >= MAX_FILES) {
            return;
        }
        try (Stream<Path> children = Files.list(folder)) {
            for (Path child :
                    children.sorted().filter(path -> !Files.isSymbolicLink(path)).toList()) {
                add(child);
                addDirectory(child);
            }
        } catch (IOException unreadable) {
            // The run could not use it either.
        }
    }

    private void add(Path path) {
        Path file = path.normalize();
        if (files.size() < MAX_FILES
                && isListed(file)
                && !files.contains(file)
                && mayCopy(file)
                && Files.isRegularFile(file)
                && Files.isReadable(file)
                && readText(file).filter(text -> text.contains("PRIVATE KEY-----")).isEmpty()) {
            files.add(file);
            unread.add(file);
        }
    }

    private boolean isListed(Path file) {
        Path folder = file.getParent();
        return folder != null
                && folder.startsWith(directory)
                && namesByFolder
                        .computeIfAbsent(folder, ProjectCopy::listNames)
                        .contains(String.valueOf(file.getFileName()));
    }

    private static Set<String> listNames(Path folder) {
        String[] names = folder.toFile().list();
        return names == null ? Set.of() : Set.copyOf(List.of(names));
    }

    private boolean mayCopy(Path path) {
        Path results = run.results().orElse(run.path().toAbsolutePath());
        if (!path.startsWith(directory)
                || (path.startsWith(results) && !directory.startsWith(results))) {
            return false;
        }
        return Stream.of(directory.relativize(path).toString().split("/", -1))
                .noneMatch(name ->
                        name.startsWith(".") || name.endsWith(".env") || GENERATED.contains(name));
    }

    /// Reads a file as the run saw it; empty if it is large or no text.
    private static Optional<String> readText(Path file) {
        try {
            Optional<byte[]> pinned = DescriptionFiles.pinnedContent(file);
            if (pinned.isEmpty() && Files.size(file) > MAX_TEXT_BYTES) {
                return Optional.empty();
            }
            return decode(pinned.isPresent() ? pinned.get() : Files.readAllBytes(file));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /// Empty if these bytes are no text.
    public static Optional<String> decode(byte[] bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString())
                    .filter(text -> text.indexOf('\0') < 0);
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }

    /// Replaces each known secret in a text by the [#PLACEHOLDER].
    public static String replaceSecrets(String text) {
        return String.join(
                Secrets.MASK,
                Stream.of(text.split(Pattern.quote(Secrets.MASK), -1))
                        .map(part ->
                                Secrets.KNOWN
                                        .withoutKnownValues(part)
                                        .replace(Secrets.MASK, PLACEHOLDER))
                        .toList());
    }

    /// Reads the description and its compose files, by their paths from its directory.
    Map<String, String> readDefinitions() {
        Map<String, String> texts = new TreeMap<>();
        definitions.forEach(
                file -> readText(file).ifPresent(text -> texts.put(nameOf(file), text)));
        return texts;
    }

    Map<String, String> fingerprintFiles() {
        Map<String, String> prints = new TreeMap<>();
        files.forEach(
                file -> fingerprint(file).ifPresent(print -> prints.put(nameOf(file), print)));
        return prints;
    }

    private String nameOf(Path file) {
        return directory.relativize(file).toString();
    }

    /// Returns the fingerprint of a file; empty if it cannot be read. That of a text leaves out its secrets, so that it confirms no guess.
    public static Optional<String> fingerprint(Path file) {
        try {
            Optional<String> text = readText(file);
            String sum =
                    text.isPresent() ? Sha256.ofText(replaceSecrets(text.get())) : sumBinary(file);
            return Optional.of(ClusterSetup.formatFingerprint(sum));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String sumBinary(Path file) throws IOException {
        FileVersion version =
                new FileVersion(file, Files.size(file), Files.getLastModifiedTime(file));
        String sum = BINARY_SUMS.get(version);
        if (sum == null) {
            sum = Sha256.ofFile(file);
            BINARY_SUMS.put(version, sum);
        }
        return sum;
    }

    /// Copies the small text files into the record, so that its finding can be published after the project has changed.
    public static void keep(RunDirectory run, Path description) {
        Set<String> names =
                RunSetup.read(run).map(setup -> setup.files().keySet()).orElse(Set.of());
        try {
            for (String name : names) {
                Path file = description.resolveSibling(name);
                Optional<String> text = readText(file);
                if (text.isPresent()) {
                    Path copy = RunSetup.projectOf(run).resolve(name);
                    Files.createDirectories(Objects.requireNonNull(copy.getParent()));
                    Files.writeString(copy, replaceSecrets(text.get()));
                    var _ = copy.toFile().setExecutable(Files.isExecutable(file));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            new ToolLog(ProjectCopy.class).warn("the files of the project were not kept", e);
        }
    }
}
