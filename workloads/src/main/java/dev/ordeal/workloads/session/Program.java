package dev.ordeal.workloads.session;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Provides the name of this program for commands that it prints.
public final class Program {
    /// Words that mean the same to a shell without quotes.
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private Program() {}

    /// The command that the user typed: `ordeal` if it is on the `PATH`, otherwise its path. The launchers set it.
    public static String name() {
        return System.getProperty("ordeal.program", "./ordeal");
    }

    /// The command line that runs this program with these arguments. A shell reads it as they are, also if they have spaces.
    public static String command(List<String> arguments) {
        Stream<String> words = Stream.concat(Stream.of(name()), arguments.stream());
        return words.map(Program::quoted).collect(Collectors.joining(" "));
    }

    public static String command(Object... arguments) {
        return command(Stream.of(arguments).map(Object::toString).toList());
    }

    /// Returns a word as a shell must get it.
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
