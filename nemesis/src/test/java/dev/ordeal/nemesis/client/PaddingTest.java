package dev.ordeal.nemesis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class PaddingTest {

    private static final Padding PADDING = new Padding(100);
    private static final String SENT = PADDING.addTo(Operation.write("k1", "17")).text();

    private static Completion read(@Nullable Object seen) {
        return PADDING.removeFrom(Operation.read("k1"), Completion.saw(seen));
    }

    @Test
    void aValueComesBackShort() {
        assertThat(SENT).hasSize(100).matches("17_xpad([0-9][a-z]?)+");
        assertThat(read(SENT)).isEqualTo(Completion.saw("17"));
        assertThat(read(List.of(SENT, SENT))).isEqualTo(Completion.saw(List.of("17", "17")));
        assertThat(read(null)).isEqualTo(Completion.saw(null));
    }

    @Test
    void aCompareAndSetExpectsWhatWasWritten() {
        assertThat(PADDING.addTo(Operation.cas("k1", "17", "18")).expected()).isEqualTo(SENT);
        assertThat(PADDING.addTo(Operation.cas("k1", null, "17")))
                .isEqualTo(Operation.cas("k1", null, SENT));
    }

    @Test
    void aDamagedValueIsNotTheOneThatWasWritten() {
        assertThat(read(SENT.substring(0, 60)))
                .isEqualTo(Completion.saw("17 (60 bytes instead of 100)"));
        assertThat(read(SENT.substring(0, 99) + "!"))
                .isEqualTo(Completion.saw("17 (differs from byte 100 on)"));
        assertThat(read(17L)).isEqualTo(Completion.saw("17 (2 bytes instead of 100)"));
    }

    @Test
    void onlyTheValuesOfATransactionArePadded() {
        Operation.Step append = new Operation.Step(Operation.APPEND, "k1", "17");
        Operation.Step read = new Operation.Step(Operation.Step.READ, "k1", null);
        Operation planned = Operation.txn(List.of(append, read));

        List<Operation.Step> sent = PADDING.addTo(planned).steps();
        Completion answer =
                Completion.saw(List.of(sent.getFirst().form(null), read.form(List.of(SENT))));

        assertThat(sent).containsExactly(new Operation.Step(Operation.APPEND, "k1", SENT), read);
        assertThat(PADDING.removeFrom(planned, answer))
                .isEqualTo(Completion.saw(List.of(append.form(null), read.form(List.of("17")))));
    }

    @Test
    void errorsAndLogLinesQuoteTheShortValue() {
        assertThat(Padding.removeFrom("applies 3: k1=" + SENT + " at n1"))
                .isEqualTo("applies 3: k1=17 at n1");
        String longest = new Padding(1_000_000).addTo(Operation.write("k1", "17")).text();
        assertThat(Padding.removeFrom(longest)).isEqualTo("17");
    }
}
