package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which field of a line is which, with and without `--fields`.
final class FieldRolesTest {
    private static final String KV = "linearizable kv";

    @TempDir private Path directory;

    private History read(String text, String rules) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("history"), text.replace('\'', '"').replace(" / ", "\n"));
        Import how =
                Import.USUAL
                        .withModel("kv")
                        .withVocabulary(KnownOperations.of(KV))
                        .withFields(List.of(rules.split(",")));
        return Histories.read(file, Histories.sniff(file, how.rules().fields()), how);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {'who':1,'kind':'x','what':'get','res':9,'r':{'got':5},'a_ms':1,'b_ms':2}       | r.got=result,a_ms=start,b_ms=end
                    [{'who':1,'what':'get','got':5,'aMs':1,'b':1,'code':500}]                       | got=result,aMs=start,b=duration,code=ignored
                    a title / who;'what';kind;Got It;a_ms;b_ms / 1;get;x;5;1;2                      | Got It=result,a_ms=start,b_ms=end
                    {'who':1,'what':'get','type':'invoke','a_ms':1} / {'who':1,'what':'get','type':'ok','got':5,'a_ms':2} | got=value,a_ms=time
                    {:who 1 :what :get :is :invoke :a 0.001} / {:who 1 :what :get :is :ok :got 5 :a 0.002} | got=value,a=time,is=type
                    """)
    void namedFieldsReplaceTheUsualOnesInEveryFormat(String text, String rules) throws IOException {
        History history = read(text, "who=client,what=op," + rules);

        assertThat(history.operations())
                .extracting(Operation::result)
                .containsExactly(new Result.Value(5L));
        assertThat(history.process(0) + " " + history.f(0)).isEqualTo("1 get");
        assertThat(history.returnedNanos(0)).isEqualTo(2_000_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    op=what             | is not FIELD=ROLE
                    what=op,what=key    | names what twice
                    what=op,ky=key      | names ky, but the file has no such field
                    what=op,start=op    | they differ
                    what=op             | line 3
                    """)
    void aMistakeIsNamed(String rules, String message) {
        assertThatThrownBy(() ->
                        read("{'what':'get','start':1,'end':2}\n\n{'start':3,'end':4}", rules))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"oak, elm, elm", "ok, '', ok"})
    void aResultOfOkBesideAValueIsAStatusUnlessItWasWritten(
            String written, String value, String seen) throws IOException {
        String text =
                """
                {"op":"put","value":"%s","result":"ok","start":1,"end":2}
                {"op":"get","value":"%s","result":"ok","start":3,"end":4}
                {"op":"get","value":null,"result":"unknown","start":5,"end":6}
                """
                        .formatted(written, value);
        History history = Recorded.read(directory, text, KV);

        assertThat(history.operation(1).result()).isEqualTo(new Result.Value(seen));
        assertThat(history.outcome(2)).isEqualTo(Outcome.UNKNOWN);
    }
}
