package dev.ordeal.results.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class BriefLinesTest {
    private static final String LONG = "word ".repeat(60).strip();

    private final BriefLines lines = new BriefLines(3);

    @Test
    void countsWhatDoesNotFit() {
        lines.addSome(List.of("first", "second", "third"), 2, "bound%s");
        lines.addSome(List.of("fourth", "fifth", "sixth"), 2, "note%s");
        lines.count(1, "bound%s");
        lines.count(0, "warning%s");

        assertThat(lines.toList())
                .containsExactly(
                        "first", "second", "fourth", "Only in the report: 2 bounds, 2 notes");
    }

    @Test
    void wrapsASentenceWithoutLosingAWord() {
        lines.add(LONG);
        lines.add("x".repeat(200));

        assertThat(lines.toList()).allMatch(line -> line.length() <= BriefLines.WIDTH);
        assertThat(String.join("", lines.toList()).replace(" ", ""))
                .isEqualTo("word".repeat(60) + "x".repeat(200));
    }

    @Test
    void marksTheSentenceThatItCuts() {
        lines.addSome(List.of(LONG, "second"), 1, "bound%s");

        assertThat(lines.toList()).hasSize(2).endsWith("Only in the report: 1 bound");
        assertThat(lines.toList().getFirst())
                .endsWith("…")
                .hasSizeLessThanOrEqualTo(BriefLines.WIDTH);
    }
}
