package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.world.Host;
import java.io.File;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The programs that run on a machine.
public final class MachineState {
    private final List<Program> programs = new ArrayList<>(1);

    static MachineState of(Host host) {
        return host.attachments.get(MachineState.class, MachineState::new);
    }

    void add(Program program) {
        programs.add(program);
    }

    void remove(Program program) {
        programs.remove(program);
    }

    /// That of the container that runs on it, if any.
    Optional<PidNamespace> containerNamespace() {
        return programs.stream()
                .filter(each -> each.container != null)
                .map(each -> each.namespace)
                .findFirst();
    }

    /// What its processes have file descriptors of.
    public Stream<FileDescription> openDescriptions() {
        return programs.stream()
                .flatMap(program -> program.processes().alive().stream())
                .flatMap(process -> process.fds.all().stream())
                .distinct();
    }

    /// Where the supervisor finds the files and directories that its processes have open or mapped, or work in.
    Set<String> openFiles() {
        Set<String> files = new HashSet<>();
        for (Program program : programs) {
            program.processes().alive().stream()
                    .flatMap(MachineState::openPaths)
                    .filter(path -> path.startsWith("/"))
                    .map(program.paths::real)
                    .forEach(files::add);
        }
        return files;
    }

    private static Stream<String> openPaths(LinuxProcess process) {
        String proc = "/proc/" + process.hostPid;
        Stream<String> links =
                Stream.ofNullable(new File(proc + "/fd").list())
                        .flatMap(Stream::of)
                        .map(fd -> proc + "/fd/" + fd);
        return Stream.concat(
                Stream.concat(links, Stream.of(proc + "/cwd")).map(Linux::readlink),
                MemoryMap.of(process.hostPid).stream().map(MemoryMap.Region::path));
    }
}
