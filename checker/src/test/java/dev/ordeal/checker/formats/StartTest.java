package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.Start;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the keys held before the first operation.
final class StartTest {
    @TempDir private Path directory;

    private History read(String... operations) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < operations.length; i++) {
            int start = 10_000 * i;
            lines.append("{%s,'start':%s,'end':%s}%n".formatted(operations[i], start, start + 5));
        }
        Path file = directory.resolve("history.jsonl");
        return Histories.read(Files.writeString(file, lines.toString().replace('\'', '"')));
    }

    private String verdict(String check, String... operations) throws IOException {
        Start start = Start.of(check, read(operations));
        RunRecord run =
                new RunRecord(
                        start.history(), List.of(), List.of(start.check()), Expectations.none());
        return new Judge().check(start.check(), run, Bounds.defaults()).verdict().label();
    }

    @Test
    void eachKeyBeginsWithItsValue() throws IOException {
        String get = "'op':'get','key':'%s','result':%s";
        String check = "linearizable kv from {\"a\": \"a0\", \"7\": 5}";
        assertThat(verdict(check, get.formatted("a", "'a0'"), get.formatted("7", "'5'")))
                .isEqualTo("valid");
        assertThat(verdict(check, get.formatted("a", "null"))).isEqualTo("violated");
        assertThat(verdict(check, get.formatted("a", "'b0'"))).isEqualTo("violated");
        assertThat(
                        verdict(
                                "linearizable queue from {\"q\": [1, 2]}",
                                "'op':'dequeue','key':'q','result':1",
                                "'op':'dequeue','key':'q','result':2",
                                "'op':'dequeue','key':'q','result':null"))
                .isEqualTo("valid");
        String sequential = "sequential kv from {\"a\": 1, \"b\": 2}";
        assertThat(
                        verdict(
                                sequential,
                                get.formatted("a", "1"),
                                get.formatted("b", "2"),
                                get.formatted("c", "null")))
                .isEqualTo("valid");
        assertThat(verdict(sequential, get.formatted("b", "1"))).isEqualTo("violated");
        assertThatThrownBy(() ->
                        verdict("linearizable mutex from {\"a\": 1}", "'op':'acquire','key':'a'"))
                .hasMessageContaining("cannot start with");
    }

    @Test
    void theFirstNumberMayComeBackAsAText() throws IOException {
        String check = "linearizable register from 0";
        String read = "'op':'read','result':'%s'";
        String write = "'op':'write','value':'7'";
        assertThat(verdict(check, read.formatted(0), write, read.formatted(7))).isEqualTo("valid");
        assertThat(verdict(check, write, read.formatted(0))).isEqualTo("violated");
    }

    @Test
    void aRegisterMayHoldAMap() throws IOException {
        assertThat(verdict("linearizable register from {\"a\": 1}", "'op':'read','result':{'a':1}"))
                .isEqualTo("valid");
    }

    @Test
    void tablesAreFilledBeforeTheTransactions() throws IOException {
        String check = "serializable rw-register from {\"ann\": 1, \"bo\": 1}";
        String duty = "'op':'txn','value':[['r','ann',1],['r','bo',1],['w','%s',0]]";
        String seen = "'op':'txn','value':[['r','ann',%s],['r','bo',%s]]";
        assertThat(verdict(check, duty.formatted("ann"), seen.formatted(0, 1))).isEqualTo("valid");
        assertThat(verdict(check, duty.formatted("ann"), duty.formatted("bo")))
                .as("write skew")
                .isEqualTo("violated");
        assertThat(verdict(check, seen.formatted("null", 1))).as("lost").isEqualTo("violated");
        assertThatThrownBy(() -> verdict(check, "'op':'txn','value':[['w','ann',1]]"))
                .hasMessageContaining("a value of its own");
        String lists = "serializable list-append from {\"x\": [1, 2]}";
        String list = "'op':'txn','value':[['r','x',%s]]";
        String append = "'op':'txn','value':[['append','x',3]]";
        assertThat(verdict(lists, append, list.formatted("[1,2,3]"))).isEqualTo("valid");
        assertThat(verdict(lists, append, list.formatted("[1,3]"))).isEqualTo("violated");
    }
}
