package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.judge.HistoryChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("landing")
final class DurabilityTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String FINAL = ",'final-read?':true";
    private static final String LISTS = "serializable list-append";

    @TempDir private Path folder;
    private final StringBuilder lines = new StringBuilder();
    private long seconds;
    private int processes;

    private void addLine(String fields) {
        lines.append("{'time':%s,%s}\n".formatted(seconds * SECOND + lines.length(), fields));
    }

    private void add(String f, String node, String type, String value, String more) {
        String common = "'process':%s,'f':'%s','node':'%s'%s".formatted(processes++, f, node, more);
        addLine(common + ",'type':'invoke'" + (f.equals("read") ? "" : ",'value':" + value));
        addLine(common + ",'type':'%s','value':%s".formatted(type, value));
    }

    private void commit(String steps) {
        add("txn", "n1", "ok", steps, "");
    }

    private void read(String node, String answer, String mark) {
        add("txn", node, "ok", "[['r','x',%s]]".formatted(answer), mark);
    }

    private void addEvent(String f, String value) {
        addLine("'process':'nemesis','type':'info','f':'%s','value':%s".formatted(f, value));
    }

    private void enter(String phase) {
        addEvent("phase", "{'phase':'%s'}".formatted(phase));
    }

    private void beginRound(long atSeconds) {
        seconds = atSeconds;
        addEvent("final-reads", "{}");
    }

    private History history() throws IOException {
        Path file = folder.resolve("history.jsonl");
        return Histories.read(Files.writeString(file, lines.toString().replace('\'', '"')));
    }

    private Finding judge(String check, Expectations expectations, String... checks)
            throws IOException {
        RunRecord run = new RunRecord(history(), List.of(), List.of(checks), expectations);
        return new Judge().check(check, run, Bounds.defaults());
    }

    private Finding judgeHistory(String... checks) throws IOException {
        return judge(Durability.NAME, Expectations.none(), checks);
    }

    private Finding judgeRun() throws IOException {
        return judge(Durability.NAME, new Expectations(List.of(), 1, 0, 30 * SECOND));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    ok   | [1,2] | [1,2] | valid
                    ok   | [1]   | [1]   | violated
                    ok   | null  | [1]   | violated
                    ok   | [1]   | [1,2] | undecided
                    info | [1]   | [1,2] | valid
                    fail | [1]   | [1]   | valid
                    """)
    void markedReadsOfAListMustShowEachAcknowledgedAppend(
            String outcome, String first, String second, String verdict) throws IOException {
        commit("[['append','x',1]]");
        add("txn", "n1", outcome, "[['append','x',2]]", "");
        read("n1", first, FINAL);
        read("n2", second, ",'final?':true");
        read("n3", "[]", ",'final?':false");

        assertThat(judgeHistory().verdict().label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"'final?':'TRUE'", "'Final?':'True'", "'final?':1", "'final_read?':'yes'"})
    void aMarkCountsAsPeopleSaveIt(String mark) throws IOException {
        commit("[['append','x',1]]");
        read("n1", "[]", "," + mark);

        assertThat(judgeHistory().verdict().sentence())
                .startsWith("lost 1 of 1 acknowledged commit");
    }

    @Test
    void aMarkThatCannotBeReadIsRefused() {
        read("n1", "[]", ",'final?':'WAHR'");

        assertThatThrownBy(this::judgeHistory)
                .hasMessageContaining("\"final?\" must be true or false, not WAHR");
    }

    @Test
    void aLossNamesTheCommitAndTheRead() throws IOException {
        commit("[['append','x',1]]");
        commit("[['append','x',2]]");
        seconds = 3;
        read("n2", "[2]", FINAL);

        assertThat(judgeHistory().verdict().sentence())
                .isEqualTo(
                        "lost 1 of 2 acknowledged commits; lost commit: T0 appended 1 to key x and was acknowledged, but 3 s later the final read T2 at n2 found [2]");
    }

    @ParameterizedTest
    @CsvSource({
        "ok, ok, 2, valid",
        "ok, ok, 1, violated",
        "ok, ok, null, violated",
        "ok, info, 1, valid",
        "ok, info, 2, valid",
        "info, ok, 1, valid",
        "fail, ok, 1, violated"
    })
    void aRegisterMayBeOverwrittenOnlyByAWriteThatCanBeLater(
            String first, String second, String answer, String verdict) throws IOException {
        add("txn", "n1", first, "[['w','x',1]]", "");
        add("txn", "n1", second, "[['w','x',2]]", "");
        read("n1", answer, FINAL);

        assertThat(judgeHistory().verdict().label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    30 | [1] | [1] | true  | the final reads of 1 key lack none of 1 acknowledged commit
                    30 | [1] | []  | true  | missing commit: T0
                    30 | []  | []  | true  | lost 1 of 1 acknowledged commit; lost commit: T0
                    29 | []  | []  | true  | T0 appended
                    30 | []  | []  | false | T0 appended
                    """)
    void aRunAccusesANodeOnlyAfterItHadTimeToCatchUp(
            long waited, String first, String second, boolean ends, String sentence)
            throws IOException {
        commit("[['append','x',1]]");
        enter("final");
        beginRound(0);
        read("n1", first, "");
        read("n2", "[]", "");
        beginRound(waited);
        read("n1", first, "");
        read("n2", second, "");
        if (ends) {
            enter("end");
        }

        assertThat(judgeRun().verdict().sentence()).startsWith(sentence);
    }

    @Test
    void aNodeThatLaggedAndThenFellSilentIsUndecided() throws IOException {
        commit("[['append','x',1]]");
        enter("final");
        beginRound(0);
        read("n2", "[]", "");
        beginRound(30);
        read("n1", "[1]", "");
        add("txn", "n2", "info", "[['r','x',null]]", "");
        enter("end");

        assertThat(judgeRun().verdict().label()).isEqualTo("undecided");
        assertThat(Durability.findUnsettledKeys(history(), Bounds.defaults())).containsExactly("x");
    }

    @Test
    void anUnreadKeyIsABoundOfAHistoryAndADoubtOfARun() throws IOException {
        commit("[['append','x',1],['append','y',2]]");
        read("n1", "[1]", FINAL);
        assertThat(judgeHistory().bounds())
                .extracting(Bound::kind)
                .containsExactly(Bound.Kind.UNCHECKED_DURABILITY);

        enter("end");
        assertThat(judgeRun().verdict().sentence()).startsWith("no final read of 1 key");
    }

    @Test
    void aHistoryGetsTheCheckOnlyIfItMarksItsFinalReads() throws IOException {
        commit("[['append','x',1]]");
        read("n1", "[]", "");
        assertThat(HistoryChecks.DEFAULT.select(LISTS, history())).containsExactly(LISTS);

        read("n1", "[]", FINAL);
        History started = Start.of(LISTS + " from []", history()).history();
        assertThat(HistoryChecks.DEFAULT.select(LISTS, started))
                .containsExactly(LISTS, Durability.NAME);
        assertThat(HistoryChecks.of(true, LockExpiry.UNSTATED).select(LISTS, started))
                .containsExactly(LISTS, Durability.WAIVED);
    }

    @Test
    void aRecordWhoseReadsDidNotWaitStaysValidAndNamesWhatTheyLack() throws IOException {
        commit("[['append','x',1]]");
        commit("[['append','x',2]]");
        enter("final");
        read("n1", "[1]", "");
        enter("end");

        assertThat(judge(LISTS, Expectations.none(), LISTS).bounds())
                .singleElement()
                .extracting(Bound::sentence)
                .asString()
                .contains("lack the appends of 1 committed transaction, such as T1");
    }

    @ParameterizedTest
    @CsvSource({
        "ok, 3, valid",
        "ok, 4, violated",
        "ok, 5, violated",
        "info, 3, valid",
        "info, 4, valid",
        "info, 5, violated",
        "fail, 4, valid"
    })
    void finalBalancesMustFollowFromTheTransfers(String second, int balance, String verdict)
            throws IOException {
        String transfer = "{'from':'a','to':'b','amount':1}";
        add("transfer", "n1", "ok", transfer, "");
        add("transfer", "n1", second, transfer, "");
        add("read", "n1", "ok", "{'a':%s,'b':%s}".formatted(balance, 10 - balance), FINAL);
        String bank = "snapshot-isolation bank from {\"a\":5,\"b\":5}";

        assertThat(
                        Map.of(
                                "known", judgeHistory(bank).verdict().label(),
                                "unknown", judgeHistory().verdict().label()))
                .isEqualTo(Map.of("known", verdict, "unknown", "undecided"));
    }
}
