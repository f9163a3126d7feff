package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks transactions from the lines of a file to the verdict.
final class TransactionCheckTest {
    @TempDir Path directory;

    private static final String WRITE_SKEW =
            """
            {"index":0,"time":0,"process":1,"type":"invoke","f":"txn","value":[["r","x",null],["append","y",1]]}
            {"index":1,"time":1,"process":2,"type":"invoke","f":"txn","value":[["r","y",null],["append","x",2]]}
            {"index":2,"time":5,"process":1,"type":"ok","f":"txn","value":[["r","x",[]],["append","y",1]]}
            {"index":3,"time":6,"process":2,"type":"ok","f":"txn","value":[["r","y",[]],["append","x",2]]}
            {"index":4,"time":7,"process":1,"type":"invoke","f":"txn","value":[["append","x",9]]}
            {"index":5,"time":8,"process":1,"type":"info","f":"txn","value":[["append","x",9]]}
            """;

    private Finding judge(String check, String lines) throws Exception {
        return judge(check, lines, Bounds.defaults());
    }

    private Finding judge(String check, String lines, Bounds bounds) throws Exception {
        Path file = Files.writeString(directory.resolve("history.jsonl"), lines);
        History history = Histories.read(file);
        return new Judge()
                .judge(
                        new RunRecord(history, List.of(), List.of(check), Expectations.none()),
                        bounds)
                .findings()
                .getLast();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [["append","x",1],["read","y",[]]]  | valid
                    [["append","x",1]]                  | undecided
                    [["append","x",2],["r","y",[]]]     | undecided
                    [["append","x",1],["r","z",[]]]     | undecided
                    [["append","x",1],["append","y",3]] | undecided
                    """)
    void aCompletionHasTheStepsOfItsInvocation(String completed, String label) throws Exception {
        String lines =
                """
                {"index":0,"time":0,"process":1,"type":"invoke","f":"txn","value":[["append","x",1],["r","y",null]]}
                {"index":1,"time":1,"process":1,"type":"ok","f":"txn","value":%s}
                """
                        .formatted(completed);
        assertThat(judge("serializable list-append", lines).verdict().label()).isEqualTo(label);
    }

    @Test
    void anAnomalyThatRecursIsCounted() throws Exception {
        String abortedReads =
                """
                {"time":1,"process":0,"type":"invoke","f":"txn","value":[["append","x",1],["append","y",2]]}
                {"time":2,"process":0,"type":"fail","f":"txn"}
                {"time":3,"process":1,"type":"invoke","f":"txn","value":[["r","x",null]]}
                {"time":4,"process":1,"type":"ok","f":"txn","value":[["r","x",[1]]]}
                {"time":5,"process":1,"type":"invoke","f":"txn","value":[["r","y",null]]}
                {"time":6,"process":1,"type":"ok","f":"txn","value":[["r","y",[2]]]}
                """;
        assertThat(judge("serializable list-append", abortedReads).verdict().sentence())
                .startsWith("aborted read (G1a): ")
                .endsWith(" (at least 2 cases of G1a in 2 transactions); that is not serializable");
    }

    @Test
    void writeSkewIsNotSerializableButIsSnapshotIsolation() throws Exception {
        Finding broken = judge("serializable list-append", WRITE_SKEW);
        assertThat(broken.verdict()).isInstanceOf(Verdict.Violated.class);
        assertThat(broken.verdict().sentence())
                .startsWith("write skew (G2-item): ")
                .contains("T0 read key x without the 2 that T1 wrote to it")
                .endsWith("; that is not serializable");
        assertThat(((Verdict.Violated) broken.verdict()).evidence().getFirst().operations())
                .containsExactlyInAnyOrder(0, 1);
        Finding kept = judge("snapshot-isolation list-append", WRITE_SKEW);
        assertThat(kept.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(kept.verdict().sentence())
                .startsWith("2 transactions show nothing that snapshot-isolation forbids");
    }

    /// One process writes 1, then 2, and reads 1 again.
    private static final String OLD_VALUE_AGAIN =
            """
            {"time":0,"process":0,"type":"invoke","f":"txn","value":[["w","x",1]]}
            {"time":1,"process":0,"type":"ok","f":"txn","value":[["w","x",1]]}
            {"time":2,"process":0,"type":"invoke","f":"txn","value":[["w","x",2]]}
            {"time":3,"process":0,"type":"ok","f":"txn","value":[["w","x",2]]}
            {"time":4,"process":0,"type":"invoke","f":"txn","value":[["r","x",null]]}
            {"time":5,"process":0,"type":"ok","f":"txn","value":[["r","x",1]]}
            """;

    @Test
    void aStrongLevelImpliesTheOrderOfEachKeysVersions() throws Exception {
        for (String strong :
                List.of(
                        "strict-serializable",
                        "strong-snapshot-isolation",
                        "strong-session-serializable",
                        "strong-session-snapshot-isolation")) {
            Finding finding = judge(strong + " rw-register", OLD_VALUE_AGAIN);
            assertThat(finding.verdict()).as(strong).isInstanceOf(Verdict.Violated.class);
        }
        for (String weaker : List.of("serializable", "snapshot-isolation", "read-committed")) {
            Finding finding = judge(weaker + " rw-register", OLD_VALUE_AGAIN);
            assertThat(finding.verdict()).as(weaker).isInstanceOf(Verdict.Valid.class);
        }
    }

    /// Nobody can know in which order the two wrote, and neither order explains the read.
    @Test
    void aTornReadOfRegistersIsNamed() throws Exception {
        String torn =
                """
                {"time":1,"process":0,"type":"invoke","f":"txn","value":[["w","x",1],["w","y",2]]}
                {"time":5,"process":0,"type":"ok","f":"txn","value":[["w","x",1],["w","y",2]]}
                {"time":6,"process":1,"type":"invoke","f":"txn","value":[["w","x",3],["w","y",4]]}
                {"time":10,"process":1,"type":"ok","f":"txn","value":[["w","x",3],["w","y",4]]}
                {"time":11,"process":2,"type":"invoke","f":"txn","value":[["r","x",null],["r","y",null]]}
                {"time":20,"process":2,"type":"ok","f":"txn","value":[["r","x",3],["r","y",2]]}
                """;
        for (String level : List.of("read-atomic", "snapshot-isolation", "serializable")) {
            Verdict verdict = judge(level + " rw-register", torn).verdict();
            assertThat(verdict.sentence())
                    .startsWith("fractured read: ")
                    .contains("T2 read")
                    .endsWith("; that is not " + level);
        }
        assertThat(judge("repeatable-read rw-register", torn).verdict().sentence())
                .startsWith("read skew (G-single): ");
        assertThat(judge("read-committed rw-register", torn).verdict())
                .isInstanceOf(Verdict.Valid.class);
    }

    /// What was appended second stands first.
    @Test
    void strongReadUncommittedKeepsTheOrderOfWrites() throws Exception {
        String reversed =
                """
                {"time":0,"process":0,"type":"invoke","f":"txn","value":[["append","x",1]]}
                {"time":1,"process":0,"type":"ok","f":"txn","value":[["append","x",1]]}
                {"time":2,"process":0,"type":"invoke","f":"txn","value":[["append","x",2]]}
                {"time":3,"process":0,"type":"ok","f":"txn","value":[["append","x",2]]}
                {"time":4,"process":9,"type":"invoke","f":"txn","value":[["r","x",null]]}
                {"time":5,"process":9,"type":"ok","f":"txn","value":[["r","x",[2,1]]]}
                """;
        String others =
                reversed.replaceFirst(
                        "(?s)(.*)\"process\":0(.*)\"process\":0", "$1\"process\":1$2\"process\":1");
        assertThat(judge("read-uncommitted list-append", reversed).verdict())
                .isInstanceOf(Verdict.Valid.class);
        for (String history : List.of(reversed, others)) {
            assertThat(judge("strong-read-uncommitted list-append", history).verdict())
                    .isInstanceOf(Verdict.Violated.class);
        }
        assertThat(judge("strong-session-read-uncommitted list-append", reversed).verdict())
                .isInstanceOf(Verdict.Violated.class);
        assertThat(judge("strong-session-read-uncommitted list-append", others).verdict())
                .isInstanceOf(Verdict.Valid.class);
    }

    /// With two processes, real time orders the versions, but the order of each process does not.
    @Test
    void strongSessionsSayNothingOfOtherProcesses() throws Exception {
        String others =
                OLD_VALUE_AGAIN.replaceFirst(
                        "(?s)(.*)\"process\":0(.*)\"process\":0", "$1\"process\":1$2\"process\":1");
        assertThat(judge("strict-serializable rw-register", others).verdict())
                .isInstanceOf(Verdict.Violated.class);
        assertThat(judge("strong-session-serializable rw-register", others).verdict())
                .isInstanceOf(Verdict.Valid.class);
    }

    /// An anomaly that follows only from the assumption rules out no model that does not imply it.
    @Test
    void anImpliedOrderSpeaksAgainstNoWeakerModel() throws Exception {
        Finding finding = judge("strict-serializable rw-register", OLD_VALUE_AGAIN);
        assertThat((List<?>) finding.details().figures().get("ruledOut"))
                .map(String::valueOf)
                .containsExactlyInAnyOrder("strong-snapshot-isolation", "strict-serializable");
    }

    @Test
    void aReadOfOnesOwnLaterWriteIsNotReadCommitted() throws Exception {
        String future =
                """
                {"time":0,"process":1,"type":"invoke","f":"txn","value":[["r","x",null],["append","x",8]]}
                {"time":1,"process":1,"type":"ok","f":"txn","value":[["r","x",[8]],["append","x",8]]}
                """;
        assertThat(judge("read-committed list-append", future).verdict())
                .isInstanceOf(Verdict.Violated.class);
    }

    /// With more and more steps: undecided until they are enough, and then the same verdict as without a bound.
    @Test
    void stepsBoundIt() throws Exception {
        for (String check : List.of("serializable list-append", "serializable rw-register")) {
            String lines =
                    check.endsWith("rw-register")
                            ? WRITE_SKEW.replace("append", "w").replace("[]", "null")
                            : WRITE_SKEW;
            int undecided = 0;
            long steps = 1;
            Verdict verdict = judge(check, lines, Bounds.defaults().withSteps(steps)).verdict();
            for (; !(verdict instanceof Verdict.Violated); undecided++) {
                assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
                assertThat(verdict.sentence())
                        .contains("more than the allowed " + steps + " steps");
                steps *= 2;
                verdict = judge(check, lines, Bounds.defaults().withSteps(steps)).verdict();
            }
            assertThat(undecided).isBetween(2, 12);
            assertThat(verdict.sentence()).isEqualTo(judge(check, lines).verdict().sentence());
        }
    }

    @Test
    void memoryAndTimeBoundIt() throws Exception {
        for (String check : List.of("serializable list-append", "serializable rw-register")) {
            assertThat(judge(check, WRITE_SKEW, Bounds.defaults().withBytes(100)).verdict())
                    .isInstanceOf(Verdict.Undecided.class)
                    .extracting(Verdict::sentence)
                    .asString()
                    .contains("more than the allowed 0 MiB of memory");
            assertThat(
                            judge(check, WRITE_SKEW, Bounds.defaults().withTime(Duration.ZERO))
                                    .verdict())
                    .isInstanceOf(Verdict.Undecided.class)
                    .extracting(Verdict::sentence)
                    .asString()
                    .contains("longer than the allowed 0 ms");
        }
    }

    /// The order of two writes is known only if each key is assumed to be linearizable, or the model implies it.
    @Test
    void keysThatAreLinearizableByThemselvesOrderTheirVersions() throws Exception {
        String stale =
                """
                {"index":0,"time":0,"process":1,"type":"invoke","f":"txn","value":[["w","x",1]]}
                {"index":1,"time":1,"process":1,"type":"ok","f":"txn","value":[["w","x",1]]}
                {"index":2,"time":2,"process":1,"type":"invoke","f":"txn","value":[["w","x",2]]}
                {"index":3,"time":3,"process":1,"type":"ok","f":"txn","value":[["w","x",2]]}
                {"index":4,"time":4,"process":2,"type":"invoke","f":"txn","value":[["r","x",null]]}
                {"index":5,"time":5,"process":2,"type":"ok","f":"txn","value":[["r","x",1]]}
                """;
        assertThat(judge("serializable rw-register", stale).verdict())
                .isInstanceOf(Verdict.Valid.class);
        Finding broken = judge("serializable linearizable-keys rw-register", stale);
        assertThat(broken.verdict()).isInstanceOf(Verdict.Violated.class);
        assertThat(broken.check()).isEqualTo("serializable linearizable-keys rw-register");
        assertThat(judge("strict-serializable linear-keys rw-register", stale).verdict())
                .isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void whatIsNoTransactionIsUndecidedInOneLine() throws Exception {
        Finding finding =
                judge(
                        "serializable rw-register",
                        """
                        {"index":0,"time":0,"process":1,"type":"invoke","f":"write","value":3}
                        {"index":1,"time":5,"process":1,"type":"ok","f":"write","value":3}
                        """);
        assertThat(finding.verdict())
                .isEqualTo(
                        new Verdict.Undecided(
                                "operation 0 is no transaction: its value is 3, not a list of micro-operations"));
    }
}
