package dev.ordeal.nemesis.cluster.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AssertionLinesTest {
    @Test
    void writersDoNotMixAndLeaveNoFragments(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("collected");
        AssertionLines parent = new AssertionLines(file);
        AssertionLines child = new AssertionLines(file);

        parent.accept("{\"a\":\"\\\"}".getBytes(UTF_8));
        child.accept("{\"b\":{}}\nno JSON\n{\"killed\":{}".getBytes(UTF_8));
        parent.accept("\"}".getBytes(UTF_8));

        assertThat(Files.readAllLines(file))
                .containsExactly("{\"b\":{}}", "no JSON", "{\"a\":\"\\\"}\"}");
    }
}
