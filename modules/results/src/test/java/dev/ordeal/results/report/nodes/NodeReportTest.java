package dev.ordeal.results.report.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.report.LoggedRun;
import dev.ordeal.results.report.text.BriefReport;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The reports about a system that has only logs.
@Tag("landing")
final class NodeReportTest {
    private static final String REGISTER = "linearizable register";

    private LoggedRun run;

    @BeforeEach
    void begin(@TempDir Path folder) throws IOException {
        run = new LoggedRun(folder);
    }

    /// The first screen and `finding.md`, without the padding of their tables.
    private List<String> texts(String cluster, String check) throws IOException {
        return Stream.of(
                        BriefReport.of(run.report(cluster, check)),
                        Files.readString(run.directory.bugReport()))
                .map(text -> text.replaceAll(" +", " "))
                .toList();
    }

    private void assertShows(String check, String... parts) throws IOException {
        assertThat(texts("virtual", check))
                .allSatisfy(text -> assertThat(text).containsSubsequence(parts));
    }

    @Test
    void aStaleReadShowsHowFarItsNodeWasBehind() throws IOException {
        run.withStaleRead();
        assertShows(
                REGISTER,
                "n1 during #1: last logged as leader in term 1, applied index 1, then 2",
                "n2 during #2: not logged as leader, applied index 1\n",
                "#1 (write k = 8) was applied as index 2: n1 at 0.202 s, n2 at 0.310 s");
    }

    @Test
    void aRestartedNodeHasNeitherItsFormerRoleNorItsIndex() throws IOException {
        run.withStaleRead().strike(150, "kill", "one", "n1");
        run.strike(250, "kill", "one", "n2");
        assertShows(
                REGISTER,
                "n1 during #1: not logged as leader",
                "n2 during #2: not logged as leader, restarted after 0.250 s\n");
    }

    @Test
    void twoLeadersAreQuotedWithTheVotesBeforeThemDespiteRoutineLines() throws IOException {
        run.leads(100, "n1", 5);
        run.log(110, "n2", "counts the vote of n3 from term 4");
        for (int tick = 0; tick < 80; tick++) {
            run.log(111 + tick, "n2", "tick " + tick);
        }
        run.message(199, "n3", "n2", "granted term=4");
        run.leads(200, "n2", 5);
        assertShows(
                "election",
                "0.200 s n2 term 5 became leader",
                "0.100 s n1 > leads in term 5",
                "0.110 s n2 | counts the vote of n3 from term 4",
                "n3→n2 | granted term=4",
                "0.200 s n2 > leads in term 5");
    }

    @Test
    void twoLeadersComeWithTheNodeThatVotedForBoth() throws IOException {
        run.log(90, "n3", "votes for n1 in term 5");
        run.leads(100, "n1", 5);
        run.strike(1500, "kill", "one", "n3");
        run.log(1600, "n3", "grants a pre-vote to n2 in term 5");
        run.log(1990, "n3", "votes for n2 in term 5");
        run.leads(2000, "n2", 5);
        assertShows(
                "election",
                "n3 voted twice in term 5: for n1 at 0.090 s, and for n2 at 1.990 s. In between, it went down at 1.500 s.",
                "n3 was killed",
                "0.090 s n3 > votes for n1 in term 5",
                "1.990 s n3 > votes for n2 in term 5");
    }

    @Test
    void withoutLinesAboutVotesTheThirdNodeIsTheSuspect() throws IOException {
        run.leads(100, "n1", 5);
        run.log(1600, "n3", "has restored its state");
        run.leads(2000, "n2", 5);
        assertShows(
                "election",
                "n3 must have voted twice in term 5, unless",
                "n3 | has restored its state");
    }

    @Test
    void afterAChangeOfTheMembersNobodyMustHaveVotedTwice() throws IOException {
        run.leads(100, "n1", 5);
        run.strike(1500, "membership", "remove-one", "n1");
        run.leads(2000, "n2", 5);
        assertShows(
                "election",
                "Either n3 voted twice in term 5, or the leaders counted different voters");
    }

    @Test
    void aDivergenceListsTheOldCrashThatInterruptedARemovalAtTheDivergingNode() throws IOException {
        run.operation(100, "n1", "write", 7);
        run.operation(200, "n2", "write", 8);
        run.applies(202, "n2", 1, 8);
        run.applies(203, "n3", 1, 8);
        for (String node : List.of("n1", "n2")) {
            Files.writeString(
                    run.directory.node(node).resolve("disk.jsonl"),
                    "{\"at\":295000000,\"call\":\"unlink\",\"file\":\"segment-1\"}\n");
        }
        run.strike(300, "kill", "one", "n1");
        run.strike(320, "kill", "one", "n2");
        for (int at = 3000; at < 3600; at += 100) {
            run.strike(at, "kill", "one", "n1");
        }
        run.applies(4000, "n1", 1, 7);

        assertShows(
                "commit",
                "may have damaged a diverging log",
                "At 0.300 s n1 was killed. n1 had just called \"unlink segment-1\".");
        assertThat(texts("virtual", "commit"))
                .noneMatch(text -> text.contains("n2 had just called"));
    }

