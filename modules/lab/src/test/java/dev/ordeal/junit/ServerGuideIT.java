package dev.ordeal.junit;

import static dev.ordeal.testing.Installed.assumePrograms;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Does what "Test a server in any language" says, as [DocumentsIT] does for the other pages.
final class ServerGuideIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Path EXAMPLE = HOME.resolve("examples/mongodb");
    private static final String END_OF_STEPS = "\n## The description\n";

    @Test
    @Tag("nightly")
    @Timeout(900)
    void theStepsTakeMongoDbToItsFirstNight(@TempDir Path folder) throws Exception {
        assumePrograms("mongod", "python3", "ip", "iptables");
        for (String file : List.of("ordeal.yaml", "client.py")) {
            Files.copy(EXAMPLE.resolve(file), folder.resolve(file));
        }

        PageShell.withOrdeal(folder).carryOut(readSteps());
    }

    @Test
    @Tag("landing")
    void theStepsQuoteTheFilesOfTheExample() throws IOException {
        assertThat(EXAMPLE.resolve("ordeal.yaml")).hasContent(String.join("", listQuotes("yaml")));
        assertThat(EXAMPLE.resolve("client.py")).content().contains(listQuotes("python"));
    }

    @Test
    @Timeout(300)
    void theDescriptionRunsTheStoreOfTheTutorial(@TempDir Path folder) throws Exception {
        assumePrograms("python3");
        String page = readPage();

        PageShell.withOrdeal(folder).carryOut(Block.in(page.substring(page.indexOf(END_OF_STEPS))));
    }

    /// Returns the steps' blocks in this language, except for the files that the reader is to write.
    private static List<String> listQuotes(String language) throws IOException {
        return readSteps().stream()
                .filter(block -> block.language().equals(language) && block.file().isEmpty())
                .map(Block::text)
                .toList();
    }

    private static List<Block> readSteps() throws IOException {
        String page = readPage();
        return Block.in(page.substring(0, page.indexOf(END_OF_STEPS)));
    }

    private static String readPage() throws IOException {
        return Files.readString(HOME.resolve("docs/your-system.md"));
    }
}
