package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.compose.ComposeService;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.LinkRouting;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The content of an `ordeal.yaml`.
final class Description {

    private final Section all;
    final Path file;
    private final boolean needsClient;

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

    /// The log lines that name the leader; empty if nodes are asked instead.
    final List<Pattern> leaderLines;

    /// Null: the nodes form their cluster by themselves.
    final @Nullable Formation formation;

    final NodeIdentities identities = new NodeIdentities(this::hostNames);

    final TlsSection tls;
    final OutsideServices outside;
    final LoadDescription load;
    final LogRules logRules;

    /// The rules for the lines that show the transfer of a snapshot.
    final List<String> transferLines;

    final Promises promises;
    final FailoverKeys failoverKeys;
    final NodeRoles roles;
    final RunKeys run;
    final List<ServiceReader.Chore> chores;
    final List<FaultDefinition> faults;
    final ChecksSection checks;
    final @Nullable DatabaseSection database;
    final @Nullable DescribedImage image;
    final SshSection ssh;

    /// @throws InvalidSystemException with all problems of the file
    static Description read(Path file) {
        return Section.read(file, all -> new Description(all, file, false, Map.of(), true));
    }

    /// The same for a file that needs no client and no claims, because a test in Java has them.
    static Description readForOtherClient(Path file) {
        return Section.read(file, all -> new Description(all, file, false, Map.of(), false));
    }

    Description withSettings(Map<String, String> chosen) {
        return Section.read(
                file, keys -> new Description(keys, file, composed != null, chosen, needsClient));
    }

    /// The same file, which has `compose`, as virtual time reads it.
    Description fromImages() {
        return Section.read(
                file,
                keys -> new Description(keys, file, true, commands.settings.values(), needsClient));
    }

    /// @param isForVirtualTime whether the services of its compose file are to run from their images. Tests in images imply that
    private Description(
            Section all,
            Path file,
            boolean isForVirtualTime,
            Map<String, String> chosen,
            boolean needsClient) {
        this.needsClient = needsClient;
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
        List<Pattern> typedLeaderLines;
        if (composed != null) {
            ServiceReader reader = new ServiceReader(all, all, "", commands);
            attached = null;
            HttpTarget.read(all).ifPresent(target -> target.requireAmong(composed.names()));
            described = composed.describe(reader.ports, reader.ready());
            links = LinkRouting.NONE;
            leaders = reader.leaders(identities).orElse(null);
            typedLeaderLines = reader.leaderLines();
            led = composed.called();
            formation = null;
            chores = reader.chores();
            faults = reader.faults(composed.called());
        } else if (all.section("services").isPresent()) {
            NamedServices named = new NamedServices(all, commands, identities);
            attached = null;
            described = named.all;
            links = LinkRouting.NONE;
            leaders = named.leaders;
            typedLeaderLines = named.leaderLines;
            led = List.of(named.led);
            formation = null;
            chores = named.chores;
            faults = named.faults;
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
            leaders = reader.leaders(identities).orElse(null);
            typedLeaderLines = reader.leaderLines();
            led = List.of("");
            formation =
                    attached == null ? Formation.read(all, reader, commands).orElse(null) : null;
            chores = reader.chores();
            faults = reader.faults(List.of()).stream().map(this::amongNumberedNodes).toList();
        }
        database = DatabaseSection.read(all, described, attached, composed).orElse(null);
        services =
                database == null ? described : described.stream().map(database::withPort).toList();
        nodes = services.stream().mapToInt(ServiceDescription::count).sum();
        outside = OutsideSection.read(all, services);
        tls = TlsSection.read(all, here);
        tls.requireAmong(all, portNames());

        load =
                new LoadDescription(
                        all, commands, clientServices(), listPortsOfClientCommand(), needsClient);
        Optional<Section> log = all.section("log");
        logRules = log.map(Description::logRules).orElse(LogRules.USUAL);
        transferLines = log.map(Description::transferLines).orElse(List.of());
        log.ifPresent(Section::nothingElse);
        checks = new ChecksSection(all, here, load, outside);
        image =
                all.section("docker")
                        .map(section -> DescribedImage.read(section, here))
                        .orElse(null);
        ssh = SshSection.read(all, here);
        inherit = inherit();
        run = RunKeys.read(all);
        for (ServiceReader.Chore chore : chores) {
            if (!chore.service().isEmpty() && !mayBeService(chore.service())) {
                all.problem("chores", "chores: there is no service \"" + chore.service() + "\"");
            }
        }
        for (FaultDefinition fault : faults) {
            if (composed != null && !fault.services().stream().allMatch(this::mayBeService)) {
                all.problem(
                        "faults",
                        "faults.%s: there is no service \"%s\""
                                .formatted(fault.name(), fault.services().getFirst()));
            }
        }
        promises =
                Promises.read(
                        all,
                        this::mayBeService,
                        faults.stream().map(FaultDefinition::name).toList());
        leaderLines =
                leaders != null || !typedLeaderLines.isEmpty()
                        ? typedLeaderLines
                        : promises.invariants().stream()
                                .filter(invariant -> invariant.rule() == LogInvariant.Rule.LEADS)
                                .map(LogInvariant::pattern)
                                .toList();
        failoverKeys = FailoverKeys.read(all, promises);
        roles = readRoles();
        checkFormation();
        all.nothingElse();
    }

