package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `valid-rules.md` promises that a valid verdict has no other reservations than those in its table.
final class BoundsPageTest {
    @Test
    void tableListsEachKindOfBoundAndNoOther() throws IOException {
        Path page = Path.of(System.getProperty("ordeal.home"), "docs/reference/valid-rules.md");

        List<String> listed =
                Files.readAllLines(page).stream()
                        .dropWhile(line -> !line.startsWith("| bound |"))
                        .skip(2)
                        .takeWhile(line -> line.startsWith("|"))
                        .map(row -> row.split("`", 3)[1])
                        .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Bound.Kind.values()).map(Bound.Kind::id).toList());
    }
}
