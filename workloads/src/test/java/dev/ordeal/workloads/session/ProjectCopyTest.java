package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProjectCopyTest {
    @TempDir Path folder;

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    @Test
    void itFindsWhatTheDescriptionNamesAndNoPrivateFile() throws IOException {
        Path description =
                write(
                        "ordeal.yaml",
                        "start: [python3, store.py, tls.key, .env, results/old.txt]\ndocker: {build: image}");
        write("store.py", "from web import serve");
        write("web.py", "");
        write("image/Dockerfile", "");
        write("tls.key", "-----BEGIN PRIVATE KEY-----");
        write(".env", "A=1");
        write("notes.txt", "");
        write("results/old.txt", "");

        ProjectCopy project =
                new ProjectCopy(description, new RunDirectory(folder.resolve("results/runs/one")));

        assertThat(project.fingerprintFiles())
                .containsOnlyKeys("ordeal.yaml", "store.py", "web.py", "image/Dockerfile");
        assertThat(project.readDefinitions()).containsOnlyKeys("ordeal.yaml");
    }

    @Test
    void aSecretBecomesAWordThatYamlAccepts() {
        Secrets.KNOWN.add("Zq81-project-copy-77x");

        assertThat(ProjectCopy.replaceSecrets("# ***\nPASSWORD: Zq81-project-copy-77x"))
                .isEqualTo("# ***\nPASSWORD: " + ProjectCopy.PLACEHOLDER);
    }
}
