package dev.ordeal.nemesis.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Shell;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LaunchFilesTest {
    private static final String JAVA = JavaRuntime.PROGRAM.toString();

    @TempDir Path folder;

    private Path write(String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, name);
    }

    @Test
    void findsTheClassPathWithWildcardsAndManifestsButNotMissingEntries() throws IOException {
        Path library = write("m2/library.jar");
        write("lib/one.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "m2/library.jar gone.jar");
        Path main = folder.resolve("main.jar");
        new JarOutputStream(Files.newOutputStream(main), manifest).close();
        String classPath = "%1$s/main.jar:%1$s/lib/*:%1$s/missing".formatted(folder);

        assertThat(LaunchFiles.findIn(Launch.of(JAVA, "-cp", classPath, "Main")))
                .containsExactlyInAnyOrder(main, library, folder.resolve("lib"));
        assertThat(LaunchFiles.findIn(Launch.of("java", "-cp", classPath, "Main").bring(library)))
                .as("the class path of another java names the files of its own machine")
                .containsExactly(library);
    }

    @Test
    void relocatesOnlyWholePaths() {
        LaunchFiles files = new LaunchFiles();
        var unused = files.add(List.of(Path.of("/app")));
        unused = files.add(new JavaRuntime(Optional.of(Path.of("java"))));
        Launch launch =
                Launch.of(JAVA, "-cp", "/app/lib/*:/apple:/usr/app", "http://n1/app")
                        .env("HOME", "/app")
                        .file("conf", "key = \"/app/key\"");

        Launch moved = new Relocation(files.mapToCopies(Path.of("/run"))).apply(launch);

        assertThat(moved.command())
                .containsExactly(
                        "java",
                        "-cp",
                        "/run/ordeal-files/app/lib/*:/apple:/usr/app",
                        "http://n1/app");
        assertThat(moved.environment()).containsEntry("HOME", "/run/ordeal-files/app");
        assertThat(moved.files()).containsEntry("conf", "key = \"/run/ordeal-files/app/key\"");
    }

    @Test
    void copiesHiddenFilesOnlyIfTheyAreNamed() throws IOException {
        Path project = folder.resolve("project");
        Path program = write("project/bin/store");
        Path tool = write("project/.tools/migrate");
        write("project/.env");
        write("project/out/run/history.jsonl");
        Files.createSymbolicLink(project.resolve("store"), Path.of("bin/store"));
        Files.createSymbolicLink(project.resolve("shared.conf"), write("etc/shared.conf"));
        LaunchFiles files = new LaunchFiles();

        assertThat(files.add(List.of(program, project))).containsExactly(project);
        assertThat(
                        files.add(
                                LaunchFiles.findNamedBelow(
                                        project, Stream.of("-x=" + tool + " " + program))))
                .containsExactly(tool);
        assertThat(pack(files.paths(), project.resolve("out/run")))
                .isEqualTo(
                        Map.of(
                                "project/bin/store", "",
                                "project/.tools/migrate", "",
                                "project/shared.conf", "",
                                "project/store", "bin/store"));
    }

    /// Returns the target of each link in the archive, and an empty text for each regular file.
    private Map<String, String> pack(List<Path> paths, Path record) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        LaunchFiles.pack(paths, record, archive);
        Map<String, String> links = new TreeMap<>();
        try (var tar = new TarArchiveInputStream(new ByteArrayInputStream(archive.toByteArray()))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Path name = LaunchFiles.nameOfCopy(folder).relativize(Path.of(entry.getName()));
                    links.put(name.toString(), entry.getLinkName());
                }
            }
        }
        return links;
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatThrownBy(() -> pack(List.of(folder.resolve("store")), folder))
                .hasMessage("there is no " + folder.resolve("store"));
    }

    @Test
    void anInstalledJavaThatIsNewEnoughIsNotCopied() throws IOException {
        assertThat(JavaRuntime.choose(LocalShell.PLAIN, "false", "a").installed())
                .contains(JavaRuntime.PROGRAM);
    }

    @Test
    void aMachineThatHasNoJavaAndCannotRunOursIsRefused() {
        Shell withoutPrograms =
                (job, limit) ->
                        LocalShell.PLAIN.run(
                                new Shell.Job(List.of("false"), Map.of(), folder), limit);
        assertThatThrownBy(() -> JavaRuntime.choose(withoutPrograms, "false", "the host a"))
                .hasMessageStartingWith("the host a has no java on its PATH");
    }
}
