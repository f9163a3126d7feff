package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.docker.ExportedImage;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.InstalledOnHosts;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.transfer.JavaRuntime;
import dev.ordeal.nemesis.transfer.LaunchFiles;
import dev.ordeal.nemesis.transfer.Relocation;
import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives one host the programs of its nodes: copies of files, a Java, the result of the user's install command, or the files of an
/// image. All copies are in the run's directory. Thread-safe.
final class Installation {
    /// The directory, in the run's directory on a host, that stands for the directory of all nodes.
    static final String NODES = "nodes";

    private static final Duration INSTALL_LIMIT = Duration.ofMinutes(15);

    /// Prints the first bytes of the program that a shell would start, or fails if there is none.
    private static final String READ_HEADER =
            "file=$(command -v \"$0\") || exit; case $file in /*) [ -f \"$file\" ] && [ -x \"$file\" ] || exit; od -An -v -tx1 -N20 \"$file\" || true;; esac";

    /// The field `e_machine` of an ELF header, for each processor; see elf(5).
    private static final Map<String, String> ELF_MACHINES =
            Map.of("x86_64", "(3e|03)00", "aarch64", "(b7|28)00");

    /// What `uname -m` prints, for each of Docker's names.
    private static final Map<String, String> PROCESSORS =
            Map.of("amd64", "x86_64", "arm64", "aarch64");

    private static final String ELF_MAGIC = "7f454c46";
    private static final String MACH_O_MAGIC = "(cffaedfe|cafebabe).*";

    final RemoteHost host;
    private final ClusterSpec spec;
    private final TestedSystem system;
    private final Optional<Path> userDirectory;
    private final LaunchFiles files = new LaunchFiles();

    /// The programs of this machine that stand in for those that the host's `PATH` lacks, by name.
    private final Map<String, Path> lentPrograms = new HashMap<>();

    private Optional<ExportedImage> image = Optional.empty();
    private boolean hasChosenJava;

    Installation(RemoteHost host, ClusterSpec spec) {
        this.host = host;
        this.spec = spec;
        this.system = spec.system();
        this.userDirectory =
                system instanceof ContainerImage own ? own.userDirectory() : Optional.empty();
    }

    /// Prepares each host for the launches of its nodes. If one still lacks a program, all get the files of the system's image.
    ///
    /// @return whether the nodes run in that image
    /// @throws ClusterException if a host lacks a program, and the system has no image
    static boolean installAll(Map<Installation, List<Launch>> launches, ClusterSpec spec) {
        List<Installation> all = List.copyOf(launches.keySet());
        Optional<String> lack =
                Hosts.mapInParallel(
                                all, host -> host.install(launches.getOrDefault(host, List.of())))
                        .stream()
                        .flatMap(Optional::stream)
                        .findFirst();
        if (lack.isEmpty()) {
            return false;
        }
        String remedy =
                "install it there, or add  ssh: {install: [COMMAND]}  or  ssh: {upload: [FILE]}  to the description";
        if (!(spec.system() instanceof ContainerImage system && system.hasImage())) {
            throw new ClusterException(lack.get() + ": " + remedy);
        }
        spec.notes().accept(lack.get() + ", so the hosts get the files of the system's image");
        Path archive = spec.directory().resolve(".image.tar");
        try {
            OptionalLibraries.DOCKER.require();
            ClusterException.attempt(
                    "make " + spec.directory(), () -> Files.createDirectories(spec.directory()));
            ExportedImage image = ExportedImage.export(system, archive, spec.notes());
            Hosts.runInParallel(all, host -> host.installImage(image));
            return true;
        } catch (ClusterException e) {
            throw new ClusterException(
                    "%s, and its image does not help (%s): %s"
                            .formatted(lack.get(), e.getMessage(), remedy),
                    e);
        } finally {
            ClusterException.attempt("delete " + archive, () -> Files.deleteIfExists(archive));
        }
    }

