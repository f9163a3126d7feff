package dev.ordeal.results.record;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a run has tested, for the maintainer who gets its finding: `setup.json` in its record. All of it is masked.
///
/// @param versions of the system, its programs, images and hosts. A fingerprint stands for a version that is unknown
/// @param settings the system's options and settings, also those that have their default
/// @param programs the launches of the nodes, and then the client
/// @param inherited the names of the variables that the programs have inherited
/// @param definitions the texts of the description and its compose files, by their names
/// @param files the fingerprints of the project's files that the run needs, by their paths from the description
public record RunSetup(
        Map<String, String> versions,
        Map<String, String> settings,
        List<Program> programs,
        List<String> inherited,
        Map<String, String> definitions,
        Map<String, String> files) {
    /// One way in which a program was started.
    ///
    /// @param name that of a node, perhaps with its companion, or `client`
    /// @param command as a shell would read it
    /// @param files the texts that Ordeal wrote for it, by their paths
    public record Program(
            String name, String command, Map<String, String> variables, Map<String, String> files) {
        public Program {
            variables = new TreeMap<>(variables);
            files = new TreeMap<>(files);
        }
    }

    public RunSetup {
        versions = new TreeMap<>(versions);
        settings = new TreeMap<>(settings);
        programs = List.copyOf(programs);
        inherited = inherited.stream().sorted().toList();
        definitions = new TreeMap<>(definitions);
        files = new TreeMap<>(files);
    }

    public static Path fileOf(RunDirectory run) {
        return run.path().resolve("setup.json");
    }

    /// The directory in which a violated run keeps copies of the small text files among its [#files].
    public static Path projectOf(RunDirectory run) {
        return run.path().resolve("project");
    }

    /// Empty for a record of a release that wrote none.
    public static Optional<RunSetup> read(RunDirectory run) {
        return StoredJson.find(fileOf(run), RunSetup.class);
    }

    public void write(RunDirectory run) {
        StoredJson.write(fileOf(run), this);
    }
}
