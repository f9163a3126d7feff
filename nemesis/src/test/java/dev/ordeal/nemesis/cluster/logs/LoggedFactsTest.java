package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.nemesis.system.LogInvariant.Rule;
import dev.ordeal.nemesis.system.LogRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// From the lines of the nodes' logs to the verdicts of `commit` and `election`.
final class LoggedFactsTest {
    private static final List<LogInvariant> INVARIANTS =
            List.of(
                    new LogInvariant(
                            "log",
                            Rule.APPLIED,
                            Pattern.compile(
                                    "^(?<index>\\w+)(?:@(?<term>\\d+))? is (?<entry>\\w+)(?: in (?<state>\\w+))?")),
                    new LogInvariant("leader", Rule.LEADS, Pattern.compile("leads (\\d+)")));

    private final List<NodeFailed> unchecked = new ArrayList<>();

    @TempDir Path folder;

    /// @param logs the nodes are separated by slashes, and their lines by commas
    private Finding judge(String check, String logs) throws IOException {
        List<NodeStreams> logged = new ArrayList<>();
        for (String log : logs.split("/", -1)) {
            String node = "n" + (logged.size() + 1);
            Path directory = Files.createDirectory(folder.resolve(node));
            LoggedFacts facts =
                    new LoggedFacts(
                            node,
                            INVARIANTS,
                            directory,
                            new FailureReports(
                                    node, List.of(), Runnable::run, unchecked::add, flood -> {}),
                            new Assertions(new LogRules(List.of(), List.of())));
            facts.countStart();
            for (String line : log.split(",", -1)) {
                if (line.strip().equals("restart")) {
                    facts.countStart();
                }
                facts.read(line.strip(), logged.size());
            }
            facts.flush();
            logged.add(NodeStreams.readLogged(node, directory));
        }
        RunRecord record =
                new RunRecord(
                        Histories.empty(),
                        List.of(),
                        List.of(check),
                        Expectations.none(),
                        RecordState.unknown(),
                        List.of(),
                        logged);
        return new Judge().check(check, record, Bounds.defaults());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    commit   | 1 is a, 2 is b, 3 is c / 1 is a, 3 is c / 3 is c, 9 is x
                    commit   | 1@1 is a, 2@1 is b, restart, 1@1 is a, 2@1 is b, 3@4 is c / 3@4 is c
                    commit   | 1@2 is a, 2 is b / 0x2 is b
                    election | leads 1, restart, leads 3 / leads 2, leads 2 /
                    """)
    void lostLinesSnapshotsAndReplaysAreValid(String check, String logs) throws IOException {
        assertThat(judge(check, logs).verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aReplayIsRecordedByItsLastLineAndByWhatDiffers() throws IOException {
        String log = "1 is a, 2 is b, 3 is c, 4 is d";
        String lives =
                String.join(", restart, ", log, log, log.replace("is c", "is x") + ", 5 is e");

        assertThat(judge("commit", lives).verdict().sentence())
                .contains("n1 in its life 1 applied \"c\", but n1 in its life 3 applied \"x\"");
        assertThat(NodeStreams.readLogged("n1", folder.resolve("n1")).applied())
                .extracting(entry -> entry.incarnation() + ":" + entry.index())
                .containsExactly("1:1", "1:2", "1:3", "1:4", "2:4", "3:2", "3:3", "3:4", "3:5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    commit   | 1 is a, 2 is b, 3 is c / 2 is x, 3 is y | at index 2, n1 applied "b", but n2 applied "x"
                    commit   | 2@1 is b / 2@3 is b | n1 applied "b" of term 1, but n2 applied "b" of term 3
                    commit   | 2 is b, restart, 2 is x | n1 in its life 1 applied "b", but n1 in its life 2 applied "x"
                    commit   | 2 is b in s / 2 is b in t | n2 applied "b" and had the state t
                    commit   | 1@3 is a / 5@2 is b | index 5 has term 2, but index 1 before it has term 3
                    election | leads 1 / leads 2 / leads 2 | n2 and n3 were both leader in term 2
                    """)
    void linesThatContradictEachOtherAreViolated(String check, String logs, String sentence)
            throws IOException {
        assertThat(judge(check, logs).verdict())
                .isInstanceOfSatisfying(
                        Verdict.Violated.class,
                        violated -> assertThat(violated.sentence()).contains(sentence));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    commit   | leads 1 / | matched the pattern of applied
                    commit   | 1 is a / 2 is b | nothing was compared
                    election | 1 is a / 1 is a | matched the pattern of leads
                    """)
    void aCheckThatCouldNotFailIsUndecided(String check, String logs, String sentence)
            throws IOException {
        assertThat(judge(check, logs).verdict())
                .isInstanceOfSatisfying(
                        Verdict.Undecided.class,
                        undecided -> assertThat(undecided.sentence()).contains(sentence));
    }

    @Test
    void anIndexThatIsNoNumberIsReported() throws IOException {
        judge("commit", "first is a");

        assertThat(unchecked).singleElement().asString().contains("is no whole number");
    }

    @Test
    void aPatternMustSayWhichEntryWasApplied() {
        assertThatThrownBy(() ->
                        new LogInvariant(
                                "log", Rule.APPLIED, Pattern.compile("(?<index>\\d+) (.*)")))
                .hasMessageContaining("needs the group index, and one of entry");
    }
}
