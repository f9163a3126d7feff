package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.TimeUnits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Histories with one object for each operation, in the formats of several tools.
class OperationsTest {
    @TempDir private Path directory;

    private static String described(History history) {
        StringBuilder described = new StringBuilder();
        for (Operation o : history.operations()) {
            described.append(
                    "%s %s %s %s %s %s %s..%s%n"
                            .formatted(
                                    o.process(),
                                    o.f(),
                                    o.key(),
                                    o.argument(),
                                    o.outcome(),
                                    o.result() instanceof Result.Value(Object seen) ? seen : "?",
                                    o.invokedNanos(),
                                    o.returnedNanos() == Operation.NEVER ? "" : o.returnedNanos()));
        }
        return described.toString();
    }

    private History read(String text) throws IOException {
        return read(text, Import.USUAL);
    }

    private History read(String text, Import how) throws IOException {
        Path file = directory.resolve("history");
        Files.writeString(file, text);
        return Histories.read(file, Histories.sniff(file), how);
    }

    @Test
    void anOperationWithOneTimeMayHaveBegunOrEndedThen() throws IOException {
        History history =
                read(
                        """
                        {"ts":10000,"conn":1,"cmd":"SET","key":"x","arg":5,"reply":"OK","took_ns":10}
                        {"ts":20000,"conn":2,"cmd":"GET","key":"x","reply":5,"took_ns":30}
                        """);
        assertThat(history.operations())
                .extracting(o -> o.returnedNanos() - o.invokedNanos())
                .containsExactly(20L, 60L);
        assertThat(history.notes()).anyMatch(note -> note.contains("it may have begun or ended"));
    }

    @Test
    void fieldsAreKnownByTheNamesThatPeopleGiveThem() throws IOException {
        String expected =
                """
                1 write x 5 OK 5 0..20000
                2 read x null OK 5 10000..30000
                """;
        String lines =
                """
                {"client":2,"op":"read","key":"x","start":10000,"end":30000,"result":5}
                {"client":1,"op":"write","key":"x","value":5,"start":0,"end":20000,"result":5}
                """;
        assertThat(described(read(lines))).isEqualTo(expected);
        assertThat(
                        described(
                                read(
                                        "["
                                                + lines.strip()
                                                        .replace("\n", ",\n")
                                                        .replace("\"client\"", "\"process\"")
                                                        .replace("\"start\"", "\"call_time\"")
                                                        .replace("\"end\"", "\"return_time\"")
                                                + "]")))
                .isEqualTo(expected);
    }

    @Test
    void porcupinesOperationsHaveNumbersThatMustBeNamed() throws IOException {
        String lines =
                """
                {"ClientId":0,"Input":{"Op":1,"Key":"x","Value":"a"},"Call":100000,"Output":{"Value":""},"Return":200000}
                {"ClientId":1,"Input":{"Op":0,"Key":"x","Value":""},"Call":300000,"Output":{"Value":"a"},"Return":400000}
                """;
        assertThatThrownBy(() -> read(lines))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageContaining("--operations get,put,delete");
        assertThat(
                        described(
                                read(
                                        lines,
                                        Import.USUAL.withOperations(
                                                List.of("get", "put", "append")))))
                .isEqualTo(
                        """
                        0 put x a OK  100000..200000
                        1 get x null OK a 300000..400000
                        """);
    }

