package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.workloads.run.Trial;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TrialTextTest {
    @Test
    void aTokenThatOneLineLabelsIsMaskedInAll() {
        Transcript.Entry login =
                new Transcript.Entry(
                        "login",
                        "login",
                        List.of(
                                "> GET /as/zq81xkw4",
                                "< {\"token\": \"zq81xkw4\"}",
                                "kept t = \"zq81xkw4\""),
                        true);
        StringWriter out = new StringWriter();

        new TrialText(new Trial.Report(List.of(login), List.of(), ""), false)
                .printEntries(new PrintWriter(out, true));

        assertThat(out.toString())
                .contains("> GET /as/***", "kept t = \"***\"")
                .doesNotContain("zq81xkw4");
    }
}
