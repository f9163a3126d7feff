package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.RecordException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnvironmentFailuresTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | the Docker engine cannot start Ordeal's helper: its storage driver is busy
                    true  | docker compose up failed: Error response from daemon: mkdir /var/lib/docker/a: no space left on device
                    true  | docker compose up failed: Error response from daemon: context deadline exceeded
                    true  | no Docker engine answers at unix:///var/run/docker.sock (Connection refused)
                    false | the image store:1 is not on the Docker engine, and cannot be pulled (not found): build it, or pull it yourself
                    false | docker compose up failed: Error response from daemon: invalid mount config for type "bind"
                    false | n1 cannot be started: unable to find user nosuch
                    false | cannot write to the results directory /results (permission denied: /results)
                    """)
    void onlyWhatPassesByItselfIsTemporary(boolean isTemporary, String message) {
        assertThat(EnvironmentFailures.isTemporary(new ClusterException(message)))
                .isEqualTo(isTemporary);
    }

    @Test
    void aFullDiskIsFoundAmongTheCauses() {
        Exception failure =
                new RecordException(
                        "cannot write the report",
                        new FileSystemException("report.html", null, "No space left on device"));

        assertThat(EnvironmentFailures.isShortage(failure)).isTrue();
        assertThat(EnvironmentFailures.isTemporary(failure)).isTrue();
    }

    @Test
    void whatATestedProgramPrintsDoesNotCount() {
        Exception ofNode =
                new ClusterException.ProgramFailed(
                        new NodeId("n1"), "n1 has ended: No space left on device");

        assertThat(
                        EnvironmentFailures.isTemporary(
                                new ClusterException(String.valueOf(ofNode.getMessage()), ofNode)))
                .isFalse();
    }

    @Test
    void aLackOfMemoryIsAShortageThatDoesNotPass() {
        Exception failure =
                new IllegalStateException(
                        "a task of Ordeal failed", new OutOfMemoryError("Java heap space"));

        assertThat(EnvironmentFailures.isTemporary(failure)).isFalse();
        assertThat(JudgedRun.ofShortage(failure).lastLine())
                .startsWith("UNDECIDED: Ordeal has run out of memory");
    }
}
