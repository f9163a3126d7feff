package dev.ordeal.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// The reference of commands is made from their complete help; `-Drewrite` writes it. Only the text before its first table is written
/// by hand.
final class CommandsPageTest {
    private static final Path PAGE =
            Path.of(System.getProperty("ordeal.home"), "docs/reference/commands.md");
    private static final String TABLE_HEAD = "| command | purpose |\n|---|---|\n";

    /// A heading in the list of all commands, and the indented lines below it.
    private static final Pattern GROUP = Pattern.compile("(?m)^(\\S.*):\n((?:  .*\n)++)");

    /// A line of that list that begins with a command, and is no example.
    private static final Pattern LISTED_COMMAND = Pattern.compile("(?m)^  (?!ordeal )([a-z-]+)");

    private final CommandLine ordeal = Main.commandLine();
    private final StringBuilder table = new StringBuilder(TABLE_HEAD);
    private final StringBuilder sections = new StringBuilder();

    @Test
    void thePageHasTheHelpOfEveryCommand() throws IOException {
        for (Matcher group = GROUP.matcher(printHelp("")); group.find(); ) {
            addGroup(group.group(1), group.group(2));
        }
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(TABLE_HEAD)) + table + sections;
        if (System.getProperty("rewrite") != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(ordeal.getSubcommands().values())
                .filteredOn(command -> !command.getCommandSpec().usageMessage().hidden())
                .allSatisfy(command ->
                        assertThat(expected)
                                .contains("### ordeal " + command.getCommandName() + "\n"));
        assertThat(PAGE).as("write it again with -Drewrite").hasContent(expected);
    }

    private void addGroup(String heading, String lines) {
        var names = LISTED_COMMAND.matcher(lines).results().map(line -> line.group(1)).toList();
        if (!names.isEmpty()) {
            sections.append("\n## %s\n".formatted(heading));
        }
        for (String name : names) {
            CommandLine command = requireNonNull(ordeal.getSubcommands().get(name), name);
            table.append(
                    "| [`%1$s`](#ordeal-%1$s) | %2$s |\n"
                            .formatted(name, describePurpose(command)));
            addSection("###", name, command);
        }
    }

    private void addSection(String headingMark, String name, CommandLine command) {
        sections.append(
                "\n%s ordeal %s\n\n%s\n\n```\n%s```\n"
                        .formatted(headingMark, name, describePurpose(command), printHelp(name)));
        command.getSubcommands().values().stream()
                .distinct()
                .forEach(inner ->
                        addSection(headingMark + "#", name + " " + inner.getCommandName(), inner));
    }

    private static String describePurpose(CommandLine command) {
        return command.getCommandSpec().usageMessage().description()[0];
    }

    private static String printHelp(String command) {
        StringWriter out = new StringWriter();
        String[] arguments = ("help --all " + command).strip().split(" ");
        assertThat(Main.commandLine().setOut(new PrintWriter(out, true)).execute(arguments))
                .isZero();
        return out.toString();
    }
}
