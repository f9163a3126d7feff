package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.NemesisCodec;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormatsTest {
    @TempDir Path directory;

    @Test
    void jepsensEdnIsReadInAnyKeyOrderWithTagsAndNemesis() throws IOException {
        History history =
                read(
                        """
                        ; a comment
                        #jepsen.history.Op{:index 0, :time 10, :process 0, :type :invoke, :f :write, :value ["k" 1]}
                        #jepsen.history.Op{:f :start, :process :nemesis, :type :info, :time 11, :value {:cut #{:n1}}, #_ignored :index 1}
                        {:value ["k" nil], :f :read, :type :invoke, :process 1, :time 12, :index 2}
                        {:process 0, :type :ok, :f :write, :value ["k" 1], :time 13, :index 3, :at #inst "2020-01-01T00:00:00Z"}
                        {:process 1, :type :ok, :f :read, :value ["k" nil], :time 14, :index 4, :ratio 1/2}
                        {:process 2, :type :invoke, :f :cas, :value ["k" [1 2]], :time 15, :index 5}
                        {:process 2, :type :fail, :f :cas, :value ["k" [1 2]], :time 16, :index 6}
                        {:process 3, :type :invoke, :f :cas, :value ["k" [1 2]], :time 17, :index 7}
                        {:process 3, :type :info, :f :cas, :value ["k" [1 2]], :error :timeout, :time 18, :index 8}
                        """,
                        Formats.JEPSEN_EDN,
                        Import.of(Formats.JEPSEN_EDN).withTuples(true));

        assertThat(history.operations()).extracting(Operation::key).containsOnly("k");
        assertThat(history.operations())
                .extracting(Operation::f)
                .containsExactly("write", "read", "cas", "cas");
        assertThat(history.operation(0).argument()).isEqualTo(1L);
        assertThat(history.operation(1).result()).isEqualTo(new Result.Value(null));
        assertThat(history.operation(2).outcome()).isEqualTo(Outcome.FAILED);
        assertThat(history.observed(2)).isFalse();
        assertThat(history.operation(3).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(history.operation(3).error()).isEqualTo("timeout");
        assertThat(history.nemesis())
                .singleElement()
                .isInstanceOfSatisfying(
                        NemesisEvent.Foreign.class,
                        event -> {
                            assertThat(event.f()).isEqualTo("start");
                            assertThat(event.value()).containsEntry("cut", List.of("n1"));
                        });
        assertThat(history.notes())
                .contains(
                        "a read of nil was taken as absent",
                        "fields that were not used: at, ratio");
    }

    @Test
    void nilMayMeanAnyValueAndAFailedCompareAndSetMayBeARefusal() throws IOException {
        String text =
                """
                [{:process 0, :type :invoke, :f :read, :value nil}
                 {:process 0, :type :ok, :f :read, :value nil}
                 {:process 0, :type :invoke, :f :cas, :value [1 2]}
                 {:process 0, :type :fail, :f :cas, :value [1 2]}]
                """;
        History history =
                read(
                        text,
                        Formats.JEPSEN_EDN,
                        Import.USUAL.withNilUnknown(true).withRefusals(true));
        assertThat(history.operation(0).result()).isEqualTo(new Result.Unknown());
        assertThat(history.observed(1)).isTrue();
        assertThat(history.timed()).isFalse();
        assertThat(history.notes())
                .containsExactly("a read of nil was taken as a read of any value");
    }

    @Test
    void everyFormatIsRecognizedByItsBeginning() throws IOException {
        assertThat(sniff("[{:process 0, :type :invoke}]")).isEqualTo(Formats.JEPSEN_EDN);
        assertThat(sniff("#jepsen.history.Op{:process 0}")).isEqualTo(Formats.JEPSEN_EDN);
        assertThat(sniff("\n{:process 0, :type :invoke, :f :get, :key \"0\", :value nil}"))
                .isEqualTo(Formats.PORCUPINE_KV);
        assertThat(sniff("[{\"process\":0}]")).isEqualTo(Formats.JEPSEN_JSON);
        assertThat(sniff("{\"index\":0}")).isEqualTo(Formats.JSONL);
        assertThat(sniff("")).isEqualTo(Formats.JSONL);
        assertThat(sniff("INFO  jepsen.util - 0\t:invoke\t:read\tnil"))
                .isEqualTo(Formats.JEPSEN_LOG);
        assertThatThrownBy(() -> sniff("<html>"))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessage(
                        "line 1: looks like no known format: name it with --format, one of etcd, jepsen-edn, jepsen-json,"
                                + " jepsen-log, jepsen-txt, jsonl, operations, porcupine-kv, tipocket");
        assertThatThrownBy(() -> sniff("client,op,\"the key\"\n1,get,x"))
                .hasMessageContaining("is a table, which needs known column names");
    }

    @Test
    void jepsensJsonIsRead() throws IOException {
        History history =
                read(
                        """
                        [{"process":0,"type":"invoke","f":"cas","value":[1,2],"time":5},
                         {"process":"nemesis","type":"info","f":"kill","value":null,"time":6},
                         {"process":0,"type":"ok","f":"cas","value":[1,2],"time":7}]
                        """,
                        Formats.JEPSEN_JSON,
                        Import.of(Formats.JEPSEN_JSON));
        assertThat(history.operations())
                .singleElement()
                .satisfies(operation -> {
                    assertThat(operation.argument()).isEqualTo(List.of(1L, 2L));
                    assertThat(operation.outcome()).isEqualTo(Outcome.OK);
                });
        assertThat(history.nemesis()).hasSize(1);
    }

    @Test
    void whatIsWrittenAsEdnIsReadAsTheSameHistory() throws IOException {
        Path jsonl = directory.resolve("a.jsonl");
        try (HistoryWriter writer = new HistoryWriter(jsonl)) {
            writer.invoke(10, 0, "write", "k\"1", "v\\1", "n1", "c0-1");
            writer.invoke(20, 1, "cas", "k\"1", Arrays.asList(null, 2), "n2", null);
            writer.ok(30, 0, "write", "k\"1", "v\\1");
            writer.nemesis(NemesisCodec.read(31, "kill", Map.of("nodes", List.of("n1"))));
            writer.fail(40, 1, "cas", "k\"1", "mismatch");
            writer.invoke(50, 2, "read", "k\"1", "n1", null);
            writer.info(60, 2, "read", "k\"1", "timeout");
        }
        History history = Histories.read(jsonl);
        Path edn = directory.resolve("a.edn");
        Histories.write(history, edn, Formats.JEPSEN_EDN);
        History back =
                Histories.read(
                        edn, Formats.JEPSEN_EDN, Import.of(Formats.JEPSEN_EDN).withTuples(true));

        assertThat(Files.readString(edn))
                .startsWith(
                        "{:index 0, :time 10, :process 0, :type :invoke, :f :write, :value [\"k\\\"1\" \"v\\\\1\"]}\n");
        assertThat(back.size()).isEqualTo(history.size());
        for (int i = 0; i < back.size(); i++) {
            assertThat(back.operation(i).key()).isEqualTo(history.operation(i).key());
            assertThat(back.operation(i).argument()).isEqualTo(history.operation(i).argument());
            assertThat(back.operation(i).outcome()).isEqualTo(history.operation(i).outcome());
            assertThat(back.observed(i)).isEqualTo(history.observed(i));
            assertThat(back.invokedNanos(i)).isEqualTo(history.invokedNanos(i));
            assertThat(back.returnedNanos(i)).isEqualTo(history.returnedNanos(i));
        }
        assertThat(back.nemesis()).isEqualTo(history.nemesis());
    }

    @Test
    void aCasMayHaveItsKeyInFront() throws IOException {
        History history =
                read(
                        """
                        {:process 0, :type :invoke, :f :cas, :value ["k" nil 2]}
                        {:process 0, :type :ok, :f :cas, :value ["k" nil 2]}
                        {:process 0, :type :invoke, :f :cas, :value ["k" [nil 2]]}
                        {:process 0, :type :ok, :f :cas, :value ["k" [nil 2]]}
                        """,
                        Formats.JEPSEN_EDN,
                        Import.of(Formats.JEPSEN_EDN).withTuples(true));

        assertThat(history.operations()).extracting(Operation::key).containsExactly("k", "k");
        assertThat(history.operation(0).argument()).isEqualTo(history.operation(1).argument());
        assertThat(history.operation(0).result()).isEqualTo(history.operation(1).result());
    }

    /// As values, tuples would cause false violations or hide real ones.
    @Test
    void tuplesThatAreReadAsValuesAreRefused() {
        refused(
                """
                {:process 0, :type :invoke, :f :write, :value [1 5]}
                {:process 1, :type :invoke, :f :read, :value [1 nil]}
                """,
                2,
                "tuples of Jepsen's independent keys");
    }

    @Test
    void aProcessWithANameIsAClientUnlessItIsTheNemesis() throws IOException {
        History history =
                read(
                        """
                        [{"process":"nemesis","type":"info","f":"kill","value":"n1"},
                         {"process":"client-1","type":"invoke","f":"write","value":1},
                         {"process":"client-1","type":"ok","f":"write","value":1}]
                        """,
                        Formats.JEPSEN_JSON,
                        Import.of(Formats.JEPSEN_JSON));
        assertThat(history.nemesis()).hasSize(1);
        assertThat(history.operations()).extracting(Operation::process).containsOnly("client-1");
    }

    @Test
    void brokenEdnIsNamedWithItsLine() {
        refused(
                "{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type}",
                2,
                "the map's key type has no value");
        refused("{:process 0 :type :invoke :f :read :value nil}\n7", 2, "expected an operation");
        refused("{:type :invoke :f :read :value nil}", 1, "has no :process");
        refused(
                "{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :write}",
                2,
                "its open call is a read");
        refused(
                "{:process 0 :type :invoke :f :read}\n\n{:process 0 :type :invoke :f :read}",
                3,
                "is still open");
        refused(
                "{:process 0 :type :invoke :f :read :time 5}\n{:process 1 :type :invoke :f :read}",
                2,
                "has no \"time\"");
        refused("[".repeat(2000), 1, "nested more than 500 deep");
        refused("#a ".repeat(2000) + "1", 1, "nested more than 500 deep");
        refused("#_ ".repeat(2000) + "1", 1, "nested more than 500 deep");
        refused("{:value " + "7".repeat(1_000_000) + "}", 1, "a number is longer than 1000 digits");
    }

    /// Jepsen stamps an invocation with the time at which it was due. What returned in an earlier line had returned by then.
    @Test
    void theOrderOfLinesCountsForInvocationsThatWereStampedEarly() throws IOException {
        String edn =
                """
                {:process 0 :type :invoke :f :write :value 1 :time 0}
                {:process 0 :type :ok :f :write :value 1 :time 90000000}
                {:process :nemesis :type :info :f :start :value nil :time 30000000}
                {:process 1 :type :invoke :f :read :value nil :time 20000000}
                {:process 1 :type :ok :f :read :value 1 :time 95000000}
                """;
        History history = read(edn, Formats.JEPSEN_EDN, Import.USUAL);
        assertThat(history.returnRank(0)).isLessThan(history.invokeRank(1));
        assertThat(history.notes())
                .containsExactly(
                        "2 times were earlier than the one before; the order of lines was taken");
        String numbered = edn.replace("{:process", "{:index 7 :process");
        for (int index = 0; numbered.contains("index 7"); index++) {
            numbered = numbered.replaceFirst("index 7", "index " + (10 + index));
        }
        History sorted = read(numbered, Formats.JEPSEN_EDN, Import.USUAL.withSorted(true));
        assertThat(sorted.returnRank(0)).isLessThan(sorted.invokeRank(1));
        // Responses are stamped when they come, so this file is out of order.
        refused(edn.replace("95000000", "25000000"), 5, "time goes backwards");
    }

    @Test
    void aCompareAndSetThatAnswersFalseFoundAnotherValue() throws IOException {
        for (String value : List.of("[1 2]", "[true 2]")) {
            String edn =
                    "{:process 0 :type :invoke :f :cas :value %s}\n{:process 0 :type :ok :f :cas :value false}"
                            .formatted(value);
            assertThat(read(edn, Formats.JEPSEN_EDN, Import.USUAL).observed(0))
                    .isEqualTo(value.equals("[1 2]"));
        }
    }

    @Test
    void theRestOfALineIsItsErrorAsPlainText() throws IOException {
        for (String separator : List.of("\t", " ")) {
            History history =
                    read(
                            """
                            0|:invoke|:write|1
                            0|:info|:write|1|indeterminate: read timed out (after 5 "s)
                            1|:invoke|:read|nil
                            1|:info|:read|indeterminate: [closed
                            2|:invoke|:read|nil
                            2|:ok|:read|:one
                            """
                                    .replace("|", separator),
                            Formats.JEPSEN_TXT,
                            Import.USUAL);
            assertThat(history.operations())
                    .extracting(Operation::error)
                    .containsExactly(
                            "indeterminate: read timed out (after 5 \"s)",
                            "indeterminate: [closed",
                            null);
            assertThat(history.operation(2).result()).isEqualTo(new Result.Value("one"));
        }
    }

    @Test
    void anEdnVectorThatIsNotClosedIsReadAndSaidToBeCutOff() throws IOException {
        History history =
                read(
                        "[{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value 1}",
                        Formats.JEPSEN_EDN,
                        Import.of(Formats.JEPSEN_EDN));
        assertThat(history.operation(0).result()).isEqualTo(new Result.Value(1L));
        assertThat(history.notes())
                .containsExactly("the vector is not closed: the history was probably cut off");
    }

    /// As Windows editors write them.
    @Test
    void aByteOrderMarkAndCarriageReturnsAreNoPartOfAHistory() throws IOException {
        Map<HistoryFormat, String> histories =
                Map.of(
                        Formats.JSONL,
                        "{\"time\":1,\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\r\n",
                        Formats.JEPSEN_JSON,
                        "[\r\n{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}]\r\n",
                        Formats.JEPSEN_EDN,
                        "{:process 0, :type :invoke, :f :read, :value nil}\r\n",
                        Formats.JEPSEN_LOG,
                        "INFO jepsen.util - 0 :invoke :read nil\r\n");
        for (Map.Entry<HistoryFormat, String> each : histories.entrySet()) {
            Path file = Files.writeString(directory.resolve("history"), "\uFEFF" + each.getValue());
            assertThat(Histories.sniff(file)).isEqualTo(each.getKey());
            assertThat(Histories.read(file).operations())
                    .as(each.getKey().name())
                    .extracting(Operation::f)
                    .containsExactly("read");
        }
    }

    /// The truncated response may have been 12 or 123.
    @Test
    void theLastLineOfALogThatHasNoEndIsLeftOut() throws IOException {
        String whole = "INFO jepsen.util - 0 :invoke :read nil\n";
        History history =
                read(
                        whole + "INFO jepsen.util - 0 :ok :read 1",
                        Formats.JEPSEN_LOG,
                        Import.of(Formats.JEPSEN_LOG));
        assertThat(history.operations())
                .isEqualTo(
                        read(whole, Formats.JEPSEN_LOG, Import.of(Formats.JEPSEN_LOG))
                                .operations());
        assertThat(history.notes())
                .containsExactly(
                        "the last line (2) has no end, and was left out: it was probably cut off");
    }

    @Test
    void anEdnFileThatIsCutOffIsReadUpToThere() throws IOException {
        History history =
                read(
                        "{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :re",
                        Formats.JEPSEN_EDN,
                        Import.of(Formats.JEPSEN_EDN));
        assertThat(history.size()).isEqualTo(1);
        assertThat(history.notes())
                .containsExactly("the last operation, from line 2 on, is cut off and was left out");
    }

    private static final String TXT =
            """
            0\t:invoke\t:write\t6
            0\t:ok\t:write\t6
            :nemesis\t:info\t:start\tnil
            1\t:invoke\t:cas\t[6 9]
            1\t:info\t:cas\t[6 9]\t:timeout
            2\t:invoke\t:read\tnil
            2\t:ok\t:read\t9
            """;

    @Test
    void jepsensTextIsReadWithItsErrors() throws IOException {
        assertThat(sniff(TXT)).isEqualTo(Formats.JEPSEN_TXT);
        History history = read(TXT, Formats.JEPSEN_TXT, Import.of(Formats.JEPSEN_TXT));
        assertThat(history.size()).isEqualTo(3);
        assertThat(history.outcome(1)).isEqualTo(Outcome.UNKNOWN);
        assertThat(history.operation(1).error()).isEqualTo("timeout");
        assertThat(history.operation(2).result()).isEqualTo(new Result.Value(9L));
        assertThat(history.nemesis()).hasSize(1);
    }

    /// The format of the log's lines has changed over the years, but not that of the operations.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INFO  jepsen.util - ",
                "2024-05-05 12:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ",
                "2019-02-01 10:00:00,001 [jepsen worker 3] INFO  jepsen.util - "
            })
    void logsOfEachGenerationAreRead(String before) throws IOException {
        String log = TXT.lines().map(line -> before + line + "\n").collect(Collectors.joining());
        assertThat(sniff(log)).isEqualTo(Formats.JEPSEN_LOG);
        History history = read(log, Formats.JEPSEN_LOG, Import.of(Formats.JEPSEN_LOG));
        assertThat(history.operations())
                .isEqualTo(
                        read(TXT, Formats.JEPSEN_TXT, Import.of(Formats.JEPSEN_TXT)).operations());
    }

    @Test
    void aListInAMapIsAHistory() throws IOException {
        String wrapped =
                "{:name \"register\" :history [{:process 0 :type :invoke :f :read :value nil} {:process 0 :type :ok :f :read :value nil}]}";
        assertThat(read(wrapped, Formats.JEPSEN_EDN, Import.of(Formats.JEPSEN_EDN)).size())
                .isEqualTo(1);
    }

    @Test
    void whatIsPackedOrInUtf16IsReadAsIfItWereNot() throws IOException {
        Path file = directory.resolve("packed");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(TXT.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(Histories.read(file).size()).isEqualTo(3);
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        assertThatThrownBy(() -> Histories.read(file))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageContaining("damaged or cut off");
        Files.writeString(file, TXT, StandardCharsets.UTF_16);
        assertThat(Histories.read(file).size()).isEqualTo(3);
        Files.write(file, new byte[] {0x28, (byte) 0xB5, 0x2F, (byte) 0xFD});
        assertThatThrownBy(() -> Histories.read(file))
                .hasMessageContaining("zstd and damaged or cut off");
    }

    private void refused(String text, long line, String reason) {
        assertThatThrownBy(() -> read(text, Formats.JEPSEN_EDN, Import.of(Formats.JEPSEN_EDN)))
                .isInstanceOfSatisfying(
                        HistoryFormatException.class,
                        e -> {
                            assertThat(e.getMessage()).contains(reason);
                            assertThat(e.line()).isEqualTo(line);
                        });
    }

    private HistoryFormat sniff(String text) throws IOException {
        Path file = directory.resolve("sniff");
        Files.writeString(file, text);
        return Histories.sniff(file);
    }

    private History read(String text, HistoryFormat format, Import how) throws IOException {
        Path file = directory.resolve("test");
        Files.writeString(file, text);
        return Histories.read(file, format, how);
    }
}
