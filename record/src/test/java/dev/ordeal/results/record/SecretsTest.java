package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretsTest {
    private final Secrets secrets = new Secrets();

    SecretsTest() {
        Map.of(
                        "PGPASSWORD",
                        "box",
                        "API_TOKEN",
                        "s3/cr\"ét-0123456789",
                        "CACHE_URL",
                        "redis://:swordfish@cache",
                        "DB_PASSWORD",
                        "tickets",
                        "DB_USER",
                        "tickets",
                        "TOKEN_TTL",
                        "3600000",
                        "SECRET_FILE",
                        "key.pem")
                .forEach(secrets::addVariable);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    postgres://box:box@db/box                | postgres://box:***@db/box
                    user=box password=box dbname=box         | user=box password=*** dbname=box
                    {"password": "two words", "seat": 1}     | {"password": "***", "seat": 1}
                    {\\"password\\":\\"box\\",\\"seat\\":1}  | {\\"password\\":\\"***\\",\\"seat\\":1}
                    create user box password 'box'           | create user box password '***'
                    *2  $4  AUTH  $3  box  *1  $4  PING      | *2  $4  AUTH  $3  ***  *1  $4  PING
                    before "send AUTH box <32"               | before "send AUTH *** <32"
                    p....box.                                | p....***
                    GET /a?access_token=abc123xyz&page=2     | GET /a?access_token=***&page=2
                    Authorization: Basic Ym94                | Authorization: Basic ***
                    refused swordfish for swordfish_orders   | refused *** for swordfish_orders
                    Xs3/cr"..t-0123456789.                   | X***.
                    /s3%2Fcr%22%C3%A9t-0123456789            | /***
                    cut at s3/cr"é…                          | cut at ***…
                    """)
    void credentialsAreMasked(String text, String masked) {
        assertThat(secrets.masked(text)).isEqualTo(masked);
        assertThat(secrets.masked(masked)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE box_order SET kind = 'box'",
                "results/tickets/report.html",
                "{\"token\": 34, \"idempotency_key\": \"order-17\"}",
                "waits 3600000 ms for key.pem",
                "password authentication failed for user \"box\"",
                "{\"password\":\"\",\"seat\":1}",
                "SELECT \"user\".\"password\", \"user\".\"name\""
            })
    void otherTextStays(String text) {
        assertThat(secrets.masked(text)).isEqualTo(text);
    }

    @Test
    void ourOwnAdviceKeepsItsExamples() {
        assertThat(secrets.withoutKnownValues("write password: TEXT, not password=box"))
                .isEqualTo("write password: TEXT, not password=***");
    }
}
