package dev.ordeal.systems.nats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NatsTest {
    @ParameterizedTest
    @CsvSource({
        "nats-server_2.9.10-1+b3_amd64.deb, false",
        "nats-server_2.10.7-1_amd64.deb, true",
        "nats-server_2.12.1-1_amd64.deb, true",
        "nats-server_3.0.0-1_amd64.deb, true"
    })
    void aServerSyncsAtOnceSinceTheVersionThatCan(String name, boolean can, @TempDir Path place)
            throws IOException {
        Files.createDirectory(place.resolve("packages"));
        Files.writeString(place.resolve("packages/versions"), name + "\n");
        assertThat(Nats.syncsAtOnce(place)).isEqualTo(can);
    }
}
