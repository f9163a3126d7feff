package dev.ordeal.systems.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.descriptions.ScriptedServer;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RedisClientTest {
    private static final Duration WAIT = Duration.ofSeconds(10);

    private static Completion answered(String error) throws IOException {
        try (ScriptedServer server = new ScriptedServer("-" + error + "\r\n");
                RedisClient client = new RedisClient(server.address(), WAIT, 0)) {
            return client.invoke(Operation.cas("k1", "1", "2"), WAIT);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "READONLY You can't write against a read only replica.",
                "LOADING Redis is loading the dataset in memory",
                "NOREPLICAS Not enough good replicas to write."
            })
    void aRejectedCommandHadNoEffect(String error) throws IOException {
        assertThat(answered(error)).isEqualTo(new Completion.Failed(error));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ERR Error running script: @user_script:1: Script killed by user with SCRIPT KILL",
                "UNBLOCKED force unblock from blocking operation, instance state changed",
                "SOMETHING new"
            })
    void anyOtherErrorLeavesTheOutcomeUnknown(String error) throws IOException {
        assertThat(answered(error)).isEqualTo(new Completion.Unknown(error));
    }
}