    /// Uploads what the system and these launches need, and runs the install command.
    ///
    /// @return why the host still cannot start one of their programs; empty if it can start all
    private synchronized Optional<String> install(List<Launch> launches) {
        InstalledOnHosts described =
                system instanceof InstalledOnHosts own ? own : new InstalledOnHosts() {};
        List<Path> paths = new ArrayList<>(described.uploads());
        launches.forEach(launch -> paths.addAll(LaunchFiles.findIn(launch)));
        // A launch that names no files may load any of the project's.
        if (paths.isEmpty()) {
            userDirectory.ifPresent(paths::add);
        }
        if (system instanceof Downloaded downloaded) {
            paths.add(
                    ClusterException.attempt(
                            "download " + system.name(), downloaded.download()::folder));
        }
        host.attempt(
                "make a directory",
                () -> host.runScript("mkdir -p \"$1\"", findWorkingDirectory().toString()));
        upload(files.add(paths));
        // These come before the install command, which may replace them by what it builds.
        uploadNamedIn(launches.stream().flatMap(LaunchFiles::listTexts));
        if (!described.installCommand().isEmpty()) {
            runInstallCommand(described.installCommand());
        }
        launches.forEach(this::provideFor);
        return launches.stream().map(this::whyNotRunnable).flatMap(Optional::stream).findFirst();
    }

    private Path findWorkingDirectory() {
        return userDirectory
                .map(LaunchFiles::nameOfCopy)
                .map(host.directory()::resolve)
                .orElse(host.directory());
    }

    private void runInstallCommand(List<String> words) {
        List<String> command = words.stream().map(this::resolveIfFile).toList();
        spec.secrets().addCommand(command);
        provideFor(command);
        Shell.Job job =
                relocateTo(host.directory())
                        .apply(new Shell.Job(command, Map.of(), findWorkingDirectory()));
        Shell.Exit exit =
                host.attempt(
                        "run the install command",
                        () -> host.runInstallCommand(job, INSTALL_LIMIT));
        spec.secrets().addText(exit.output() + "\n" + exit.errors());
        if (exit.code() != 0) {
            throw new ClusterException(
                    "the install command on the host %s %s"
                            .formatted(host.name(), ExitWords.of(exit)));
        }
    }

    /// Replaces a word that names a file in the user's directory by its path, so that the file is uploaded.
    private String resolveIfFile(String word) {
        return userDirectory
                .map(directory -> directory.resolve(word).normalize())
                .filter(Files::isRegularFile)
                .map(Path::toString)
                .orElse(word);
    }

    private void provideFor(Launch launch) {
        upload(files.add(LaunchFiles.findIn(launch)));
        provideFor(LaunchFiles.listTexts(launch).toList());
    }

    private void provideFor(List<String> texts) {
        uploadNamedIn(texts.stream());
        if (!hasChosenJava && texts.stream().anyMatch(JavaRuntime::isNamedIn)) {
            upload(
                    files.add(
                            host.attempt(
                                    "look for Java",
                                    () ->
                                            JavaRuntime.choose(
                                                    host,
                                                    host.helper(),
                                                    "the host " + host.name()))));
            hasChosenJava = true;
        }
    }

    private void uploadNamedIn(Stream<String> texts) {
        userDirectory.ifPresent(directory ->
                upload(
                        files.add(
                                LaunchFiles.findNamedBelow(directory, texts).stream()
                                        .filter(path -> !path.startsWith(spec.directory()))
                                        .toList())));
    }

    private void upload(Collection<Path> paths) {
        if (!paths.isEmpty()) {
            unpack(
                    "the nodes' files",
                    stream -> LaunchFiles.pack(paths, spec.directory(), stream),
                    host.directory());
        }
    }

    private void unpack(String what, RemoteHost.Input archive, Path directory) {
        host.attempt(
                "get " + what,
                () -> {
                    host.unpack(archive, directory);
                    return directory;
                });
    }

    /// Returns why the host cannot start a program of the launch; empty if it can start all. A built-in system gets this machine's
    /// program if the host has none, because that needs no other files.
    private Optional<String> whyNotRunnable(Launch launch) {
        for (String program :
                LaunchFiles.listCommands(launch).map(List::getFirst).distinct().toList()) {
            if (system instanceof SelfContained
                    && !program.contains("/")
                    && whyNotRunnable(program, launch).isPresent()) {
                Command.find(program, System.getenv().getOrDefault("PATH", ""))
                        .ifPresent(file -> {
                            upload(files.add(List.of(file)));
                            lentPrograms.put(program, file);
                        });
            }
            Optional<String> why =
                    whyNotRunnable(
                            lentPrograms.getOrDefault(program, Path.of(program)).toString(),
                            launch);
            if (why.isPresent()) {
                return why;
            }
        }
        return Optional.empty();
    }

