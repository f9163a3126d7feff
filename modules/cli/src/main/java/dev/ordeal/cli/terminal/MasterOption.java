package dev.ordeal.cli.terminal;

import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Threads;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

public final class MasterOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--master",
            paramLabel = "URL",
            description =
                    "Run on an Apache Spark cluster, for example spark://host:7077. The first use downloads Spark (130 MB), unless SPARK_HOME names one. Default: the threads of this process.")
    private @Nullable String master;

    /// Whether other machines do the work. A process that they started themselves has them without this option.
    public boolean isGiven() {
        return master != null || openConnection().isPresent();
    }

    /// Runs the whole command in a process that is connected to the master, if this is none. Empty if the command can go on here.
    public Optional<Integer> answerElsewhere() throws InterruptedException {
        if (master == null || openConnection().isPresent()) {
            return Optional.empty();
        }
        MasterConnection connection = connection().orElseThrow();
        CommandLine ordeal = command.root().commandLine();
        List<String> arguments = ordeal.getParseResult().originalArgs();
        return Optional.of(connection.runConnected(master, arguments, ordeal.getErr()));
    }

    public Campaign campaign() {
        return openConnection().map(MasterConnection::cores).orElseGet(Threads::new);
    }

    /// For runs that not every machine can carry out.
    public Campaign machines() {
        return openConnection().map(MasterConnection::machines).orElseGet(Threads::new);
    }

    private static Optional<MasterConnection> connection() {
        return ServiceLoader.load(MasterConnection.class).findFirst();
    }

    private static Optional<MasterConnection> openConnection() {
        return connection().filter(MasterConnection::isOpen);
    }
}
