package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OutsideSectionTest {
    private static final String APPLICATION =
            """
            name: shop
            services: {api: {start: [sh], ports: {client: 80}}}
            operations: {buy: {http: POST /orders}}
            outside:
            """;

    @TempDir private Path folder;

    private OutsideServices read(String hosts) throws IOException {
        return Description.read(
                        Files.writeString(
                                folder.resolve("ordeal.yaml"), APPLICATION + hosts.indent(2)))
                .outside;
    }

    @Test
    void readsHostsAndTheirRoutes() throws IOException {
        OutsideServices services =
                read(
                        """
                        API.payments.example:
                          charges: {http: POST /charges, answer: {id: "{uuid}"}, idempotency: Idempotency-Key}
                        mail.example:8025:
                          mails: {http: "put /boxes/{box}", status: 202, answer: "{box} {/to}"}
                        """);

        assertThat(services.routes())
                .map(route ->
                        route.host()
                                + route.ports()
                                + " "
                                + route.method()
                                + " "
                                + route.answer().status())
                .containsExactly(
                        "api.payments.example[80, 443] POST 200", "mail.example[8025] PUT 202");
    }

    @Test
    void reportsAllMistakesWithTheirLines() {
        String hosts =
                """
                https://pay.example: {a: {http: POST /a}}
                api: {b: {http: POST /b}}
                pay.example:
                  a: {http: "GET /c/{id}"}
                  c: {http: GET /c/all}
                  d: {http: "POST /d?x=1"}
                  e: {http: POST /e, answer: {id: "{order}"}}
                  f: {http: POST /f, idempotency: true}
                  g: {status: 201}
                """;

        assertThatThrownBy(() -> read(hosts))
                .isInstanceOfSatisfying(
                        InvalidSystemException.class,
                        thrown ->
                                assertThat(String.join("\n", thrown.problems()))
                                        .containsSubsequence(
                                                ":5:",
                                                "without scheme",
                                                ":6:",
                                                "inside the simulation",
                                                ":8:",
                                                "another host",
                                                ":9:",
                                                "a comes first",
                                                ":10:",
                                                "without a host or query",
                                                ":11:",
                                                "write {/order}",
                                                ":12:",
                                                "must be a header",
                                                ":13:",
                                                "add  http: POST /charges"));
    }
}