    private NodeRoles readRoles() {
        NodeRoles read =
                new NodeRoles(
                        leaders != null && leaders.changeMembers()
                                ? leaders.members().permanentLearners()
                                : List.of(),
                        all.nodeNames("never_elected"));
        List<NodeId> known = NodeId.first(nodes);
        String unknown = "%s names %s, but the nodes are " + known;
        if (!known.containsAll(read.learners())) {
            all.problem(
                    "members", unknown.formatted("members.permanent_learners", read.learners()));
        } else if (!known.containsAll(read.neverElected())) {
            all.problem("never_elected", unknown.formatted("never_elected", read.neverElected()));
        } else if (!read.neverElected().isEmpty() && !tellsLeader()) {
            all.problem("never_elected", "never_elected needs leader, which says who leads");
        } else if (nodes > 0 && known.stream().noneMatch(read::mayLead)) {
            all.problem(
                    all.has("never_elected") ? "never_elected" : "members",
                    "permanent_learners and never_elected leave no node that can lead");
        }
        return read;
    }

    /// Returns the ports that placeholders in `client` may name: those of the first service that takes clients.
    private List<String> listPortsOfClientCommand() {
        return services.stream()
                .map(service -> service.ports().stream().map(Port::name).toList())
                .filter(ports -> ports.contains(TestedSystem.CLIENT))
                .findFirst()
                .orElseGet(this::portNames);
    }

    private List<String> portNames() {
        return services.stream()
                .flatMap(service -> service.ports().stream())
                .map(Port::name)
                .distinct()
                .toList();
    }

    /// On an engine, the containers of a compose project are called n1, n2, …. This replaces the fault's service by those names.
    private FaultDefinition amongNumberedNodes(FaultDefinition fault) {
        if (fault.services().isEmpty() || !(attached instanceof ComposedNodes containers)) {
            return fault;
        }
        List<String> names =
                NodeId.first(containers.count()).stream()
                        .filter(node -> fault.services().contains(containers.service(node)))
                        .map(NodeId::name)
                        .toList();
        return new FaultDefinition(
                fault.name(),
                fault.at(),
                fault.steps(),
                fault.probe(),
                fault.undo(),
                names.isEmpty() ? fault.services() : names);
    }

    private void checkFormation() {
        if (formation == null) {
            Stream.of("bootstrap", "join")
                    .forEach(key ->
                            all.refuse(
                                    key,
                                    key
                                            + " needs a top-level start: with compose, services or attach, form the cluster in an operation named setup"));
        } else if (formation.needsLeader() && !tellsLeader()) {
            all.problem(
                    "join",
                    "join.args must wait until the first node leads: add  leader: URL,  or  leader: {log: PATTERN}  with the line that a new leader logs");
        } else if (formation.joinsInTurn() && links == LinkRouting.ADDRESSES) {
            all.problem(
                    "links",
                    "links: proxy cannot be combined with join, because nodes pass their addresses on: leave it out");
        }
    }

    boolean tellsLeader() {
        return leaders != null || !leaderLines.isEmpty();
    }

    /// The service of a node in the compose file; empty without such a file, or if only the engine can read it.
    Optional<ComposeService> composeService(NodeId node) {
        try {
            if (attached instanceof ComposedNodes containers) {
                return containers.readFile().named(containers.service(node));
            }
            return Optional.ofNullable(composed).map(project -> project.file.serviceOn(node));
        } catch (InvalidSystemException onlyForTheEngine) {
            return Optional.empty();
        }
    }

    /// The replicas of a service share its names, so these identify none of them.
    private List<String> hostNames(NodeId node) {
        return composeService(node).filter(service -> service.count == 1).stream()
                .flatMap(
                        service -> Stream.concat(Stream.of(service.name), service.aliases.stream()))
                .toList();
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
        return rules;
    }

    private static List<String> transferLines(Section log) {
        List<String> rules = log.optionalTexts("transfers").orElse(List.of());
        try {
            rules.forEach(LogRules::pattern);
        } catch (IllegalArgumentException e) {
            log.problem("transfers", "log.transfers: " + e.getMessage());
        }
        return rules;
    }
}
