package dev.ordeal.nemesis.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.Container.Kind;
import dev.ordeal.nemesis.system.Container.Volume;
import dev.ordeal.virtual.kernel.host.Overlays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("landing")
final class VolumesIT {
    @TempDir private Path folder;
    private Overlays overlays;

    @BeforeEach
    void open() throws IOException {
        overlays = new Overlays(folder.resolve("overlays"));
    }

    @AfterEach
    void close() throws IOException {
        overlays.close();
    }

    private Volumes container(String name, Volume... volumes) throws IOException {
        Path root = Files.createDirectories(folder.resolve("images/" + name));
        Container container =
                new Container(
                        "",
                        root,
                        "/",
                        new Container.Owner(0, 0),
                        List.of(),
                        Map.of(),
                        List.of(volumes),
                        false);
        return new Volumes(
                name, container, folder.resolve("data/" + name), folder.resolve(name), overlays);
    }

    private Volume bind(Kind kind, String source, String target) {
        return new Volume(kind, folder.resolve(source), target, folder.resolve(source).toString());
    }

    private void write(String... files) throws IOException {
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(folder.resolve(file), file);
        }
    }

    private static Path at(Volumes container, String target) throws IOException {
        return container.rootFs().mounts().stream()
                .filter(mount -> mount.target().equals(target))
                .findFirst()
                .orElseThrow()
                .source();
    }

    @Test
    void aProjectIsWritableWithoutItsResultsAndNeverChanges() throws IOException {
        write("a:b,c/results/runs/1", "a:b,c/src/.git/HEAD", "a:b,c/src/main");
        Volumes api = container("api", bind(Kind.PROGRAM, "a:b,c", "/app"));
        new VolumeStore(overlays).mountIn(List.of(api));

        Files.writeString(at(api, "/app").resolve("src/main"), "changed");

        assertThat(at(api, "/app").toFile().list()).containsExactly("src");
        assertThat(at(api, "/app").resolve("src").toFile().list()).containsExactly("main");
        assertThat(folder.resolve("a:b,c/src/main")).hasContent("a:b,c/src/main");
    }

    @Test
    void partsOfAProjectAreSharedWithWhoeverMountsTheWhole() throws IOException {
        write("project/static/page");
        Volumes web = container("web", bind(Kind.READ_ONLY, "project/static", "/srv"));
        Volumes db = container("db", bind(Kind.DATA, "project/db", "/var/db"));
        Volumes api = container("api", bind(Kind.PROGRAM, "project", "/app"));
        new VolumeStore(overlays).mountIn(List.of(web, db, api));

        Path pages = at(api, "/app").resolve("static");
        assertThat(web.sharedWith(api)).containsExactly(pages);
        assertThat(web.sharedWith(db)).isEmpty();
        assertThat(at(api, "/app/db"))
                .isEqualTo(at(db, "/var/db"))
                .isEqualTo(folder.resolve("data/db/var_db"));
        assertThat(folder.resolve("project/db")).doesNotExist();

        Files.delete(pages.resolve("page"));
        Files.delete(pages);
        Files.createSymbolicLink(pages, folder);
        assertThatThrownBy(web::rootFs).hasMessageContaining("web cannot mount /srv");
    }

    @Test
    void aNamedVolumeIsFilledFromTheFirstImageThatHasFilesThere() throws IOException {
        write("images/b/v/of-b", "images/c/v/of-c");
        List<Volumes> containers = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            containers.add(
                    container(
                            name,
                            new Volume(
                                    Kind.DATA,
                                    folder.resolve("images/" + name + "/v"),
                                    "/v",
                                    "v")));
        }
        new VolumeStore(overlays).mountIn(containers);

        assertThat(at(containers.getLast(), "/v").toFile().list()).containsExactly("of-b");
    }

    @Test
    void aTmpfsIsEmptyAtEachStart() throws IOException {
        Volumes api = container("api", new Volume(Kind.TMPFS, folder, "/cache"));
        Files.createFile(at(api.emptyTmpfs(), "/cache").resolve("file"));

        assertThat(at(api.emptyTmpfs(), "/cache")).isEmptyDirectory();
    }
}
