package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.nemesis.system.Claims;
import org.junit.jupiter.api.Test;

final class TestPartsTest {
    private static final Claims OF_SYSTEM =
            Claims.linearizable("register", "lock").withLockExpiry(LockExpiry.SESSION);

    @Test
    void aTestKeepsWhatItsSystemStatesAboutCommitsAndLocks() {
        TestParts parts = new TestParts();
        parts.claim = Claims.LINEARIZABLE;

        assertThat(parts.adjustClaims(OF_SYSTEM.losingCommits()))
                .isEqualTo(OF_SYSTEM.losingCommits());
    }

    @Test
    void whatATestStatesReplacesThat() {
        TestParts parts = new TestParts();
        parts.mayLoseCommits = true;
        parts.lockExpiry = LockExpiry.NEVER;

        assertThat(parts.isEmpty()).isFalse();
        assertThat(parts.adjustClaims(OF_SYSTEM))
                .isEqualTo(OF_SYSTEM.losingCommits().withLockExpiry(LockExpiry.NEVER));
    }
}
