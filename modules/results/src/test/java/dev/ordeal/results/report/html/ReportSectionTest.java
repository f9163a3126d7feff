package dev.ordeal.results.report.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.ReportSection;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.SampleRun;
import dev.ordeal.results.report.TinyRun;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sections of another jar are found by their lines in `META-INF/services`.
public final class ReportSectionTest {
    /// A section whose script would end its own element.
    public static final class Escaping implements ReportSection {
        @Override
        public String name() {
            return "escaping";
        }

        @Override
        public String heading() {
            return "</h2>";
        }

        @Override
        public Optional<?> data(ReportedRun run) {
            return Optional.of(1);
        }

        @Override
        public String script() {
            return "(body) => body.append('</script>')";
        }
    }

    @TempDir Path folder;

    /// The page of a run, with these sections on the class path in addition to ours.
    public static String page(Path folder, Class<?>... sections) throws IOException {
        Path jar = folder.resolve("jar");
        Path services = Files.createDirectories(jar.resolve("META-INF/services"));
        Files.writeString(
                services.resolve(ReportSection.class.getName()),
                Stream.of(sections).map(Class::getName).collect(Collectors.joining("\n")));
        RunDirectory run = SampleRun.write(folder, SampleRun.Shape.small());
        History history = SampleRun.history(run);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader others = new URLClassLoader(new URL[] {jar.toUri().toURL()}, before)) {
            thread.setContextClassLoader(others);
            return HtmlReport.of(
                    run.facts(), history, SampleRun.nodes(run), SampleRun.judge(history));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void aSectionOfAnotherJarIsOnThePageBehindOurs() throws IOException {
        String page = page(folder, ReadsPerNode.class);
        assertThat(page)
                .contains("<section id=\"reads-per-node\"><h2>Reads of each node</h2>")
                .containsPattern(
                        "\\{\"name\":\"reads-per-node\",\"data\":\\[\\[\"n1\",\\d+],\\[\"n2\",\\d+]");
        assertThat(page.indexOf("id=\"reads-per-node\""))
                .isGreaterThan(page.indexOf("id=\"text\""));
        assertThat(ReportSections.all("")).noneMatch(ReadsPerNode.class::isInstance);
    }

    @Test
    void aSectionWithoutDataIsNotOnThePage() throws IOException {
        History history = TinyRun.history(folder, "");
        assertThat(HtmlReport.of(null, history, List.of(), new Judgement(List.of())))
                .contains("<section id=\"checks\">")
                .doesNotContain("<section id=\"strikes\">")
                .doesNotContain("<section id=\"timeline\">");
    }

    @Test
    void aScriptCannotEndItsElement() {
        assertThatThrownBy(() -> page(folder, Escaping.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the script of the section escaping");
    }
}
