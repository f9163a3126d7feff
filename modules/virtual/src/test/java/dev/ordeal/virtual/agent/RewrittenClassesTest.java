package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RewrittenClassesTest {
    private static final byte[] ORIGINAL = {1, 2, 3};
    private static final long KEY = RewrittenClasses.key(ORIGINAL, 1);
    private static final byte[] CHANGED = {4, 5, 6, 7};

    @TempDir Path folder;
    private Path file;

    @BeforeEach
    void keepOne() {
        file = folder.resolve("classes-1");
        keep(KEY, CHANGED);
        keep(RewrittenClasses.key(ORIGINAL, 0), new byte[0]);
    }

    private void keep(long key, byte[] changed) {
        RewrittenClasses classes = new RewrittenClasses(file);
        classes.add(key, changed);
        classes.save();
    }

    @Test
    void theNextJvmFindsThem() {
        RewrittenClasses next = new RewrittenClasses(file);
        assertThat(next.get(KEY)).isEqualTo(CHANGED);
        assertThat(next.get(RewrittenClasses.key(ORIGINAL, 0))).isEmpty();
        assertThat(next.get(RewrittenClasses.key(ORIGINAL, 2))).isNull();
        assertThat(next.get(RewrittenClasses.key(CHANGED, 1))).isNull();
    }

    @Test
    void whateverIsWrongWithTheFileNoClassIsWrong() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            byte[] flipped = whole.clone();
            flipped[i] ^= 1;
            for (byte[] damaged : new byte[][] {flipped, Arrays.copyOf(whole, i)}) {
                Files.write(file, damaged);
                byte[] found = new RewrittenClasses(file).get(KEY);
                assertThat(found == null || Arrays.equals(found, CHANGED)).isTrue();
            }
        }
    }

    @Test
    void aDamagedFileIsBegunAnew() throws IOException {
        Files.write(file, new byte[100]);
        Path former = Files.write(folder.resolve("classes-0"), new byte[1]);
        Path other = Files.write(folder.resolve("other"), new byte[1]);
        keep(KEY, CHANGED);
        assertThat(new RewrittenClasses(file).get(KEY)).isEqualTo(CHANGED);
        assertThat(former).doesNotExist();
        assertThat(other).exists();
    }
}
