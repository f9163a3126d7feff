package dev.ordeal.workloads.cli.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.cli.terminal.PluginsOption;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

public final class Plans {
    private Plans() {}

    public static void write(Scenario scenario, Path file) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, PlanJson.write(scenario));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path file(Path path) {
        return Files.isDirectory(path) ? RunDirectory.open(path).plan() : path;
    }

    /// Reads a plan with the plugins of its run.
    static Scenario given(Path path, PluginsOption plugins) {
        return WrongArgument.ifRefused(() -> {
            plugins.loadThoseOf(directoryOf(file(path)));
            return read(file(path));
        });
    }

    private static Path directoryOf(Path plan) {
        return Objects.requireNonNull(plan.toAbsolutePath().getParent());
    }

    /// The run that a plan is of, by a path that stays when `latest` moves on; empty if there is only the plan.
    static Optional<RunDirectory> runOf(Path path) {
        try {
            Path plan = file(path).toRealPath();
            return Optional.of(new RunDirectory(directoryOf(plan)))
                    .filter(run -> run.plan().equals(plan) && Files.exists(run.history()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A plan names its description as the user typed it, perhaps in another directory.
    private static String withDescription(String plan, Path file) {
        String description =
                RunOrigin.in(directoryOf(file))
                        .filter(RunOrigin::belongsToUser)
                        .map(RunOrigin::description)
                        .orElse("");
        try {
            JsonNode json = StoredJson.JSON.readTree(description.isEmpty() ? "" : plan);
            if (json.path("spec") instanceof ObjectNode spec
                    && !new File(spec.path("system").asText()).isFile()
                    && new File(description).isFile()) {
                spec.put("system", description);
                return json.toString();
            }
        } catch (JsonProcessingException e) {
            // PlanJson explains it.
        }
        return plan;
    }

    /// A file is itself a plan.
    public static List<Path> in(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of(folder);
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".json")).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Scenario read(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new RecordException(
                    "there is no plan " + file + ": name a run directory or a plan.json");
        }
        try {
            Scenario scenario = PlanJson.read(withDescription(Files.readString(file), file));
            String bug = scenario.spec().bug();
            if (bug != null && !SimulatedSystems.bugs().contains(bug)) {
                throw new RecordException(file + ": spec.bug: there is no bug \"" + bug + "\"");
            }
            return scenario;
        } catch (CharacterCodingException e) {
            throw new RecordException(file + ": this is not a plan: it is not text in UTF-8", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new RecordException(file + ": " + e.getMessage(), e);
        }
    }
}
