package dev.ordeal.results.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.RecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PublicationTest {
    @TempDir Path results;
    @TempDir Path target;

    private Path write(String name, String content) throws IOException {
        Path file = results.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content, UTF_8);
    }

    private Publication.Copied publish() throws IOException {
        return new Publication(results).copyTo(target);
    }

    private static String buildPage(String quoted) {
        String json = "[\"%s\"]".formatted(quoted);
        return """
        <p title="%1$s">%1$s</p><script type="application/json" id="data">%2$s</script>
        <template>%3$s</template><script>if (a > b) show("Pg4-of-a-later-run")</script>
        """
                .formatted(quoted, json, HtmlPage.packed(json));
    }

    @Test
    void aPageLosesTheSecretsOfLaterRunsButKeepsItsScripts() throws IOException {
        write("runs/a/report.html", buildPage("Pg4-of-a-later-run"));
        write("runs/b/nodes/secrets.jsonl", "\"Pg4-of-a-later-run\"\n");

        publish();

        assertThat(target.resolve("runs/a/report.html")).hasContent(buildPage("***"));
        assertThat(target.resolve("runs/b")).doesNotExist();
    }

    @Test
    void keysAreMaskedToo() throws IOException {
        write("runs/a/nodes/secrets.jsonl", "\"in-a-key-of-a-map\"\n");
        write("shards/a-1-of-2.json", "{\"log uses in key of map\": 2}");

        publish();

        assertThat(target.resolve("shards/a-1-of-2.json")).hasContent("{\"log uses ***\":2}");
    }

    @Test
    void aCutLineOfTheListStillMasksItsSecrets() throws IOException {
        write(
                "runs/a/nodes/secrets.jsonl",
                "\"Cut7-by-a-full-di\"Next8-in-the-list\"\n\"Cut9-by-a-kil");
        write("runs/a/finding.md", "Cut7-by-a-full-disk, Next8-in-the-list, Cut9-by-a-kill");

        publish();

        assertThat(target.resolve("runs/a/finding.md")).hasContent("***sk, ***, ***l");
    }

    @Test
    void nothingIsCopiedIfAListOfSecretsCannotBeRead() throws IOException {
        write("index.html", "<p>all runs</p>");
        Files.createDirectories(results.resolve("runs/a/nodes/secrets.jsonl"));

        assertThatThrownBy(this::publish)
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("cannot be masked");
        assertThat(target).isEmptyDirectory();
    }

    @Test
    void damagedFilesAndLinksAreLeftOut() throws IOException {
        Path torn = write("plans/torn.json", "{\"event\": \"log");
        Path log = write("runs/a/nodes/n1/node.log", "{}");
        Files.createSymbolicLink(results.resolve("plans/link.json"), log);
        Files.createSymbolicLink(results.resolve("corpus"), log.getParent());
        write("runs/a/nodes/n1/data.json.gz", "");

        assertThat(publish().damaged()).containsExactly(torn);
        assertThat(target).isEmptyDirectory();
    }
}
