package dev.ordeal.descriptions.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class CommandsTest {
    private static final Duration WAIT = Duration.ofSeconds(30);

    @TempDir private Path folder;

    private String run(String command, Duration limit) throws IOException {
        return Commands.run(List.of("sh", "-c", command), folder, limit);
    }

    /// As a node does that it starts.
    @Test
    void aCommandMayLeaveAProgramRunning() throws IOException {
        ProcessHandle left =
                ProcessHandle.of(Long.parseLong(run("sleep 1000 & echo $!", WAIT))).orElseThrow();
        assertThat(left.isAlive()).isTrue();
        assertThat(left.destroyForcibly()).isTrue();
    }

    @Test
    void aCommandThatWaitsForSomethingIsEnded() {
        assertThatThrownBy(() -> run("sleep 1000; echo", Duration.ZERO))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("did not end within 0.0 s");
    }

    @Test
    void aCommandThatFailsIsNamedWithWhatItSaidLast() {
        assertThatThrownBy(() ->
                        run("echo a; printf 'no such host\\n  in line 7\\n' >&2; exit 3", WAIT))
                .hasMessageEndingWith("ended with exit code 3: no such host in line 7");
    }
}
