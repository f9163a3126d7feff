package dev.ordeal.junit;

import static dev.ordeal.junit.OrdealAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

/// Tests record operations with the names and answers of their own clients, as files have them.
final class RecordedWordsTest {
    private final Recorder recorder = new Recorder();
    private final RecordedClient ann = recorder.client(1);
    private final RecordedClient bob = recorder.client(2);

    @Test
    void usualNamesAndWordsForNothingAreUnderstood() {
        ann.call("get", "k", null, () -> "(nil)");
        ann.call("putIfAbsent", "k", "a", () -> null);
        bob.call("putIfAbsent", "k", "b", () -> "a");
        bob.call("del", "k", null, () -> 1);
        bob.call("incr", "k", null, () -> 1);
        ann.call("fetch", "k", null, () -> "1");
        assertThat(recorder).isLinearizable("kv");
    }

    @Test
    void aLostValueIsFoundUnderTheseNames() {
        ann.act("set", "k", "a", () -> {});
        bob.call("get", "k", null, () -> "(nil)");
        assertThatThrownBy(() -> assertThat(recorder).isLinearizable("kv"))
                .isInstanceOf(AssertionFailedError.class);
    }

    @Test
    void theClientOwnsALockThatHasNoOtherOwner() {
        ann.act("lock", "l", null, () -> {});
        ann.act("unlock", "l", null, () -> {});
        bob.act("lock", "l", null, () -> {});
        assertThat(recorder).isLinearizable("lock");
        ann.act("unlock", "l", null, () -> {});
        assertThatThrownBy(() -> assertThat(recorder).isLinearizable("lock"))
                .isInstanceOf(AssertionFailedError.class);
    }

    @Test
    void theTestSaysWhatAnAnswerMeans() {
        ann.call("incr", "n", null, () -> 0);
        bob.call("incr", "n", null, () -> 1);
        assertThatThrownBy(() -> assertThat(recorder).isLinearizable("counter"))
                .isInstanceOf(AssertionFailedError.class)
                .hasMessageContaining("increment=old");
        assertThat(recorder).answers("incr=old").isLinearizable("counter");
        assertThatThrownBy(() -> assertThat(recorder).answers("incr=new").isLinearizable("counter"))
                .isInstanceOf(AssertionFailedError.class);
    }

    @OrdealTest(seeds = 1)
    void soDoesATestWithSeeds(Ordeal ordeal) {
        ordeal.expect("counter").answers("incr=old");
        ordeal.recorder().client(1).call("incr", "n", null, () -> 0);
    }
}
