package dev.ordeal.results.report.findings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.report.LoggedRun;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.text.BriefReport;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamedInSentenceTest {
    /// Each operation runs after the one before, in a process of its own. The proof does without the one in the last column.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    register | write 5 fail; read 5 ok | 0
                    register | read 5 ok; write 5 ok | 1
                    register | write 5 info; read 5 ok; write 6 ok; read 5 ok; read 5 ok | 0
                    register | write 4 ok; cas [4,5] ok; cas [4,6] info; read 6 ok | 2
                    append-list | append 5 fail; read [5] ok | 0
                    append-list | append 5 ok; read [5,5] ok | 0
                    set | add 5 fail; read [5] ok | 0
                    """)
    void theEvidenceHasEachProcessOfItsSentence(
            String model, String operations, int process, @TempDir Path folder) throws IOException {
        LoggedRun run = new LoggedRun(folder);
        int number = 0;
        for (String operation : operations.split("; ", -1)) {
            String[] words = operation.split(" ", -1);
            String fields =
                    "'process':%s,'f':'%s','key':'k','node':'n1',".formatted(number, words[0]);
            run.event(
                    10L * number,
                    fields
                            + "'type':'invoke','value':"
                            + (words[0].equals("read") ? null : words[1]));
            run.event(
                    10L * number + 5,
                    fields + "'type':'%s','value':%s".formatted(words[2], words[1]));
            number++;
        }
        ReportedRun reported = run.report("virtual", "linearizable " + model);
        List<String> named =
                Pattern.compile("process \\d+")
                        .matcher(reported.judgement().verdict().sentence())
                        .results()
                        .map(MatchResult::group)
                        .toList();
        assertThat(named).as(BriefReport.of(reported)).contains("process " + process);
        for (String caller : named) {
            assertThat(BriefReport.of(reported)).contains("  " + caller + " on n1");
            assertThat(TextReport.ofHistory(reported.history(), reported.judgement()))
                    .contains("  " + caller + " on n1");
            assertThat(run.directory.bugReport()).content().contains("| `" + caller + "` |");
        }
    }
}
