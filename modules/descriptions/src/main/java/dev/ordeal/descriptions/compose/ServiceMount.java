package dev.ordeal.descriptions.compose;

import dev.ordeal.checker.io.SecretFiles;
import dev.ordeal.nemesis.system.Container.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An entry of a service's `volumes:`, `tmpfs:`, `secrets:` or `configs:`.
///
/// @param source the user's file or directory; null: it has at first what the image has there
/// @param volume its name, if it has one, perhaps with a path in it
/// @param startsEmpty whether it gets nothing of the image (`nocopy`)
record ServiceMount(
        Kind kind, @Nullable Path source, String volume, String target, boolean startsEmpty) {
    ServiceMount(Kind kind, @Nullable Path source, String volume, String target) {
        this(kind, source, volume, target, false);
    }

    /// @param file all of the compose file
    /// @param ignored takes what cannot be honoured
    static List<ServiceMount> read(Value service, Value file, Consumer<String> ignored) {
        List<ServiceMount> mounts = new ArrayList<>();
        for (Value entry : service.get("volumes").list()) {
            Path here = entry.directory();
            ServiceMount mount = entry.isMap() ? ofMap(entry, here) : ofText(entry.text(), here);
            if (!mount.target.matches("/.*[^/].*")) {
                entry.problem("the mount target must be an absolute path below /");
            } else if (mount.isOfRealMachine() || entry.option("type").text().equals("image")) {
                ignored.accept("the volume " + mount.target);
            } else {
                mounts.add(mount);
            }
            if (file
                    .get("volumes")
                    .get(mount.volume.replaceFirst("/.*", ""))
                    .map()
                    .keySet()
                    .stream()
                    .anyMatch(Set.of("external", "driver_opts")::contains)) {
                ignored.accept("the content of the volume " + mount.volume);
            }
        }
        service.get("tmpfs").texts().stream()
                .map(entry -> new ServiceMount(Kind.TMPFS, null, "", entry.replaceFirst(":.*", "")))
                .filter(mount -> !mount.isOfRealMachine())
                .forEach(mounts::add);
        service.get("secrets")
                .list()
                .forEach(entry -> mounts.add(ofFile(entry, file.get("secrets"), "/run/secrets")));
        service.get("configs")
                .list()
                .forEach(entry -> mounts.add(ofFile(entry, file.get("configs"), "/")));
        return mounts;
    }

    private static ServiceMount ofText(String entry, Path here) {
        String[] parts = entry.split(":", 3);
        if (parts.length == 1) {
            return new ServiceMount(Kind.DATA, null, "", entry);
        }
        List<String> options = parts.length == 3 ? List.of(parts[2].split(",")) : List.of();
        boolean isReadOnly = options.contains("ro");
        return parts[0].matches("[./~].*")
                ? bind(path(here, parts[0]), parts[1], isReadOnly)
                : new ServiceMount(
                        isReadOnly ? Kind.READ_ONLY : Kind.DATA,
                        null,
                        parts[0],
                        parts[1],
                        options.contains("nocopy"));
    }

    private static ServiceMount ofMap(Value entry, Path here) {
        String source = entry.get("source").text();
        String target = entry.get("target").text();
        return switch (entry.get("type").text()) {
            case "bind" -> bind(path(here, source), target, entry.get("read_only").isTrue());
            case "tmpfs" -> new ServiceMount(Kind.TMPFS, null, "", target);
            default -> {
                String subpath = entry.get("volume").get("subpath").text();
                yield new ServiceMount(
                        entry.get("read_only").isTrue() ? Kind.READ_ONLY : Kind.DATA,
                        null,
                        source.isEmpty() || subpath.isEmpty()
                                ? source
                                : source + Path.of("/", subpath).normalize(),
                        target,
                        !subpath.isEmpty() || entry.get("volume").get("nocopy").isTrue());
            }
        };
    }

    private static ServiceMount bind(Path source, String target, boolean isReadOnly) {
        String[] entries = source.toFile().list();
        boolean isEmpty = entries == null ? !Files.exists(source) : entries.length == 0;
        Kind writable = isEmpty ? Kind.DATA : Kind.PROGRAM;
        return new ServiceMount(isReadOnly ? Kind.READ_ONLY : writable, source, "", target);
    }

    private static ServiceMount ofFile(Value entry, Value definitions, String directory) {
        String name = entry.orUnder("source").text();
        Path source = sourceOf(definitions.get(name), entry.option("mode").textOr("0444"));
        if (!Files.isRegularFile(source)) {
            entry.problem(
                    name + " needs an existing file, inline content, or a variable that is set");
        }
        return new ServiceMount(
                Kind.READ_ONLY,
                source,
                "",
                Path.of(directory).resolve(entry.option("target").textOr(name)).toString());
    }

    /// The text of a file under `/run/secrets`; empty for other mounts, and for binary or unreadable files.
    Optional<String> secret() {
        try {
            return source != null && target.startsWith("/run/secrets/")
                    ? Optional.of(Files.readString(source).strip())
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Reads the settings in the file that a variable of the container names, if this mount brings that file.
    ///
    /// @param workingDirectory against which a relative path is resolved; empty if only the image knows it
    List<Map.Entry<String, String>> readSettings(
            String variable, String value, String workingDirectory) {
        String path =
                value.startsWith("/")
                        ? value
                        : workingDirectory.replaceFirst("/*$", "/")
                                + value.replaceFirst("^\\./", "");
        return source != null && (path + "/").startsWith(target.replaceFirst("/*$", "/"))
                ? SecretFiles.read(
                        variable,
                        source + "/" + path.substring(Math.min(path.length(), target.length())),
                        Path.of(""))
                : List.of();
    }

    private static Path sourceOf(Value definition, String mode) {
        Value content = definition.get("content");
        String text =
                content.exists()
                        ? content.text()
                        : definition.variable(definition.get("environment").text());
        Value file = definition.get("file");
        return text == null
                ? path(file.directory(), file.text())
                : InlineFile.of(
                        text,
                        mode.matches("(0o?)?[0-7]{3}")
                                ? Integer.parseInt(mode.replace("o", ""), 8)
                                : 0444,
                        definition);
    }

    private static Path path(Path here, String typed) {
        return here.resolve(
                        typed.startsWith("~/")
                                ? System.getProperty("user.home") + typed.substring(1)
                                : typed)
                .normalize();
    }

    /// Sockets, devices and the files of the kernel and the engine lead out of the simulation.
    private boolean isOfRealMachine() {
        return target.matches("/(proc|sys|dev)(/.*)?")
                || (source != null
                        && (source.toString()
                                        .matches(
                                                "/|(/var)?/run|/(proc|sys|dev(?!/shm/)|var/lib/docker)(/.*)?|.*\\.sock")
                                || (Files.exists(source)
                                        && !isFile()
                                        && !Files.isDirectory(source))));
    }

    boolean isFile() {
        return source != null && Files.isRegularFile(source);
    }

    /// The same for all mounts of the same files; empty if each container has its own.
    String sharedAs() {
        return source == null
                ? volume
                : ProjectFiles.withoutLinks(source.toAbsolutePath()).toString();
    }

    /// Adds a mount for a directory of `compose.writable`, with the files that the other mounts or the image have there.
    static void putOnDisk(String directory, List<ServiceMount> mounts) {
        ServiceMount outer =
                mounts.stream()
                        .filter(mount -> Path.of(directory).startsWith(mount.target))
                        .max(Comparator.comparing(ServiceMount::target))
                        .orElse(new ServiceMount(Kind.DATA, null, "", directory));
        Path below = Path.of(outer.target).relativize(Path.of(directory)).normalize();
        mounts.add(
                new ServiceMount(
                        Kind.DATA,
                        outer.source == null ? null : outer.source.resolve(below),
                        outer.volume.isEmpty()
                                ? ""
                                : Path.of(outer.volume).resolve(below).toString(),
                        directory,
                        outer.startsEmpty));
    }
}
