package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.nemesis.system.LogInvariant.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules that relate the nodes' logs to the clients' writes and to the faults.
final class LoggedRulesTest {
    @TempDir Path folder;

    /// @param steps acknowledged operations such as `write k a`, each followed by its entries, such as `> 1: k=a`
    private RunRecord writes(Rule rule, String steps) throws IOException {
        LoggedRun run = new LoggedRun(folder, rule);
        for (String step : steps.split(", ", -1)) {
            List<String> parts = List.of(step.split(" > ", -1));
            String[] words = parts.getFirst().split(" ", -1);
            int process =
                    run.invoke(
                            words[0],
                            words[1],
                            words.length > 3 ? List.of(words[2], words[3]) : words[2]);
            for (String entry : parts.subList(1, parts.size())) {
                LoggedRun.NODES.forEach(node -> run.log(node, "applies " + entry));
            }
            run.complete(process, Outcome.OK);
        }
        return run.end();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    write k b, write k c > 4: k=c                      | violated: .*between the indexes 3 and 4
                    write k b > 4: =, write k c > 5: k="c" > 9: =      | violated: lost 1 of 3 acknowledged writes
                    cas k a b, cas k a c > 4: k=c                      | violated: lost 1 of 3 acknowledged writes
                    write k b, write k c > 5: k=c                      | valid: .*1 of 3 acknowledged writes were not found
                    write k b                                          | valid: .*not found
                    write k b > 4: k=Yg, write k c > 5: k=c            | valid: .*not found
                    write j b, write k c > 4: k=c                      | valid: .*not found
                    cas k a b > 4: =, write k c > 5: k=c               | valid: .*not found
                    cas k a b > 4: k=a, write k c > 5: k=c, cas k c d > 6: k=c, cas k d e > 7: k=d | valid: .*not found
                    write k a > 4: k=a, write k c > 5: k=c             | valid
                    write k b > 4: k=b > 5: k=b                        | violated: .*at index 4 and again at index 5
                    """)
    void aWriteIsLostOrRepeatedOnlyIfTheLogsProveIt(String steps, String verdict)
            throws IOException {
        assertThat(
                        LoggedRun.judge(
                                "commit",
                                writes(Rule.APPLIED_ONCE, "write k a > 3: k=a, " + steps)))
                .containsPattern("^" + verdict);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    k=12              | dies      | valid: .*looked torn
                    k=                | dies      | valid: .*looked torn
                    k=12sent to n2    | dies      | valid: .*looked torn
                    k=123sent to n2   | dies      | valid: .*left out 1 entry
                    k=124             | dies      | violated
                    j=12              | dies      | violated
                    =                 | dies      | violated
                    k=12started again | restarted | valid: .*looked torn
                    k=12              | disk      | valid: .*looked torn
                    k=12              | nothing   | violated
                    k=1230            | nothing   | violated
                    k=1230            | dies      | violated
                    k=12              | dies late | violated
                    k=12sent to n2    | nothing   | undecided
                    """)
    void aLineIsTornOnlyWhereItsWriteWasCut(String entry, String fate, String verdict)
            throws IOException {
        LoggedRun run = new LoggedRun(folder, Rule.APPLIED_ONCE);
        LoggedRun.NODES.forEach(node -> run.log(node, "applies 1: k=12"));
        if (fate.equals("restarted")) {
            run.restart("n1");
        } else if (fate.equals("disk")) {
            run.fault("n1", "disk");
        }
        for (String node : LoggedRun.NODES) {
            run.log(node, "applies 2: " + (node.equals("n1") ? entry : "k=123"));
        }
        if (fate.equals("dies")) {
            run.restart("n1");
        }
        LoggedRun.NODES.forEach(node -> run.log(node, "applies 3: k=7"));
        if (fate.equals("dies late")) {
            run.restart("n1");
            run.log("n1", "applies 4: k=8");
        }

        assertThat(LoggedRun.judge("commit", run.end())).containsPattern("^" + verdict);
    }

    @ParameterizedTest
    @CsvSource({"60, 60, valid", "60, 10, valid", "60, 1, undecided", "5, 1, valid"})
    void logsAgreeOnlyIfTheyHaveAFairShareOfTheWrites(int writes, int logged, String verdict)
            throws IOException {
        LoggedRun run = new LoggedRun(folder, Rule.APPLIED);
        for (int index = 1; index <= writes; index++) {
            int process = run.invoke("write", "k", "v" + index);
            String line = "applies %s: k=v%s".formatted(index, index);
            if (index <= logged) {
                LoggedRun.NODES.forEach(node -> run.log(node, line));
            }
            run.complete(process, Outcome.OK);
        }

        assertThat(LoggedRun.judge("commit", run.end())).startsWith(verdict);
    }

    @Test
    void describedOperationsAreIdentifiedByTheirValue() throws IOException {
        LoggedRun run = new LoggedRun(folder, Rule.APPLIED);
        for (String entry : List.of("1: =a", "b", "2: =c")) {
            int process =
                    run.invoke(
                            "submit",
                            "k",
                            Map.of("value", entry.substring(entry.length() - 1), "size", 1));
            LoggedRun.NODES.forEach(node -> run.log(node, "applies " + entry));
            run.complete(process, Outcome.OK);
        }

        assertThat(LoggedRun.judge("commit", run.end()))
                .startsWith("violated: lost 1 of 3 acknowledged writes");
    }