    /// A write and a read with these further fields.
    private History answered(String fields) throws IOException {
        return read(
                """
                {"client":1,"op":"put","key":"x","value":"a","start":1000,"end":2000,%s}
                {"client":1,"op":"get","key":"x","start":3000,"end":4000,"result":"a",%s}
                """
                        .formatted(fields, fields));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'status':'committed'",
                "'Err':'OK'",
                "'err':'<nil>'",
                "'error':false",
                "'error':null",
                "'error':'None'",
                "'error':0",
                "'status':200",
                "'ok':true",
                "'outcome':'SUCCESS'",
                "'success':'true'",
                "'status':'ok','error':''",
                "'http_status':'201 Created'",
                "'aborted':false",
                "'acquired':true",
                "'success':1",
                "'done':true",
                "'state':'COMMITTED'",
                "'errno':0,'errmsg':''",
                "'errno':'0'",
                "'code':0",
                "'status':'S'",
            })
    void wordsOfSuccess(String fields) throws IOException {
        History history = answered(fields.replace("'", "\""));
        assertThat(history.operations()).extracting(Operation::outcome).containsOnly(Outcome.OK);
        assertThat(history.operation(1).result()).isEqualTo(new Result.Value("a"));
        assertThat(history.notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'ok':false                       | FAILED",
                "'success':false                  | FAILED",
                "'status':'rolled back'           | FAILED",
                "'status':'failed'                | FAILED",
                "'Err':'ErrVersion'               | FAILED",
                "'status':409                     | FAILED",
                "'acquired':false                 | FAILED",
                "'aborted':true                   | FAILED",
                "'success':0                      | FAILED",
                "'status':'F'                     | FAILED",
                "'code':10                        | FAILED",
                "'status':'ALREADY_EXISTS'        | FAILED",
                "'code':14                        | UNKNOWN",
                "'grpc_code':4                    | UNKNOWN",
                "'state':'ROLLED_BACK'            | FAILED",
                "'code':'FAILED_PRECONDITION'     | FAILED",
                "'ok':false,'error':'timed out'   | UNKNOWN",
                "'errno':0,'errmsg':'hang up'     | UNKNOWN",
                "'error_message':'no route'       | UNKNOWN",
                "'is_error':true                  | UNKNOWN",
                "'rc':-110                        | UNKNOWN",
                "'done':false                     | UNKNOWN",
                "'outcome':'KO'                   | UNKNOWN",
                "'status':'timeout'               | UNKNOWN",
                "'Err':'ErrMaybe'                 | UNKNOWN",
                "'error':'connection reset by ok' | UNKNOWN",
                "'error':{}                       | UNKNOWN",
                "'error':true                     | UNKNOWN",
                "'status':503                     | UNKNOWN",
            })
    void wordsOfFailure(String fields, Outcome outcome) throws IOException {
        assertThat(answered(fields.replace("'", "\"")).operations())
                .extracting(Operation::outcome)
                .containsOnly(outcome);
    }

    @Test
    void anAnswerThatThereIsNothingIsAnObservation() throws IOException {
        for (String nothing :
                List.of(
                        "'err':'ErrNoKey'",
                        "'err':'key not found'",
                        "'err':'redis: nil'",
                        "'err':'queue is empty'",
                        "'code':5",
                        "'found':false")) {
            History history = answered(nothing.replace("'", "\""));
            assertThat(history.outcome(0)).isEqualTo(Outcome.FAILED);
            assertThat(history.outcome(1)).isEqualTo(Outcome.OK);
            assertThat(history.operation(1).result()).isEqualTo(new Result.Value(null));
        }
    }

    @Test
    void whatAReadFoundMayBeAMap() throws IOException {
        String line = "{\"op\":\"read\",\"start\":1000,\"end\":2000,\"result\":%s}";
        assertThat(read(line.formatted("{\"Ann\":5,\"Bob\":15}")).operation(0).result())
                .isEqualTo(new Result.Value(Map.of("Ann", 5L, "Bob", 15L)));
        assertThat(read(line.formatted("{\"value\":5,\"node\":\"n1\"}")).operation(0).result())
                .isEqualTo(new Result.Value(5L));
    }

    @Test
    void theValueOfAReadMayStandBesideAResponse() throws IOException {
        History history =
                read(
                        """
                        {"op":"get","key":"x","value":"a","response":{"status":"ok"},"start":3000,"end":4000}
                        """);
        assertThat(history.operation(0).result()).isEqualTo(new Result.Value("a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "dequeue", "pop", "receive", "generate"})
    void theValueOfWhatHasNoArgumentIsItsAnswer(String op) throws IOException {
        History history =
                read("{\"op\":\"%s\",\"value\":5,\"start\":3000,\"end\":4000}".formatted(op));
        assertThat(history.operation(0).argument()).isNull();
        assertThat(history.operation(0).result()).isEqualTo(new Result.Value(5L));
    }

    @Test
    void anUnknownWordIsNamedWithItsLine() throws IOException {
        assertThatThrownBy(() -> answered("\"status\":\"grand\""))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessage(
                        "line 1: the status \"grand\" does not say whether the operation happened: write ok, fail, or info if nobody knows");
        assertThat(answered("\"err\":\"grand\"").notes())
                .containsExactly(
                        "line 1: the error \"grand\" was taken for an unknown outcome; if it means success, write ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'status':499",
                "'http_status':'499 Client Closed Request'",
                "'status':444",
                "'error':'aborted'",
                "'ok':false,'error':'Aborted'",
                "'ok':false,'message':'aborted'",
                "'error':{'message':'aborted','code':'ECONNRESET'}",
                "'status':'cancelled'"
            })
    void aCallThatWasGivenUpMayHaveHappened(String fields) throws IOException {
        String put = "{'client':1,'op':'put','key':'k','value':1,'start':1000,'end':2000,%s}";
        assertThat(read(put.formatted(fields).replace('\'', '"')).outcome(0))
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(read(put.formatted("'status':'aborted'").replace('\'', '"')).outcome(0))
                .isEqualTo(Outcome.FAILED);
    }

    @Test
    void aCompareAndSetThatAnswersFalseFoundAnotherValue() throws IOException {
        String cas = "{\"client\":1,\"op\":\"cas\",\"value\":[1,2],\"start\":1000,\"end\":2000,%s}";
        assertThat(read(cas.formatted("\"result\":false")).observed(0)).isTrue();
        assertThat(read(cas.formatted("\"swapped\":false")).observed(0)).isTrue();
        assertThat(read(cas.formatted("\"ok\":false")).observed(0)).isFalse();
        assertThat(read(cas.formatted("\"ok\":false")).outcome(0)).isEqualTo(Outcome.FAILED);
        assertThat(read(cas.formatted("\"result\":true")).outcome(0)).isEqualTo(Outcome.OK);
        assertThat(read(cas.formatted("\"result\":0")).observed(0)).isTrue();
        assertThat(read(cas.formatted("\"status\":412")).observed(0)).isTrue();
        assertThat(read(cas.formatted("\"error\":\"aborted\"")).observed(0)).isFalse();
    }

    @Test
    void aChangeMayAnswerTheValueThatWasThereWhateverWordThatIs() throws IOException {
        History history =
                read(
                        """
                        {"op":"put","value":"closed","start":1000,"end":2000,"result":null}
                        {"op":"put","value":"open","start":3000,"end":4000,"result":"closed"}
                        {"op":"put","value":"ajar","start":5000,"end":6000,"result":"timeout"}
                        """);
        assertThat(history.operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.OK, Outcome.OK, Outcome.UNKNOWN);
        assertThat(history.operation(1).result()).isEqualTo(new Result.Value("closed"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'op':'txn','value':[['r','x',1]]",
                "'op':{'type':'txn','value':[['r','x',1]]}",
                "'f':'txn','type':'ok','value':[['r','x',1]]"
            })
    void theStepsOfATransactionHoldWhatItRead(String fields) throws IOException {
        String line = "{%s,'start':1000,'end':2000}".formatted(fields);
        History history = read(line.replace("'", "\""));
        assertThat(history.outcome(0)).isEqualTo(Outcome.OK);
        assertThat(history.operation(0).result())
                .isEqualTo(new Result.Value(List.of(List.of("r", "x", 1L))));
    }

    @Test
    void aLockMayAnswerOneOrZeroOrItsToken() throws IOException {
        String lines =
                """
                {"client":1,"op":"acquire","value":"a","start":1000,"end":2000,%s}
                {"client":2,"op":"acquire","value":"b","start":3000,"end":4000,%s}
                """;
        History numbers = read(lines.formatted("\"result\":1", "\"result\":0"));
        assertThat(numbers.outcome(1)).isEqualTo(Outcome.FAILED);
        assertThat(numbers.outcome(0)).isEqualTo(Outcome.OK);
        History tokens = read(lines.formatted("\"token\":1", "\"token\":2"));
        assertThat(tokens.operation(1).result()).isEqualTo(new Result.Value(Map.of("token", 2L)));
    }

    @Test
    void aTransferMayHaveFieldsForItsAccounts() throws IOException {
        String line =
                "{\"op\":\"transfer\",\"from\":1,\"to\":2,\"amount\":5,\"start\":1,\"end\":2}";
        assertThat(read(line).argument(0)).isEqualTo(Map.of("from", 1L, "to", 2L, "amount", 5L));
    }

    @Test
    void howLongItTookSaysWhenItReturned() throws IOException {
        String line = "{\"op\":\"get\",\"start\":\"2026-01-31T12:00:00Z\",\"latency%s\":5}";
        assertThat(read(line.formatted("_ms")).returnedNanos(0)).isEqualTo(5_000_000);
        assertThatThrownBy(() -> read(line.formatted("")))
                .hasMessageContaining("name the field latency_ms");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'value':[1,2]",
                "'expected':1,'new':2",
                "'old_value':1,'value':2",
                "'input':{'from':1,'to':2}"
            })
    void theTwoValuesOfACompareAndSetMayBeFields(String fields) throws IOException {
        String line = "{'op':'cas',%s,'start':1000,'end':2000}".formatted(fields);
        assertThat(read(line.replace("'", "\"")).argument(0)).isEqualTo(List.of(1L, 2L));
    }

    @Test
    void aVersionBelongsToItsValueIfTheModelNeedsIt() throws IOException {
        String lab =
                """
                {"ClientId":1,"Input":{"Op":1,"Key":"x","Value":"a","Version":0},"Call":1000,"Output":{"Value":"","Version":0,"Err":"OK"},"Return":2000}
                {"ClientId":1,"Input":{"Op":1,"Key":"x","Value":"b","Version":0},"Call":3000,"Output":{"Value":"","Version":0,"Err":"ErrVersion"},"Return":4000}
                {"ClientId":2,"Input":{"Op":0,"Key":"x","Value":"","Version":0},"Call":5000,"Output":{"Value":"a","Version":1,"Err":"OK"},"Return":6000}
                """;
        Import how = Import.USUAL.withOperations(List.of("get", "put"));
        History versioned = read(lab, how.withModel("versioned-put"));
        assertThat(versioned.argument(0)).isEqualTo(List.of("a", 0L));
        assertThat(versioned.observed(1)).isTrue();
        assertThat(versioned.operation(2).result()).isEqualTo(new Result.Value(List.of("a", 1L)));
        assertThat(versioned.notes()).isEmpty();
        History plain = read(lab, how.withModel("kv"));
        assertThat(plain.argument(0)).isEqualTo("a");
        assertThat(plain.notes()).anyMatch(note -> note.contains("--model versioned-put"));
    }

    @Test
    void aMissingKeyIsEmptyForStoresThatDoNotDistinguishThem() throws IOException {
        String line =
                "{\"op\":\"get\",\"key\":\"x\",\"start\":1000,\"end\":2000,\"err\":\"ErrNoKey\"}";
        assertThat(read(line, Import.USUAL.withModel("kv-append")).operation(0).result())
                .isEqualTo(new Result.Value(""));
    }

    @Test
    void aLineThatWasDeliveredTwiceIsOneOperation() throws IOException {
        String line = "{\"client\":1,\"op\":\"increment\",\"start\":%s,\"end\":%s}\n";
        String other = line.formatted(3000, 4000);
        String first = line.formatted(1000, 2000).replace("}", ",\"offset\":17}");
        String again = first.replace("17", "18,\"_id\":\"Jx3\"");
        History history = read(first + other + again);
        assertThat(history.size()).isEqualTo(2);
        assertThat(history.notes())
                .contains(
                        "1 operation was in the file twice, with the same times, and counted once");
        // A clock that did not move says nothing about that.
        assertThat(read(line.formatted(5, 5).repeat(2)).size()).isEqualTo(2);
    }

    @Test
    void objectsMayBeWrappedAndLong() throws IOException {
        String lines =
                """
                {"client":1,"op":"put","value":"%s","start_ms":"1760000000001","end_ms":"1760000000003"},
                {"client":1,"op":"get","start_ms":"1760000000004","end_ms":"1760000000005","result":"b"}
                """
                        .formatted("a".repeat(100_000));
        History history = read("{\"run\": 7, \"operations\": [" + lines + "]}");
        assertThat(history.operations())
                .extracting(Operation::invokedNanos)
                .containsExactly(0L, 3_000_000L);
        String events = events("1000", "2000").strip().replace("\n", ",");
        assertThat(
                        read("{\"test\": {\"nodes\": [1]}, \"history\": ["
                                        + events
                                        + "], \"valid\": true}")
                                .size())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ts", "t", "@timestamp", "t_ns", "timestamp"})
    void timesMayHaveOtherNames(String name) throws IOException {
        String renamed = events("1734567890123456789", "1734567890123999789").replace("time", name);
        assertThat(described(read(renamed))).contains(" 0..543000");
        assertThat(read(renamed).notes()).noneMatch(note -> note.contains("not used"));
        assertThat(described(read('[' + renamed.strip().replace("\n", ",") + ']')))
                .contains(" 0..543000");
    }

    @Test
    void timesThatAreTooCoarseToOrderAreNoted() throws IOException {
        String second = "\"2026-01-31T12:00:00Z\"";
        assertThat(read(events(second, second).repeat(3)).notes())
                .anyMatch(note -> note.startsWith("2 of 3 operations began at the very time"));
    }

    @Test
    void etcdsOperationsKeepRequestsAndResponsesWhole() throws IOException {
        History history =
                read(
                        """
                        {
                          "ClientId": 9,
                          "Input": {"Type": "range", "Range": {"Start": "k", "End": ""}, "Txn": null},
                          "Call": 966524,
                          "Output": {"Range": {"KVs": [], "Count": 0}, "Revision": 1, "Error": ""},
                          "Return": 2097104
                        }
                        {
                          "ClientId": 9,
                          "Input": {"Type": "txn", "Txn": {"Conditions": null}},
                          "Call": 3966524,
                          "Output": {"Txn": null, "Revision": 0, "Error": "timeout"},
                          "Return": 4097104
                        }
                        """);
        assertThat(described(history))
                .isEqualTo(
                        """
                        9 range null {Start=k, End=} OK {Range={KVs=[], Count=0}, Revision=1} 966524..2097104
                        9 txn null {Conditions=null} UNKNOWN ? 3966524..
                        """);
    }

    @Test
    void whatHasNoReturnMayStillHappenAndItsClientGoesOn() throws IOException {
        History history =
                read(
                        """
                        {"client":1,"op":"write","value":5,"call":0,"return":null}
                        {"client":1,"op":"read","call":10000,"return":20000,"output":5}
                        {"client":1,"op":"read","call":15000,"return":30000,"output":5}
                        """);
        assertThat(described(history))
                .isEqualTo(
                        """
                        1 write null 5 UNKNOWN ? 0..
                        1.2 read null null OK 5 10000..20000
                        1.3 read null null OK 5 15000..30000
                        """);
        assertThat(history.notes()).anyMatch(note -> note.contains("calls of one client overlap"));
    }

    @Test
    void tipocketsCallsAndReturns() throws IOException {
        String log =
                """
                {"action":"dump","proc":0,"data":[]}
                {"action":"call","proc":0,"data":{"Op":1,"Key":7,"Val":3}}
                {"action":"return","proc":0,"data":{"Val":0,"Unknown":false}}
                {"action":"call","proc":1,"data":{"Op":0,"Key":7,"Val":0}}
                {"action":"call","proc":0,"data":{"Op":2,"Key":7,"Val":0}}
                {"action":"return","proc":1,"data":{"Val":3,"Unknown":false}}
                {"action":"return","proc":0,"data":{"Val":0,"Unknown":true,"Error":"timeout"}}
                """;
        History history = read(log, Import.USUAL.withOperations(List.of("get", "put", "delete")));
        assertThat(described(history))
                .isEqualTo(
                        """
                        0 put 7 3 OK 0 0..1
                        1 get 7 null OK 3 2..4
                        0 delete 7 null UNKNOWN ? 3..
                        """);
        assertThat(history.notes()).anyMatch(note -> note.contains("dump of the state"));
    }

    @Test
    void aTimeThatIsNoneIsNamed() {
        assertThatThrownBy(() ->
                        read("{\"op\":\"get\",\"start\":{\"seconds\":1},\"end\":{\"seconds\":2}}"))
                .hasMessage(
                        "line 1: the time {seconds=1} is neither a number nor an ISO 8601 time");
    }

    private static String events(String first, String second) {
        return """
        {"time":%s,"process":0,"type":"invoke","f":"write","value":1}
        {"time":%s,"process":0,"type":"ok","f":"write"}
        """
                .formatted(first, second);
    }

    @Test
    void timesOfEveryOriginAndUnitCountFromTheFirst() throws IOException {
        assertThat(described(read(events("1734567890123456789", "1734567890123999789"))))
                .contains(" 0..543000");
        assertThat(described(read(events("1734567890123", "1734567890125"))))
                .contains(" 0..2000000");
        assertThat(described(read(events("1734567890.25", "1734567890.75"))))
                .contains(" 0..500000000");
        assertThat(
                        described(
                                read(
                                        events(
                                                "\"2026-01-31 12:00:00 +0000 UTC m=+0.02\"",
                                                "\"2026-01-31 12:00:00.5 UTC\""))))
                .contains(" 0..500000000");
        assertThat(
                        described(
                                read(
                                        events(
                                                "\"2026-01-31T12:00:00.5Z\"",
                                                "\"2026-01-31T13:00:01+0100\""))))
                .contains(" 0..500000000");
        assertThat(
                        described(
                                read(
                                        events("17", "20"),
                                        Import.USUAL.withUnit(TimeUnits.MILLISECONDS))))
                .contains(" 17000000..20000000");
        assertThat(described(read(events("17000", "20000")))).contains(" 17000..20000");
    }

    @Test
    void millisecondsAreNotSilentlyTakenForNanoseconds() throws IOException {
        History history = read(events("0", "3") + events("5", "9"));
        assertThat(history.notes()).anyMatch(note -> note.contains("--time-unit ms"));
    }

    @Test
    void logsOfSeveralClientsAreSorted() throws IOException {
        String merged =
                """
                {"time":10000,"process":0,"type":"invoke","f":"write","value":1}
                {"time":30000,"process":0,"type":"ok","f":"write"}
                {"time":20000,"process":1,"type":"invoke","f":"read"}
                {"time":40000,"process":1,"type":"ok","f":"read","value":1}
                """;
        assertThatThrownBy(() -> read(merged))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageContaining("--sort");
        assertThat(described(read(merged, Import.USUAL.withSorted(true))))
                .isEqualTo(
                        """
                        0 write null 1 OK null 10000..30000
                        1 read null null OK 1 20000..40000
                        """);
    }

    @Test
    void transactionsWithoutCallsOverlapWithAllOthers() throws IOException {
        History history =
                read("{:type :ok, :value [[:append 1 2]]}\n{:type :ok, :value [[:r 1 [2]]]}\n");
        assertThat(described(history))
                .startsWith("T0 txn null [[append, 1, 2]] OK [[append, 1, 2]] 0..0");
        assertThat(history.returnRank(0)).isGreaterThan(history.invokeRank(1));
        assertThat(history.notes()).anyMatch(note -> note.contains("has only completions"));
    }

    @Test
    void whatMeansNothingIsSaid() throws IOException {
        assertThat(read(events("0", "1000").replace("\"f\"", "\"shard\":3,\"f\"")).notes())
                .containsExactly("fields that were not used: shard");
    }

    @Test
    void filesPackedWithZstdAreRead() throws IOException {
        Path file = directory.resolve("history.zst");
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new io.airlift.compress.v3.zstd.ZstdOutputStream(packed)) {
            out.write(events("0", "1000").getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
        Files.write(file, packed.toByteArray());
        assertThat(Histories.read(file).size()).isEqualTo(1);
        Files.write(file, java.util.Arrays.copyOf(packed.toByteArray(), 20));
        assertThatThrownBy(() -> Histories.read(file))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageContaining("zstd and damaged or cut off");
    }

    @Test
    void jepsensBinaryFileIsRefusedWithTheCommandThatExportsIt() throws IOException {
        Path file = directory.resolve("test.jepsen");
        Files.writeString(file, "JEPSEN\0\0\0\1");
        assertThatThrownBy(() -> Histories.read(file))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageContaining("> history.edn");
    }

    @ParameterizedTest
    @CsvSource({
        "t_start, t_end",
        "sent_at, received_at",
        "req_time, resp_time",
        "t0, t1",
        "startedAt, finished_at",
        "invoke_ts, completed"
    })
    void theTimesOfAnOperationHaveManyNames(String start, String end) throws IOException {
        String line = "{\"op\":\"get\",\"%s\":1000,\"%s\":3000}".formatted(start, end);
        assertThat(read(line).returnedNanos(0)).isEqualTo(3000);
        assertThat(read(line).notes()).noneMatch(note -> note.contains("not used"));
    }

    @Test
    void timesAndDurationsMayHaveTheirUnits() throws IOException {
        History history =
                read(
                        """
                        {"op":"put","value":1,"start":"1.5ms","end":"2ms"}
                        {"op":"get","start":"3ms","duration":"1m2.5s"}
                        {"op":"get","end":"2h","took":"250µs"}
                        """);
        assertThat(history.operations())
                .extracting(o -> o.returnedNanos() - o.invokedNanos())
                .containsExactly(500_000L, 62_500_000_000L, 250_000L);
    }

    @Test
    void remarksBetweenOperationsAreLeftOut() throws IOException {
        History history =
                read(
                        """
                        {"op":"put","value":1,"start":1000,"end":2000}
                        # the first node is down
                        {"event":"kill","node":"n1","time":2500}
                        {"op":"get","start":3000,"end":4000,"result":1}
                        """);
        assertThat(history.size()).isEqualTo(2);
        assertThat(history.notes())
                .contains(
                        "1 objects in the file are not operations, and were left out; the first is in line 3");
        assertThatThrownBy(() -> read("{\"op\":\"put\",\"start\":1,\"end\":2}\n{\"op\":\"get\"}"))
                .hasMessageContaining("line 2: has no time of its call");
    }
}
