package dev.ordeal.nemesis.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TarFilesTest {
    @Test
    void anArchiveThatBreaksOffLeavesTheEarlierCopy(@TempDir Path node, @TempDir Path copy)
            throws IOException {
        Files.writeString(node.resolve("node.log"), "line\n".repeat(2_000));
        Path followed = Files.writeString(copy.resolve("node.log"), "line\n".repeat(1_000));
        byte[] archive = TarFiles.pack(node, List.of("node.log"));

        assertThatThrownBy(() -> TarFiles.unpack(new ByteArrayInputStream(archive, 0, 3_000), copy))
                .isInstanceOf(IOException.class);

        assertThat(followed).hasSize(5_000);
        assertThat(copy).isDirectoryNotContaining(file -> !file.equals(followed));
    }
}
