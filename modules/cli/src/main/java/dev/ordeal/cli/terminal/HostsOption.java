package dev.ordeal.cli.terminal;

import dev.ordeal.checker.io.TextFiles;
import dev.ordeal.nemesis.ssh.SshTarget;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The option `--hosts`. It becomes a setting of this process while picocli parses the command line, because plans name no host.
public final class HostsOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private boolean isGiven;

    @Option(
            names = "--hosts",
            paramLabel = "HOSTS",
            description =
                    "The hosts of --cluster ssh, as your ssh command knows them: db-a,db-b,admin@db-c. Write ssh://db-a:2222 for a port. A path such as ./nodes is a file with a host in each line. Default: the variable ORDEAL_HOSTS.")
    void setHosts(@Nullable String typed) {
        if (typed == null) {
            return;
        }
        try {
            String hosts = SshTarget.joinLines(readIfFile(typed));
            var _ = SshTarget.parseAll(hosts);
            System.setProperty(SshTarget.PROPERTY, hosts);
        } catch (IOException e) {
            String problem =
                    "--hosts: cannot read the file %s: %s".formatted(typed, Failure.inOneLine(e));
            throw new ParameterException(command.commandLine(), problem, e);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), "--hosts: " + e.getMessage(), e);
        }
        isGiven = true;
    }

    /// Returns the text of the file that the option names, or else the same text. An entry for a host has a slash only after a colon.
    private static String readIfFile(String typed) throws IOException {
        boolean isPath = typed.matches("[^:,]*/.*|[^:,]*\\.txt");
        return isPath ? TextFiles.decode(Files.readAllBytes(Path.of(typed))) : typed;
    }

    public boolean isGiven() {
        return isGiven;
    }

    /// Checks that the option fits the cluster of a new run.
    public void requireFor(ClusterKind kind) {
        WrongArgument.when(
                isGiven && kind != ClusterKind.SSH,
                "--hosts is for --cluster ssh, but this run has the cluster %s: add --cluster ssh",
                kind.word());
        requireIfNeeded(kind);
    }

    /// Checks that there are hosts, if this kind of cluster needs them.
    public static void requireIfNeeded(ClusterKind kind) {
        if (kind == ClusterKind.SSH) {
            var _ = WrongArgument.ifRefused(SshTarget::requireConfigured);
        }
    }
}
