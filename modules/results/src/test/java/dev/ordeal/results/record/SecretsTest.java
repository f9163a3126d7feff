package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
                    user=box&password2=box                   | user=box&password2=***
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
                    Server=db;Uid=sa;Pwd=hunter2;Pool=1      | Server=db;Uid=sa;Pwd=***;Pool=1
                    login?user=ann&pw=hunter2                | login?user=ann&pw=***
                    DB_PW=hunter2                            | DB_PW=***
                    https://examplePublicKey@errors.test/1   | https://***@errors.test/1
                    https://sk_live_4eC39Hq:@pay.test/v1     | https://***:@pay.test/v1
                    nats://s3cr3tT0k3n77@bus:4222            | nats://***@bus:4222
                    GET /maps?q=a&key=AIzaSyD4x9Qm27LpT      | GET /maps?q=a&key=***
                    /blob?sv=2&sig=Zm9vYmFy%2BYmF6cXV4       | /blob?sv=2&sig=***
                    https://hooks.test/a/B1/x7Kq2mZp9Lw4Rt8Yv3Nb6 | https://hooks.test/a/B1/***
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
                "PWD=/srv/app1",
                "invalid token: expired",
                "bad credentials: AccessDenied.",
                "fencing token: 1234567",
                "closing session: 0x1000a3f2c0000",
                "GET session:9f86d081884c7d65",
                "INSERT INTO users (\"password\", \"created_at\", \"name\")",
                "password::text",
                "print(\"token:\", value)",
                "open /etc/passwd:12",
                "postgres://application@db/shop",
                "GET /items?key=order-17&sort_key=created_at_descending",
                "POST http://api:8000/webhooks/stripe/payment_intent_succeeded",
                "{\"token\": 34, \"idempotency_key\": \"order-17\"}",
                "waits 3600000 ms for key.pem",
                "password authentication failed for user \"box\"",
                "{\"password\":\"\",\"seat\":1}",
                "SELECT \"user\".\"password\", \"user\".\"name\""
            })
    void otherTextStays(String text) {
        assertThat(secrets.masked(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "DB_PW, hunter22, hunter22, ***",
        "MYSQL_PWD, hunter22, hunter22, ***",
        "DBPW, hunter22, hunter22, ***",
        "PASSWORD2, hunter22, hunter22, ***",
        "DATABASE, postgres://app:hunter22@db/shop, hunter22, ***",
        "ConnectionStrings__Db, Host=db;Uid=app;Pwd=hunter22;, hunter22, ***",
        "stripe_key, sk_test_8f7Hq2LmZx90, sk_test_8f7Hq2LmZx90, ***",
        "GITHUB_PAT, 8f7Hq2LmZx90aa, 8f7Hq2LmZx90aa, ***",
        "sort_key, created_at_descending, created_at_descending, created_at_descending",
        "BYPASS, payments, payments, payments",
        "SESSION_TABLE, sessions, sessions, sessions",
        "JWT_ISSUER, bookshop, bookshop, bookshop",
        "PWD, /srv/app1, /srv/app1, /srv/app1",
        "STRIPE_KEY, sk_test_abcdef, sk_test_abcdef, ***",
        "SIGNING_KEY, swordtail, swordtail, ***",
        "ROUTING_KEY, orders, orders, orders",
        "EVENTS_KEY, orders, orders, orders",
        "ROUTING_KEY, orders.v2.created, orders.v2.created, orders.v2.created",
        "ALERT_ROUTING_KEY, 9f86d081884c7d65, 9f86d081884c7d65, ***",
        "CHAT_WEBHOOK_URL, https://chat.test/in/aB3dE5fG7hJ9, aB3dE5fG7hJ9, ***",
        "PAY_WEBHOOK_URL, http://api/webhooks/payments, payments, payments",
        "RPC_URL, https://rpc.test/v3/9f86d081884c7d659a2feaa0, 9f86d081884c7d659a2feaa0, ***",
        "ERRORS_DSN, https://examplePublicKey@errors.test/1, examplePublicKey, ***"
    })
    void aVariableIsSecretByItsNameAndItsValue(
            String name, String value, String part, String shown) {
        secrets.addVariable(name, value);

        assertThat(secrets.masked("saw " + part + " today")).isEqualTo("saw " + shown + " today");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"NAME\"=>\"VALUE\", \"a\"=>1}",
                "{:NAME => \"VALUE\"}",
                "[[\"NAME\", \"VALUE\"], [\"id\", 1]]",
                "user[NAME]=VALUE&a=1",
                "Array ( [NAME] => VALUE )",
                "{User:ann NAME:VALUE Port:1}",
                "&{NAME:VALUE}",
                "main.Config{NAME:\"VALUE\"}",
                "map[Accept:[*/*] NAME:[VALUE]]",
                "http.Header{\"NAME\":[]string{\"VALUE\"}}",
                "Config { NAME: Some(\"VALUE\") }",
                "{ NAME: 'VALUE' }",
                "{b'NAME': b'VALUE'}",
                "{'NAME': ['VALUE']}",
                "[(b'NAME', b'VALUE')]",
                "\"NAME\" : \"VALUE\",",
                "{\\\"NAME\\\"=>\\\"VALUE\\\"}",
                "Config[user=ann, NAME=VALUE]",
                "Map(NAME -> VALUE)",
                "{:NAME \"VALUE\"}",
                "[{NAME,<<\"VALUE\">>}]",
                "#{<<\"NAME\">> => <<\"VALUE\">>}",
                "<NAME>VALUE</NAME>",
                "NAME:   VALUE",
                "serve --NAME VALUE --port 1",
                "\033[36mNAME\033[0m=\033[1mVALUE\033[0m",
                "{ NAME: \033[32m'VALUE'\033[39m }",
                "{'Authorization': 'Basic VALUE'}",
                "map[Authorization:[Token VALUE]]",
                "Cookie: shop=VALUE; path=/"
            })
    void aLabelledValueIsMaskedInTheSyntaxOfAnyLanguage(String form) {
        for (String name :
                List.of("password", "DbPassword", "api_token", "X-Api-Key", "clientSecret")) {
            String masked = form.replace("NAME", name).replace("VALUE", "***");
            assertThat(secrets.masked(masked.replace("***", "k3Jx9vQw"))).isEqualTo(masked);
            assertThat(secrets.masked(masked)).isEqualTo(masked);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\\/k3 <é'&\\\"\\\\9vQ+w",
                "/k3 \\u003c\\u00e9\\u0027\\u0026\\u0022\\\\9vQ\\u002Bw",
                "\\\\/k3 <\\\\u00e9'&\\\\\\\"\\\\\\\\9vQ+w",
                "/k3 <\\xc3\\xa9\\'&\"\\\\9vQ+w",
                "/k3 <\\303\\251\\'&\\\"\\\\9vQ+w",
                "/k3 <\\u{e9}'&\\\"\\\\9vQ+w",
                "/k3%20%3c%c3%a9'%26%22%5c9vQ%2bw",
                "%2Fk3+%3C%C3%A9%27%26%22%5C9vQ%2Bw",
                "&#x2F;k3 &lt;é&#39;&amp;&quot;\\9vQ+w",
                "/k3 <é''&\"\\9vQ+w",
                "/k3 <é'\\''&\"\\9vQ+w"
            })
    void aKnownValueIsMaskedWithAnyEscapes(String spelling) {
        secrets.add("/k3 <é'&\"\\9vQ+w");

        assertThat(secrets.masked("a%20\\t" + spelling + "\\n&b")).isEqualTo("a%20\\t***\\n&b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\\n"})
    void eachLineOfAKnownValueIsMasked(String lineBreak) {
        List<String> lines = List.of("MC4CAQAwBQYDK2VwBCIEIH", "x7Kq2mZp9Lw4Rt8Yv3Nb6a", "Aw==");
        secrets.addVariable("SIGNING_KEY", String.join(lineBreak, lines) + lineBreak);

        assertThat(lines).map(secrets::masked).containsOnly("***");
        assertThat(secrets.masked("app | " + lines.get(1))).isEqualTo("app | ***");
    }

    @Test
    void aDescriptionOverridesTheGuess() {
        secrets.declare("PIN", true);
        secrets.declare("page_token", false);
        secrets.addVariable("PIN", "48151623");
        secrets.addVariable("PAGE_TOKEN", "chapter-two");

        assertThat(
                        secrets.masked(
                                "48151623 chapter-two {\"pin\": 42, \"spin\": 1} ?page_token=abc123xyz&token=abc123xyz"))
                .isEqualTo(
                        "*** chapter-two {\"pin\": ***, \"spin\": 1} ?page_token=abc123xyz&token=***");
    }

    @Test
    void ourOwnAdviceKeepsItsExamples() {
        assertThat(secrets.withoutKnownValues("write password: TEXT, not password=box"))
                .isEqualTo("write password: TEXT, not password=***");
    }

    @Test
    void aTextIsMaskedAnewAfterEachNewSecret() {
        Secrets growing = new Secrets();
        String text = "x7Gq2LmP9z pin=4711";
        assertThat(growing.masked(text)).isEqualTo(text);

        growing.add("x7Gq2LmP9z");
        assertThat(growing.masked(text)).isEqualTo("*** pin=4711");

        growing.declare("pin", true);
        assertThat(growing.masked(text)).isEqualTo("*** pin=***");
    }
}
