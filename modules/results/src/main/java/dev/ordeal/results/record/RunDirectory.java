package dev.ordeal.results.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.migration.RecordMigration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The folder of one run, `results/runs/<time>-<name>/`. It knows the paths of all files, and writes and reads `spec.json`; other
/// classes write the other files.
///
/// Runs may start at the same moment, in any number of processes: each gets its own folder, and `results/latest` always points at a
/// complete one.
public record RunDirectory(Path path) {
    public static final String CLEAN_START = "clean-start.jsonl";

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    /// Creates the [private][PrivateFolders] folder of a new run. `results/latest` points at it only after [#publish()].
    ///
    /// @throws RecordException if the results folder cannot be written to
    public static RunDirectory create(Path results, LocalDateTime startedAt, String name) {
        NumberedPaths paths =
                new NumberedPaths(
                        results.resolve("runs"), STAMP.format(startedAt) + "-" + name, "");
        try {
            PrivateFolders.createResults(results);
            RunDirectory run = new RunDirectory(paths.get(paths.createDirectory()));
            Files.createDirectory(run.nodes());
            return run;
        } catch (IOException e) {
            throw unwritable(results, e);
        }
    }

    public static RecordException unwritable(Path results, IOException e) {
        return new RecordException(
                "cannot write to the results directory %s (%s): choose another with --results DIR"
                        .formatted(results.toAbsolutePath().normalize(), reason(e)),
                e);
    }

    /// Opens the folder of an earlier run; `path` may be a symbolic link such as `results/latest`.
    ///
    /// @throws RecordException if it is not a run's folder
    public static RunDirectory open(Path path) {
        RunDirectory directory;
        try {
            directory = new RunDirectory(path.toRealPath());
        } catch (IOException e) {
            throw new RecordException(
                    "cannot open %s (%s): give a run directory, for example results/latest"
                            .formatted(path, reason(e)),
                    e);
        }
        if (!Files.isRegularFile(directory.spec())) {
            throw new RecordException(
                    path
                            + " is not a run directory: it has no spec.json (ls results/runs shows the runs)");
        }
        return directory;
    }

    /// Points `results/latest` at this run. The change is atomic: readers find the previous run or this one. A file or link of that name which
    /// is not ours stays.
    public void publish() {
        Path latest = path.resolveSibling("../latest").normalize();
        Path fresh = path.resolveSibling("../.latest-" + path.getFileName()).normalize();
        try {
            if (Files.exists(latest, LinkOption.NOFOLLOW_LINKS) && !leadsToARun(latest)) {
                return;
            }
            Files.deleteIfExists(fresh);
            Files.createSymbolicLink(fresh, Path.of("runs").resolve(path.getFileName()));
            Files.move(fresh, latest, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new RecordException(
                    "cannot point " + latest + " at this run (" + reason(e) + ")", e);
        }
    }

    private static boolean leadsToARun(Path link) throws IOException {
        return Files.isSymbolicLink(link)
                && Files.readSymbolicLink(link).toString().matches("(.*/)?runs/[^/]+/?");
    }

    /// Whether Ordeal wrote this folder. Other programs may have a `results/runs` with a `spec.json`, too.
    public boolean isRun() {
        try {
            return Files.isRegularFile(spec())
                    && ((String.valueOf(path.getFileName()).matches("\\d{8}-\\d{6}-.+")
                                    && Files.isDirectory(nodes()))
                            || Files.readString(spec(), StandardCharsets.ISO_8859_1)
                                    .contains("\"originNanos\""));
        } catch (IOException e) {
            return false;
        }
    }

    /// The results folder that contains this run; empty if the run was copied elsewhere.
    public Optional<Path> results() {
        Path runs = path.toAbsolutePath().normalize().getParent();
        return Optional.ofNullable(runs).filter(it -> it.endsWith("runs")).map(Path::getParent);
    }

    public Path spec() {
        return path.resolve("spec.json");
    }

    public Path plan() {
        return path.resolve("plan.json");
    }

    public Path history() {
        return path.resolve("history.jsonl");
    }

    /// The folder with a folder for each node, which contains its streams and its log.
    /// The history of an upgrade's plan with the new version from the start. It exists only if the check of the versions has needed it.
    public Path cleanStart() {
        return path.resolve(CLEAN_START);
    }

    public Path nodes() {
        return path.resolve("nodes");
    }

    public Path node(String name) {
        return nodes().resolve(name);
    }

    /// What the tested programs and their logs were to show, and whether they did; empty if that was nothing.
    public Map<String, Boolean> expected() {
        Path file = nodes().resolve("expected.json");
        Map<String, Boolean> expected = new TreeMap<>();
        if (Files.exists(file)) {
            StoredJson.read(file, ObjectNode.class, "is damaged")
                    .properties()
                    .forEach(each -> expected.put(each.getKey(), each.getValue().asBoolean()));
        }
        return expected;
    }

    /// The messages between the machines of a run in virtual time.
    public Path messages() {
        return nodes().resolve("messages.jsonl");
    }

    /// Those of them that were decoded, as requests with their responses.
    public Path requests() {
        return nodes().resolve("requests.jsonl");
    }

    /// The requests of the description, with their placeholders.
    public Path requestTemplates() {
        return path.resolve("operations.json");
    }

    public Path verdict() {
        return path.resolve("verdict.json");
    }

    /// The run in a few figures, for lists of runs.
    public Path summary() {
        return path.resolve("summary.json");
    }

    public Path junit() {
        return path.resolve("junit.xml");
    }

    public Path story() {
        return path.resolve("story.txt");
    }

    /// A violation as Markdown, for a bug tracker.
    public Path bugReport() {
        return path.resolve("finding.md");
    }

    /// What the first screen of the report shows of a violation, for the page of a search.
    public Path findingCard() {
        return path.resolve("finding.json");
    }

    /// The versions of what the run used, as far as the record has them.
    public Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>();
        try {
            JsonNode build = StoredJson.JSON.readTree(spec().toFile()).path("ordeal");
            versions.put(
                    "Ordeal",
                    (build.path("version").asText() + " " + build.path("commit").asText()).strip());
            StoredJson.JSON
                    .readTree(path.resolve("inputs.json").toFile())
                    .path("versions")
                    .properties()
                    .forEach(field ->
                            versions.putIfAbsent(field.getKey(), field.getValue().asText()));
        } catch (IOException e) {
            // Only runs in virtual time record their inputs.
        }
        // A path is no version, and may name the user.
        versions.values().removeIf(version -> version.isEmpty() || version.startsWith("/"));
        return versions;
    }

