package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Failover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FailoverKeysTest {
    @TempDir Path folder;

    private FailoverKeys read(String keys) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("ordeal.yaml"),
                        "name: store\nports: {client: 8000}\nstart: [store]\n" + keys);
        return Description.readForOtherClient(file).failoverKeys;
    }

    @Test
    void aFailoverPromisesThatAMajorityServes() throws IOException {
        assertThat(read("")).isEqualTo(new FailoverKeys(Failover.UNKNOWN, Optional.empty()));
        assertThat(read("failover: true").availability()).contains(Availability.MAJORITY);
        assertThat(read("failover: false").availability()).contains(Availability.NONE);
        assertThat(read("failover: true\navailability: false").availability())
                .contains(Availability.NONE);
    }

    @Test
    void readsOtherQuorumsAndFurtherClaims() throws IOException {
        assertThat(read("availability: {quorum: 4, partial_partitions: true}"))
                .isEqualTo(
                        new FailoverKeys(
                                Failover.UNKNOWN,
                                Optional.of(Availability.ofQuorum(4).underPartialPartitions())));
        assertThat(read("availability: {removed_nodes: true}").availability())
                .contains(Availability.MAJORITY.besideRemovedNodes());
    }

    @Test
    void refusesAContradictionAndAnUnknownKey() {
        assertThatThrownBy(() -> read("failover: false\navailability: true"))
                .hasMessageContaining("availability needs a failover");
        assertThatThrownBy(() -> read("availability: {qourum: 4}")).hasMessageContaining("qourum");
    }
}
