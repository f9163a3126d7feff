package dev.ordeal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.results.record.Records;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.TypeConversionException;

final class RunPathTest {
    @TempDir Path results;

    private Path first;
    private Path second;

    @BeforeEach
    void twoRunsInOneSecond() throws IOException {
        first = run();
        second = run();
    }

    private Path run() throws IOException {
        RunDirectory run = Records.register(results, List.of("election"), "ordeal run", "");
        run.publish();
        return run.path();
    }

    private Path named(String typed) throws IOException {
        return new RunPath().convert(results.resolve(typed).toString());
    }

    @Test
    void nameOrUniquePartIsTheRun() throws IOException {
        assertThat(named("20260301-120000-register")).isEqualTo(first);
        assertThat(named("register-2")).isEqualTo(second);
        assertThat(named("runs/register-2")).isEqualTo(second);
        assertThat(named("latest")).isEqualTo(results.resolve("latest"));
    }

    @Test
    void partOfSeveralNamesIsRefusedWithTheNewestOfThem() {
        assertThatThrownBy(() -> named("regis"))
                .isInstanceOf(TypeConversionException.class)
                .hasMessage(
                        "2 runs have \"regis\" in their names, such as 20260301-120000-register-2: type more of the name");
    }

    @Test
    void otherPathsStayAsTheyAre() throws IOException {
        assertThat(named("history.jsonl")).isEqualTo(results.resolve("history.jsonl"));
        assertThat(named("no/such/folder")).isEqualTo(results.resolve("no/such/folder"));
        assertThat(new RunPath().convert("-")).isEqualTo(Path.of("-"));
    }
}
