package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ResultsDirectories;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.virtual.world.World;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Points to the key `date` after a failed start. A certificate or token that was made after the date of the run is not yet valid in it,
/// and few programs say so.
final class DateHint {
    /// A large project is not searched to its end.
    private static final int MAX_FILES = 20_000;

    private static final Pattern CERTIFICATE =
            Pattern.compile("(?i).*\\.(pem|crt|cer|cert|p12|pfx|jks)");

    private record Query(Path description, LocalDate date) {}

    /// Many tries of a search may fail to start.
    private static final Map<Query, Optional<Path>> NEWER_FILES = new ConcurrentHashMap<>();

    private DateHint() {}

    /// Adds the hint to a failure if the project has a file that is newer than the date of the run.
    static String addTo(String failure, Scenario plan) {
        LocalDate date = plan.rules().settings().date();
        return RunOrigin.descriptionOf(plan.spec())
                .flatMap(description ->
                        NEWER_FILES.computeIfAbsent(
                                new Query(description, date), DateHint::newerFile))
                .map(file ->
                        "%s%sthe run starts on %s, but %s is newer. If a certificate or token is not yet valid, add  date: %s  to the description"
                                .formatted(
                                        failure,
                                        ClusterException.DETAIL,
                                        date,
                                        file,
                                        dayAfter(file)))
                .orElse(failure);
    }

    /// Prefers a certificate, and then the newest file.
    private static Optional<Path> newerFile(Query query) {
        Instant start = World.startOf(query.date);
        Deque<File> unvisited = new ArrayDeque<>();
        directories(query.description).forEach(directory -> unvisited.add(directory.toFile()));
        List<File> newer = new ArrayList<>();
        for (int visited = 0; visited < MAX_FILES && !unvisited.isEmpty(); visited++) {
            File file = unvisited.removeFirst();
            File[] entries = file.listFiles(DateHint::belongsToProject);
            if (entries != null) {
                Collections.addAll(unvisited, entries);
            } else if (file.lastModified() > start.toEpochMilli()) {
                newer.add(file);
            }
        }
        return newer.stream()
                .max(
                        Comparator.comparing((File file) ->
                                        CERTIFICATE.matcher(file.getName()).matches())
                                .thenComparingLong(File::lastModified))
                .map(File::toPath);
    }

    /// Those of the description and of its compose files.
    private static List<Path> directories(Path description) {
        Stream<Path> composeFiles =
                Systems.named(description.toString()).map(TestedSystem::inVirtualTime).orElse(null)
                                instanceof FromImages project
                        ? project.definitions().stream()
                        : Stream.empty();
        return Stream.concat(Stream.of(description), composeFiles)
                .map(file -> Objects.requireNonNull(file.toAbsolutePath().getParent()))
                .distinct()
                .toList();
    }

    private static boolean belongsToProject(File file) {
        return !file.getName().equals(".git") && !ResultsDirectories.isOne(file.toPath());
    }

    private static LocalDate dayAfter(Path file) {
        return LocalDate.ofInstant(
                        Instant.ofEpochMilli(file.toFile().lastModified()), ZoneOffset.UTC)
                .plusDays(1);
    }
}
