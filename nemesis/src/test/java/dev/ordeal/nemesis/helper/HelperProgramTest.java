package dev.ordeal.nemesis.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;

final class HelperProgramTest {
    /// The helpers in the jar are made by `src/main/c/build`, because users have no compiler.
    @Test
    void theProgramsInTheJarAreMadeOfTheirSources() throws Exception {
        assertThat(new String(HelperProgram.resource("sources.sha256"), UTF_8).lines())
                .hasSameSizeAs(new File("src/main/c").list((parent, name) -> name.contains(".")))
                .allSatisfy(line -> {
                    String[] parts = line.split("\\s+", 2);
                    byte[] source = Files.readAllBytes(Path.of("src/main/c", parts[1]));
                    byte[] digest = MessageDigest.getInstance("SHA-256").digest(source);
                    assertThat(HexFormat.of().formatHex(digest)).as(parts[1]).isEqualTo(parts[0]);
                });
    }

    @Test
    void theArchiveHasTheProgramAndAnyUserMayRunIt() throws IOException {
        byte[] archive = HelperProgram.of("arm64").archive();
        try (var tar = new TarArchiveInputStream(new ByteArrayInputStream(archive))) {
            TarArchiveEntry entry = tar.getNextEntry();
            assertThat("/" + entry.getName()).isEqualTo(HelperProgram.IN_CONTAINER);
            assertThat(entry.isCheckSumOK()).isTrue();
            assertThat(entry.getMode()).isEqualTo(0755);
            assertThat(tar.readAllBytes()).isEqualTo(HelperProgram.resource("helper-aarch64"));
            assertThat(tar.getNextEntry()).isNull();
        }
    }

    @Test
    void anotherProcessorIsNamed() {
        assertThatThrownBy(() -> HelperProgram.of("s390x")).hasMessageEndingWith("not on s390x");
    }
}
