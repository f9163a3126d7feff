package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.nemesis.jvm.LinuxCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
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
        assumeTrue(LinuxCluster.whyNot().isEmpty(), "no virtual time here");
        List<Block> blocks = Block.of("your-raft.md");

        PageShell.withOrdeal(folder).carryOut(blocks);

        String shown =
                blocks.stream()
                        .filter(block -> block.language().equals("yaml") && block.file().isEmpty())
                        .map(Block::text)
                        .collect(Collectors.joining());
        assertThat(folder.resolve("raft/ordeal.yaml")).content().endsWith(shown);
    }

    @Test
    @Tag("landing")
    void theWrongLinesAreInTheExample() throws IOException {
        Path store =
                Path.of(
                        System.getProperty("ordeal.home"),
                        "cli/src/main/resources/dev/ordeal/workloads/cli/init/raft/image/store.go");

        assertThat(Block.of("your-raft.md"))
                .filteredOn(block -> block.language().equals("go"))
                .singleElement()
                .satisfies(block -> assertThat(store).content().contains(block.text()));
    }
}
