package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoadDescriptionTest {
    @TempDir Path folder;

    private List<String> fillClientCommand(String words) throws IOException {
        String description =
                """
                name: store
                ports: {client: 8000}
                start: [store]
                settings: {LEVEL: [majority, local]}
                claims: {register: linearizable}
                client: [%s]
                """
                        .formatted(words);
        Path file = Files.writeString(folder.resolve("ordeal.yaml"), description);
        Placement node = Placements.placeSingleNode(20002, folder);
        return Template.command(Description.readForOtherClient(file).load.client, node, node);
    }

    @Test
    void theClientCommandTakesThePlaceholdersOfStart() throws IOException {
        assertThat(
                        fillClientCommand(
                                "client, '{setting:LEVEL}', 'db://{peers:{address:client}}', '{here}/x', '{{}}'"))
                .containsExactly("client", "majority", "db://127.0.0.1:20002", folder + "/x", "{}");
    }

    @Test
    void aPortOfAnotherServiceIsRefused() throws IOException {
        String description =
                """
                name: store
                services:
                  db: {start: [db], ports: {sql: 5432}}
                  api: {start: [api], ports: {client: 8000, admin: 9000}}
                claims: {register: linearizable}
                client: [client, "{address:admin}", "{address:sql}"]
                """;
        Path file = Files.writeString(folder.resolve("ordeal.yaml"), description);

        assertThatThrownBy(() -> Description.readForOtherClient(file))
                .hasMessageContaining("client: there is no placeholder {address:sql}")
                .hasMessageNotContaining("no placeholder {address:admin}");
    }

    @Test
    void anUnknownPlaceholderOrSettingIsRefused() {
        assertThatThrownBy(() -> fillClientCommand("client, '{adress:client}'"))
                .hasMessageContainingAll("client", "{adress:client}");
        assertThatThrownBy(() -> fillClientCommand("client, '{setting:LEVLE}'"))
                .hasMessageContainingAll("client", "LEVLE");
    }
}
