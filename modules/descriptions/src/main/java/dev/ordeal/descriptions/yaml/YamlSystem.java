package dev.ordeal.descriptions.yaml;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.descriptions.DescribedSystem;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.descriptions.operations.DescribedOperation;
import dev.ordeal.descriptions.operations.Sessions;
import dev.ordeal.descriptions.rows.RowReader;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.DataFiles;
import dev.ordeal.nemesis.system.Deduplication;
import dev.ordeal.nemesis.system.DefinesFaults;
import dev.ordeal.nemesis.system.DescribedRequests;
import dev.ordeal.nemesis.system.Download;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FormsCluster;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.HttpStatuses;
import dev.ordeal.nemesis.system.InstalledOnHosts;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.RunsCommands;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.Shells;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.ProgramWithStreams;
import dev.ordeal.nemesis.virtual.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A system that a [file][Description] describes.
///
/// It has the methods of [dev.ordeal.nemesis.system.Leadership] and [Membership], but does not declare those interfaces. Its
/// subclasses do, if the description has `leader` or `members`.
class YamlSystem extends DescribedSystem
        implements RunsCommands,
                ClientSessions,
                DescribedRequests,
                HttpStatuses,
                ContainerImage,
                InstalledOnHosts,
                DataFiles,
                DefinesFaults,
                Explorable,
                CallsOutside,
                RunPreferences,
                FormsCluster,
                AutoCloseable {
    private final Description description;
    private final Services usual;
    private final AtomicLong turnedAway = new AtomicLong();
    private @Nullable ClientProgram program;
    private volatile boolean setsUp;

    /// Null: clients keep nothing between operations.
    private @Nullable Sessions sessions;

    /// What [#prepare] has yet to do for the keys of a built-in workload.
    private final List<Operation> keyCreations = new ArrayList<>();

    private RowReader rows;
    private boolean isSetUp;
    private @Nullable Transcript transcript;

    YamlSystem(Description description) {
        super(description.name, "", description.nodes, List.of());
        this.description = description;
        usual = ServiceDescription.services(description.services, description.nodes);
        ServiceDescription called = service(usual.clientNodes().getFirst());
        ports = called.ports();
        claims = description.load.claims;
        sessions = newSessions(Integer.MAX_VALUE, flow -> {});
        rows = newRowReader();
        readyIsAnAnswer = called.ready() instanceof Readiness.Answers;
    }

    final ServiceDescription service(NodeId node) {
        return description.services.get(usual.all().indexOf(usual.of(node)));
    }

    @Override
    public Services services(int nodes) {
        return ServiceDescription.services(description.services, nodes);
    }

    @Override
    public Optional<String> whyNotNodes(int nodes) {
        return Optional.of(
                        "%s has %s nodes, set by the count of each service: leave --nodes out"
                                .formatted(name(), usualNodes()))
                .filter(why -> usual.areNamed() && nodes != usualNodes());
    }

    @Override
    public void runCommandsIn(Shells shells) {
        description.commands.runIn(shells);
    }

    @Override
    public boolean readyIsAnAnswer(NodeId node) {
        return service(node).ready() instanceof Readiness.Answers;
    }

    @Override
    public Launch launch(Placement node) {
        description.identities.launched(node);
        ServiceDescription service = service(node.id());
        if (description.formation != null && service.launch() instanceof LaunchTemplate template) {
            return description.commands.settings.addTo(
                    description.formation.launch(template, node));
        }
        Set<NodeId> awaited =
                usual.nodes().stream()
                        .filter(other -> service.after().contains(usual.of(other).name()))
                        .collect(Collectors.toSet());
        return description.commands.settings.addTo(service.launch().apply(node).after(awaited));
    }

    @Override
    public Launch launchWithArguments(Placement node, List<String> arguments) {
        return service(node.id()).launch() instanceof LaunchTemplate template
                ? description.commands.settings.addTo(template.withArguments(node, arguments))
                : super.launchWithArguments(node, arguments);
    }

    public Launch launchToJoin(Placement node, NodeId leader) {
        List<Template> arguments = leaders().members().joinArguments();
        if (arguments.isEmpty() && description.formation != null) {
            arguments = description.formation.joinArguments();
        }
        return launchWithArguments(node, Formation.fillArguments(arguments, node, leader));
    }

    @Override
    public List<FaultDefinition> faults() {
        return description.faults;
    }

    @Override
    public void afterFirstStart(Started cluster) throws InterruptedException {
        if (description.formation != null) {
            description.formation.advance(cluster, description.leaders);
        }
    }

    private Stream<LaunchTemplate> templates() {
        return description.services.stream()
                .map(ServiceDescription::launch)
                .filter(LaunchTemplate.class::isInstance)
                .map(LaunchTemplate.class::cast);
    }

    @Override
    public boolean knowsOnlyPorts() {
        return !usual.areNamed() && templates().anyMatch(LaunchTemplate::tellsOnlyPorts);
    }

    /// An answer about the leader that cannot be understood ends the run here, and not at the first strike at a leader.
    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        if (!service(node.id()).ready().holds(node, timeout)) {
            return false;
        }
        if (description.leaders != null) {
            try {
                var _ = status(node, timeout);
            } catch (IOException e) {
                // It may not know yet who leads.
            }
        }
        return true;
    }

    private Leaders leaders() {
        return Objects.requireNonNull(description.leaders);
    }

    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        return hasLeaderQuery(node.id())
                ? leaders().status(node, timeout)
                : NodeStatus.of(node.id(), false, 0, 0);
    }

    private boolean hasLeaderQuery(NodeId node) {
        return description.leaders != null && description.led.contains(service(node).name());
    }

    public Optional<String> quoteStatus(Placement node, Duration timeout) throws IOException {
        return hasLeaderQuery(node.id())
                ? Optional.of(leaders().quoteAnswer(node, timeout))
                : Optional.empty();
    }

    public List<Pattern> leaderLines() {
        return description.leaderLines;
    }

    public List<NodeId> neverElected() {
        return description.roles.neverElected();
    }

    public boolean change(Placement by, Membership.Change change, Duration timeout)
            throws IOException {
        return leaders().change(by, change, timeout);
    }

    public Optional<String> whyNoTransfer() {
        return lacking(leaders().members().transfer() != null, "transfer under members");
    }

    public Optional<String> whyNoRemoval() {
        return lacking(leaders().members().remove() != null, "list, add and remove under members");
    }

    public Optional<String> whyNoDemotion() {
        MembersSection.Learners learners = leaders().members().learners();
        return lacking(
                learners != null && learners.demote() != null,
                "learners, and demote or promote, under members");
    }

    public boolean demote(Placement by, NodeId voter, Duration timeout) throws IOException {
        return leaders().demote(by, voter, timeout);
    }

    public boolean addsLearners() {
        MembersSection.Learners learners = leaders().members().learners();
        return learners != null && learners.promote() != null;
    }

    public boolean addLearner(Placement by, Membership.Change.Add addition, Duration timeout)
            throws IOException {
        return leaders().addLearner(by, addition, timeout);
    }

    public List<NodeId> permanentLearners() {
        return description.roles.learners();
    }

    public boolean rejoinsWithData() {
        return leaders().members().rejoinsWithData();
    }

    public boolean changesMembersByItself() {
        return leaders().members().changesByItself();
    }

    final Optional<String> lacking(boolean there, String what) {
        String why = "the description of " + name() + " has no command for it: add " + what;
        return Optional.of(why).filter(it -> !there);
    }

    @Override
    public TestedSystem inVirtualTime() {
        return description.attached instanceof ComposedNodes
                ? YamlSource.of(description.fromImages())
                : this;
    }

    @Override
    public List<Map.Entry<String, String>> configuration() {
        return ConfiguredValues.of(description.file);
    }

    @Override
    public List<String> clientCommand() {
        return description.load.client.stream().map(Template::text).toList();
    }

    @Override
    public Optional<String> cluster() {
        return description.run.cluster();
    }

    @Override
    public void reportSecretsTo(SecretSink secrets) {
        description.commands.reportSecretsTo(secrets);
    }

    @Override
    public Map<String, Boolean> secretNames() {
        return description.run.secrets();
    }

    @Override
    public Optional<LocalDate> date() {
        return description.run.date();
    }

    @Override
    public Optional<List<String>> inheritedVariables() {
        return Optional.ofNullable(description.inherit);
    }

    @Override
    public boolean hasImage() {
        return description.image != null;
    }

    @Override
    public Optional<String> imageName() {
        return Optional.ofNullable(description.image).map(DescribedImage::name);
    }

    @Override
    public Path imageFolder() {
        if (description.image == null) {
            throw new ClusterException(
                    name()
                            + " has no container image: add  docker: {image: NAME},  docker: {packages: [python3]}  or  docker: {build: DIRECTORY}  to its description, or use another --cluster");
        }
        return description.image.directory(name());
    }

    @Override
    public Optional<Path> userDirectory() {
        return Optional.of(description.here);
    }

    @Override
    public List<Path> uploads() {
        return description.ssh.uploads();
    }

    @Override
    public List<String> installCommand() {
        return description.ssh.install();
    }

    @Override
    public SortedMap<String, List<String>> settings() {
        return description.commands.settings.choices();
    }

    @Override
    public TestedSystem withSettings(Map<String, String> values) {
        return YamlSource.of(description.withSettings(values));
    }

    @Override
    public GracefulStop gracefulStop(NodeId node) {
        return service(node).launch() instanceof LaunchTemplate launch
                ? launch.stop()
                : GracefulStop.DEFAULT;
    }

    @Override
    public List<String> dataFiles(NodeId node) {
        return service(node).launch() instanceof LaunchTemplate launch
                ? launch.dataFiles()
                : List.of();
    }

    @Override
    public List<String> chores() {
        return description.chores.stream().map(ServiceReader.Chore::name).distinct().toList();
    }

    @Override
    public void doChore(String name, Placement node, Duration timeout) throws IOException {
        var _ = doChoreWithOutput(name, node, timeout);
    }

    @Override
    public String doChoreWithOutput(String name, Placement node, Duration timeout)
            throws IOException {
        return chore(service(node.id()).name(), name)
                .orElseThrow(() -> new IOException(node.id() + " has no chore " + name))
                .work()
                .run(node, timeout);
    }

    @Override
    public boolean hasChore(String service, String chore) {
        return chore(service, chore).isPresent();
    }

    /// With a compose file, a chore that names no service belongs to those of `compose.nodes`, or to all if there are none.
    private Optional<ServiceReader.Chore> chore(String service, String name) {
        List<String> called =
                description.composed == null ? List.of() : description.composed.called();
        boolean isDefault = called.isEmpty() || called.contains(service);
        return description.chores.stream()
                .filter(chore -> chore.name().equals(name))
                .filter(chore ->
                        chore.service().isEmpty() ? isDefault : chore.service().equals(service))
                .findFirst();
    }

    @Override
    public Map<String, Boolean> tolerates() {
        Map<String, Boolean> tolerates = new LinkedHashMap<>(description.promises.tolerates());
        if (description.formation != null) {
            // After a crash halfway, only an operator knows whether to bootstrap or join again.
            tolerates.putIfAbsent(FIRST_START, false);
        }
        return tolerates;
    }

    @Override
    public List<String> transferLines() {
        return description.transferLines;
    }

    @Override
    public boolean takesMoreNodes() {
        return templates().anyMatch(LaunchTemplate::tellsPeers)
                || (description.formation != null && description.formation.joinsInTurn());
    }

    @Override
    public List<LogInvariant> invariants() {
        return description.promises.invariants();
    }

    @Override
    public OutsideServices outside() {
        return description.outside;
    }

    @Override
    public LogRules logRules() {
        return description.logRules;
    }

    @Override
    public List<CheckProgram> checkPrograms() {
        return description.checks.programs.stream()
                .map(program -> program.withStackPorts(description.publishedPorts()))
                .toList();
    }

    @Override
    public LinkRouting linkRouting() {
        return description.links;
    }

    @Override
    public Optional<String> whyNotInstalled() {
        return templates()
                .map(launch -> launch.start().stream().map(Template::text).toList())
                .flatMap(start -> missing("start", start).stream())
                .findFirst()
                .or(() ->
                        missing(
                                "client",
                                description.load.client.stream().map(Template::text).toList()));
    }

    private Optional<String> missing(String key, List<String> command) {
        String program = command.isEmpty() ? "" : command.getFirst();
        return program.isEmpty()
                        || program.contains("{")
                        || Files.isExecutable(description.here.resolve(program))
                        || Commands.installed(program).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "there is no program \"%s\" on the PATH or in %s: install it, or correct %s in the description of %s"
                                .formatted(program, description.here, key, name()));
    }

    @Override
    public Client open(Placement node, long process) throws Exception {
        return new RoutingClient(
                description,
                node,
                process,
                sessions,
                transcript,
                coded(node, process),
                turnedAway,
                rows);
    }

    @Override
    public boolean createsKeysAtStart() {
        return !description.load.operations.creatingKeys().isEmpty();
    }

    @Override
    public void beginRun(
            int clients,
            Supplier<List<String>> keys,
            Consumer<Map<String, @Nullable Object>> onFlow) {
        sessions = newSessions(clients, onFlow);
        rows = newRowReader();
        isSetUp = false;
        keyCreations.clear();
        for (OwnLoad.Kind kind : description.load.operations.creatingKeys()) {
            keys.get().forEach(key -> keyCreations.add(creation(kind, key)));
        }
    }

    @Override
    public List<Operation> creationsOf(String key) {
        return description.load.operations.creatingKeys().stream()
                .map(kind -> creation(kind, key))
                .toList();
    }

    @Override
    public void renumberClients(int firstId) {
        if (sessions != null) {
            sessions.renumberClients(firstId);
        }
    }

    @Override
    public Deduplication deduplication() {
        return description.load.operations.deduplication;
    }

    @Override
    public void addClient(long process) {
        if (sessions != null) {
            sessions.addClient(process);
        }
    }

    @Override
    public Optional<OperationId> identifyNextRequest(long process) {
        return Optional.ofNullable(sessions).map(ofRun -> ofRun.identifyNextRequest(process));
    }

    private static Operation creation(OwnLoad.Kind kind, String key) {
        return new Operation(kind.name(), key, kind.name() + "-" + key);
    }

    /// Only in a simulation is it certain that the database is the run's own, since no other can be reached there.
    private RowReader newRowReader() {
        SerialCheck serial = description.checks.serial;
        List<String> ignored = serial == null ? List.of() : serial.ignored();
        return new RowReader(
                table -> ignored.contains(RowsRead.pathOf(table)), ProgramWithStreams.isNeeded());
    }

    private @Nullable Sessions newSessions(
            int clients, Consumer<Map<String, @Nullable Object>> onFlow) {
        Operations operations = description.load.operations;
        return operations.needsSessions() || transcript != null
                ? new Sessions(
                        operations.sessionRules(),
                        clients,
                        onFlow,
                        description.commands.secrets(),
                        transcript)
                : null;
    }

    @Override
    public void transcribeTo(Transcript other) {
        transcript = other;
    }

    @Override
    public RequestTemplates requestTemplates() {
        ServiceDescription called = service(usual.clientNodes().getFirst());
        String scheme = description.tls.ports().contains(CLIENT) ? "https://" : "";
        return description.load.templates(
                name ->
                        scheme
                                + description.services.stream()
                                        .filter(service -> service.name().equals(name))
                                        .findFirst()
                                        .orElse(called)
                                        .clientAddress(name),
                description.database == null ? "" : description.database.clientCommand());
    }

    @Override
    public Optional<SerialCheck> comparison() {
        return description.checks.comparison(description.outside);
    }

    @Override
    public boolean hasAccounts() {
        return description.load.operations.hasAccounts();
    }

    @Override
    public int maxTimeouts() {
        return sessions == null
                ? 1
                : sessions.maxTimeouts(description.load.operations.byName.values());
    }

    @Override
    public long turnedAway() {
        return turnedAway.get();
    }

    private @Nullable Client coded(Placement node, long process) throws Exception {
        if (!description.load.client.isEmpty()) {
            return new ProgramClient(
                    program(node), node, process, description.load.operations::isOwn);
        }
        return description.load.clientOf.isEmpty() ? null : other().open(node, process);
    }

    @Override
    public Optional<OwnLoad> ownLoad(String workload) {
        return Optional.ofNullable(description.load.ownLoads.get(workload))
                .map(own -> description.checks.addTo(workload, own));
    }

    @Override
    public boolean serves(NodeId node, String operation) {
        DescribedOperation described = description.load.operations.byName.get(operation);
        return described == null
                || described.service().isEmpty()
                || described.service().equals(serviceName(node));
    }

    private String serviceName(NodeId node) {
        return description.attached instanceof ComposedNodes containers
                ? containers.service(node)
                : usual.of(node).name();
    }

    @Override
    public List<Download> clientLibraries() {
        DatabaseSection database = description.database;
        return database == null ? List.of() : List.of(database.login().driver().download());
    }

    private TestedSystem other() {
        return Systems.named(description.load.clientOf).orElseThrow();
    }

    private synchronized ClientProgram program(Placement node) {
        if (program == null) {
            Path log = node.directory().resolveSibling("client.log");
            List<String> command = Template.command(description.load.client, node, node);
            Map<String, String> variables =
                    ProgramWithStreams.isNeeded() && description.inherit != null
                            ? Variables.of(this, System.getenv(), command.getFirst())
                            : description.commands.withExported(System.getenv());
            Shell.Job job = new Shell.Job(command, variables, description.here);
            program = new ClientProgram(command, description.commands.adaptClientProgram(job), log);
        }
        return program;
    }

    @Override
    public void prepare(Client client) throws Exception {
        RoutingClient routing = (RoutingClient) client;

        boolean resumesKeys = isSetUp && !keyCreations.isEmpty();
        if (!resumesKeys && description.load.operations.call(Operations.SETUP).isPresent()) {
            routing.setUp(new Operation(Operations.SETUP, null, null));
        }
        isSetUp = true;
        if (routing.coded instanceof ProgramClient program) {
            setsUp = true;
            program.setUp(description.commands.seen(program.node()));
            setsUp = false;
        } else if (routing.coded != null) {
            other().prepare(routing.coded);
        }
        while (!keyCreations.isEmpty()) {
            routing.setUp(keyCreations.getFirst());
            keyCreations.removeFirst();
        }
    }

    @Override
    public Optional<String> waitsFor() {
        return setsUp ? Optional.of("the client program to answer setup") : Optional.empty();
    }

    @Override
    public synchronized void close() {
        rows.close();
        if (program != null) {
            program.close();
            program = null;
        }
    }

    @Override
    public Failover failover() {
        return description.failoverKeys.failover();
    }

    @Override
    public Optional<Availability> availability(int nodes) {
        return description.failoverKeys.availability();
    }
}
