package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RecordDigests.Digest;
import dev.ordeal.results.record.RecordDigests.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The larger sizes make blocks and last lines that do not fit into the buffer.
final class RecordDigestsTest {
    @TempDir Path folder;

    private static byte[] twoLines(int firstBytes, int lastBytes) {
        byte[] content = new byte[firstBytes + lastBytes];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) ('a' + i % 23);
        }
        if (firstBytes > 0) {
            content[firstBytes - 1] = '\n';
        }
        content[content.length - 1] = '\n';
        return content;
    }

    private Path write(byte[] content) throws IOException {
        return Files.write(folder.resolve("history.jsonl"), content);
    }

    @ParameterizedTest
    @CsvSource({"0,1", "0,70000", "1,1", "100,28", "5,65536", "5,65537", "17000000,200000"})
    void theDigestIsThatOfTheWholeContent(int firstBytes, int lastBytes) throws IOException {
        byte[] content = twoLines(firstBytes, lastBytes);
        int blockSize = Math.max(64, content.length / 256 + 1);
        List<Long> blocks = new ArrayList<>();
        for (int from = 0; from < content.length; from += blockSize) {
            CRC32 crc = new CRC32();
            crc.update(content, from, Math.min(blockSize, content.length - from));
            blocks.add(crc.getValue());
        }

        assertThat(Digest.of(write(content)))
                .isEqualTo(new Digest(content.length, firstBytes, blockSize, blocks));
    }

    @ParameterizedTest
    @CsvSource({"200,30", "17000000,200000"})
    void tellsTornCutAndChangedFilesApart(int firstBytes, int lastBytes) throws IOException {
        byte[] content = twoLines(firstBytes, lastBytes);
        Digest digest = Digest.of(write(content));

        assertThat(digest.compare(write(content))).isEqualTo(State.SAME);
        assertThat(digest.compare(write(Arrays.copyOf(content, firstBytes + 1))))
                .isEqualTo(State.TORN);
        assertThat(digest.compare(write(Arrays.copyOf(content, firstBytes)))).isEqualTo(State.CUT);
        assertThat(digest.compare(write(Arrays.copyOf(content, content.length + 1))))
                .isEqualTo(State.CHANGED);
        content[firstBytes / 3]++;
        assertThat(digest.compare(write(content))).isEqualTo(State.CHANGED);
        assertThat(digest.compare(write(Arrays.copyOf(content, firstBytes))))
                .isEqualTo(State.CHANGED);
    }
}
