package dev.ordeal.nemesis.outside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class StubServerTest {
    private static final String HOST = "pay.example";

    private final OutsideServices services =
            new OutsideServices(
                    List.of(
                            route("charges", "/charges", "Idempotency-Key", "ch_{number}"),
                            route("refunds", "/charges/{id}/refunds", "/request", "{/amount}")));
    private final CallLog log = new CallLog();

    private static StubRoute route(String name, String path, String idempotency, String id) {
        return new StubRoute(
                name,
                HOST,
                List.of(80),
                "POST",
                path,
                idempotency,
                new AnswerTemplate(
                        200, Map.of(), JsonNodeFactory.instance.objectNode().put("id", id)));
    }

    private static String post(String target, String header, String body) {
        return "POST %s HTTP/1.1\r\n%s\r\nContent-Length: %s\r\n\r\n%s"
                .formatted(target, header, body.getBytes(UTF_8).length, body);
    }

    private static String charge(String key, int order) {
        return post("/charges", "idempotency-key: " + key, "{\"order\": " + order + "}");
    }

    /// Returns all that the stub writes on one connection.
    private String send(String requests) throws IOException {
        ByteArrayOutputStream answers = new ByteArrayOutputStream();
        try {
            new StubServer(HOST, services, log, new SplittableRandom(1))
                    .answerRequests(
                            new ByteArrayInputStream(requests.getBytes(UTF_8)),
                            answers,
                            new CallLog.Ends("api", 1, HOST, 80));
        } catch (EOFException e) {
            // It has read everything.
        }
        return answers.toString(UTF_8);
    }

    private List<String> orders() {
        return services.effects("charges").stream()
                .map(effect -> effect.path("order").asText())
                .toList();
    }

    @Test
    void aRepeatedKeyGetsTheFirstAnswerAndHasNoEffect() throws IOException {
        assertThat(send(charge("a", 7)))
                .endsWith("{\"id\":\"ch_1\"}")
                .isEqualTo(send(charge("a", 7)));
        assertThat(send(charge("a", 8))).startsWith("HTTP/1.1 422");
        assertThat(orders()).containsExactly("7");
    }

    @Test
    void aMultipartFormHasItsFieldsWhateverItsBoundary() throws IOException {
        String form =
                """
                --B\r
                Content-Disposition: form-data; name="order"\r
                \r
                7\r
                --B\r
                content-disposition: form-data; filename="a.txt"; name=bill\r
                Content-Type: text/plain\r
                \r
                one\r
                \r
                two\r
                --B--\r
                """;
        for (String boundary : List.of("first", "retry")) {
            String headers =
                    "Idempotency-Key: a\r\nContent-Type: multipart/form-data; boundary=" + boundary;
            assertThat(send(post("/charges", headers, form.replace("--B", "--" + boundary))))
                    .startsWith("HTTP/1.1 200");
        }

        assertThat(services.requests("charges"))
                .singleElement()
                .hasToString(
                        "{\"order\":\"7\",\"bill\":{\"filename\":\"a.txt\",\"data\":\"one\\r\\n\\r\\ntwo\"}}");
    }

    @Test
    void eachRequestWithoutAKeyOrWithANewOneHasAnEffect() throws IOException {
        assertThat(send(charge("", 7) + charge("", 7) + charge("a", 7) + charge("b", 7)))
                .contains("ch_4");
        assertThat(orders()).containsExactly("7", "7", "7", "7");
    }

    @Test
    void aLostAnswerComesAfterTheEffect() throws IOException {
        Outage outage = services.beginOutage(OutsideFailure.LOST, "", 100);
        assertThat(send(charge("a", 7))).isEmpty();
        assertThat(orders()).containsExactly("7");
        outage.end();
        assertThat(send(charge("a", 7))).contains("ch_1");
        assertThat(outage.hits()).isOne();
    }

    @Test
    void aRejectionHasNoEffectAndDoesNotUseUpTheKey() throws IOException {
        for (OutsideFailure failure :
                List.of(OutsideFailure.TOO_MANY_REQUESTS, OutsideFailure.UNAVAILABLE)) {
            Outage outage = services.beginOutage(failure, HOST, 100);
            assertThat(send(charge("a", 7))).startsWith("HTTP/1.1 " + failure.word);
            outage.end();
        }
        assertThat(orders()).isEmpty();
        Outage elsewhere = services.beginOutage(OutsideFailure.LOST, "refunds", 100);
        assertThat(send(charge("a", 7))).startsWith("HTTP/1.1 200");
        assertThat(elsewhere.hits()).isZero();
    }

    @Test
    void anEffectHasTheFieldsOfPathQueryAndBody() throws IOException {
        String refund =
                post(
                        "/charges/a+%20b/refunds?tag=x&tag=y",
                        "Host: " + HOST, "{\"request\": 1, \"amount\": 100.10}");
        assertThat(send(refund + refund)).endsWith("{\"id\":100.10}");
        assertThat(services.effects("refunds"))
                .hasToString(
                        """
                        [{"tag":["x","y"],"request":1,"amount":100.10,"id":"a+ b","answer":{"id":100.10}}]\
                        """);
    }

    @Test
    void readsAChunkedFormAfterContinue() throws IOException {
        String request =
                """
                POST /charges HTTP/1.1
                Content-Type: application/x-www-form-urlencoded
                Transfer-Encoding: chunked
                Expect: 100-continue

                4
                orde
                a;extension
                r=%C3%A4+1
                0

                """;
        assertThat(send(request.replace("\n", "\r\n") + charge("", 2)))
                .startsWith("HTTP/1.1 100 Continue");
        assertThat(orders()).containsExactly("ä 1", "2");
    }

    @Test
    void anIncompleteRequestHasNoEffect() throws IOException {
        String request = charge("a", 7);
        for (int length = 0; length < request.length(); length++) {
            assertThat(send(request.substring(0, length))).isEmpty();
        }
        assertThat(orders()).isEmpty();
    }

    @Test
    void requestsThatDoNotFitAreReported() throws IOException {
        assertThat(send("GET /charges HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 404");
        assertThat(send("PRI * HTTP/2.0\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(send("POST /charges HTTP/1.1\r\nContent-Length: 99999999999\r\n\r\n"))
                .startsWith("HTTP/1.1 400");
        assertThat(log.notes(services.names()))
                .containsExactly(
                        "pay.example answered 404 to GET /charges: add a route for it under outside",
                        "pay.example answered 400 to a request from api: it is not HTTP/1.1",
                        "pay.example answered 400 to a request from api: its body has more than 16 MiB",
                        "no request reached these routes under outside: charges, refunds");
    }

    @Test
    void aMachineDistrustsAStubIfSeveralHandshakesFailAndNoneSucceeds() {
        CallLog.Ends ends = new CallLog.Ends("api", 1, HOST, 443);
        log.handshakeEnded(ends, false);
        log.handshakeEnded(ends, false);
        assertThat(log.findDistrust()).isEmpty();

        log.handshakeEnded(ends, false);
        assertThat(log.findDistrust().get("api"))
                .startsWith("every TLS handshake from api to pay.example failed");

        log.handshakeEnded(ends, true);
        assertThat(log.findDistrust()).isEmpty();
    }
}
