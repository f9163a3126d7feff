package dev.ordeal.cli.terminal;

import dev.ordeal.workloads.campaign.Campaign;
import java.io.PrintWriter;
import java.util.List;

/// The way to the machines that `--master` names. Another jar names it in `META-INF/services/dev.ordeal.cli.terminal.MasterConnection`.
public interface MasterConnection {
    /// Whether this process is connected to a master already.
    boolean isOpen();

    /// Runs a command line of Ordeal in a process that is connected to this master, and returns its exit code.
    int runConnected(String master, List<String> arguments, PrintWriter err)
            throws InterruptedException;

    /// Carries out units on the cores of the machines. The connection must be open.
    Campaign cores();

    /// Carries out units that not every machine can. A machine where two units failed gets no more.
    Campaign machines();
}