    public Path report() {
        return path.resolve("report.html");
    }

    /// The tool's own log, with stack traces.
    public Path toolLog() {
        return path.resolve("tool.log");
    }

    public List<String> nodeNames() {
        if (!Files.exists(nodes())) {
            return List.of();
        }
        try {
            Stream<Path> folders = Folders.list(nodes()).stream().filter(Files::isDirectory);
            return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new RecordException("cannot list " + nodes() + " (" + reason(e) + ")", e);
        }
    }

    /// Deletes the nodes' own data: their logs and votes, and their messages. The record remains complete.
    /// What cannot be deleted stays.
    public void deleteNodeData() {
        Folders.tryToDelete(messages());
        Folders.tryToDelete(requests());
        for (String name : nodeNames()) {
            Folders.tryToDelete(node(name).resolve("data"));
            Folders.tryToDelete(node(name).resolve(RecordedDisks.FILE));
        }
    }

    public void delete() {
        try {
            Folders.delete(path);
        } catch (IOException e) {
            throw new RecordException("cannot delete " + path + " (" + reason(e) + ")", e);
        }
    }

    /// Writes `spec.json`, with the version and commit of this Ordeal.
    public void write(RunFacts facts) {
        ObjectNode json = StoredJson.JSON.valueToTree(facts);
        json.putObject("ordeal")
                .put("version", OrdealBuild.CURRENT.version())
                .put("commit", OrdealBuild.CURRENT.commit());
        StoredJson.write(spec(), json);
    }

    /// Reads `spec.json`.
    ///
    /// @throws RecordException if `spec.json` is missing or not what a run writes
    public RunFacts facts() {
        return StoredJson.read(
                spec(),
                RunFacts.class,
                "is not a run's specification",
                json -> RecordMigration.upgrade("spec.json", json));
    }

    /// Whether the run is from a release whose valid verdicts could have warnings.
    public boolean predatesBounds() {
        return RecordMigration.predatesBounds(
                StoredJson.read(spec(), JsonNode.class, "is not a run's specification"));
    }

    static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "permission denied: " + denied.getFile();
            case NoSuchFileException missing -> "no such file: " + missing.getFile();
            case FileAlreadyExistsException taken -> "a file is in the way: " + taken.getFile();
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default -> String.valueOf(e.getMessage());
        };
    }
}
