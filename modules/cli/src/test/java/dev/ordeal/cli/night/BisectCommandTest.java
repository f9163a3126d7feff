package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Sightings.Sight;
import dev.ordeal.results.night.Sightings.Smallest;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.workloads.session.ExitCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BisectCommandTest {
    @TempDir Path folder;

    /// A missing Git is a broken environment. No other argument would help.
    @Test
    void bisectFailsWithoutGit() throws Exception {
        Signature signature = new Signature("", "commit", "", "", List.of());
        Sight sight = new Sight("2026-03-01", "");
        Sightings seen =
                Sightings.once(signature, "seeds", "", sight, "", List.of(), List.of())
                        .shownBy(new Smallest("plan.json", "", List.of(), "", null), "");
        new Signatures("2026-03-01", List.of(seen)).write(folder);
        String[] arguments = {"bisect", "v1..v2", "--signature", signature.id(), "--results", "."};
        ProcessBuilder bisect = new ProcessBuilder(Launch.java(Main.class, arguments).command());
        bisect.environment().put("PATH", folder.toString());
        Path said = folder.resolve("said");
        Process process =
                bisect.directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start();
        assertThat(process.waitFor()).isEqualTo(ExitCode.FAILED.number());
        assertThat(said).content().startsWith("ordeal: Cannot run program \"git\"");
    }
}
