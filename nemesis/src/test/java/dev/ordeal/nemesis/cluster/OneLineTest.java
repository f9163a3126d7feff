package dev.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OneLineTest {
    @Test
    void aLongOutputKeepsNoPartOfAToken() {
        assertThat(OneLine.quote("rejected\n\"" + "eyJh.b-3_".repeat(500) + "\" twice"))
                .isEqualTo("rejected \" … \" twice");
    }
}
