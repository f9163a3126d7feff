package dev.ordeal.cli.init;

import dev.ordeal.cli.terminal.OrdealCommand;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "completion",
        description = {
            "Prints a completion script for bash and zsh.",
            "To load it: source <(ordeal completion)"
        })
public final class CompletionCommand extends OrdealCommand {
    /// How picocli completes the value of an option with this label.
    private static final String ONE = "compReplyArray \"${%s_option_args[@]}\"";

    /// The last one of several faults, after those that are typed already.
    private static final String OF_LIST =
            "compgen -P \"${curr_word%\"${curr_word##*,}\"}\" -W \"${LIST_option_args[*]}\" -- \"${curr_word##*,}\"";

    /// A system, or the file that describes one.
    private static final String OR_FILE =
            ONE.formatted("NAME") + "; compgen -f -- \"${curr_word}\"";

    @Override
    public Integer call() {
        CommandLine whole = commandLine().getCommandSpec().root().commandLine();
        String script = AutoComplete.bash("ordeal", whole).replace(ONE.formatted("LIST"), OF_LIST);
        out().println(script.replace(ONE.formatted("NAME"), OR_FILE));
        return 0;
    }
}
