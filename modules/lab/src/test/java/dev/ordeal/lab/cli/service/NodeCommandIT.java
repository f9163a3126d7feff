package dev.ordeal.lab.cli.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("landing")
final class NodeCommandIT {
    @Test
    void aNodeThatExitsByItselfIsNotSaidToHaveGotASignal(@TempDir Path folder) throws Exception {
        assertThat(NewJvm.ordeal(folder, List.of("node", "--help")))
                .contains("--listen-admin")
                .doesNotContain("ended by a signal")
                .endsWith("exit code 0");
    }
}
