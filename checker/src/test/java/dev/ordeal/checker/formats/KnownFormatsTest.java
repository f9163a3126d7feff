package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Formats;
import org.junit.jupiter.api.Test;

final class KnownFormatsTest {
    @Test
    void theJudgeFindsThemAsItsConstantsInTheOrderOfRecognition() {
        assertThat(Formats.all())
                .containsExactly(
                        Formats.PORCUPINE_KV,
                        Formats.ETCD,
                        Formats.JEPSEN_EDN,
                        Formats.JEPSEN_JSON,
                        Formats.TIPOCKET,
                        Formats.OPERATIONS,
                        Formats.JSONL,
                        Formats.JEPSEN_TXT,
                        Formats.JEPSEN_LOG);
    }
}
