package dev.ordeal.virtual.kernel;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Where the supervisor finds what a program has at a path. The machine has folders of its own for temporary files, and shows the rest of
/// the real file system read-only.
final class Paths {
    private static final List<String> OWN = List.of("/tmp", "/var/tmp", "/dev/shm");
    private static final List<String> SETTINGS =
            List.of(
                    "/etc/hosts",
                    "/etc/hostname",
                    "/etc/resolv.conf",
                    "/proc/meminfo",
                    "/proc/cpuinfo",
                    "/proc/loadavg");

    private final Path folder;
    private final Path view;
    private final Path machine;
    private final List<Path> visible;
    private final SortedMap<Path, Path> neighbours;

    Paths(LinuxProgram.Folders folders) {
        folder = folders.own();
        view = folders.view();
        machine = folders.machine();
        visible = folders.visible();
        neighbours = folders.neighbours();
    }

    /// The folders that the machine shows, as the launcher takes them.
    List<String> binds() {
        List<String> binds = new ArrayList<>();
        for (String own : OWN) {
            binds.addAll(List.of("-b", own(own), own));
        }
        for (String each : SETTINGS) {
            String file = machine.resolve(Path.of(each).getFileName()).toString();
            if (Linux.exists(file) && Linux.exists(each)) {
                binds.addAll(List.of("-r", file, each));
            }
        }
        for (Path each : visible) {
            binds.addAll(List.of("-r", each.toString(), each.toString()));
        }
        neighbours.forEach(
                (shown, real) -> binds.addAll(List.of("-r", real.toString(), shown.toString())));
        binds.addAll(List.of("-b", folder.toString(), view.toString()));
        return binds;
    }

    private String own(String path) {
        return machine.resolve(path.equals("/dev/shm") ? "shm" : "tmp").toString();
    }

    /// A path as the supervisor finds it.
    String real(String path) {
        if (isBelow(path, view.toString())) {
            return folder + path.substring(view.toString().length());
        }
        for (String own : OWN) {
            if (isBelow(path, own)
                    && visible.stream().noneMatch(each -> isBelow(path, each.toString()))) {
                return own(own) + path.substring(own.length());
            }
        }
        return path;
    }

    private static boolean isBelow(String path, String folder) {
        return path.startsWith(folder)
                && (path.length() == folder.length() || path.charAt(folder.length()) == '/');
    }

    /// Where a file of the machine's disk is; null if the path is elsewhere.
    @Nullable Path onDisk(String path) {
        String real = real(path);
        boolean own = isBelow(real, folder.toString()) || isBelow(real, machine.toString());
        return own ? Path.of(real).normalize() : null;
    }

    /// What a call means by a descriptor of a folder and a name.
    ///
    /// @param at the descriptor; -100: the folder in which the process is
    static String absolute(LinuxProcess process, long at, String name) {
        if (name.startsWith("/") || name.startsWith("@")) {
            return name;
        }
        String from = "/proc/" + process.id + ((int) at == -100 ? "/cwd" : "/fd/" + (int) at);
        String folder = Linux.target(from);
        return name.isEmpty() ? folder : folder.equals("/") ? "/" + name : folder + "/" + name;
    }
}
