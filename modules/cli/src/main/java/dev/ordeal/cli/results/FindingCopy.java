package dev.ordeal.cli.results;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.results.publish.Publication;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunSetup;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.results.report.files.BugReport;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.session.ProjectCopy;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

/// Copies one finding with all that is needed to repeat it: its reports and history, a regression file, the project's files and the
/// plugins. Everything is masked, and a binary file with a known secret is left out.
final class FindingCopy {
    private static final String REGRESSION = "regression.json";
    private static final String PROJECT = "project";

    private final RunDirectory run;
    private final Path target;

    /// Somebody else's record may name any file of this user, so only an own one counts.
    private final Optional<RunOrigin> origin;

    /// The copies of the user's own files, by their paths in the target.
    final List<Path> copied = new ArrayList<>();

    /// Sentences about what the copy lacks.
    final List<String> omissions = new ArrayList<>();

    FindingCopy(RunDirectory run, Path target) {
        this.run = run;
        this.target = target;
        origin = RunOrigin.in(run.path()).filter(RunOrigin::belongsToUser);
    }

    void write() throws IOException {
        Publication.copyFinding(run, target);
        Optional<Path> description = copyProject();
        List<String> options = new ArrayList<>(copyPlugins());
        if (run.facts().cluster().equals("ssh")) {
            options.add("--hosts HOST,HOST,HOST");
        }
        // The kept copy describes the run even if the user's description has changed since.
        Regression stored =
                RegressionFile.read(
                        run.plan(), system -> description.map(Path::toString).orElse(system));
        Regression finding = Regression.ofRun(stored.plan(), run);
        RegressionFile.write(finding, target.resolve(REGRESSION));
        String arguments =
                String.join(" ", Stream.concat(Stream.of(REGRESSION), options.stream()).toList());
        Path report = new RunDirectory(target).bugReport();
        List<NextStep> steps =
                List.of(
                        new NextStep(
                                "to run the same operations and faults, in the directory of this file",
                                "ordeal replay " + arguments),
                        new NextStep(
                                "to try variants too, until the bug shows; also to test a fix",
                                "ordeal retest " + arguments));
        Files.writeString(
                report, BugReport.withNextSteps(Files.readString(report), steps, omissions));
    }

    /// Copies the files beside the description, and returns the copy of that; empty if the system has none.
    private Optional<Path> copyProject() throws IOException {
        String system = RegressionFile.readSystem(run.plan());
        if (!RunOrigin.isDescription(system)) {
            return Optional.empty();
        }
        String descriptionName = String.valueOf(Path.of(system).getFileName());
        Map<String, String> files = RunSetup.read(run).map(RunSetup::files).orElse(Map.of());
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path name = Path.of(file.getKey()).normalize();
            if (name.isAbsolute() || name.startsWith("..")) {
                continue;
            }
            Optional<Path> source = findKept(name).or(() -> findUnchanged(name, file.getValue()));
            if (source.isPresent()) {
                copy(source.get(), Path.of(PROJECT).resolve(name));
            } else {
                omissions.add(name + " is not in this copy, because it has changed since the run.");
            }
        }
        Path description = target.resolve(PROJECT).resolve(descriptionName);
        if (!Files.exists(description)) {
            throw new IllegalArgumentException(
                    "the record has no copy of its description, because an earlier release wrote it: repeat it with ordeal replay, and publish that run");
        }
        return Optional.of(description);
    }

    private Optional<Path> findKept(Path name) throws IOException {
        Path kept = RunSetup.projectOf(run).resolve(name);
        return Files.isRegularFile(kept) && kept.toRealPath().startsWith(run.path())
                ? Optional.of(kept)
                : Optional.empty();
    }

    private Optional<Path> findUnchanged(Path name, String fingerprint) {
        return origin.map(own -> Path.of(own.description()).resolveSibling(name))
                .filter(file -> ProjectCopy.fingerprint(file).equals(Optional.of(fingerprint)));
    }

    /// Copies the plugins, and returns the options that load the copies.
    private List<String> copyPlugins() throws IOException {
        if (origin.map(RunOrigin::test).isPresent()) {
            omissions.add(
                    "This is the finding of a Java test, so the commands need the project of that test.");
            return List.of();
        }
        List<String> options = new ArrayList<>();
        for (String plugin : origin.map(RunOrigin::plugins).orElse(List.of())) {
            Path source = Path.of(plugin);
            Path name = Path.of("plugins", options.size() + "-" + source.getFileName());
            try (Stream<Path> files = Files.walk(source)) {
                for (Path file :
                        files.filter(path ->
                                        Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                                                || path.equals(source))
                                .toList()) {
                    if (!Files.isDirectory(file)) {
                        copy(file, name.resolve(source.relativize(file)));
                    }
                }
            }
            options.add("--plugins " + name);
        }
        return List.copyOf(options);
    }

    private void copy(Path source, Path name) throws IOException {
        byte[] bytes = Files.readAllBytes(source);
        Optional<String> text = ProjectCopy.decode(bytes);
        if (text.isEmpty() && hasSecret(bytes)) {
            omissions.add(name + " is not in this copy, because it contains a secret.");
            return;
        }
        Path copy = target.resolve(name);
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        Files.write(
                copy,
                text.map(ProjectCopy::replaceSecrets)
                        .map(masked -> masked.getBytes(UTF_8))
                        .orElse(bytes));
        var _ = copy.toFile().setExecutable(Files.isExecutable(source));
        copied.add(name);
    }

    /// Whether a binary file has a known secret, or is a jar with one in an entry.
    private static boolean hasSecret(byte[] bytes) throws IOException {
        try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            while (jar.getNextEntry() != null) {
                if (quotesSecret(jar.readAllBytes())) {
                    return true;
                }
            }
        }
        return quotesSecret(bytes);
    }

    private static boolean quotesSecret(byte[] bytes) {
        return !Secrets.KNOWN.isEmpty()
                && !Secrets.KNOWN.findIn(new String(bytes, ISO_8859_1)).isEmpty();
    }
}
