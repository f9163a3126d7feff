package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunSetup;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes the [RunSetup] of a run that has ended. It reads files, and starts no program.
public final class SetupRecorder {
    /// A reference to a variable of the user, in a description or a compose file.
    private static final Pattern REFERENCE = Pattern.compile("(?:\\$\\{?|\\{env:)(\\w+)");

    /// A shorter value would also match by chance.
    private static final int MIN_VALUE_LENGTH = 4;

    private final RunDirectory directory;
    private final RunSpec spec;
    private final Optional<ProjectCopy> project;
    private final Map<String, String> versions = new TreeMap<>();
    private final Map<String, String> settings = new TreeMap<>();
    private final List<RunSetup.Program> programs = new ArrayList<>();
    private final Set<String> inherited = new TreeSet<>();
    private final Map<String, String> definitions = new TreeMap<>();

    /// The user's variables whose values the description passes on.
    private final Map<String, String> referenced = new TreeMap<>();

    private SetupRecorder(RunDirectory directory, RunSpec spec) {
        this.directory = directory;
        this.spec = spec;
        project = RunOrigin.descriptionOf(spec).map(file -> new ProjectCopy(file, directory));
    }

    public static void write(RunDirectory directory, Scenario plan, ClusterSetup cluster) {
        RecordedSecrets.register(directory.nodes());
        SetupRecorder recorder = new SetupRecorder(directory, plan.spec());
        if (plan.spec().cluster() == ClusterKind.SIM) {
            recorder.settings.putAll(PlanJson.describe(plan.conditions()));
        }
        recorder.collect(cluster).write(directory);
    }

    private RunSetup collect(ClusterSetup cluster) {
        project.map(ProjectCopy::readDefinitions).ifPresent(this::addDefinitions);
        Optional<TestedSystem> system =
                spec.cluster() == ClusterKind.SIM
                        ? Optional.empty()
                        : Systems.named(spec.system()).map(spec.cluster()::running);
        cluster.versions().forEach((name, version) -> versions.put(clean(name), version));
        inherited.addAll(cluster.inherited());
        boolean isLocal =
                spec.cluster() != ClusterKind.SSH
                        && spec.cluster() != ClusterKind.DOCKER
                        && !(system.orElse(null) instanceof FromImages
                                || system.orElse(null) instanceof Attached);
        new TreeMap<>(cluster.launches())
                .forEach((node, launches) ->
                        launches.forEach(launch -> addLaunch(node.name(), launch, isLocal)));
        system.ifPresent(this::addSystem);
        spec.options().forEach((name, value) -> settings.put(name, mask(name, value)));
        if (!spec.cluster().isVirtual()) {
            versions.put(
                    "the kernel of Ordeal's machine",
                    System.getProperty("os.version") + " " + System.getProperty("os.arch"));
        }
        versions.put("Java", Runtime.version().toString());
        for (Path plugin : RunOrigin.loadedPlugins()) {
            versions.put(
                    "the plugin " + plugin.getFileName(),
                    ProjectCopy.fingerprint(plugin)
                            .orElseGet(
                                    () -> "checksum " + Fingerprints.ofClasses(List.of(plugin))));
        }
        RunInputs.read(directory).ifPresent(this::addInputs);
        return new RunSetup(
                versions,
                settings,
                programs,
                List.copyOf(inherited),
                definitions,
                project.map(ProjectCopy::fingerprintFiles).orElse(Map.of()));
    }

    private void addDefinitions(Map<String, String> texts) {
        texts.forEach((name, text) -> {
            definitions.put(name, maskLines(text));
            REFERENCE
                    .matcher(text)
                    .results()
                    .map(match -> match.group(1))
                    .filter(System.getenv()::containsKey)
                    .forEach(variable -> referenced.put(variable, System.getenv(variable)));
        });
        inherited.addAll(referenced.keySet());
    }

