package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.Overload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LastLineTest {
    private static String lastLine(Finding... findings) {
        return new JudgedRun(
                        new Judgement(List.of(findings)), 0, List.of(), "", "", List.of(), null)
                .lastLine();
    }

    @Test
    void aLabelledSecretIsMasked() {
        String sentence = "n1 applied \"add user password=Zq81xT4kwwQ\"";
        Verdict verdict =
                new Verdict.Violated(sentence, List.of(new Evidence("", sentence, List.of())));

        assertThat(lastLine(new Finding("commit", verdict, Map.of())))
                .contains("password=***")
                .doesNotContain("Zq81");
    }

    @Test
    void anUndecidedRunNamesItsIncidentsAndItsOverloadOnce() {
        Map<String, Object> figures =
                Map.of("incidents", List.of("engine lost", "suspended"), "slowdown", "overloaded");

        assertThat(
                        lastLine(
                                new Finding(
                                        "assumptions",
                                        new Verdict.Undecided("engine lost, so it ended"),
                                        figures)))
                .isEqualTo("UNDECIDED: engine lost, so it ended; suspended; overloaded");
    }

    @Test
    void adviceAboutAnOverloadIsNotRepeated() {
        Overload overload = new Overload(80, 6);
        Verdict verdict = new Verdict.Undecided("n2 served no read; " + overload.advice());
        Map<String, Object> figures = Map.of("slowdown", overload.sentence());

        assertThat(lastLine(new Finding("assumptions", verdict, figures)))
                .isEqualTo(
                        "UNDECIDED: n2 served no read; the machine was overloaded, so try --rate 6");
    }
}