    /// n3 loses the entry of n1 with its power, and then elects n2. It applies nothing, and later faults hit the other nodes.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void divergedLogsNameTheDecidingVoterAndTheFaultThatHitIt(boolean logsVotes)
            throws IOException {
        run.leads(10, "n1", 1);
        run.operation(100, "n1", "write", 7);
        run.applies(102, "n1", 1, 7);
        run.strike(120, "power", "one", "n3");
        if (logsVotes) {
            run.log(900, "n3", "n3 votes for n2 in term 2");
        }
        run.leads(1000, "n2", 2);
        for (int at = 3000; at < 3600; at += 100) {
            run.strike(at, "pause", "one", "n2");
        }
        run.operation(4000, "n2", "write", 8);
        run.applies(4002, "n2", 1, 8);

        assertShows(
                "commit",
                "n2 was elected in term 2 at 1.000 s, and its entry at index 1 differs from the one that n1 wrote in term 1.",
                logsVotes ? "n3 voted for n2." : "the likely voter is n3.",
                "Before that, a fault hit n3: at 0.120 s, n3 lost",
                "At 0.120 s n3 lost",
                "n3 at the election of n2");
        if (logsVotes) {
            assertShows("commit", "0.900 s n3 > n3 votes for n2 in term 2");
        }
    }

    @Test
    void divergedLogsNameTheirLeadersAndTheMessagesWithTheEntries() throws IOException {
        run.leads(10, "n1", 1);
        run.operation(100, "n1", "write", 7);
        run.message(101, "n1", "n3", "append k 7");
        run.applies(102, "n1", 1, 7);
        run.leads(150, "n2", 2);
        run.operation(200, "n2", "write", 8);
        run.message(201, "n2", "n3", "append k 8");
        run.applies(202, "n2", 1, 8);
        assertShows(
                "commit",
                "when n1 was last known to lead",
                "when n2 was last known to lead",
                "n1→n3 | append k 7",
                "n1 > applies 1: k=7",
                "n2→n3 | append k 8",
                "n2 > applies 1: k=8");
    }

