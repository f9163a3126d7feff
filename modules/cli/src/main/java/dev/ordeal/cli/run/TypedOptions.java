package dev.ordeal.cli.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;

/// Gives back the options that the user typed, for a command line that does the same again.
final class TypedOptions {
    private TypedOptions() {}

    static List<String> after(
            List<String> beginning, CommandLine command, Predicate<String> isLeftOut) {
        List<String> words = new ArrayList<>(beginning);
        for (var option : command.getCommandSpec().options()) {
            String name = option.longestName();
            if (command.getParseResult().hasMatchedOption(option)
                    && !List.of("--json", "--verbose", "--help").contains(name)
                    && !isLeftOut.test(name)) {
                if (option.arity().max() == 0) {
                    words.add(name);
                } else {
                    option.originalStringValues().forEach(it -> words.addAll(List.of(name, it)));
                }
            }
        }
        return words;
    }
}
