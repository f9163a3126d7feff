package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DiscoveryTest {
    @Test
    void onlyFindingsWithTheSameKnownDamageAreOneBug() {
        List<Discovery> found =
                Stream.of(
                                "stock through UPDATE stock",
                                "",
                                "stock through INSERT sale",
                                "",
                                "stock through UPDATE stock")
                        .map(damage ->
                                new Discovery(1, "", "", "", 0, false, null, null, false, damage))
                        .toList();

        assertThat(Discovery.byBug(found)).map(List::size).containsExactly(2, 1, 1, 1);
    }
}
