package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.nemesis.virtual.Variables;
import dev.ordeal.results.record.OrdealBuild;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What beside its plan decides a run in virtual time or in simulation: `inputs.json` in its record.
///
/// @param versions of Ordeal, the machine, images and plugins
/// @param files [Fingerprints] of what programs have started or read; those beside the description have relative paths
/// @param variables fingerprints of their values, which can be compared only if `user` is the same
public record RunInputs(
        Map<String, String> versions,
        Map<String, String> files,
        Map<String, String> variables,
        String user) {
    private static final String FILE = "inputs.json";
    private static final int MOST_NAMES = 8;

    private static final String BUILD = build();

    public RunInputs {
        versions = new TreeMap<>(versions);
        files = new TreeMap<>(files);
        variables = new TreeMap<>(variables);
    }

    /// To be called after the run.
    public static void write(RunDirectory directory, Scenario scenario) {
        RunSpec spec = scenario.spec();
        List<String> allowed = scenario.rules().judging().allowedFailures();
        Map<String, String> versions =
                new TreeMap<>(Map.of("Ordeal", BUILD, "Java", Runtime.version().toString()));
        List<Path> plugins = RunOrigin.loadedPlugins();
        if (!plugins.isEmpty()) {
            versions.put("the plugins", Fingerprints.ofClasses(plugins));
        }
        if (!allowed.isEmpty()) {
            versions.put("--allow", allowed.toString());
        }
        StoredJson.write(
                directory.path().resolve(FILE),
                spec.cluster().isVirtual()
                        ? ofPrograms(directory, spec, versions)
                        : new RunInputs(versions, Map.of(), Map.of(), ""));
    }

    private static RunInputs ofPrograms(
            RunDirectory directory, RunSpec spec, Map<String, String> versions) {
        versions.put(
                "the kernel",
                System.getProperty("os.version") + " " + System.getProperty("os.arch"));
        processor().ifPresent(model -> versions.put("the processor", model));
        TestedSystem system = spec.cluster().running(Systems.named(spec.system()).orElseThrow());
        Map<String, String> variables = new TreeMap<>(Variables.inherited(system, System.getenv()));
        List<String> used = takeUsedFiles(directory);
        Optional<Path> description = RunOrigin.descriptionOf(spec);
        description.ifPresent(file -> used.add(file.toString()));
        if (system instanceof FromImages images) {
            versions.putAll(imageVersions(spec, images));
            images.definitions().forEach(file -> used.add(file.toString()));
            variables.putAll(images.variables());
        }
        String here = description.map(file -> file.getParent() + "/").orElse("");
        Map<String, String> files = new TreeMap<>();
        for (String path : used) {
            Fingerprints.ofFile(new File(path))
                    .ifPresent(print ->
                            files.put(
                                    path.startsWith(here) ? path.substring(here.length()) : path,
                                    print));
        }
        if (description.isPresent()) {
            versions.put("the directory of the description", here);
        }
        variables.replaceAll(Fingerprints::ofSecret);
        return new RunInputs(versions, files, variables, Fingerprints.ofSecret("", ""));
    }

    static Map<String, String> imageVersions(RunSpec spec, FromImages images) {
        return spec.services().all().stream()
                .collect(
                        Collectors.toMap(
                                service -> "the image of " + service.name(),
                                service ->
                                        images.container(service.nodes().getFirst())
                                                .image()
                                                .substring(0, 12)));
    }

    /// The files that the programs of a run have started or read. The list is removed from the record.
    public static List<String> takeUsedFiles(RunDirectory directory) {
        Path list = directory.nodes().resolve(LinuxCluster.USED_FILES);
        try {
            List<String> paths =
                    new ArrayList<>(Files.exists(list) ? Files.readAllLines(list) : List.of());
            Files.deleteIfExists(list);
            return paths;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Libraries choose their code by it.
    private static Optional<String> processor() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.matches("(model name|CPU part).*"))
                    .findFirst()
                    .map(line -> line.replaceFirst(".*?: *", ""));
        } catch (IOException notLinux) {
            return Optional.empty();
        }
    }

    /// Builds between two releases have the same version.
    private static String build() {
        List<Path> jars =
                Stream.of(
                                "workloads/execute/Session",
                                "nemesis/NodeId",
                                "virtual/Simulation",
                                "descriptions/DescribedSystem")
                        .map(type ->
                                String.valueOf(
                                        RunInputs.class.getResource(
                                                "/dev/ordeal/" + type + ".class")))
                        .filter(url -> url.startsWith("jar:file:"))
                        .map(url ->
                                Path.of(
                                        URI.create(
                                                url.substring("jar:".length(), url.indexOf("!/")))))
                        .toList();
        return OrdealBuild.CURRENT.version() + " build " + Fingerprints.ofClasses(jars);
    }

    /// Empty if the record has no such file.
    static Optional<RunInputs> read(RunDirectory directory) {
        return StoredJson.find(directory.path().resolve(FILE), RunInputs.class);
    }

    /// Lists the variables that the run has inherited, and an environment lacks. Those that a simulation sets itself do not count.
    List<String> listMissingVariables(Map<String, String> environment) {
        return listInherited().filter(name -> !environment.containsKey(name)).toList();
    }

    /// Whether an environment is known to have the values that the run has inherited.
    boolean hasSameVariables(Map<String, String> environment) {
        return listInherited()
                .allMatch(name ->
                        !user.isEmpty()
                                && Fingerprints.ofSecret(name, environment.getOrDefault(name, ""))
                                        .equals(variables.get(name)));
    }

    private Stream<String> listInherited() {
        return variables.keySet().stream()
                .filter(name -> !name.matches("LANG|TZ|HOME|PATH|OPENSSL_ia32cap"));
    }

    /// What is otherwise than in an earlier run, each as a part of a sentence.
    List<String> changesSince(RunInputs earlier) {
        List<String> changes = new ArrayList<>();
        for (String what : differing(earlier.versions, versions)) {
            changes.add(
                    "%s (%s, now %s)"
                            .formatted(
                                    what,
                                    earlier.versions.getOrDefault(what, "none"),
                                    versions.getOrDefault(what, "none")));
        }
        boolean isSameUser = !user.isEmpty() && user.equals(earlier.user);
        List<String> names = differing(earlier.variables, variables);
        add(
                changes,
                "variables",
                names.stream()
                        .filter(name ->
                                isSameUser
                                        || variables.containsKey(name)
                                                != earlier.variables.containsKey(name)));
        List<String> paths = differing(earlier.files, files);
        add(
                changes,
                "changed programs and files",
                paths.stream().filter(files::containsKey).filter(earlier.files::containsKey));
        add(
                changes,
                "used only now",
                paths.stream().filter(path -> !earlier.files.containsKey(path)));
        add(changes, "used only then", paths.stream().filter(path -> !files.containsKey(path)));
        if (!isSameUser && !variables.isEmpty()) {
            changes.add(
                    "perhaps the values of variables, which only the user of the recorded run can compare");
        }
        return changes;
    }

    /// The shortest first: a program before its libraries.
    private static List<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(one.get(key), other.get(key)))
                .sorted(Comparator.comparingInt(String::length))
                .toList();
    }

    private static void add(List<String> changes, String what, Stream<String> which) {
        List<String> names = which.toList();
        int shown = Math.min(MOST_NAMES, names.size());
        if (shown > 0) {
            changes.add(
                    "%s (%s%s)"
                            .formatted(
                                    what,
                                    String.join(", ", names.subList(0, shown)),
                                    shown == names.size()
                                            ? ""
                                            : " and " + (names.size() - shown) + " more"));
        }
    }
}