    @Test
    void aLeaderThatLoggedNoStepDownIsDeposedByALaterTerm() throws IOException {
        run.leads(10, "n1", 1);
        run.leads(50, "n2", 2);
        run.operation(100, "n2", "write", 7);
        run.applies(102, "n2", 1, 7);
        run.applies(110, "n1", 1, 8);
        run.operation(200, "n2", "write", 9);
        run.operation(300, "n1", "read", 7);

        assertThat(texts("virtual", "commit"))
                .allSatisfy(text ->
                        assertThat(text)
                                .contains("when n2 was last known to lead")
                                .doesNotContain("when n1 was last known to lead"));
        assertShows(REGISTER, "former leader of term 1, succeeded by n2 in term 2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readsThatNeverReturnAValueAreNotTakenForLag(boolean hasValue) throws IOException {
        run.operation(100, "n1", "write", 7);
        for (int i = 0; i < 6; i++) {
            run.operation(200 + 10 * i, "n2", "read", null);
        }
        if (hasValue) {
            run.operation(300, "n2", "read", 7);
        }

        String brief = BriefReport.of(run.report("virtual", REGISTER));

        assertThat(brief.contains("No read ever returned a value, although 6 came after"))
                .isEqualTo(!hasValue);
        assertThat(brief.contains("--claim stale-reads")).isEqualTo(hasValue);
    }

    @Test
    void aWriteInNoLogLeadsToTheLinesBeforeItsAcknowledgement() throws IOException {
        run.operation(100, "n1", "write", 7);
        run.applies(102, "n1", 1, 7);
        run.operation(200, "n1", "write", 8);
        run.log(202, "n1", "drops entry 2");
        run.operation(300, "n2", "read", 7);
        assertShows(
                REGISTER,
                "#1 (write k = 8) was acknowledged, but no node recorded that it applied it",
                "n1 | drops entry 2");
    }

    @Test
    void aClockFaultThatCouldNotBeProbedIsPlottedAsUnconfirmed() throws IOException {
        run.withStaleRead().withFastClock();
        run.nemesis(
                155,
                "clock",
                "'strike':150,'fault':'clock fast','phase':'probe','effective':false");

        run.report("virtual", REGISTER);

        assertThat(run.directory.report())
                .content()
                .contains("\"lastNanos\":50000000,\"isConfirmed\":false");
    }

    @ParameterizedTest
    @CsvSource({"n2, 190, 1", "n2, 196, 2", "n1, 190, 2"})
    void aFaultWithinAnEqualOneIsNotListed(String node, long end, int listed) throws IOException {
        run.withStaleRead();
        String first = "'strike':1,'fault':'pause one','nodes':['n2'],'phase':";
        String second = "'strike':2,'fault':'pause one','nodes':['" + node + "'],'phase':";
        run.nemesis(150, "pause", first + "'strike'");
        run.nemesis(151, "pause", first + "'probe','effective':true");
        run.nemesis(152, "pause", second + "'strike'");
        run.nemesis(153, "pause", second + "'probe','effective':true");
        run.nemesis(end, "pause", second + "'heal'");
        run.nemesis(195, "pause", first + "'heal'");

        String brief = BriefReport.of(run.report("virtual", REGISTER));

        assertThat(brief).contains("2 faults came before the violation");
        assertThat(brief.lines().filter(line -> line.contains("was paused"))).hasSize(listed);
        assertThat(brief.contains("are listed once")).isEqualTo(listed == 1);
    }

    @Test
    void faultsAtOtherNodesAreListedOnlyIfShrinkingKeptThem() throws IOException {
        run.withStaleRead().withFastClock().strike(280, "pause", "one", "n3");
        assertThat(BriefReport.of(run.report("virtual", REGISTER)))
                .contains(
                        "2 faults came before the violation; 1 hit n1 or n2:",
                        "ran at 6.00 times its speed, and got 0.05 s ahead")
                .doesNotContain("paused");
        TriageNotes.NONE.ofShrunkPlan().write(run.directory);
        assertThat(BriefReport.of(run.report("virtual", REGISTER))).contains("n3 was paused");
    }

    @ParameterizedTest
    @CsvSource({"n1, true, kill leader", "n3, false, kill one"})
    void aStrikeIsNamedAfterTheLeaderOnlyIfItHitIt(String node, boolean hitsLeader, String name)
            throws IOException {
        run.withStaleRead()
                .nemesis(249, "strike-start", "'id':250,'leader':'n1','hitsLeader':" + hitsLeader);
        run.strike(250, "kill", "leader", node);
        assertThat(TextReport.of(run.report("virtual", REGISTER))).contains(name + ": " + node);
    }

    @Test
    void linesThatWereReadLateAreOrderedByTheirTimestamps() throws IOException {
        run.operation(100, "n1", "write", 7);
        run.operation(200, "n1", "write", 8);
        run.operation(300, "n2", "read", 7);
        run.log(250, "n2", "2026-03-01T10:00:07.250Z second");
        run.log(900, "n1", "2026-03-01T10:00:07.150Z first");
        assertThat(texts("docker", REGISTER))
                .allSatisfy(
                        text -> assertThat(text).containsSubsequence("≈0.15 s n1", "≈0.25 s n2"));
        run.withFastClock();
        assertThat(texts("docker", REGISTER))
                .allSatisfy(
                        text -> assertThat(text).containsSubsequence("≈0.25 s n2", "≈0.90 s n1"));
    }

    @Test
    void secretsAreMaskedAndLinesStayText() throws IOException {
        run.log(90, "n1", "``` </script><b>\u0007 joins with password=correct-horse-9");
        run.leads(100, "n1", 5);
        run.leads(200, "n2", 5);
        assertThat(texts("virtual", "election"))
                .allSatisfy(text ->
                        assertThat(text).contains("joins with").doesNotContain("horse", "\u0007"));
        assertThat(run.directory.bugReport()).content().contains("before it\n\n````\n");
        assertThat(run.directory.report())
                .content()
                .contains("joins with")
                .doesNotContain("horse", "</script><b>");
    }

    @Test
    void afterARedirectTheNodeThatAnsweredIsNamed() throws IOException {
        run.withStaleRead().message(50, "n1", "n2", "beat");
        run.message(51, "n1", "n3", "beat");
        run.message(301, "n2", "ordeal", "HTTP/1.1 307 Temporary Redirect");
        run.message(304, "n3", "ordeal", "HTTP/1.1 200 OK");
        assertThat(BriefReport.of(run.report("virtual", REGISTER)))
                .contains("n3 answered #2 (read k → 7) on its own");
    }

    @Test
    void aLeaderThatLoggedItsStepDownIsAFormerOne() throws IOException {
        run.leads(10, "n2", 1);
        run.log(150, "n2", "raft: entering follower state");
        run.operation(100, "n1", "write", 7);
        run.operation(200, "n1", "write", 8);
        run.operation(300, "n2", "read", 7);
        assertShows(REGISTER, "n2 during #2: former leader of term 1");
    }
}
