package dev.ordeal.junit;

import static dev.ordeal.junit.ShownOutput.assertShows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What [DocumentsIT] must notice in a page.
@Tag("smoke")
final class WrongPagesIT {
    @TempDir private Path folder;

    @Test
    void aRightPagePasses() throws Exception {
        PageShell shell = new PageShell(folder, folder);
        String printed = shell.run("mkdir a && cd a\necho one\nfalse  # exit code 1\necho two");
        assertShows(printed, "one\nt…o");
        assertThat(shell.directory()).hasFileName("a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "false\ntrue",
                "false | cat",
                "true # exit code 1",
                "(exit 2) # exit code 1"
            })
    void anotherExitCodeFails(String block) {
        assertThatThrownBy(() -> new PageShell(folder, folder).run(block))
                .hasMessageContaining("the exit code of " + block.lines().toList().getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {"two\none", "one\none", "one…two", "three"})
    void otherLinesFail(String shown) {
        assertThatThrownBy(() -> assertShows("one\ntwo\n", shown))
                .hasMessageContaining("is missing or out of order");
    }
}
