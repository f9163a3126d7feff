package dev.ordeal.nemesis.cluster.disks;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.FileDamage.Kind;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class FileChangeTest {
    private static final byte[] RECORDS = "first record, second record".getBytes(US_ASCII);

    private static FileChange draw(Kind kind, byte[] content, long seed) {
        return FileChange.draw(kind, "log", content, new SplittableRandom(seed)).orElseThrow();
    }

    private static byte[] appended(byte[] content) {
        byte[] longer = Arrays.copyOf(content, content.length + 1);
        longer[content.length] = '!';
        return longer;
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void theDamageIsInTheUsedPartOfAPreallocatedFile(Kind kind) {
        byte[] preallocated = Arrays.copyOf(RECORDS, 100_000);
        for (long seed = 0; seed < 50; seed++) {
            FileChange change = draw(kind, preallocated, seed);
            assertThat(Arrays.mismatch(change.damaged(), preallocated))
                    .isBetween(0, RECORDS.length - 1);
            assertThat(change.undoneIn(change.damaged())).hasValue(preallocated);
        }
        assertThat(FileChange.draw(kind, "log", new byte[100], new SplittableRandom(1))).isEmpty();
    }

    @Test
    void aFlipIsUndoneWithoutLosingLaterRecords() {
        FileChange change = draw(Kind.FLIP, RECORDS, 1);
        assertThat(change.undoneIn(appended(change.damaged()))).hasValue(appended(RECORDS));
    }

    @Test
    void aFlipCannotBeUndoneInAFileThatWasRewritten() {
        FileChange change = draw(Kind.FLIP, RECORDS, 1);
        assertThat(change.undoneIn(RECORDS)).isEmpty();
        assertThat(change.undoneIn(new byte[0])).isEmpty();
    }

    @Test
    void aTruncationCannotBeUndoneAfterTheNodeHasWritten() {
        FileChange change = draw(Kind.TRUNCATE, RECORDS, 1);
        assertThat(change.undoneIn(appended(change.damaged()))).isEmpty();
    }
}
