package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.ssh.SshTarget;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Provides the name of this program for commands that it prints.
public final class Program {
    /// Words that mean the same to a shell without quotes.
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private static final Set<String> RUNS_STORED_PLAN = Set.of("replay", "retest", "shrink");

    private Program() {}

    /// The command that the user typed: `ordeal` if it is on the `PATH`, otherwise its path. The launchers set it.
    public static String name() {
        return System.getProperty("ordeal.program", "./ordeal");
    }

    /// The command line that runs this program with these arguments. A shell reads it as they are, also if they have spaces.
    public static String command(List<String> arguments) {
        Stream<String> words =
                Stream.of(List.of(name()), arguments, listHostsOption(arguments))
                        .flatMap(List::stream);
        return words.map(Program::quoted).collect(Collectors.joining(" "));
    }

    /// A stored plan names no host, so a command that runs one gets the hosts that this process was given.
    private static List<String> listHostsOption(List<String> arguments) {
        String hosts = System.getProperty(SshTarget.PROPERTY);
        return hosts != null
                        && !arguments.isEmpty()
                        && RUNS_STORED_PLAN.contains(arguments.getFirst())
                ? List.of("--hosts", hosts)
                : List.of();
    }

    public static String command(Object... arguments) {
        return command(Stream.of(arguments).map(Object::toString).toList());
    }

    /// Returns a word as a shell must get it.
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
