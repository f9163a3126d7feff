package dev.ordeal.results.record;

import static dev.ordeal.results.record.CredentialPlaces.AUTH_EVENT;
import static dev.ordeal.results.record.CredentialPlaces.DOUBTFUL_HINTS;
import static dev.ordeal.results.record.CredentialPlaces.DOUBTFUL_PLACES;
import static dev.ordeal.results.record.CredentialPlaces.HINTS;
import static dev.ordeal.results.record.CredentialPlaces.KEY_PLACES;
import static dev.ordeal.results.record.CredentialPlaces.PASSWORD;
import static dev.ordeal.results.record.CredentialPlaces.PASSWORD_PLACES;
import static dev.ordeal.results.record.CredentialPlaces.TOKEN;
import static dev.ordeal.results.record.CredentialPlaces.TOKEN_PLACE;
import static dev.ordeal.results.record.CredentialPlaces.TRAFFIC_HINTS;
import static dev.ordeal.results.record.KnownValues.MIN_DISTINCTIVE;
import static dev.ordeal.results.record.KnownValues.MIN_UNMISTAKABLE;

import dev.ordeal.checker.io.SecretSink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Masks passwords and tokens. A distinctive value is masked wherever it appears. A short or ordinary one is masked only where its place
/// shows it to be a credential, so that the password `box` leaves the table `box_order` and the user `box` alone.
public final class Secrets implements SecretSink {
    /// Those that this process has come across. The terminal, pages and JUnit XML mask them on the way out, so that no command can forget to.
    public static final Secrets KNOWN = new Secrets();

    public static final String MASK = "***";

    private static final Pattern SECRET_NAME =
            Pattern.compile(
                    "(?i)((?<!by)pass|(db|root|admin)pwd?|"
                            + PASSWORD
                            + "|"
                            + TOKEN
                            + ")\\d*(_|$)");

    /// A key may open something, or only name something, as `ROUTING_KEY=orders` does. Its value decides.
    private static final Pattern KEY_NAME = Pattern.compile("_KEY(_|$)");

    /// These are secrets only if their values [look random][#looksRandom].
    private static final Pattern DOUBTFUL_NAME =
            Pattern.compile("(?i)(^|[_.])(keys?|pat|salt|pepper|cookie)$");

    private static final Pattern ONE_WORD = Pattern.compile("[A-Z]?[a-z]{1,10}");
    private static final Pattern NAMING_KEY =
            Pattern.compile(
                    "(ROUTING|BINDING|PARTITION|SHARD|SORT|PRIMARY|FOREIGN|CACHE|REDIS|QUEUE|STREAM|LOCK|OBJECT|IDEMPOTENCY)_KEY");

    /// The URL of a webhook is itself the credential.
    private static final Pattern HOOK = Pattern.compile("(?i)hooks?(\\b|_)");

    private static final Pattern URL_PATH =
            Pattern.compile("(?i)\\b(?:http|ws)s?://[^/\\s]+(/[^\\s?#\"']*)");

    /// The name before a value in a text.
    private static final Pattern LABEL = Pattern.compile("([\\w-]+)[^\\w-]*$");

    private static final Pattern SETTING_NAME =
            Pattern.compile(
                    "(?i)_(file|path|dir|url|sock|method|type|name|header|user|username|host|driver|store|engine|backend|provider|table|prefix|domain|algorithm|hasher|issuer|audience|ttl|timeout)$"
                            + "|^(XDG|DBUS|DESKTOP|GNOME)_");

    /// Reports need the names of services, users and databases, even if one is also used as a password.
    private static final Pattern PUBLIC_NAME =
            Pattern.compile("(?i)(.*_)?(service|name|user|username|db|database)");

    /// A path, a JSON pointer, a placeholder, a number, or a default password that is also a common word.
    private static final Pattern ORDINARY =
            Pattern.compile(
                    "(/[a-z][A-Za-z_.-]*)+|\\{[\\w:]+}|[0-9]{1,11}|(?i:password|secret|postgres(ql)?|mariadb|example|default|ordeal|enabled|disabled|required)");

    /// An env file has the line breaks of a key as escapes.
    private static final Pattern LINE_BREAK = Pattern.compile("\\R|(\\\\r)?\\\\n");

    /// The last line of a key in Base64 may be too short to be distinctive.
    private static final Pattern SHORT_LINE = Pattern.compile("(?![a-z]+$|\\d+$)[\\w+/=-]{4,5}");

