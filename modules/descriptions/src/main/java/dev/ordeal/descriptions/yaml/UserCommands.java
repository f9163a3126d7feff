package dev.ordeal.descriptions.yaml;

import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.Shells;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs the commands of a description, in its directory: on the machines of the cluster, or on this one until there is a cluster.
final class UserCommands {
    final Path here;
    final Settings settings;
    private volatile @Nullable Shells shells;
    private volatile Map<String, String> exported = Map.of();
    private volatile SecretSink secrets = SecretSink.NONE;

    UserCommands(Path here, Settings settings) {
        this.settings = settings;
        this.here = here;
    }

    void runIn(Shells cluster) {
        shells = cluster;
    }

    void reportSecretsTo(SecretSink sink) {
        secrets = sink;
    }

    /// Receives what the commands and the requests of the description send, print and keep.
    SecretSink secrets() {
        return secrets;
    }

    /// Gives these variables to all commands outside containers.
    void export(Map<String, String> variables) {
        exported = variables;
    }

    Map<String, String> withExported(Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.putAll(exported);
        return variables;
    }

    /// The addresses and directories of a node for commands.
    ///
    /// @param node as seen from this machine
    Placement seen(Placement node) {
        Shells cluster = shells;
        return cluster == null ? node : cluster.seenByCommands(node.id());
    }

    Shell.Exit onNode(NodeId node, List<String> command, Duration limit) throws IOException {
        Shells cluster = shells;
        Shell shell = cluster == null ? LocalShell.PLAIN : cluster.shell(node);
        return inShell(shell, command, limit);
    }

    Shell.Exit inShell(Shell shell, List<String> command, Duration limit) throws IOException {
        return run(shell, new Shell.Job(command, exported, here), limit);
    }

    Shell.Exit inContainer(NodeId node, List<String> command, Duration limit) throws IOException {
        return run(
                Objects.requireNonNull(shells).exec(node),
                new Shell.Job(command, Map.of(), here),
                limit);
    }

    Shell.Exit asClient(List<String> command, Map<String, String> environment, Duration limit)
            throws IOException {
        return run(clientShell(), new Shell.Job(command, withExported(environment), here), limit);
    }

    private Shell.Exit run(Shell shell, Shell.Job job, Duration limit) throws IOException {
        Shell.Exit exit = shell.run(job, limit);
        registerSecrets(job, exit);
        return exit;
    }

    void registerSecrets(Shell.Job job, Shell.Exit exit) {
        secrets.addCommand(job.command());
        secrets.addText(exit.output());
        secrets.addText(exit.errors());
    }

    /// See [Shells#adaptClientProgram].
    Shell.Job adaptClientProgram(Shell.Job program) {
        Shells cluster = shells;
        return cluster == null ? program : cluster.adaptClientProgram(program);
    }

    Shell clientShell() {
        Shells cluster = shells;
        return cluster == null ? LocalShell.PLAIN : cluster.clientShell();
    }
}
