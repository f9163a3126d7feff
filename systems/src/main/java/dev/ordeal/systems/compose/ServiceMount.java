package dev.ordeal.systems.compose;

import dev.ordeal.nemesis.system.Container.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An entry of a service's `volumes`, `tmpfs`, `secrets` or `configs`.
///
/// @param source the user's file or directory; null: it has at first what the image has there
/// @param volume its name, if it has one
record ServiceMount(Kind kind, @Nullable Path source, String volume, String target) {
    /// @param file all of the compose file
    /// @param ignored takes what cannot be honoured
    static List<ServiceMount> read(Value service, Value file, Consumer<String> ignored) {
        List<ServiceMount> mounts = new ArrayList<>();
        for (Value entry : service.get("volumes").list()) {
            Path here = entry.directory();
            ServiceMount mount = entry.isMap() ? ofMap(entry, here) : ofText(entry.text(), here);
            if (!mount.target.matches("/.*[^/].*")) {
                entry.problem("the place in the container must be an absolute path below /");
            } else if (mount.isOfRealMachine()) {
                ignored.accept("the volume " + mount.target);
            } else {
                mounts.add(mount);
            }
            if (file.get("volumes").get(mount.volume).map().keySet().stream()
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
        boolean isReadOnly = parts.length == 3 && List.of(parts[2].split(",")).contains("ro");
        return parts[0].matches("[./~].*")
                ? bind(path(here, parts[0]), parts[1], isReadOnly)
                : new ServiceMount(Kind.DATA, null, parts[0], parts[1]);
    }

    private static ServiceMount ofMap(Value entry, Path here) {
        String source = entry.get("source").text();
        String target = entry.get("target").text();
        return switch (entry.get("type").text()) {
            case "bind" -> bind(path(here, source), target, entry.get("read_only").isTrue());
            case "tmpfs" -> new ServiceMount(Kind.TMPFS, null, "", target);
            default -> new ServiceMount(Kind.DATA, null, source, target);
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
        Value file = definitions.get(name).get("file");
        Path source = path(file.directory(), file.text());
        if (!Files.isRegularFile(source)) {
            entry.problem(
                    "in virtual time, " + name + " needs the key file, with a file that is there");
        }
        return new ServiceMount(
                Kind.READ_ONLY,
                source,
                "",
                Path.of(directory).resolve(entry.option("target").textOr(name)).toString());
    }

    private static Path path(Path here, String typed) {
        return here.resolve(
                        typed.startsWith("~/")
                                ? System.getProperty("user.home") + typed.substring(1)
                                : typed)
                .normalize();
    }

    /// Sockets, devices and the kernel's files lead out of the simulation.
    private boolean isOfRealMachine() {
        return target.matches("/(proc|sys|dev)(/.*)?")
                || (source != null
                        && (source.toString().matches("/|/(proc|sys|dev(?!/shm/))(/.*)?|.*\\.sock")
                                || (Files.exists(source)
                                        && !isFile()
                                        && !Files.isDirectory(source))));
    }

    boolean isFile() {
        return source != null && Files.isRegularFile(source);
    }

    /// Whether containers would see each other's data through the two. A directory with a program is taken to be only read.
    boolean isSameData(ServiceMount other) {
        return source == null
                ? !volume.isEmpty() && volume.equals(other.volume)
                : kind == Kind.DATA && source.equals(other.source);
    }
}
