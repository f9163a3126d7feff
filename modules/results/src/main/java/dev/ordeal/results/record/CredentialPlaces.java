package dev.ordeal.results.record;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The places in a text that show a value to be a credential. Group 1 of each pattern is the value.
final class CredentialPlaces {
    static final String PASSWORD = "pass(?:word|wd|phrase)|[_-]pass|[_-]pwd?|\\bpwd?(?!=/)";
    static final String TOKEN =
            "secret|token|credentials?|(?:api|access|secret|private|master|signing|encryption|licen[cs]e)[_-]?key(?:_base)?|[_-]auth|[cx]srf|jwt|session(?:_?id)?|\\bsid";

    /// The name of any credential. A session that a log line merely mentions is mostly that of a protocol.
    private static final String NAME =
            "(?:" + PASSWORD + "|" + TOKEN + ")(?<!session|sessionid|\\bsid)";

    /// Also as it is quoted, or made printable.
    static final String COLOUR = "(?:\\x1b|\\\\(?:u001[bB]|x1[bB]|033|e))\\[[\\d;]{0,20}m";

    private static final String COLOURS = "(?:" + COLOUR + "){0,4}+";
    private static final String QUOTE = "(?:\\\\?[\"'])";

    private static final String VALUE =
            "((?<=\")(?:[^\"\\\\]|\\\\[^\"]|(?<!\\\\)\\\\\"(?![,}]))++|(?<=')[^']++|[^\\s\"'\\\\,;&<>{\\[][^\\s\"'\\\\,;&)}\\]\\x1b]*+)";

    /// What may stand before a string: Python's `b'`, Rust's `Some("`, Erlang's `<<"`, or the beginning of a list.
    private static final String OPENING =
            COLOURS + "(?:(?:b|Some\\(|String\\(|<<|\\[ ?|\\[]string\\{)?" + QUOTE + ")?+";

    /// What stands between a name and its value in JSON, in a form, and in the literals of most languages.
    private static final String ASSIGNED =
            COLOURS
                    + "(?:\\\\?[\"'`]?(?:]|%5D|>>)?"
                    + COLOURS
                    + "(?: ?=> ?|=| = )|"
                    + QUOTE
                    + COLOURS
                    + " ?: ?|: ?(?="
                    + OPENING
                    + "(?<=[\"'])[^\\s,)}]))"
                    + OPENING;

    /// Go prints structs and maps without spaces or quotes: `{User:ann Password:box}`, `map[Token:[abc]]`.
    private static final String GO_FIELD =
            ":\\[?([^\\s\"'\\[\\]{}:][^\\s\\[\\]{}]{0,4000}+)(?=[}\\]]| [\\w-]{1,60}:)";

    private static final String XML_CONTENT = ">([^<>\\s][^<>]{0,4000}+)(?=</)";

    /// Finds quickly whether one of the places below may be in a text.
    static final List<String> HINTS =
            List.of(
                    "://",
                    "pass",
                    "pw",
                    "sig",
                    "auth",
                    "identified",
                    "secret",
                    "token",
                    "credential",
                    "key",
                    "srf",
                    "jwt",
                    "session",
                    "sid",
                    "bearer",
                    "cookie",
                    "p...");

    /// Group 1 of each is a password. The last two are raw messages of RESP and PostgreSQL.
    static final List<Pattern> PASSWORD_PLACES =
            Stream.of(
                            "://[^\\s:/@\"]*:([^\\s/\"]+)@",
                            "(?i)\\b(?:http|ws)s?://([^\\s:/@\"]{8,})(?::|:\\*{3})?@",
                            "(?i)(?:"
                                    + PASSWORD
                                    + ")(?:[12]|_?confirm(?:ation)?)?(?:"
                                    + ASSIGNED
                                    + "|"
                                    + COLOURS
                                    + ": +"
                                    + COLOURS
                                    + "| ')"
                                    + VALUE,
                            "(?i)(?:identified by '|(?:requirepass|masterauth|--password) +(?:\\$\\d+ +)?)"
                                    + VALUE,
                            "(?i)authorization(?:" + ASSIGNED + "|: |:\\[)\\w+ " + VALUE,
                            "(?i)pass(?:word|wd|phrase)" + GO_FIELD,
                            "(?i)pass(?:word|wd|phrase)" + XML_CONTENT,
                            "PRIVATE KEY-----(?:\\s|\\\\+[nr])++([\\w+/=\\s\\\\]{16,}+)",
                            "^AUTH (.+)",
                            "(?i)\\$4  auth  \\$\\d+  (.+?)(?=  \\*\\d|$)",
                            "^p\\.{3}.(.+)")
                    .map(Pattern::compile)
                    .toList();

