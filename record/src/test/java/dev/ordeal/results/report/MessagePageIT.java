package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.page.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the diagram of messages in a real browser, if one is installed.
final class MessagePageIT {
    @TempDir Path folder;

    @Test
    void eachMessageIsAnArrowAndItsTextStaysText() throws Exception {
        String html = HtmlReport.of(MessageDiagramTest.run(folder, MessageDiagramTest.MESSAGES));
        Browser.Opened opened =
                Browser.installed().open(Files.writeString(folder.resolve("page.html"), html), "");
        assertThat(opened.errors()).isEmpty();
        String dom = opened.dom();
        int start = dom.indexOf("<section id=\"messages\"");
        String section = dom.substring(start, dom.indexOf("</section>", start));
        assertThat(section.split("class=\"message\"", -1)).hasSize(1 + 6);
        assertThat(section)
                .contains(">[held by a cut until 1.5003 s] copy x v2</text>")
                .contains(">&lt;img src=x onerror=alert(1)&gt;</text>")
                .contains("hidden=\"\">Scroll sideways")
                .doesNotContain("<img");
    }

    @Test
    void aNarrowWindowSaysThatTheDiagramScrolls() throws Exception {
        String html = HtmlReport.of(MessageDiagramTest.run(folder, MessageDiagramTest.MESSAGES));

        Browser.Opened opened =
                Browser.installed()
                        .open(Files.writeString(folder.resolve("page.html"), html), "", 390);

        assertThat(opened.dom()).contains("<p class=\"notice\">Scroll sideways");
    }

    @Test
    void aLineOfALogStaysText() throws Exception {
        MergedLogsTest.log(folder, "n1", 901_000_000, List.of("</script><img src=x>"));
        String html = HtmlReport.of(MessageDiagramTest.run(folder, ""));

        Browser.Opened opened =
                Browser.installed().open(Files.writeString(folder.resolve("page.html"), html), "");

        assertThat(opened.errors()).isEmpty();
        assertThat(opened.dom())
                .contains("<b>n1</b><span class=\"text\">&lt;/script&gt;&lt;img src=x&gt;</span>");
    }
}
