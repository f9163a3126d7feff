package dev.ordeal.checker.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.reach.Goal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HistoryMigrationTest {
    @TempDir private Path directory;

    private History read(String lines) throws IOException {
        return Histories.readWritten(Files.writeString(directory.resolve("history.jsonl"), lines));
    }

    private ErrorKind readErrorKind(String fields) throws IOException {
        String lines =
                """
                {"time":1,"process":0,"type":"invoke","f":"order"}
                {"time":2,"process":0,"type":"info","f":"order",%s}
                """
                        .formatted(fields);
        return read(lines).errorKind(0);
    }

    private History readEvent(String f, String value) throws IOException {
        String line =
                "{\"time\":1,\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"%s\",\"value\":%s}\n"
                        .formatted(f, value);
        return read(line);
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP 404 HTTP 500, REJECTED",
        "'step 2, POST /pay: HTTP 503 HTTP 404', NOT_SERVED",
        "'step 1, GET /form: timeout', NOT_SERVED",
        "'step 1, INSERT t: SQLSTATE 23505 duplicate key', REJECTED",
        "the session is not accepted: HTTP 401, REJECTED",
        "HTTP 200 sold out, UNEXPECTED_RESPONSE",
        "cannot keep order: no /id in HTTP 200, UNEXPECTED_RESPONSE",
        "SQLSTATE 23505 duplicate key, REJECTED",
        "SQLSTATE P0001 sold out, UNEXPECTED_RESPONSE",
        "SQLSTATE 55P03 lock timeout, NOT_SERVED",
        "refused after a change: step 2, REFUSED_HALFWAY",
        "HTTP 500 refused after a change: x, NOT_SERVED",
        "timeout, OTHER"
    })
    void onlyTheCodesOfAnErrorDecideItsKind(String error, ErrorKind kind) throws IOException {
        assertThat(readErrorKind("\"error\":\"%s\"".formatted(error))).isEqualTo(kind);
    }

    @Test
    void aStatedKindStays() throws IOException {
        assertThat(
                        readErrorKind(
                                "\"error\":\"step 1, GET /form: HTTP 404\",\"errorKind\":\"other\""))
                .isEqualTo(ErrorKind.OTHER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    partition | partition leader | leader | ''
                    kill | kill one:api soon after "log a leader" | one:api | soon after "log a leader"
                    power | power all before disk call 2 since "x" | all | before disk call 2 since "x"
                    start | start | '' | ''
                    """)
    void theWordsOfAFaultHaveItsVariantAndTrigger(
            String kind, String text, String variant, String trigger) throws IOException {
        String value =
                "{\"strike\":1,\"phase\":\"strike\",\"fault\":\"%s\"}"
                        .formatted(text.replace("\"", "\\\""));

        assertThat(readEvent(kind, value).nemesis().getFirst().fault())
                .isEqualTo(new FaultRef(1, kind, text, variant, trigger));
    }

    @Test
    void theAnswersOfAGoalGetTheirNewName() throws IOException {
        History history =
                readEvent("goal", "{\"faults\":[],\"timeoutNanos\":1,\"answers\":\"NOT_NEEDED\"}");

        assertThat(Goal.in(history).map(Goal::answers)).contains(Goal.Answers.TO_OWN_REQUESTS);
    }
}
