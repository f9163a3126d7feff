package dev.ordeal.descriptions.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.ReportingClient;
import dev.ordeal.nemesis.client.ResponseLog;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import io.airlift.compress.v3.zstd.ZstdOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Bodies, redirects, kept URLs, pages, polling and GraphQL against a server on loopback. Its prepared responses are
/// `STATUS BODY|HEADER|HEADER`, with one character for each byte.
@Tag("landing")
final class RequestsTest {
    private static final String SERVICES =
            """
            services:
              api: {start: [api]}
              files: {start: [files], ports: {http: 9000}}
            http: {to: "api:8000", headers: {Authorization: secret}}
            """;

    private record Received(String server, String line, Headers headers, String text) {}

    @TempDir private Path directory;
    private String services = SERVICES;
    private HttpServer api;
    private HttpServer files;
    private final Queue<String> prepared = new ConcurrentLinkedQueue<>();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private Responses responses = Responses.NONE;

    @BeforeEach
    void serve() throws IOException {
        api = server("api");
        files = server("files");
    }

    private HttpServer server(String name) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> respond(name, exchange));
        server.start();
        return server;
    }

    private void respond(String server, HttpExchange exchange) throws IOException {
        try (exchange) {
            received.add(
                    new Received(
                            server,
                            exchange.getRequestMethod() + " " + exchange.getRequestURI(),
                            exchange.getRequestHeaders(),
                            new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1)));
            String[] parts = prepared.remove().split("\\|(?=[A-Z][\\w-]+: )", -1);
            if (parts[0].equals("drop")) {
                return;
            }
            Stream.of(parts)
                    .skip(1)
                    .map(header -> header.split(": ", 2))
                    .forEach(header -> exchange.getResponseHeaders().add(header[0], header[1]));
            exchange.sendResponseHeaders(Integer.parseInt(parts[0].substring(0, 3)), 0);
            exchange.getResponseBody()
                    .write(parts[0].replaceFirst("^\\d+ ?", "").getBytes(ISO_8859_1));
        }
    }

    @AfterEach
    void stop() {
        api.stop(0);
        files.stop(0);
    }

    private YamlSystem read(String text) throws IOException {
        return new YamlSystem(
                Description.read(
                        Files.writeString(directory.resolve("ordeal.yaml"), services + text)));
    }

    private Completion buy(String operation, String... answers) throws Exception {
        return invoke("operations: {buy: " + operation + "}", "buy", answers);
    }

    private Completion check(String keys, String... answers) throws Exception {
        return invoke(
                "operations: {buy: {http: POST /}}\nchecks: {all: {unique: /, " + keys + "}}",
                "check:all",
                answers);
    }

    private Completion invoke(String description, String operation, String... answers)
            throws Exception {
        YamlSystem system = read(description);
        system.beginRun(1, List::of, flow -> {});
        List<NodeId> nodes = system.services(2).nodes();
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
        addresses.put(nodes.getFirst(), new TreeMap<>(Map.of("client", address(api))));
        addresses.put(nodes.getLast(), new TreeMap<>(Map.of("http", address(files))));
        Placement place =
                new Placement(
                        nodes.getFirst(),
                        new TreeSet<>(nodes),
                        addresses,
                        new TreeMap<>(),
                        directory,
                        null,
                        false,
                        true);
        received.clear();
        prepared.addAll(List.of(answers));
        ResponseLog log = new ResponseLog();
        try (ReportingClient client = (ReportingClient) system.open(place, 0)) {
            Completion completion =
                    client.invoke(new Operation(operation, "k1", "5"), Duration.ofMinutes(1), log);
            responses = log.responses(completion);
            assertThat(received).as("%s", completion).hasSameSizeAs(answers);
            return completion;
        }
    }

    private static Address address(HttpServer server) {
        return new Address("127.0.0.1", server.getAddress().getPort());
    }

    private List<String> lines() {
        return received.stream().map(Received::line).toList();
    }

    private static void assertUnknown(Completion completion, String words) {
        assertThat(completion)
                .isInstanceOfSatisfying(
                        Completion.Unknown.class,
                        unknown -> assertThat(unknown.why()).contains(words));
    }

    @Test
    void aMultipartFormHasABoundaryThatItsContentLacks() throws Exception {
        Files.write(
                directory.resolve("a.png"), "\u0089ordeal-boundary-0{value}".getBytes(ISO_8859_1));
        buy("{http: POST /, multipart: {title: \"no. {value}\", photo: {file: a.png}}}", "201");

        assertThat(received.getFirst().headers.getFirst("Content-Type"))
                .isEqualTo("multipart/form-data; boundary=ordeal-boundary-1");
        assertThat(received.getFirst().text())
                .isEqualTo(
                        """
                        --ordeal-boundary-1\r
                        Content-Disposition: form-data; name="title"\r
                        \r
                        no. 5\r
                        --ordeal-boundary-1\r
                        Content-Disposition: form-data; name="photo"; filename="a.png"\r
                        Content-Type: image/png\r
                        \r
                        \u0089ordeal-boundary-0{value}\r
                        --ordeal-boundary-1--\r
                        """);
    }

    @Test
    void aRequestIsCompressedAndEncodedAsDescribed() throws Exception {
        String latin = "headers: {Content-Type: \"text/plain; charset=ISO-8859-1\"}";
        buy("{http: POST /, body: é, compression: gzip, " + latin + "}", "200");
        assertThat(received.getFirst().headers.getFirst("Content-Encoding")).isEqualTo("gzip");
        assertThat(
                        new GZIPInputStream(
                                new ByteArrayInputStream(
                                        received.getFirst().text.getBytes(ISO_8859_1))))
                .hasBinaryContent(new byte[] {(byte) 0xe9});

        buy("{http: POST /, form: {a: é &}, " + latin + "}", "200");
        assertThat(received.getFirst().text()).isEqualTo("a=%E9+%26");

        assertThat(buy("{http: POST /, body: €, " + latin + "}"))
                .isInstanceOf(Completion.Failed.class);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,        '',                  '',         ''",
        "UTF-8,        '',                  \ufeff,     charset=ISO-8859-1",
        "UTF-16LE,     gzip,                \ufeff,     ''",
        "ISO-8859-1,   deflate,             '',         charset=\"iso-8859-1\"",
        "UTF-8,        raw,                 '',         charset=utf8mb4",
        "UTF-8,        zstd,                '',         ''",
        "UTF-8,        '',                  <meta charset=windows-1252>, ''"
    })
    void aResponseIsDecoded(String charset, String coding, String start, String parameter)
            throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out =
                switch (coding) {
                    case "gzip" -> new GZIPOutputStream(bytes);
                    case "deflate" -> new DeflaterOutputStream(bytes);
                    case "raw" -> new DeflaterOutputStream(bytes, new Deflater(6, true));
                    case "zstd" -> new ZstdOutputStream(bytes);
                    default -> bytes;
                }) {
            out.write((start + "café").getBytes(Charset.forName(charset)));
        }
        String headers =
                "|Content-Encoding: %s|Content-Type: text/html; %s"
                        .formatted(coding.replace("raw", "deflate"), parameter);

        assertThat(buy("{http: GET /}", "200 " + bytes.toString(ISO_8859_1) + headers))
                .isEqualTo(Completion.saw(start.replace("\ufeff", "") + "café"));
    }

    @Test
    void aBodyThatCannotBeDecodedIsUnknown() throws Exception {
        assertUnknown(buy("{http: GET /}", "200 x|Content-Encoding: br"), "decodes only gzip");
        assertUnknown(buy("{http: GET /}", "200 x|Content-Encoding: zstd"), "no complete zstd");
        assertUnknown(
                buy("{http: GET /}", "200 <meta charset=latin1>café|Content-Type: text/html"),
                "not UTF-8, and no charset in its Content-Type");
        assertThat(buy("{http: GET /}", "200 \u0089PNG|Content-Type: image/png"))
                .isInstanceOf(Completion.Ok.class);
    }

    @Test
    void redirectsAreFollowedAsABrowserDoes() throws Exception {
        String operation = "{http: POST /a/b/orders, body: x, redirects: 3}";
        assertThat(
                        buy(
                                operation,
                                "307|Location: ../c?q=1#top|Set-Cookie: id=1; Path=/",
                                "303|Location: https://localhost/done",
                                "302|Location: http://files:9000/bill",
                                "200 7"))
                .isEqualTo(Completion.saw(7));

        assertThat(received)
                .extracting(
                        Received::server,
                        Received::line,
                        Received::text,
                        each -> each.headers.getFirst("Cookie"),
                        each -> each.headers.getFirst("Authorization"))
                .containsExactly(
                        tuple("api", "POST /a/b/orders", "x", null, "secret"),
                        tuple("api", "POST /a/c?q=1", "x", "id=1", "secret"),
                        tuple("api", "GET /done", "", "id=1", "secret"),
                        tuple("files", "GET /bill", "", null, null));
        assertThat(responses.all())
                .extracting(Responses.Response::status)
                .containsExactly(307, 303, 302, 200);
    }

    /// The values have one character for each byte: UTF-8 with bytes from 0x80 to 0x9F and a wide space at its end, Latin-1, the UTF-8
    /// of a private use character, and escapes in quotes.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u00e2\u0082\u00ac\u00e3\u0080\u0080",
                "caf\u00e9\u0085",
                "\u00ef\u009e\u0080",
                "\"a\\054b\""
            })
    void aCookieIsSentBackWithItsBytes(String value) throws Exception {
        String operation = "{http: GET /, redirects: 1, headers: {Cookie: own=\u00e9}}";

        var _ = buy(operation, "302|Location: /a|Set-Cookie: id=" + value + "; Path=/", "200");

        assertThat(received.getLast().headers.getFirst("Cookie"))
                .isEqualTo("own=\u00c3\u00a9; id=" + value);
    }

    @Test
    void aRedirectIsNotFollowedUnaskedBeyondTheBoundOrOutOfTheSystem() throws Exception {
        assertUnknown(buy("{http: POST /}", "302|Location: /a"), "HTTP 302");
        assertUnknown(
                buy("{http: POST /, redirects: 1}", "302|Location: /a", "302|Location: /a"),
                "after 1 redirects");
        for (String url :
                List.of(
                        "http://shop.invalid/a",
                        "//files:9001/a",
                        "http://localhost@shop.invalid/")) {
            assertUnknown(
                    buy("{http: POST /, redirects: 1}", "302|Location: " + url),
                    "none of the description's services");
        }
        assertThat(buy("{http: POST /, redirects: 1, refused: [302 /cart]}", "302|Location: /cart"))
                .isInstanceOf(Completion.Refused.class);
    }

    @Test
    void afterTheRedirectOfAChangeOnlyThePageThatItLeadsToDecides() throws Exception {
        String operation =
                "{http: POST /, redirects: 1, fail: [503], refused: [404, 200 sold out]}";
        for (String second : List.of("503", "404", "drop")) {
            assertUnknown(
                    buy(operation, "303|Location: /7", second), "after a redirect of the change");
        }
        assertThat(buy(operation, "303|Location: /7", "200 sold out"))
                .isInstanceOf(Completion.Refused.class);
        assertThat(buy(operation, "307|Location: /7", "503")).isInstanceOf(Completion.Failed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE"})
    void aSeeOtherToTheSamePathElsewhereIsFollowedWithAGetAndIsUnknown(String method)
            throws Exception {
        String operation = "{http: %s /k, body: x, redirects: 2%s}";
        String seeOther = "303|Location: http://files:9000/k?leader";

        assertUnknown(buy(operation.formatted(method, ""), seeOther, "200 7"), "ok: [303]");
        assertThat(lines()).containsExactly(method + " /k", "GET /k?leader");
        assertThat(buy(operation.formatted(method, ", ok: [303]"), seeOther))
                .isInstanceOf(Completion.Ok.class);
        assertThat(buy(operation.formatted(method, ""), "303|Location: /k", "200 7"))
                .isEqualTo(Completion.saw(7));
    }

    @Test
    void aChangeIsNotRepeatedIfThePageAfterItAsksForALogin() throws Exception {
        services = SERVICES.replace("headers:", "expired: [200 log in], headers:");
        String description =
                """
                operations:
                  login: {at: session, http: POST /login}
                  buy: {http: POST /orders, redirects: 1}
                """;

        assertUnknown(
                invoke(description, "buy", "200", "303|Location: /7", "200 log in"),
                "after a redirect of the change");
        assertThat(lines()).containsExactly("POST /login", "POST /orders", "GET /7");
    }

    @Test
    void aKeptUrlIsRequestedAsItIsAndAKeptPartIsEncodedOnce() throws Exception {
        String flow =
                """
                {steps: [
                  {http: POST /, keep: {url: Location, id: {header: Location, pattern: '/users/(.+)'}}},
                  {http: "GET {url}/cart?n={value}"},
                  {http: "GET /other/{id}"}]}\
                """;
        buy(flow, "201|Location: http://api:8000/users/a%40b", "200", "200");
        assertThat(lines())
                .containsExactly("POST /", "GET /users/a%40b/cart?n=5", "GET /other/a%40b");

        assertUnknown(
                buy(flow, "201|Location: http://shop.invalid/users/7"), "not sent: shop.invalid");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '%',
            textBlock =
                    """
                    {next: Link}                          # |Link: </p?a=0>; rel=prev|Link: </p?a=2>; rel="next" # ''  # /p?a=2
                    {next: /next}                         # ,"next":"?a=2"             # ,"next":null          # /p?a=2
                    {cursor: /c, param: a}                # ,"c":"x y"                 # ,"c":""               # /p?page=0&a=x%20y
                    {cursor: /c, param: a, more: /more}   # ,"c":1,"more":true         # ,"c":2,"more":false   # /p?page=0&a=1
                    {last: /id, param: a, more: /more}    # ,"more":true               # ,"more":false         # /p?page=0&a=2
                    {offset: a, more: /more}              # ,"more":true               # ,"more":false         # /p?page=0&a=2
                    {page: page, more: /more}             # ,"more":true               # ,"more":false         # /p?page=1
                    """)
    void allPagesAreRead(String pages, String first, String last, String second) throws Exception {
        String start = "200 {\"rows\":[{\"id\":1},{\"id\":2}]";
        Completion read =
                check(
                        "http: \"GET /p?page=0\", result: /rows, pages: " + pages,
                        first.startsWith("|") ? start + "}" + first : start + first + "}",
                        "200 {\"rows\":[{\"id\":3}]" + last + "}");

        assertThat(read)
                .isEqualTo(
                        Completion.saw(List.of(Map.of("id", 1), Map.of("id", 2), Map.of("id", 3))));
        assertThat(lines().getLast()).isEqualTo("GET " + second);
        assertThat(responses.nextPage()).isEmpty();
    }

    @Test
    void countedPagesEndAtAnEmptyOneOrBeyondTheEnd() throws Exception {
        String keys = "http: \"GET /?page=1\", pages: {page: page, max: 2}";
        for (String end : List.of("200 []", "200 null", "400", "404")) {
            assertThat(check(keys, "200 [1]", "200 [2]", end))
                    .isEqualTo(Completion.saw(List.of(1, 2)));
            assertThat(responses.status()).isEqualTo(200);
        }
        assertUnknown(check(keys, "200 [1]|X-Total-Count: 2", "404"), "page 2");
        assertUnknown(check(keys, "200 [1]", "500"), "page 2: HTTP 500");
        assertUnknown(check(keys, "200 [1]", "200 [2]", "200 [3]"), "more than 2 pages");
        assertUnknown(check("http: GET /, pages: {page: page}", "200 [1]"), "?page=1");
        assertUnknown(
                check(
                        "http: GET /, pages: {offset: wrong}",
                        Collections.nCopies(11, "200 [1]").toArray(String[]::new)),
                "the same page again");
    }

    @Test
    void aRowThatMovedToTheNextPageIsNoDuplicate() throws Exception {
        String keys = "http: GET /, pages: {offset: from}";
        assertUnknown(
                check(keys, "200 [2,1]", "200 [1]", "200 []", "200 [3,2]"), "the list changed");
        assertThat(check(keys, "200 [2,1]", "200 [1]", "200 []", "200 [2,1]"))
                .isEqualTo(Completion.saw(List.of(2, 1, 1)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '%',
            textBlock =
                    """
                    "next":"http://localhost/?p=2"                     # {next: /next}
                    "_links":{"next":{"href":"/p"}}                    # {next: /_links/next/href}
                    "nextPageToken":"x"                                # {cursor: /nextPageToken, param: NAME}
                    "pageInfo":{"hasNextPage":true,"endCursor":"x"}    # {cursor: /pageInfo/endCursor, param: NAME, more: /pageInfo/hasNextPage}
                    "has_more":true                                    # {last: /id, param: NAME, more: /has_more}
                    "total_count":2,"offset":0,"limit":1               # {offset: offset}
                    "meta":{"total":2}                                 # {page: page}
                    "pageInfo":{"hasNextPage":false,"endCursor":"x"}   # ''
                    "count":1,"next":null                              # ''
                    "total":1290,"number":7                            # ''
                    "next":18                                          # ''
                    """)
    void aResponseThatNamesANextPageSaysHowToReadIt(String fields, String pages) throws Exception {
        String response = "200 {\"rows\":[1]," + fields + "}";
        check("http: GET /, result: /rows", response);
        assertThat(responses.nextPage()).isEqualTo(pages);

        check("http: GET /, result: /rows, pages: false", response);
        assertThat(responses.nextPage()).isEmpty();
    }

    @Test
    void aMisspeltPointerDoesNotEndTheList() throws Exception {
        check(
                "http: GET /, result: /rows, pages: {next: /nxt}",
                "200 {\"rows\":[1],\"next\":\"/2\"}");
        assertThat(responses.nextPage()).isEqualTo("{next: /next}");
    }

    @Test
    void aCursorInAnotherPlaceMakesTheListUnknown() throws Exception {
        String keys = "http: GET /, result: /rows, pages: {cursor: %s, param: after}";
        for (String typed : List.of("meta.after", "after", "/after", "/meta/aftr")) {
            assertUnknown(
                    check(keys.formatted(typed), "200 {\"rows\":[1],\"meta\":{\"after\":\"b\"}}"),
                    "/meta/after looks like a cursor");
        }
        assertUnknown(
                check(keys.formatted("X-Cursor"), "200 {\"rows\":[1]}|X-Next-Cursor: b"),
                "looks like a cursor");
    }

    @Test
    void aShortListIsWholeAndSaysIfItHadNoCursor() throws Exception {
        String keys = "http: GET /, result: /rows, pages: {cursor: /following, param: page}";

        assertThat(check(keys, "200 {\"rows\":[1],\"page\":1}"))
                .isEqualTo(Completion.saw(List.of(1)));
        assertThat(responses.missingCursor()).isEqualTo("/following");

        check(keys, "200 {\"rows\":[1],\"following\":null}");
        assertThat(responses.missingCursor()).isEmpty();
    }

    @Test
    void thePagesOfAListAreBoundedInBytes() throws Exception {
        String page = "200 [\"" + "x".repeat(6 << 20) + "\"]";

        assertUnknown(
                check("http: GET /, pages: {offset: from}", page, page, page),
                "more than 16 MiB together");
    }

    @Test
    void aReadIsRepeatedUntilItsJobHasFinished() throws Exception {
        String poll =
                "{http: GET /job, until: {/state: done}, retry: 3, retry_interval: 1ms, refused: [200 failed], keep: {id: /id}}";
        String running = "200 {\"state\":\"running\",\"id\":0}";
        assertThat(buy(poll, "202", "drop", running, "200 {\"state\":\"done\",\"id\":7}"))
                .isEqualTo(Completion.saw(Map.of("id", 7)));
        assertThat(
                        buy(
                                "{http: GET /, result: /id, until: {/id: 7}, retry_interval: 1ms}",
                                "200 {\"id\":null}",
                                "200 {\"id\":7}"))
                .isEqualTo(Completion.saw(7));
        assertThat(buy(poll, running, "200 failed")).isInstanceOf(Completion.Refused.class);
        assertUnknown(
                buy(poll, running, running, running, running),
                "not finished after 4 attempts: expected done at /state, and got \"running\"");
    }

    @Test
    void aQueryOfGraphQlIsSentAsItIsAndPagedByAVariable() throws Exception {
        check(
                "http: POST /, graphql: {query: \"query($after: ID) {all(after: $after) {value}}\"}, result: /data/all, pages: {last: /value, param: after}",
                "200 {\"data\":{\"all\":[{\"value\":1}]}}",
                "200 {\"data\":{\"all\":[]}}");

        assertThat(received.getLast().text())
                .isEqualTo(
                        "{\"query\":\"query($after: ID) {all(after: $after) {value}}\",\"variables\":{\"after\":1}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '%',
            textBlock =
                    """
                    mutation { buy } # ok: [200]              # {"message":"sold out"}                    # Unknown
                    mutation { buy } # refused: [200 sold out] # {"message":"sold out"}                   # Refused
                    mutation { buy } # refused: [200 sold out] # {"message":"sold out"},{"message":"db"}  # Unknown
                    mutation { buy } # ok: [200 deprecated]   # {"message":"deprecated"}                  # Ok
                    mutation { buy } # absent: [200 null]     # {"message":"db"}                          # Unknown
                    mutation { buy } # ok: [200]              # ''                                        # Ok
                    red shoes        # ok: [200]              # {"message":"one shard is slow"}           # Ok
                    """)
    void anErrorOfGraphQlIsUnknownUnlessItIsListed(
            String query, String rule, String errors, String outcome) throws Exception {
        Completion completion =
                buy(
                        "{http: POST /api, body: {query: \"%s\"}, %s}".formatted(query, rule),
                        "200 {\"data\":null,\"errors\":[" + errors + "]}");

        assertThat(completion.getClass().getSimpleName()).isEqualTo(outcome);
    }

    @Test
    void retryAfterIsRecordedInSeconds() throws Exception {
        buy("{http: GET /}", "429|Retry-After: 30");
        assertThat(responses.retryAfterSeconds()).isEqualTo(30);
        buy("{http: GET /}", "503|Retry-After: Fri, 01 Jan 2066 00:00:00 GMT");
        assertThat(responses.retryAfterSeconds()).isEqualTo(86_400);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '%',
            textBlock =
                    """
                    http: POST /, until: {/state: done}                  # it must be a read
                    http: GET /, retry: 2, twice: always                 # both twice and retry
                    http: GET /, retry_interval: 1s                      # needs until or retry
                    http: GET /, until: {/state: "{job}"}                # has no placeholder {job}
                    http: GET /, pages: {cursor: /c}                     # add  param: after
                    http: GET /, pages: {next: Link, offset: a}          # exactly one of
                    http: "GET {url}"                                    # has no placeholder {url}
                    http: POST /, multipart: {a: {file: none.png}}       # no readable file "none.png"
                    http: POST /, multipart: {a: b}, body: c             # both body and multipart
                    http: POST /, graphql: {query: "{a(id: {value})}"}   # write $value in it
                    """)
    void aMistakeIsNamed(String keys, String message) {
        assertThatThrownBy(() -> read("operations: {buy: {" + keys + "}}"))
                .hasMessageContaining(message);
    }
}
