package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Users look up the words of a message in `verdicts.md`, so its tables of undecided verdicts and failed starts must quote the program.
final class UndecidedPageTest {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Pattern JOINED_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

    @Test
    void eachQuotedMessageIsInTheSources() throws IOException {
        Set<String> missing = new TreeSet<>(quotations());
        assertThat(missing).contains("the machine was overloaded");

        for (Path sources : Modules.findInEach("src/main/java")) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String source = JOINED_LITERALS.matcher(Files.readString(file)).replaceAll("");
                    missing.removeIf(source::contains);
                }
            }
        }

        assertThat(missing).isEmpty();
    }

    /// The texts of the first column, between its semicolons and ellipses.
    private static List<String> quotations() throws IOException {
        return Files.readAllLines(HOME.resolve("docs/reference/verdicts.md")).stream()
                .dropWhile(line -> !line.equals("## Undecided"))
                .filter(line -> line.startsWith("| ") && !line.startsWith("| message |"))
                .flatMap(row -> Stream.of(row.split("\\|", -1)[1].split("[;…]", -1)))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
