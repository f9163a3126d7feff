package dev.ordeal.systems.yaml;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.LinkRouting;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The content of an `ordeal.yaml`.
final class Description {

    private final Section all;
    final Path file;

    /// The folder of the file.
    final Path here;

    final String name;
    final UserCommands commands;

    /// One without a name, if the file has no `services`.
    final List<ServiceDescription> services;

    /// The nodes that Ordeal does not start; null: it starts them with `start`.
    final @Nullable ForeignNodes attached;

    /// Null unless the services are those of a compose file, in virtual time.
    final @Nullable ComposedServices composed;

    /// The user's variables that programs get in virtual time; null: nearly all.
    final @Nullable List<String> inherit;

    final int nodes;

    final LinkRouting links;

    /// Null: nobody can be asked who leads.
    final @Nullable Leaders leaders;

    /// The names of the services whose nodes are asked that.
    final List<String> led;

    final OutsideServices outside;
    final LoadDescription load;
    final LogRules logRules;
    final Promises promises;
    final RunKeys run;
    final List<ServiceReader.Chore> chores;
    final ChecksSection checks;
    final @Nullable DatabaseSection database;
    final @Nullable DescribedImage image;

    /// @throws InvalidSystemException with all problems of the file
    static Description read(Path file) {
        return Section.read(file, all -> new Description(all, file, false, Map.of()));
    }

    Description withSettings(Map<String, String> chosen) {
        return Section.read(file, keys -> new Description(keys, file, composed != null, chosen));
    }

    /// The same file, which has `compose`, as virtual time reads it.
    Description fromImages() {
        return Section.read(
                file, keys -> new Description(keys, file, true, commands.settings.values()));
    }

    /// @param isForVirtualTime whether the services of its compose file are to run from their images. Tests in images imply that
    private Description(
            Section all, Path file, boolean isForVirtualTime, Map<String, String> chosen) {
        this.file = file;
        this.all = all;
        oneOf("attach", "compose");
        oneOf("client_of", "client");
        here = Objects.requireNonNull(file.toAbsolutePath().normalize().getParent());
        name = all.optionalText("name").orElseGet(() -> nameOf(here));
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            all.problem(
                    "name",
                    "name must be made of letters, digits, dots and dashes, since directories are named after it, not \""
                            + name
                            + "\"");
        }
        commands = new UserCommands(here, Settings.read(all, chosen));
        if (Tests.runInImages(all)) {
            all.require("compose");
        }
        composed =
                (isForVirtualTime || Tests.runInImages(all)) && all.has("compose")
                        ? new ComposedServices(ComposeSection.read(all, here), all)
                        : null;
        List<ServiceDescription> described;
        if (composed != null) {
            ServiceReader reader = new ServiceReader(all, all, "", commands);
            attached = null;
            HttpTarget.read(all).ifPresent(target -> target.requireAmong(composed.names()));
            described = composed.describe(reader.ports, reader.ready());
            links = LinkRouting.NONE;
            leaders = reader.leaders().orElse(null);
            led = composed.called();
            chores = reader.chores();
        } else if (all.section("services").isPresent()) {
            NamedServices named = new NamedServices(all, commands);
            attached = null;
            described = named.all;
            links = LinkRouting.NONE;
            leaders = named.leaders;
            led = List.of(named.led);
            chores = named.chores;
        } else {
            ServiceReader reader = new ServiceReader(all, all, "", commands);
            attached = foreignNodes(reader.ports).orElse(null);
            int count = attached == null ? startedNodes() : attached.count();
            LaunchTemplate launch = reader.launch(Map.of());
            links = reader.links();
            described =
                    List.of(
                            new ServiceDescription(
                                    "", count, reader.ports, launch, reader.ready(), List.of()));
            leaders = reader.leaders().orElse(null);
            led = List.of("");
            chores = reader.chores();
        }
        database = DatabaseSection.read(all, described, attached, composed).orElse(null);
        services =
                database == null ? described : described.stream().map(database::withPort).toList();
        nodes = services.stream().mapToInt(ServiceDescription::count).sum();
        outside = OutsideSection.read(all, services);