    private void addSystem(TestedSystem system) {
        if (system instanceof Downloaded downloaded) {
            versions.put(system.name(), downloaded.download().version());
        }
        system.clientLibraries()
                .forEach(library -> versions.put(library.contents(), library.version()));
        if (project.isEmpty() && !spec.system().equals(system.name())) {
            settings.put("system", clean(spec.system()));
        }
        Explorable.of(system)
                .settings()
                .forEach((name, choices) -> settings.put(name, mask(name, choices.getFirst())));
        SystemOption.values(system.options(), spec.options())
                .forEach((name, value) -> settings.put(name, mask(name, value)));
        List<String> client = RunPreferences.of(system).clientCommand();
        if (client.isEmpty()) {
            versions.put(
                    "the client",
                    project.isPresent()
                            ? "Ordeal's own, as described below"
                            : "that of the adapter " + system.getClass().getName());
        } else {
            programs.add(new RunSetup.Program("client", formatCommand(client), Map.of(), Map.of()));
            addProgram(client.getFirst());
        }
    }

    /// A simulation knows all programs that were started, also by scripts.
    private void addInputs(RunInputs inputs) {
        inherited.addAll(inputs.variables().keySet());
        inputs.files().keySet().stream()
                .map(Path::of)
                .filter(file -> file.isAbsolute() && Files.isExecutable(file))
                .filter(file -> !String.valueOf(file.getFileName()).matches(".*\\.(so|py)(\\..*)?"))
                .forEach(file -> addProgram(file.toString()));
    }

    private void addLaunch(String node, Launch launch, boolean isLocal) {
        Map<String, String> variables = new TreeMap<>();
        launch.environment()
                .forEach((name, value) -> {
                    if (value.equals(System.getenv(name)) && !isSetByDefinition(name, value)) {
                        inherited.add(name);
                    } else {
                        variables.put(name, mask(name, value));
                    }
                });
        Map<String, String> files = new TreeMap<>(launch.files());
        files.replaceAll((path, text) -> maskLines(shorten(text)));
        programs.add(new RunSetup.Program(node, formatCommand(launch.command()), variables, files));
        for (Launch.Companion companion : launch.companions()) {
            programs.add(
                    new RunSetup.Program(
                            node + " " + companion.name(),
                            formatCommand(companion.command()),
                            Map.of(),
                            Map.of()));
        }
        if (isLocal) {
            addProgram(launch.command().getFirst());
        }
    }

    private boolean isSetByDefinition(String name, String value) {
        return definitions.values().stream()
                .flatMap(String::lines)
                .anyMatch(line -> line.contains(name) && line.contains(value));
    }

    private void addProgram(String word) {
        Command.find(word, word.startsWith("/") ? "/" : System.getenv().getOrDefault("PATH", ""))
                .filter(file -> !versions.containsKey(clean(file.toString())))
                .ifPresent(file ->
                        ProjectCopy.fingerprint(file)
                                .ifPresent(print -> versions.put(clean(file.toString()), print)));
    }

    private String formatCommand(List<String> words) {
        return Secrets.KNOWN.masked(
                words.stream()
                        .map(this::clean)
                        .map(word ->
                                word.matches("[^\\s'\"]+")
                                        ? word
                                        : "'" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" ")));
    }

    private String mask(String name, String value) {
        Secrets.KNOWN.addVariable(name, value);
        return Secrets.isSecretName(name) && !value.isEmpty() ? Secrets.MASK : clean(value);
    }

    private String clean(String text) {
        return Secrets.KNOWN.masked(shorten(text));
    }

    /// Replaces what belongs to the user's machine: the values of inherited variables, and paths that may name the user.
    private String shorten(String text) {
        String result =
                Secrets.KNOWN
                        .withoutKnownValues(text)
                        .replace(directory.path().toAbsolutePath().normalize() + "/", "");
        if (project.isPresent()) {
            result = result.replace(project.get().directory() + "/", "./");
        }
        for (Map.Entry<String, String> variable : referenced.entrySet()) {
            if (variable.getValue().length() >= MIN_VALUE_LENGTH
                    || variable.getValue().equals(text)) {
                result =
                        variable.getValue().isEmpty()
                                ? result
                                : result.replace(
                                        variable.getValue(), "${" + variable.getKey() + "}");
            }
        }
        String home = System.getProperty("user.home");
        return home.length() > 1 ? result.replace(home + "/", "~/") : result;
    }

    private static String maskLines(String text) {
        return Secrets.KNOWN
                .withoutKnownValues(text)
                .lines()
                .map(Secrets.KNOWN::masked)
                .collect(Collectors.joining("\n"));
    }
}
