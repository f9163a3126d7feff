package dev.ordeal.descriptions.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.descriptions.ScriptedServer;
import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.operations.Statuses.Meaning;
import dev.ordeal.descriptions.operations.Statuses.Rule;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.ResponseLog;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Responses that a well-behaved server library would not send.
final class HttpCallTest {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final Operation READ = Operation.read("k1");
    private static final Statuses STATUSES =
            new Statuses(
                    List.of(
                            new Rule("2xx", "", Meaning.OK),
                            new Rule("200", "false", Meaning.REFUSED),
                            new Rule("409", "", Meaning.FAIL)));

    private static DescribedClient client(ScriptedServer server) {
        Call call =
                new HttpCall(
                        "GET",
                        "/",
                        Map.of(),
                        "",
                        RequestBody.NONE,
                        STATUSES,
                        new HttpCall.Reading("", false, "", HttpCall.Dialect.PLAIN, false, false),
                        Following.NONE);
        return new DescribedClient(
                Map.of("read", new DescribedOperation(call, null, "", false, false)),
                null,
                Endpoint.plain(server.address()));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    200, identity, '',     Unknown
                    200, identity, fa,     Unknown
                    200, identity, false,  Refused
                    200, identity, true,   Ok
                    201, identity, '',     Ok
                    201, identity, text,   Ok
                    201, identity, '[1,2', Unknown
                    409, identity, '[1,2', Failed
                    200, gzip,     1,      Unknown
                    409, gzip,     1,      Failed
                    """)
    void aBodyThatMayBeCutOffOrIsCompressedDecidesNothing(
            int status, String encoding, String body, String outcome) throws IOException {
        String response =
                "HTTP/1.0 %s \r\nContent-Encoding: %s\r\n\r\n%s".formatted(status, encoding, body);
        try (ScriptedServer server = ScriptedServer.closingAfter(response);
                DescribedClient client = client(server)) {
            assertThat(client.invoke(READ, WAIT).getClass().getSimpleName()).isEqualTo(outcome);
        }
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    '',                12,    true
                    '',                ab,    true
                    '',                '"a',  false
                    '',                '"a"', false
                    '',                [1],   false
                    Content-Length: 2, 12,    false
                    """)
    void onlyANumberOrATextWithoutALengthDoesNotShowItsEnd(
            String header, String body, boolean isUnframed) throws IOException {
        String response =
                "HTTP/1.0 201 \r\n%s\r\n%s"
                        .formatted(header.isEmpty() ? "" : header + "\r\n", body);
        ResponseLog log = new ResponseLog();
        try (ScriptedServer server = ScriptedServer.closingAfter(response);
                DescribedClient client = client(server)) {
            client.invoke(READ, WAIT, log);
        }
        assertThat(log.hasUnframedValue()).isEqualTo(isUnframed);
    }

    @Test
    void aSpareResponseDoesNotAnswerTheNextRequest() throws IOException {
        try (ScriptedServer server =
                        new ScriptedServer(
                                "HTTP/1.1 409 \r\nContent-Length: 0\r\n\r\nHTTP/1.1 204 \r\n\r\n");
                DescribedClient client = client(server)) {
            assertThat(List.of(client.invoke(READ, WAIT), client.invoke(READ, WAIT)))
                    .containsOnly(new Completion.Failed("HTTP 409"));
        }
    }
}
