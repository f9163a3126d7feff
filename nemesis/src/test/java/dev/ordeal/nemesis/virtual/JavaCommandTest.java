package dev.ordeal.nemesis.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JavaCommandTest {
    @TempDir private Path here;

    private JavaCommand read(String... command) {
        return JavaCommand.read(List.of(command), here, Map.of());
    }

    @Test
    void readsClassPathPropertiesAndArguments() throws IOException {
        Files.createFile(Files.createDirectories(here.resolve("lib")).resolve("b.jar"));
        Files.createFile(here.resolve("lib/a.jar"));
        Files.createFile(here.resolve("lib/notes.txt"));

        JavaCommand command =
                read(
                        "/opt/jdk/bin/java",
                        "-Xmx1g",
                        "-Dstore.id=n1",
                        "-Dquiet",
                        "-cp",
                        "classes" + File.pathSeparator + "lib/*",
                        "com.example.Main",
                        "-Dlast=this is an argument",
                        "@too");

        assertThat(command.properties()).isEqualTo(Map.of("store.id", "n1", "quiet", ""));
        assertThat(command.classPath())
                .containsExactly(
                        here.resolve("classes"),
                        here.resolve("lib/a.jar"),
                        here.resolve("lib/b.jar"));
        assertThat(command.heapMebibytes()).isEqualTo(1_024);
        assertThat(command.main()).isEqualTo("com.example.Main");
        assertThat(command.arguments()).containsExactly("-Dlast=this is an argument", "@too");
    }

    @Test
    void readsSizesAsJavaDoes() {
        assertThat(read("java", "-Xmx512M", "Main").heapMebibytes()).isEqualTo(512);
        assertThat(read("java", "-Xmx1048576k", "Main").heapMebibytes()).isEqualTo(1_024);
        assertThat(read("java", "-Xmx268435456", "Main").heapMebibytes()).isEqualTo(256);
        assertThat(read("java", "Main").heapMebibytes()).isZero();
    }

    @Test
    void readsTheMainClassOfAJar() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "com.example.Store");
        try (OutputStream out =
                new JarOutputStream(Files.newOutputStream(here.resolve("store.jar")), manifest)) {
            out.flush();
        }

        JavaCommand command = read("java", "-ea", "-jar", "store.jar", "--id", "n1");

        assertThat(command.main()).isEqualTo("com.example.Store");
        assertThat(command.classPath()).containsExactly(here.resolve("store.jar"));
        assertThat(command.arguments()).containsExactly("--id", "n1");
    }

    @Test
    void readsArgumentFiles() throws IOException {
        Files.writeString(
                here.resolve("options"),
                """
                # where the classes are
                -cp "my classes"
                --add-opens java.base/java.lang=ALL-UNNAMED
                -Dpath='C:\\\\data'
                com.example.Main
                """);

        JavaCommand command = read("java", "@options", "one", "@two");

        assertThat(command.classPath()).containsExactly(here.resolve("my classes"));
        assertThat(command.access()).containsExactly("--add-opens=java.base/java.lang=ALL-UNNAMED");
        assertThat(command.properties()).isEqualTo(Map.of("path", "C:\\data"));
        assertThat(command.main()).isEqualTo("com.example.Main");
        assertThat(command.arguments()).containsExactly("one", "@two");
    }

    @Test
    void readsAProgramInSource() {
        JavaCommand command = read("java", "--source", "21", "Server.java", "--id", "n1");

        assertThat(command.isSource()).isTrue();
        assertThat(command.main()).isEqualTo(here.resolve("Server.java").toString());
        assertThat(command.arguments()).containsExactly("--id", "n1");
    }

    @Test
    void refusesWhatIsNoJavaProgram() {
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> read("python3", "server.py"))
                .withMessage(
                        "--cluster one-jvm runs only Java programs, but a node is started with \"python3 server.py\": use a command that begins with java, or --cluster virtual");
    }

    @Test
    void refusesAgentsAndModules() {
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> read("java", "-javaagent:trace.jar", "-jar", "store.jar"))
                .withMessageContaining("because of its option -javaagent:trace.jar: leave it out");
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> read("java", "-p", "mods", "-m", "store/com.example.Main"))
                .withMessageContaining(
                        "because of its option -p: give the program's jars with -cp");
    }
}
