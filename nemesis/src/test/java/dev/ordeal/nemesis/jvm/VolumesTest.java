package dev.ordeal.nemesis.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.Container.Kind;
import dev.ordeal.nemesis.system.Container.Volume;
import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VolumesTest {
    @TempDir private Path folder;

    private Volumes volumes(Volume... all) throws IOException {
        Files.createDirectories(folder.resolve("root/tmp"));
        Container container =
                new Container(
                        "",
                        folder.resolve("root"),
                        "/",
                        new Container.Owner(0, 0),
                        List.of(),
                        Map.of(),
                        List.of(all));
        return new Volumes(container, folder.resolve("data"), folder.resolve("machine"));
    }

    @Test
    void aProjectIsCopiedWithoutResultsAndLibraries() throws IOException {
        Path project = folder.resolve("project");
        for (String directory : List.of("results/runs", ".git", "src")) {
            Files.createDirectories(project.resolve(directory));
        }
        for (int i = 0; i < 201; i++) {
            Files.createDirectories(project.resolve("libraries/" + i));
        }

        List<Mount> mounts =
                volumes(
                                new Volume(Kind.PROGRAM, project, "/app"),
                                new Volume(Kind.DATA, folder.resolve("none"), "/app/var/db"))
                        .rootFs()
                        .mounts();

        Path copy = folder.resolve("machine/volumes/app");
        assertThat(mounts)
                .containsExactly(
                        new Mount(copy, "/app", true),
                        new Mount(project.resolve("libraries"), "/app/libraries", false),
                        new Mount(folder.resolve("data/app_var_db"), "/app/var/db", true));
        assertThat(copy.toFile().list()).containsExactlyInAnyOrder("libraries", "src", "var");
        assertThat(project.resolve("var")).doesNotExist();
    }

    @Test
    void aTmpfsIsEmptyAtEachStart() throws IOException {
        Volumes volumes = volumes(new Volume(Kind.TMPFS, folder, "/cache"));
        Files.createFile(
                volumes.emptyTmpfs().rootFs().mounts().getFirst().source().resolve("file"));

        assertThat(volumes.emptyTmpfs().rootFs().mounts().getFirst().source()).isEmptyDirectory();
    }
}