    private Optional<String> whyNotRunnable(String program, Launch launch) {
        // A relative path is one in the node's directory, which does not exist yet.
        if (program.contains("/") && !program.startsWith("/")) {
            return Optional.empty();
        }
        Map<String, String> variables = new HashMap<>(launch.environment());
        variables.keySet().retainAll(List.of("PATH"));
        Shell.Job job =
                relocateTo(host.directory())
                        .apply(
                                new Shell.Job(
                                        List.of("/bin/sh", "-c", READ_HEADER, program),
                                        variables,
                                        RemoteHost.ROOT));
        Shell.Exit exit = host.attempt("look for " + program, () -> host.run(job, Deadline.LIMIT));
        if (exit.code() != 0) {
            return Optional.of("the host %s has no program %s".formatted(host.name(), program));
        }
        String header = exit.output().replaceAll("\\s", "");
        boolean isForeign =
                header.matches(MACH_O_MAGIC)
                        || (header.startsWith(ELF_MAGIC)
                                && !header.matches(".{36}" + ELF_MACHINES.get(host.processor())));
        return Optional.of(
                        "the host %s cannot run %s, which was not built for Linux on %s"
                                .formatted(host.name(), program, host.processor()))
                .filter(why -> isForeign);
    }

    /// Uploads the files of an image, which the nodes then see instead of the host's.
    private synchronized void installImage(ExportedImage exported) {
        if (!PROCESSORS.getOrDefault(exported.architecture(), "").equals(host.processor())) {
            throw new ClusterException(
                    "it is for %s, but the host %s has the processor %s"
                            .formatted(exported.architecture(), host.name(), host.processor()));
        }
        unpack(
                "the nodes' image",
                stream -> {
                    try (InputStream archive = new FileInputStream(exported.archive().toFile())) {
                        archive.transferTo(stream);
                    }
                },
                host.directory().resolve("image"));
        image = Optional.of(exported);
    }

    /// Makes a machine its own copy of the image's files, and returns its directory on the host; empty if there is no image.
    synchronized Optional<Path> copyImageFor(String machine) {
        String script = "cp -a image \"$1\"; chmod 755 \"$1\"";
        Path root = host.directory().resolve("image-" + machine);
        return image.map(any ->
                        host.attempt(
                                "copy the nodes' image",
                                () -> host.runScript(script, root.toString())))
                .map(printed -> root);
    }

    /// The variables that the processes of a machine inherit: those of the image, or else those of the login shell.
    synchronized Map<String, String> inheritedVariables() {
        return image.map(exported -> RemoteHost.parseVariables(exported.variables()))
                .orElse(host.variables());
    }

    /// Uploads what a launch still lacks, and returns it with the paths that a machine sees.
    synchronized Launch adapt(Launch launch) {
        provideFor(launch);
        Path lent = lentPrograms.get(launch.command().getFirst());
        return relocateTo(Machine.RUN_DIRECTORY)
                .apply(lent == null || image.isPresent() ? launch : replaceProgram(launch, lent));
    }

    private static Launch replaceProgram(Launch launch, Path program) {
        List<String> command = new ArrayList<>(launch.command());
        command.set(0, program.toString());
        return new Launch(
                command,
                launch.environment(),
                launch.files(),
                launch.companions(),
                launch.after(),
                launch.brought());
    }

    /// The same for a command.
    synchronized Shell.Job adapt(Shell.Job job) {
        provideFor(job.command());
        return relocateTo(Machine.RUN_DIRECTORY).apply(job);
    }

    /// @param run the path of the run's directory for the process in question
    private Relocation relocateTo(Path run) {
        Map<Path, Path> places = files.mapToCopies(run);
        userDirectory.ifPresent(
                directory -> places.put(directory, run.resolve(LaunchFiles.nameOfCopy(directory))));
        places.put(spec.directory(), run.resolve(NODES));
        // The user's directory may have the same path as a parent of the run's.
        places.put(run, run);
        return new Relocation(places);
    }
}
