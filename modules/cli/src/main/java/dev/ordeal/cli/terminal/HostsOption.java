package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.ssh.SshTarget;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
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
                    "The hosts of --cluster ssh, as your ssh command knows them: db-a,db-b,admin@db-c. Default: the variable ORDEAL_HOSTS.")
    void setHosts(@Nullable String typed) {
        if (typed == null) {
            return;
        }
        try {
            var _ = SshTarget.parseAll(typed);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), "--hosts: " + e.getMessage(), e);
        }
        System.setProperty(SshTarget.PROPERTY, typed);
        isGiven = true;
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