    @Test
    void withoutOnceARepeatedWriteIsANote() throws IOException {
        RunRecord record = writes(Rule.APPLIED, "write k a > 1: k=a > 2: k=a");

        assertThat(LoggedRun.judge("commit", record))
                .startsWith("valid")
                .contains("1 at two indexes");
        assertThat(String.join("\n", record.facts().hints()))
                .containsPattern("applied twice.*once: true")
                .containsPattern("votes twice.*votes: ")
                .doesNotContain("acknowledged", "forgets its vote");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    votes for n2 in 3, votes for n3 in 3                           | violated: a node voted twice
                    votes in 3, votes for n3 in 3                                  | violated: a node voted twice
                    votes for 2 in 3 prevote=false, votes for 3 in 3               | violated: a node voted twice
                    votes for n2 in 3, wait, restart, votes for n3 in 3            | violated: a node voted twice
                    votes for n2 in 3, wait, restart, starts in 3 with None        | violated: a node forgot its vote
                    votes for 2 in 3, pause, wait, restart, starts in 3 with 0     | violated: a node forgot its vote
                    is follower in 3, wait, restart, is candidate in 1             | violated: a node went back
                    is follower in 3, is follower in 2                             | violated: a node went back
                    is follower in 12, is follower in 1                            | violated: a node went back
                    is follower in 12, is follower in 1, restart                   | valid
                    votes for n2 in 3, restart, starts in 2 with n1, votes in 3    | valid
                    votes for n2 in 3, disk, restart, starts in 3 with none        | valid
                    votes for n2 in 3, wait, file, restart, starts in 0 with none  | valid
                    votes for n2 in 3, wait, restart, starts in 3 with "n2"        | valid
                    starts in 3 with 0, votes for 2 in 3                           | valid
                    votes in 3, votes for 10.0.0.1:7000 in 3                       | valid
                    pre-votes for n2 in 4, is PreCandidate in 4, votes in 3, votes in 4 | valid
                    """)
    void termsAndVotesBindOnceTheNodeHadTimeToSaveThem(String steps, String verdict)
            throws IOException {
        assertThat(LoggedRun.judge("election", elect(steps))).startsWith(verdict);
    }

    @Test
    void aLaterErasureHidesNoForgottenVote() throws IOException {
        RunRecord record =
                elect("votes for n2 in 3, wait, restart, starts in 3 with none, minute, file");

        assertThat(LoggedRun.judge("election", record))
                .startsWith("violated: a node forgot its vote");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "votes for n2 in 3, wait, file, restart, starts in 0 with none | a fault had erased its data",
                "votes for n2 in 3, restart, starts in 3 with none | it had no time to save that"
            })
    void anExcusedLossIsQuoted(String steps, String excuse) throws IOException {
        assertThat(new Judge().check("election", elect(steps), Bounds.defaults()).excuses())
                .singleElement()
                .asString()
                .startsWith("excused (" + excuse + "): n1 forgot what it had logged in term 3");
    }

    /// @param steps lines of n1, faults at it, and pauses, with commas between them
    private RunRecord elect(String steps) throws IOException {
        LoggedRun run = new LoggedRun(folder, Rule.APPLIED);
        for (String step : steps.split(", ", -1)) {
            switch (step) {
                case "wait" -> run.pass(2_000);
                case "minute" -> run.pass(61_000);
                case "restart" -> run.restart("n1");
                case "pause", "disk", "file" -> run.fault("n1", step);
                default -> run.log("n1", step);
            }
        }
        return run.end();
    }

    /// @param ofFollower a pattern for the indexes that n3 logs; the first five are before healing
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    30; 1000; 1|2;  violated: n3 ended at index 2, but n1 had applied index 30
                    30; 1000; 1|7;  violated: n3 ended at index 7
                    30; 1000; 1|28; valid: .*its nodes agree
                    9;  9000; 1|2;  undecided: .*too few entries followed
                    30; 10;   1|2;  undecided: .*too few entries followed
                    30; 1000; none; undecided: n3 logged no applied entry
                    """)
    void aFollowerIsBehindOnlyAfterFurtherWrites(
            int writes, int pauseMillis, String ofFollower, String verdict) throws IOException {
        LoggedRun run = new LoggedRun(folder, Rule.APPLIED);
        for (int index = 1; index <= writes; index++) {
            int process = run.invoke("write", "k", "v" + index);
            for (String node : LoggedRun.NODES) {
                if (!node.equals("n3") || String.valueOf(index).matches(ofFollower)) {
                    run.log(node, "applies %s: k=v%s".formatted(index, index));
                }
            }
            run.complete(process, Outcome.OK);
            run.pass(pauseMillis);
            if (index == 5) {
                run.heal();
            }
        }

        assertThat(LoggedRun.judge("progress", run.end())).containsPattern("^" + verdict);
    }
}