        load = new LoadDescription(all, here, clientServices());
        logRules = all.section("log").map(Description::logRules).orElse(LogRules.USUAL);
        checks = new ChecksSection(all, here, load, outside);
        image =
                all.section("docker")
                        .map(section -> DescribedImage.read(section, here))
                        .orElse(null);
        inherit = inherit();
        run = RunKeys.read(all);
        for (ServiceReader.Chore chore : chores) {
            if (!chore.service().isEmpty() && !mayBeService(chore.service())) {
                all.problem("chores", "chores: there is no service \"" + chore.service() + "\"");
            }
        }
        promises = Promises.read(all, this::mayBeService);
        all.nothingElse();
    }

    /// The ports of this machine at which the user's own copy of the compose project would listen; null without such a project.
    @Nullable List<Integer> publishedPorts() {
        try {
            if (attached instanceof ComposedNodes containers) {
                return containers.readFile().publishedPorts();
            }
            return composed == null ? null : composed.file.publishedPorts();
        } catch (InvalidSystemException onlyForTheEngine) {
            return List.of();
        }
    }

    /// The default name is that of the directory, as for a compose project.
    private static String nameOf(Path directory) {
        String name =
                Objects.toString(directory.getFileName(), "")
                        .replaceAll("[^A-Za-z0-9._-]+", "-")
                        .replaceFirst("^[._-]+", "");
        return name.isEmpty() ? "application" : name;
    }

    /// Files from before this key inherit all. None of them ran images.
    private @Nullable List<String> inherit() {
        if (all.isList("inherit")) {
            return all.isEmptyList("inherit") ? List.of() : all.texts("inherit");
        }
        String typed = all.optionalText("inherit").orElse(composed == null ? "all" : "none");
        if (!typed.equals("all") && !typed.equals("none")) {
            all.problem(
                    "inherit",
                    "inherit must be none, all, or a list of variables such as [PATH], not \""
                            + typed
                            + "\"");
        }
        return typed.equals("all") ? null : List.of();
    }

    /// Only the reading [for virtual time][#fromImages] knows all services of a compose file.
    private boolean mayBeService(String word) {
        return attached instanceof ComposedNodes
                || services.stream().anyMatch(service -> service.name().equals(word));
    }

    private List<String> clientServices() {
        if (attached instanceof ComposedNodes containers) {
            return NodeId.first(nodes).stream().map(containers::service).toList();
        }
        return services.stream()
                .filter(service ->
                        service.ports().stream()
                                .anyMatch(port -> port.name().equals(TestedSystem.CLIENT)))
                .map(ServiceDescription::name)
                .toList();
    }

    private int startedNodes() {
        int count = all.number("nodes", 1, ClusterSpec.MOST).orElse(3);
        all.require("start");
        return count;
    }

    private Optional<ForeignNodes> foreignNodes(List<Port> ports) {
        Optional<ForeignNodes> foreign =
                all.section("attach")
                        .<ForeignNodes>map(section -> new RunningNodes(section, here, ports))
                        .or(() ->
                                all.section("compose")
                                        .map(section ->
                                                new ComposedNodes(
                                                        ComposeSection.read(all, here),
                                                        file,
                                                        here,
                                                        ports)));
        if (foreign.isPresent()) {
            all.refuse(
                    "data_files",
                    "data_files cannot be combined with attach or compose: a compose project lists them by service, under compose.data_files");
            Stream.of("start", "environment", "files", "links", "nodes")
                    .forEach(key ->
                            all.refuse(
                                    key,
                                    key
                                            + " cannot be combined with attach or compose, which already define the nodes: remove it"));
        }
        return foreign;
    }

    private void oneOf(String first, String second) {
        if (all.has(first) && all.has(second)) {
            String both = first + " and " + second;
            all.problem(second, both + " cannot be combined: remove one of them");
        }
    }

    private static LogRules logRules(Section log) {
        LogRules rules = LogRules.USUAL;
        for (String key : List.of("failures", "allowed", "expected")) {
            List<String> texts = log.optionalTexts(key).orElse(List.of());
            try {
                rules =
                        switch (key) {
                            case "failures" -> rules.and(texts, List.of());
                            case "allowed" -> rules.and(List.of(), texts);
                            default -> rules.expecting(texts);
                        };
            } catch (IllegalArgumentException e) {
                log.problem(key, "log." + key + ": " + e.getMessage());
            }
        }
        log.nothingElse();
        return rules;
    }
}
