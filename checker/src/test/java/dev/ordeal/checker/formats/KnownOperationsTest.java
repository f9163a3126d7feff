package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What people call operations, and what it means for each model if one was denied.
final class KnownOperationsTest {
    @TempDir private Path directory;

    /// Whole operations, one after the other, in the fields of each line.
    private History read(String model, List<String> names, String... lines) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.length; i++) {
            String times = "'start':" + 10_000 * i + ",'end':" + (10_000 * i + 5_000);
            text.append("{%s,%s}%n".formatted(lines[i], times).replace('\'', '"'));
        }
        Path file = Files.writeString(directory.resolve("history.jsonl"), text);
        Import how =
                Import.USUAL
                        .withModel(model)
                        .withOperations(names)
                        .withVocabulary(KnownOperations.of("linearizable " + model));
        return Histories.read(file, Histories.sniff(file), how);
    }

    private String verdict(String model, String... lines) throws IOException {
        String check = "linearizable " + model;
        String plain = model.replaceAll(" from .*", "");
        RunRecord run =
                new RunRecord(
                        read(plain, List.of(), lines),
                        List.of(),
                        List.of(check),
                        Expectations.none());
        return new Judge().check(check, run, Bounds.defaults()).verdict().label();
    }

    @ParameterizedTest
    @CsvSource({
        "kv, SET, put",
        "kv, del, delete",
        "kv, insert, put",
        "kv, INCR, increment",
        "kv, compareAndSet, cas",
        "kv, fetch, get",
        "queue, send, enqueue",
        "queue, receive, dequeue",
        "mutex, lock, acquire",
        "semaphore, unlock, release",
        "lock, lock, lock",
        "counter, get, read",
        "set, sadd, add",
        "append-list, push, append",
        "kv, reserve, reserve",
    })
    void operationsAreKnownByTheNamesThatPeopleGiveThem(String model, String said, String own)
            throws IOException {
        assertThat(read(model, List.of(), "'op':'%s'".formatted(said)).f(0)).isEqualTo(own);
        assertThat(read(model, List.of(said + "=mine"), "'op':'%s'".formatted(said)).f(0))
                .isEqualTo("mine");
    }

    @Test
    void aChangeThatWasDeniedWasNotDone() throws IOException {
        for (String denied : List.of("'status':404", "'result':'not found'", "'result':false")) {
            assertThat(
                            verdict(
                                    "counter",
                                    "'op':'increment'",
                                    "'op':'increment'," + denied,
                                    "'op':'read','result':1"))
                    .as(denied)
                    .isEqualTo("valid");
            assertThat(
                            verdict(
                                    "mutex",
                                    "'op':'acquire'",
                                    "'op':'acquire'," + denied,
                                    "'op':'release'"))
                    .as(denied)
                    .isEqualTo("valid");
            assertThat(
                            verdict(
                                    "at-least-once-queue",
                                    "'op':'enqueue','value':'m'",
                                    "'op':'dequeue','result':'m'",
                                    "'op':'ack','value':'m'," + denied,
                                    "'op':'dequeue','result':'m'"))
                    .as(denied)
                    .isEqualTo("valid");
        }
    }

    @Test
    void whoAsksForALeaseObservesWhoHasIt() throws IOException {
        for (String denied : List.of("'status':404", "'result':false", "'acquired':false")) {
            assertThat(
                            verdict(
                                    "lease-lock",
                                    "'op':'acquire','value':'a'",
                                    "'op':'refresh','value':'a'," + denied))
                    .as(denied)
                    .isEqualTo("violated");
            assertThat(
                            verdict(
                                    "lease-lock",
                                    "'op':'acquire','value':'a'",
                                    "'op':'refresh','value':'b'," + denied))
                    .as(denied)
                    .isEqualTo("valid");
        }
    }

    @Test
    void aWordForNothingIsNothing() throws IOException {
        for (String nothing : List.of("'(nil)'", "'not found'", "'None'", "{'found':false}")) {
            String get = "'op':'get','key':'x','result':" + nothing;
            assertThat(verdict("kv", get, "'op':'put','key':'x','value':'a'"))
                    .as(nothing)
                    .isEqualTo("valid");
            assertThat(verdict("kv", "'op':'put','key':'x','value':'a'", get))
                    .as(nothing)
                    .isEqualTo("violated");
        }
        assertThat(
                        verdict(
                                "kv",
                                "'op':'put','key':'x','value':'None'",
                                "'op':'get','key':'x','result':'None'"))
                .isEqualTo("valid");
    }

    @Test
    void anIncrementMayAnswerTheSum() throws IOException {
        String one = "'op':'increment','value':3,'result':";
        assertThat(verdict("counter", one + 3, one + 6)).isEqualTo("valid");
        assertThat(verdict("counter", one + 3, one + 6, one + 6)).isEqualTo("violated");
        // The argument again, and the number of rows that were changed.
        String six = "'op':'get','result':6";
        assertThat(verdict("counter", one + 3, one + 3, six)).isEqualTo("undecided");
        assertThat(verdict("counter", one + 1, one + 1, six)).isEqualTo("undecided");
        assertThat(verdict("counter", one + "'3'", one + "'6'", "'op':'get','result':'6'"))
                .isEqualTo("valid");
    }

    @Test
    void aLockWithoutAnOwnerBelongsToItsClient() throws IOException {
        String held = "'client':1,'op':'lock'";
        assertThat(verdict("lock", held, "'client':1,'op':'unlock'", "'client':2,'op':'lock'"))
                .isEqualTo("valid");
        assertThat(verdict("lock", held, "'client':2,'op':'lock'")).isEqualTo("violated");
        assertThat(verdict("lock", held, "'client':2,'op':'unlock'")).isEqualTo("violated");
        String named = "'client':1,'op':'lock','value':'a'";
        assertThat(verdict("lock", named, "'client':1,'op':'unlock'")).isEqualTo("valid");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'op':'get','http_status':0                         | valid",
                "'op':'get','status':0                              | undecided",
                "'op':'get','value':'','ok':false                   | undecided",
                "'op':'get','ok':false                              | valid",
                "'op':'get'                                         | violated",
                "'op':'cas','value':['b','c'],'won':false           | undecided",
                "'op':'cas','value':['b','c'],'[applied]':false     | valid",
                "'op':'get','status':500,'error':'not found'        | valid",
                "'op':'get','status':404,'error':'Request failed'   | violated",
                "'op':'get','status':'error','error':'KeyError(7)'  | violated",
                "'op':'get','rows':[{'v':'a'}],'rowCount':1         | valid",
                "'op':'get','rows':[],'rowCount':0                  | violated",
                "'op':'get','ret':'a'                               | valid",
                "'op':'delete','ok':false                           | valid",
                "'op':'delete','status':404                         | violated",
                "'op':'delete','rowCount':0                         | violated",
                "'op':'exists','key':'y','status':200               | violated",
                "'op':'exists','key':'y','exists':true              | violated",
            })
    void theAnswerMayStandAmongTheOtherFields(String second, String verdict) throws IOException {
        String get = "'op':'get','result':'a'";
        assertThat(verdict("kv", "'op':'put','value':'a','status':200", get, second))
                .as(second)
                .isEqualTo(verdict);
    }

    @Test
    void anOkThatOnlyLookupsHaveMaySayFound() throws IOException {
        String put = "'op':'put','value':'a'";
        String hit = "'op':'get','result':'a','ok':true";
        String miss = "'op':'get','ok':false";
        assertThat(verdict("kv", put, hit, miss)).isEqualTo("undecided");
        Path file = directory.resolve("history.jsonl");
        Import said =
                Import.USUAL
                        .withModel("kv")
                        .withVocabulary(KnownOperations.of("linearizable kv"))
                        .withAnswers("get=default");
        assertThat(Histories.read(file, Histories.sniff(file), said).doubts().readings()).isEmpty();
        assertThat(verdict("kv", miss, put, hit)).isEqualTo("valid");
        assertThat(verdict("kv", put + ",'ok':true", hit, miss)).isEqualTo("valid");
        assertThat(verdict("kv", put, hit, "'op':'delete','ok':false", "'op':'delete','ok':true"))
                .isEqualTo("undecided");
    }
}
