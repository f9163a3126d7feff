package dev.ordeal.results.night;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SignatureTest {
    private final Signature signature =
            Signature.of("store", "register", "stale read", "needs a crash", List.of("db"));

    @Test
    void aTitleHasTheSystemTheAnomalyAndTheFault() {
        assertThat(signature.title()).isEqualTo("store: register: stale read, needs a crash of db");
    }

    @Test
    void aTitleCanLeaveOutWhatWasNotTested() {
        assertThat(signature.titleWithoutFaults()).isEqualTo("store: register: stale read");
    }

    @Test
    void aTitleSaysWhatWentWrongAndLostDataComesFirst() {
        Signature lost =
                Signature.of(
                        "",
                        "commit",
                        "every acknowledged write is committed",
                        "not shrunk",
                        List.of());
        Signature vote =
                Signature.of("", "election", "a vote outlives a restart", "not shrunk", List.of());

        assertThat(lost.titleWithoutFaults()).isEqualTo("commit: an acknowledged write was lost");
        assertThat(signature.severity()).isStrictlyBetween(lost.severity(), vote.severity());
    }
}
