package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.host.Launcher;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class SourcesTest {
    /// The programs in the jar are made by `src/main/c/build`, because users have no compiler.
    @Test
    void theProgramsInTheJarAreMadeOfTheirSources() throws Exception {
        String digests = new String(Launcher.resource("sources.sha256"), StandardCharsets.UTF_8);
        assertThat(digests.lines())
                .hasSize(5)
                .allSatisfy(line -> {
                    String[] parts = line.split("\\s+", 2);
                    byte[] source = Files.readAllBytes(Path.of("src/main/c", parts[1]));
                    byte[] digest = MessageDigest.getInstance("SHA-256").digest(source);
                    assertThat(HexFormat.of().formatHex(digest)).as(parts[1]).isEqualTo(parts[0]);
                });
    }
}