    /// An event is named after the first words of its message, which may be parts of a password.
    static final Pattern AUTH_EVENT =
            Pattern.compile("(send (?i:(?:hello )?auth) )[^<\"\\n]+(?= <|\")");

    /// Group 1 is a token, unless it is short or a number, as a fencing token is.
    static final Pattern TOKEN_PLACE =
            Pattern.compile("(?i)(?:(?:" + TOKEN + ")" + ASSIGNED + "|bearer )" + VALUE);

    /// Group 1 of each is a key if it looks random: the user of a URL, a parameter, or the end of a webhook.
    static final List<Pattern> KEY_PLACES =
            Stream.of(
                            "://([^\\s:/@\"]+)(?::|:\\*{3})?@",
                            "(?i)[?&;](?:[\\w-]*key|sig|[\\w-]*signature|auth|appid)=([\\w%.~+/=-]+)",
                            "(?i)://[^\\s\"]{0,100}hooks?[./][\\w./-]{0,200}/([\\w-]{20,})")
                    .map(Pattern::compile)
                    .toList();

    /// Each of the [#DOUBTFUL_PLACES] has one of these. Without this filter, they double the time for a common request.
    static final List<String> DOUBTFUL_HINTS =
            List.of(
                    "pass",
                    "pw",
                    "secret",
                    "token",
                    "credential",
                    "apikey",
                    "api_key",
                    "api-key",
                    "access",
                    "private",
                    "master",
                    "signing",
                    "encryption",
                    "licen",
                    "_auth",
                    "-auth",
                    "srf",
                    "jwt",
                    "session_id",
                    "cookie");

    /// With the [#DOUBTFUL_HINTS], these select the requests and outputs that are searched for credentials.
    static final List<String> TRAFFIC_HINTS =
            List.of("@", "auth", "bearer", "session", "key=", "sig=", "signature=");

    /// These are also found in prose, in SQL and in the keys of a store, so the value decides.
    static final List<Pattern> DOUBTFUL_PLACES =
            Stream.of(
                            // YAML, a header, an option, Clojure and Scala.
                            NAME + COLOURS + "(?:: +| -> )" + OPENING + VALUE,
                            "(?:--|(?<!\\w):)[\\w-]{0,40}?" + NAME + " " + OPENING + VALUE,
                            // A pair in Python, Rails or Erlang.
                            "[(\\[{](?:b?"
                                    + QUOTE
                                    + "|<<\")?[\\w-]{0,40}?"
                                    + NAME
                                    + QUOTE
                                    + "?(?:>>)?, ?(?:b|<<)?"
                                    + QUOTE
                                    + VALUE
                                    + "(?="
                                    + QUOTE
                                    + "(?:>>)?[)\\]}])",
                            NAME + GO_FIELD,
                            NAME + XML_CONTENT,
                            "(?:pass(?:word|wd)|api[_-]?key|secret):(?!:)" + VALUE,
                            "\\bcookie"
                                    + QUOTE
                                    + "?(?:: ?| ?=> ?)"
                                    + OPENING
                                    + "[\\w.-]{1,60}="
                                    + VALUE)
                    .map(place -> Pattern.compile(place, Pattern.CASE_INSENSITIVE))
                    .toList();

    private CredentialPlaces() {}

    /// The places of the values with a name that the user has declared secret.
    static List<Pattern> named(String name) {
        String label = "(?i)(?<![\\w-])" + Pattern.quote(name);
        return Stream.of("(?:" + ASSIGNED + "|: )" + VALUE, GO_FIELD, XML_CONTENT)
                .map(value -> Pattern.compile(label + value))
                .toList();
    }
}
