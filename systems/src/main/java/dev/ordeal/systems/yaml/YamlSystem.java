package dev.ordeal.systems.yaml;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.DescribedSystem;
import dev.ordeal.systems.fetch.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A system that a [file][Description] describes, with a [client program][ClientProgram].
class YamlSystem extends DescribedSystem implements AutoCloseable {
    private final Description description;
    private @Nullable ClientProgram program;
    private volatile boolean setsUp;

    YamlSystem(Description description) {
        super(description.name, "", description.nodes, List.of());
        this.description = description;
        ports = description.ports;
        claims = description.claims;
        readyIsAnAnswer = description.ready != null;
    }

    @Override
    public Launch launch(Placement node) {
        if (description.leaders != null) {
            description.leaders.launched(node);
        }
        Launch launch = Launch.of(description.start.stream().map(word -> word.fill(node)).toList());
        for (var variable : description.environment.entrySet()) {
            launch = launch.env(variable.getKey(), variable.getValue().fill(node));
        }
        for (var file : description.files.entrySet()) {
            launch = launch.file(file.getKey(), file.getValue().fill(node));
        }
        return launch;
    }

    @Override
    public boolean knowsOnlyPorts() {
        List<Template> told = new ArrayList<>(description.start);
        told.addAll(description.environment.values());
        told.addAll(description.files.values());
        return told.stream().anyMatch(Template::tellsPort)
                && told.stream().noneMatch(Template::tellsHost);
    }

    /// An answer about the leader that cannot be understood ends the run here, and not at the first strike at a leader.
    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        Question question = description.ready;
        if (question == null && !node.accepts(description.readyPort, timeout)) {
            return false;
        }
        if (question != null && question.ask(node, timeout).isEmpty()) {
            throw new IOException("its condition \"ready\" does not hold");
        }
        if (description.leaders != null) {
            try {
                var unused = status(node, timeout);
            } catch (IOException e) {
                // It may not know yet who leads.
            }
        }
        return true;
    }

    private Leaders leaders() {
        return Objects.requireNonNull(description.leaders);
    }

    /// For [Leadership], which systems have whose description has `leader`.
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        return leaders().status(node, timeout);
    }

    /// For [Membership], which systems have whose description has `members`.
    public boolean change(Placement by, Membership.Change change, Duration timeout)
            throws IOException {
        return leaders().change(by, change, timeout);
    }

    /// For [Membership] too.
    public Optional<String> whyNoTransfer() {
        return lacking(leaders().transfers(), "transfer under members");
    }

    final Optional<String> lacking(boolean there, String what) {
        String why = "the description of " + name() + " has no command for it: add " + what;
        return Optional.of(why).filter(it -> !there);
    }

    @Override
    public LogRules logRules() {
        return description.logRules;
    }

    @Override
    public List<CheckProgram> checkPrograms() {
        return description.checks;
    }

    @Override
    public LinkRouting linkRouting() {
        return description.links;
    }

    @Override
    public Optional<String> whyNotInstalled() {
        List<String> start = description.start.stream().map(Template::text).toList();
        return missing("start", start).or(() -> missing("client", description.client));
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
        return description.client.isEmpty()
                ? other().open(node, process)
                : new ProgramClient(program(node), node, process);
    }

    private TestedSystem other() {
        return Systems.named(description.clientOf).orElseThrow();
    }

    private synchronized ClientProgram program(Placement node) {
        if (program == null) {
            Path log = node.directory().resolveSibling("client.log");
            program = new ClientProgram(description.client, description.here, log);
        }
        return program;
    }

    @Override
    public void prepare(Client client) throws Exception {
        if (client instanceof ProgramClient program) {
            setsUp = true;
            program.setUp();
            setsUp = false;
        } else {
            other().prepare(client);
        }
    }

    @Override
    public Optional<String> waitsFor() {
        return setsUp ? Optional.of("the client program to answer setup") : Optional.empty();
    }

    @Override
    public synchronized void close() {
        if (program != null) {
            program.close();
            program = null;
        }
    }
}