    private static final Pattern SHORT_SETTING =
            Pattern.compile("(?!(?i:true|false|none)$|\\d+$)\\S{3,5}");

    /// A word, or an identifier of a few words, perhaps at the end of a sentence; a small number; or a URL.
    private static final Pattern PROSE =
            Pattern.compile(
                    "[A-Z]?[a-z]{1,13}([A-Z][a-z]{2,12}){0,3}[.:!?]?|[A-Z_]{1,20}|[^A-Za-z]{0,11}|[a-z]+://.*");

    /// What is kept under such a name identifies something, and reports need it.
    private static final Pattern ID_NAME =
            Pattern.compile(
                    "(?i:(^|[_-])(id|uuid|name|member|node|leader|address|url|path|file|version))$|[a-z]Id$");

    /// Shorter cookies and kept values are mostly preferences and names, which would match by chance.
    private static final int MIN_OPAQUE = 8;

    /// So much of a body or an output is searched for secrets. Reports quote less than that.
    private static final int MAX_SEARCHED = 16_384;

    /// A cookie of this length is a secret, whatever it looks like.
    private static final int MIN_SESSION_COOKIE = 16;

    private static final int MIN_KEY_IN_PATH = 20;
    private static final int MAX_LABEL = 100;

    private static final long MAX_CACHED_CHARACTERS =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);

    /// The memory that an entry of the cache needs beside its text.
    private static final int CHARACTERS_PER_ENTRY = 80;

    private final Set<String> values = new HashSet<>();
    private final Set<String> publicNames = new HashSet<>();

    /// What a description says about a name, in small letters: whether its values are secret.
    private final Map<String, Boolean> declared = new HashMap<>();

    /// The places of the names that are declared secret.
    private final List<Pattern> declaredPlaces = new ArrayList<>();

    private final KnownValues distinctive = new KnownValues(publicNames);

    /// Lines of secrets that are masked only where they are a whole line.
    private final Set<String> shortLines = new HashSet<>();

    /// The values of secret settings that are too short to be masked outside the place of a credential.
    private final Set<String> shortSettings = new HashSet<>();

    /// The results of [#masked] since the last new secret. An application repeats its statements, and the findings of one run report the
    /// same traffic.
    private Map<String, String> cache = new HashMap<>();

    private long cachedCharacters;

    private final int maxValues;
    private final Consumer<String> onNewValue;

    public Secrets() {
        this(Integer.MAX_VALUE, value -> {});
    }

    /// @param maxValues further secrets are masked only where they are labelled
    /// @param onNewValue gets each secret once, when it is added
    Secrets(int maxValues, Consumer<String> onNewValue) {
        this.maxValues = maxValues;
        this.onNewValue = onNewValue;
    }

    /// Overrides the guess for variables, fields, parameters and headers with this name. Call it before their values are added.
    public synchronized void declare(String name, boolean isSecret) {
        Boolean earlier = declared.put(name.toLowerCase(Locale.ROOT), isSecret);
        if (earlier == null || earlier != isSecret) {
            clearCache();
        }
        if (earlier == null && isSecret) {
            declaredPlaces.addAll(CredentialPlaces.named(name));
        }
    }

    /// Adds the value of a variable or setting if its name says that it is secret, and otherwise the credentials in it, as in a URL.
    @Override
    public synchronized void addVariable(String name, String value) {
        Boolean isSecret = declared.get(name.toLowerCase(Locale.ROOT));
        if (isSecret != null) {
            if (isSecret) {
                add(value);
                maskEverywhere(value);
            }
        } else if (PUBLIC_NAME.matcher(name).matches()) {
            if (publicNames.add(value)) {
                clearCache();
            }
            addLabelled(value); // `DATABASE` may also be a URL or a connection string.
        } else if (isSecret(name, value)) {
            add(value);
            if (SHORT_SETTING.matcher(value).matches()) {
                shortSettings.add(value);
            }
        } else {
            addLabelled(value);
            addKeysInPaths(name, value);
        }
    }

    @Override
    public synchronized void addKept(String name, String value) {
        addVariable(name, value);
        if (!isDeclared(name) && !ID_NAME.matcher(name).find() && isOpaque(value)) {
            add(value);
        }
    }

    @Override
    public synchronized void addHeader(String name, String value) {
        if (isDeclared(name)) {
            addVariable(name, value);
        } else {
            HeaderCredentials.find(name, value).forEach(this::add);
            HeaderCredentials.findCookies(name, value).forEach(this::addCookie);
        }
    }

    private void addCookie(String name, String value) {
        if (!isDeclared(name) && (isOpaque(value) || value.length() >= MIN_SESSION_COOKIE)) {
            add(value);
        } else {
            addVariable(name, value);
        }
    }

    /// Every request of a run comes here, so it searches only the texts that have the name of a credential.
    @Override
    public synchronized void addText(String text) {
        String start = text.substring(0, Math.min(text.length(), MAX_SEARCHED));
        String lowerCase = start.toLowerCase(Locale.ROOT);
        if (Stream.of(DOUBTFUL_HINTS, TRAFFIC_HINTS, declared.keySet())
                        .flatMap(Collection::stream)
                        .anyMatch(lowerCase::contains)
                || CommandLogins.HINT.matcher(start).find()) {
            addLabelled(start);
        }
    }

    private boolean isDeclared(String name) {
        return declared.containsKey(name.toLowerCase(Locale.ROOT));
    }

    /// Whether it may be a token: one word, with a part that is neither a plain word nor a number.
    private static boolean isOpaque(String value) {
        return value.length() >= MIN_OPAQUE
                && value.chars().noneMatch(Character::isWhitespace)
                && Stream.of(value.split("[^A-Za-z0-9]+"))
                        .anyMatch(part ->
                                !part.matches("[A-Z]?[a-z]{0,16}\\d{0,2}|\\d+|[A-Z]{1,10}"));
    }

    /// Whether a variable with this name has a secret, whatever its value is.
    public static boolean isSecretName(String name) {
        return isSecret(name, "");
    }

    private static boolean isSecret(String name, String value) {
        if (SETTING_NAME.matcher(name).find() || name.equals("PWD")) {
            return false;
        }
        boolean namesSomething =
                ONE_WORD.matcher(value).matches()
                        || (NAMING_KEY.matcher(name).find() && !looksRandom(value));
        return SECRET_NAME.matcher(name).find()
                || (KEY_NAME.matcher(name).find() && !namesSomething)
                || (DOUBTFUL_NAME.matcher(name).find() && looksRandom(value));
    }

    private void addKeysInPaths(String name, String value) {
        for (MatchResult url : URL_PATH.matcher(value).results().toList()) {
            boolean isHook = HOOK.matcher(name + " " + url.group()).find();
            Stream.of(url.group(1).split("/"))
                    .filter(part ->
                            looksRandom(part)
                                    && (isHook || part.length() >= MIN_KEY_IN_PATH)
                                    && !part.contains("."))
                    .forEach(this::add);
        }
    }

    /// Whether it is long, and has more in it than words and small numbers, unlike `order-17` or `orders.v2.created`.
    private static boolean looksRandom(String value) {
        return value.length() >= MIN_UNMISTAKABLE
                && !value.contains("{")
                && !Stream.of(value.split("[^A-Za-z0-9]+"))
                        .allMatch(part ->
                                part.matches("[A-Z]?[a-z]{0,16}\\d{0,2}|\\d{1,6}|[A-Z]{1,10}"));
    }

    /// Whether it knows no secret.
    public synchronized boolean isEmpty() {
        return values.isEmpty();
    }

    /// The number of secrets that it knows.
    synchronized int size() {
        return values.size();
    }

    /// Returns the known secrets that a text quotes. Of one that it quotes only in part, it returns that part.
    public synchronized List<String> findIn(String text) {
        List<String> found = distinctive.findIn(text);
        if (shortLines.contains(text.strip())) {
            found.add(text.strip());
        }
        if (shortSettings.stream().anyMatch(text::contains)) {
            var _ =
                    replaceInPlaces(
                            text,
                            value -> {
                                if (shortSettings.contains(value)) {
                                    found.add(value);
                                }
                                return value;
                            });
        }
        return found;
    }

    /// Adds a secret that another process has listed. It is masked everywhere even if it looks ordinary, because that process may have
    /// known from its name that it is a secret.
    synchronized void addFromStoredList(String value) {
        add(value);
        if (value.length() >= MIN_DISTINCTIVE) {
            maskEverywhere(value);
        } else if (SHORT_LINE.matcher(value).matches() && shortLines.add(value)) {
            clearCache();
        }
    }

    /// Lists the names that a description has declared secret.
    synchronized List<String> listDeclaredNames() {
        return declared.keySet().stream().filter(declared::get).sorted().toList();
    }

    /// Adds what a text itself calls a password or token.
    public void addLabelled(String text) {
        var _ =
                replaceInPlaces(
                        text,
                        value -> {
                            add(value);
                            return value;
                        });
    }

    public synchronized void add(String value) {
        if (values.size() < maxValues && values.add(value)) {
            onNewValue.accept(value);
            clearCache();
            if (isDistinctive(value)) {
                maskEverywhere(value);
            }
        }
    }

    /// A log shows each line of a value separately.
    private void maskEverywhere(String value) {
        boolean isNew = distinctive.add(value);
        for (String line :
                LINE_BREAK
                        .splitAsStream(value)
                        .map(String::strip)
                        .filter(line -> !line.equals(value))
                        .toList()) {
            if (isDistinctive(line)) {
                isNew |= distinctive.add(line);
            } else if (SHORT_LINE.matcher(line).matches()) {
                isNew |= shortLines.add(line);
            }
        }
        if (isNew) {
            clearCache();
        }
    }

    private static boolean isProse(String value) {
        return !isDistinctive(value) || PROSE.matcher(value).matches();
    }

    private static boolean isDistinctive(String value) {
        return value.length() >= MIN_DISTINCTIVE && !ORDINARY.matcher(value).matches();
    }

    /// Masks the known values, and whatever else is in the place of a credential.
    public synchronized String masked(String text) {
        if (cachedCharacters > MAX_CACHED_CHARACTERS) {
            clearCache();
        }
        return cache.computeIfAbsent(
                text,
                first -> {
                    cachedCharacters += text.length() + CHARACTERS_PER_ENTRY;
                    return replaceInPlaces(withoutDistinctive(text), value -> MASK);
                });
    }

    private void clearCache() {
        cache = new HashMap<>();
        cachedCharacters = 0;
    }

    /// Masks only known values. This is for output that includes our own help and advice, where `password: …` is no secret.
    public synchronized String withoutKnownValues(String text) {
        return values.isEmpty()
                ? text
                : replaceInPlaces(
                        withoutDistinctive(text), value -> values.contains(value) ? MASK : value);
    }

    /// Masks each string of a JSON text.
    public String maskedJson(String json) {
        return JsonStrings.replace(json, this::masked);
    }

    private synchronized String replaceInPlaces(String text, UnaryOperator<String> replacement) {
        for (Pattern place : declaredPlaces) {
            text = replace(place, text, replacement);
        }
        if (CommandLogins.HINT.matcher(text).find()) {
            for (Pattern place : CommandLogins.PLACES) {
                text = replace(place, text, replacement);
            }
        }
        String lowerCase = text.toLowerCase(Locale.ROOT);
        if (HINTS.stream().noneMatch(lowerCase::contains)) {
            return text;
        }
        text = AUTH_EVENT.matcher(text).replaceAll("$1" + MASK);
        for (Pattern place : PASSWORD_PLACES) {
            text = replace(place, text, replacement);
        }
        for (Pattern place : KEY_PLACES) {
            text =
                    replace(
                            place,
                            text,
                            value -> looksRandom(value) ? replacement.apply(value) : value);
        }
        if (DOUBTFUL_HINTS.stream().anyMatch(lowerCase::contains)) {
            for (Pattern place : DOUBTFUL_PLACES) {
                text =
                        replace(
                                place,
                                text,
                                value -> isProse(value) ? value : replacement.apply(value));
            }
        }
        return replace(
                TOKEN_PLACE,
                text,
                value ->
                        isDistinctive(value) || (values.contains(value) && !value.matches("[0-9]+"))
                                ? replacement.apply(value)
                                : value);
    }

    private String replace(Pattern place, String text, UnaryOperator<String> replacement) {
        return place.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(
                                isDeclaredPublic(text, match.start(1))
                                        ? match.group()
                                        : text.substring(match.start(), match.start(1))
                                                + replacement.apply(match.group(1))
                                                + text.substring(match.end(1), match.end())));
    }

    /// Whether the description says that the name before this value is no secret.
    private boolean isDeclaredPublic(String text, int value) {
        if (declared.isEmpty()) {
            return false;
        }
        Matcher label = LABEL.matcher(text).region(Math.max(0, value - MAX_LABEL), value);
        return label.find()
                && !declared.getOrDefault(label.group(1).toLowerCase(Locale.ROOT), true);
    }

    private String withoutDistinctive(String text) {
        return !shortLines.isEmpty() && shortLines.contains(text.strip())
                ? MASK
                : distinctive.masked(text);
    }
}
