package dev.ordeal.descriptions.compose;

import dev.ordeal.nemesis.system.DescriptionFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.snakeyaml.engine.v2.nodes.Node;

/// Reads the files of a project into one [Value], with `include` and `extends` resolved.
final class ProjectLoader {
    private static final List<String> RESOURCES =
            List.of("services", "volumes", "networks", "secrets", "configs");
    private static final String PROJECT_NAME = "COMPOSE_PROJECT_NAME";

    private final Function<Path, ComposeFile.Yaml> parser;

    /// The files and services that are being resolved, to find cycles.
    private final Set<String> resolving = new HashSet<>();

    final Set<Path> filesRead = new LinkedHashSet<>();

    /// The variables that were looked up so far.
    final Map<String, String> usedVariables = new TreeMap<>();

    String projectName = "";

    ProjectLoader(Function<Path, ComposeFile.Yaml> parser) {
        this.parser = parser;
    }

    /// @param shell the user's variables, which take precedence over those of `.env`
    Value load(List<Path> files, Map<String, String> shell) {
        Path directory = directoryOf(files.getFirst());
        Map<String, String> variables = new HashMap<>(shell);
        List<Value> documents = documents(files, directory, variables);
        addDotEnv(documents.getFirst(), directory, variables);
        String name = String.valueOf(directory.getFileName());
        for (Value document : documents) {
            name = document.get("name").textOr(name);
        }
        variables.putIfAbsent(
                PROJECT_NAME,
                name.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9_-]", "")
                        .replaceFirst("^[_-]+", ""));
        projectName = Objects.requireNonNull(variables.get(PROJECT_NAME));
        return resolve(documents, variables);
    }

    private static Path directoryOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().normalize().getParent());
    }

    private static void addDotEnv(Value place, Path directory, Map<String, String> variables) {
        if (DescriptionFiles.exists(directory.resolve(".env"))) {
            place.variablesIn(directory.resolve(".env"), Map.of()).forEach(variables::putIfAbsent);
        }
    }

    private List<Value> documents(List<Path> files, Path directory, Map<String, String> variables) {
        Interpolation interpolation =
                new Interpolation(name -> {
                    String value = variables.get(name);
                    if (value != null) {
                        usedVariables.put(name, value);
                    }
                    return value;
                });
        List<Value> documents = new ArrayList<>();
        for (Path file : files) {
            filesRead.add(file);
            ComposeFile.Yaml yaml = parser.apply(file);
            for (Node root : yaml.documents()) {
                documents.add(new Document(directory, interpolation, yaml).expand(root));
            }
        }
        return documents;
    }

    private Value resolve(List<Value> documents, Map<String, String> variables) {
        return documents.stream()
                .map(document -> withExtends(withIncludes(document, variables), variables))
                .reduce(Merge::files)
                .orElseThrow();
    }

    private Value withIncludes(Value document, Map<String, String> variables) {
        Value included = document.withEntries(Map.of());
        for (Value entry : document.get("include").list()) {
            Map<String, Value> resources = new LinkedHashMap<>(include(entry, variables));
            resources.keySet().retainAll(RESOURCES);
            included = Merge.files(included, entry.withEntries(resources));
        }
        return Merge.files(included, document);
    }

    /// An included project has its own directory and its own `.env`.
    private Map<String, Value> include(Value entry, Map<String, String> outer) {
        List<Value> paths = entry.orUnder("path").list();
        if (paths.isEmpty() || !paths.stream().allMatch(ProjectLoader::requireFile)) {
            entry.problem("this needs the path of a compose file on this machine");
            return Map.of();
        }
        List<Path> files = paths.stream().map(Value::path).toList();
        if (!resolving.add(files.toString())) {
            entry.problem(files.getFirst() + " includes itself");
            return Map.of();
        }
        Value chosen = entry.option("project_directory");
        Path directory = chosen.exists() ? chosen.path() : directoryOf(files.getFirst());
        Map<String, String> variables = new HashMap<>();
        entry.option("env_file")
                .list()
                .forEach(file -> variables.putAll(file.variablesIn(file.path(), variables)));
        variables.putAll(outer);
        if (!entry.option("env_file").exists()) {
            addDotEnv(entry, directory, variables);
        }
        Value project = resolve(documents(files, directory, variables), variables);
        resolving.remove(files.toString());
        return project.map();
    }

    private Value withExtends(Value document, Map<String, String> variables) {
        Value services = document.get("services");
        if (!services.isMap()) {
            return document;
        }
        Map<String, Value> extended = new LinkedHashMap<>(services.entriesWithResets());
        extended.replaceAll((name, service) -> extend(service, services, "", variables));
        Map<String, Value> entries = new LinkedHashMap<>(document.entriesWithResets());
        entries.put("services", services.withEntries(extended));
        return document.withEntries(entries);
    }

    /// @param siblings the services of its file
    /// @param fileName of that file; empty for the one in which the chain began
    private Value extend(
            Value service, Value siblings, String fileName, Map<String, String> variables) {
        Value reference = service.option("extends");
        Value file = reference.option("file");
        if (!reference.exists() || (file.exists() && !requireFile(file))) {
            return service;
        }
        Value candidates = file.exists() ? servicesOf(file.path(), variables) : siblings;
        String baseFile = file.exists() ? file.path().toString() : fileName;
        String name = reference.orUnder("service").text();
        if (!candidates.map().containsKey(name)) {
            reference.problem(
                    "there is no service \"%s\" in %s".formatted(name, file.textOr("this file")));
            return service;
        }
        if (!resolving.add(baseFile + ":" + name)) {
            reference.problem(name + " extends itself");
            return service;
        }
        Value base = extend(candidates.get(name), candidates, baseFile, variables);
        resolving.remove(baseFile + ":" + name);
        Map<String, Value> keys =
                new LinkedHashMap<>(Merge.services(base, service).entriesWithResets());
        keys.remove("extends");
        return service.withEntries(keys);
    }

    private Value servicesOf(Path file, Map<String, String> variables) {
        return documents(List.of(file), directoryOf(file), variables).stream()
                .reduce(Merge::files)
                .orElseThrow()
                .get("services");
    }

    private static boolean requireFile(Value path) {
        boolean exists = DescriptionFiles.exists(path.path());
        if (!exists) {
            path.problem("there is no file " + path.path());
        }
        return exists;
    }
}
