package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.WrittenTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Tells whether the tested system has changed: its description, images, checks, and the files that its programs have used.
///
/// @param parts fingerprints of what is no single file, such as an image
/// @param files by path; a relative one is beside the description, so that a project may move
public record ProgramFingerprints(Map<String, String> parts, Map<String, String> files) {
    public static final ProgramFingerprints NONE = new ProgramFingerprints(Map.of(), Map.of());

    private static final String ON_PATH = "$PATH/";

    public ProgramFingerprints {
        parts = new TreeMap<>(parts);
        files = new TreeMap<>(files);
    }

    /// Of what is known without a run.
    public static ProgramFingerprints of(RunSpec spec) {
        Map<String, String> parts =
                new TreeMap<>(
                        Map.of("the plugins", Fingerprints.ofClasses(RunOrigin.loadedPlugins())));
        if (spec.upgradeFrom() != null) {
            parts.put("the old version", spec.upgradeFrom().name());
        }
        List<Path> files = new ArrayList<>(RunOrigin.descriptionOf(spec).stream().toList());
        spec.checkPrograms()
                .forEach(check ->
                        check.command().forEach(word -> files.add(check.folder().resolve(word))));
        TestedSystem system = spec.cluster().running(Systems.named(spec.system()).orElseThrow());
        if (system instanceof FromImages images) {
            // Otherwise the cache would name the images of the last run.
            images.prepareImages(note -> {});
            parts.putAll(RunInputs.imageVersions(spec, images));
            files.addAll(images.definitions());
        }
        return new ProgramFingerprints(parts, Map.of())
                .with(spec, files.stream().map(Path::toString).toList());
    }

    /// Returns the fingerprint of a system's description, or of the Java test that describes it; empty if it has neither.
    public static String ofDescription(RunSpec spec) {
        return RunOrigin.descriptionOf(spec)
                .map(Path::toFile)
                .flatMap(Fingerprints::ofFile)
                .or(() -> WrittenTest.named(spec.system()).map(WrittenTest::computeChecksum))
                .orElse("");
    }

    /// Adds the files that it does not have yet.
    public ProgramFingerprints with(RunSpec spec, List<String> paths) {
        Map<String, String> more = new TreeMap<>(files);
        for (String path : paths) {
            Path file = Path.of(path).toAbsolutePath().normalize();
            Fingerprints.ofFile(file.toFile())
                    .ifPresent(print -> more.putIfAbsent(name(spec, file), print));
        }
        return new ProgramFingerprints(parts, more);
    }

    /// The names of all that has changed, the shortest first: a program before its libraries.
    public List<String> changes(RunSpec spec) {
        Map<String, String> partsToday = of(spec).parts;
        return Stream.concat(
                        parts.keySet().stream()
                                .filter(part ->
                                        !Objects.equals(parts.get(part), partsToday.get(part))),
                        files.keySet().stream()
                                .filter(name ->
                                        !find(spec, name)
                                                .map(Path::toFile)
                                                .flatMap(Fingerprints::ofFile)
                                                .equals(Optional.ofNullable(files.get(name)))))
                .sorted(Comparator.comparingInt(String::length))
                .toList();
    }

    /// A program that was found on the `PATH` is looked up again, since another version may come first by now.
    private static String name(RunSpec spec, Path file) {
        if (Files.isExecutable(file)
                && onPath(file.getFileName().toString()).equals(Optional.of(file))) {
            return ON_PATH + file.getFileName();
        }
        return RunOrigin.descriptionOf(spec)
                .map(Path::getParent)
                .filter(file::startsWith)
                .map(project -> project.relativize(file))
                .orElse(file)
                .toString();
    }

    private static Optional<Path> find(RunSpec spec, String name) {
        return name.startsWith(ON_PATH)
                ? onPath(name.substring(ON_PATH.length()))
                : Optional.of(
                        RunOrigin.descriptionOf(spec)
                                .map(description -> description.resolveSibling(name))
                                .orElse(Path.of(name)));
    }

    private static Optional<Path> onPath(String program) {
        return Command.find(program, System.getenv().getOrDefault("PATH", ""));
    }
}
