package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.virtual.LinuxCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Does what "Test your Raft" says, as [DocumentsIT] does for the other pages.
final class RaftGuideIT {
    @Test
    @Tag("docker")
    @Tag("nightly")
    @Timeout(1200)
    void theStoreLosesAWriteUntilTheWrongLineIsDeleted(@TempDir Path folder) throws Exception {
        LinuxCluster.whyNot().ifPresent(Assumptions::abort);

        PageShell.withOrdeal(folder).carryOut(Block.of("your-raft.md"));
    }

    @Test
    @Tag("landing")
    void theGuideQuotesTheFilesOfTheExample() throws IOException {
        Path example =
                Path.of(
                        System.getProperty("ordeal.home"),
                        "modules/cli/src/main/resources/dev/ordeal/cli/init/raft");

        assertThat(example.resolve("ordeal.yaml")).content().endsWith(joinBlocks("yaml"));
        assertThat(example.resolve("image/store.go")).content().contains(joinBlocks("go"));
    }

    /// The text of the guide's blocks in this language, except for the files that the reader is to write.
    private static String joinBlocks(String language) throws IOException {
        String text =
                Block.of("your-raft.md").stream()
                        .filter(block ->
                                block.language().equals(language) && block.file().isEmpty())
                        .map(Block::text)
                        .collect(Collectors.joining());
        assertThat(text).isNotEmpty();
        return text;
    }
}
