package dev.ordeal.cli.terminal;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// What all commands have in common: the form of their help, and where they print. A wrong argument is a [WrongArgument].
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public abstract class OrdealCommand implements Callable<Integer> {
    @Spec private CommandSpec command;

    protected final CommandLine commandLine() {
        return command.commandLine();
    }

    protected final PrintWriter out() {
        return commandLine().getOut();
    }

    protected final PrintWriter err() {
        return commandLine().getErr();
    }
}
