package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EncryptedLinksTest {
    @TempDir private Path folder;

    private static String link(String protocol, String from, String to, int port) {
        return "{\"encrypted\":\"%s\",\"from\":\"%s\",\"to\":\"%s\",\"toPort\":%s}"
                .formatted(protocol, from, to, port);
    }

    private List<String> notes(String... lines) throws IOException {
        RunDirectory directory = new RunDirectory(folder);
        for (String node : List.of("api-1", "api-2", "db")) {
            Files.createDirectories(directory.node(node));
        }
        Files.write(directory.requests(), List.of(lines));
        return EncryptedLinks.notes(directory);
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, 6432, sslmode=disable",
        "mysql, 3306, --tls-version=",
        "'', 27017, tls=false",
        "'', 8443, a plain port"
    })
    void eachServiceGetsOneNoteWithItsSetting(String protocol, int port, String setting)
            throws IOException {
        assertThat(notes(link(protocol, "api-1", "db", port), link(protocol, "api-2", "db", port)))
                .singleElement()
                .asString()
                .startsWith("api-1 calls db:" + port + " over TLS")
                .contains(setting);
    }

    @Test
    void stubsClientsAndReplicasGetNone() throws IOException {
        assertThat(
                        notes(
                                link("", "api-1", "payments.example", 443),
                                link("postgresql", "ordeal", "db", 5432),
                                link("", "api-1", "api-2", 7000)))
                .isEmpty();
    }
}
