package dev.ordeal.virtual.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamesTest {

    @ParameterizedTest
    @CsvSource({
        "order_confirmation_emails_v2, order_confirmation_emails_v2",
        "events_2024_01, events_#",
        "replies.0e7a1c52-abcd-4f4e-9d2a-5a1b2c3d4e5f, replies.#",
        "replies.deadbeef-3b0d-4f4e-9d2a-5a1b2c3d4e5f.out, replies.#.out",
        "feed-updates, feed-updates"
    })
    void onlyTheNumbersInTheNameOfAQueueAreMasked(String name, String masked) {
        assertThat(Texts.withoutNumbers(name)).isEqualTo(masked);
    }
}
