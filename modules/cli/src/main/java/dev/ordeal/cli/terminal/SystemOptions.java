package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// The options that systems add to a command. Those of another system than the tested one are accepted, so that one campaign can have several
/// systems.
@Command // Else picocli refuses this mixin where no system has an option.
public final class SystemOptions {
    /// By name. Of two systems with the same option, the first one describes it.
    private final Map<String, SystemOption> declared = new LinkedHashMap<>();

    @SuppressWarnings("NullAway.Init") // picocli calls the setter
    private CommandSpec mixin;

    @Spec
    void declareIn(CommandSpec spec) {
        mixin = spec;
        addNewOnesTo(spec);
    }

    /// Adds the options of the systems that were just loaded, if the command has the options of systems.
    static void refresh(CommandSpec command) {
        for (CommandSpec mixin : command.mixins().values()) {
            if (mixin.userObject() instanceof SystemOptions options) {
                options.addNewOnesTo(command);
            }
        }
    }

    private void addNewOnesTo(CommandSpec command) {
        for (TestedSystem system : Systems.all()) {
            for (SystemOption option : system.options()) {
                if (declared.putIfAbsent(option.name(), option) == null) {
                    command.addOption(flag(option));
                }
            }
        }
    }

    private static OptionSpec flag(SystemOption option) {
        return OptionSpec.builder("--" + option.name())
                .type(String.class)
                .paramLabel(option.words().isEmpty() ? "N" : String.join("|", option.words()))
                .description(
                        option.description().replace("%", "%%")
                                + " Default: "
                                + option.usual()
                                + ".")
                .build();
    }

    /// The typed values, by the names of their options.
    ///
    /// @throws WrongArgument if an option does not take its value
    public Map<String, String> chosen(TestedSystem tested) {
        ParseResult parsed = mixin.commandLine().getParseResult();
        Map<String, String> chosen = new TreeMap<>();
        for (SystemOption option : options(tested)) {
            OptionSpec typed = parsed.matchedOption("--" + option.name());
            if (typed != null) {
                String value = typed.getValue();
                require(option, value);
                chosen.put(option.name(), value);
            }
        }
        return chosen;
    }

    /// The values of all options, typed or not.
    public Map<String, String> values(TestedSystem tested) {
        return SystemOption.values(options(tested), chosen(tested));
    }

    private Collection<SystemOption> options(TestedSystem tested) {
        Map<String, SystemOption> options = new LinkedHashMap<>(declared);
        tested.options().forEach(option -> options.replace(option.name(), option));
        return options.values();
    }

    private static void require(SystemOption option, String value) {
        String flag = "--" + option.name();
        if (!option.words().isEmpty()) {
            new Choices(option::words).requireFor(flag, value);
            return;
        }
        try {
            WrongArgument.when(
                    Integer.parseInt(value) < 1, "%s must be at least 1, not %s", flag, value);
        } catch (NumberFormatException e) {
            throw new WrongArgument(
                    "%s: '%s' is not a whole number up to %s", flag, value, Integer.MAX_VALUE);
        }
    }
}
