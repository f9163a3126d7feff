package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.operations.Following;
import dev.ordeal.descriptions.operations.Pages;
import dev.ordeal.descriptions.operations.Polling;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the keys that let a request lead to further ones: `redirects`, `pages`, and `until` with `retry` and `retry_interval`.
final class FollowingReader {
    /// The keys with which a request is sent many times.
    static final List<String> REPEATING = List.of("pages", "until", "retry");

    private static final int DEFAULT_PAGES = 1_000;
    private static final int DEFAULT_RETRIES = 30;
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private FollowingReader() {}

    static Following read(Section request) {
        return new Following(
                request.number("redirects", 0, 50).orElse(0),
                hasOnlyOnePage(request)
                        ? null
                        : request.section("pages").map(pages -> pages(request, pages)).orElse(null),
                polling(request));
    }

    /// `pages: false` says that the first page has all that matters.
    static boolean hasOnlyOnePage(Section request) {
        return request.json("pages").filter(typed -> typed.asText().equals("false")).isPresent();
    }

    private static @Nullable Pages pages(Section request, Section pages) {
        Map<Pages.Kind, String> given = new EnumMap<>(Pages.Kind.class);
        for (Pages.Kind kind : Pages.Kind.values()) {
            pages.optionalText(key(kind)).ifPresent(text -> given.put(kind, text));
        }
        Optional<String> param = pages.optionalText("param");
        String more =
                pages.optionalText("more").map(typed -> pointer(pages, "more", typed)).orElse("");
        int max = pages.number("max", 1, 100_000).orElse(DEFAULT_PAGES);
        pages.nothingElse();
        if (given.size() != 1) {
            request.problem(
                    "pages",
                    "pages needs exactly one of next, cursor, last, offset and page, as in  {next: Link}  or  {offset: start}");
            return null;
        }
        Pages.Kind kind = given.keySet().iterator().next();
        String typed = Objects.requireNonNull(given.get(kind));
        boolean takesParam = kind == Pages.Kind.CURSOR || kind == Pages.Kind.LAST;
        if (takesParam && param.isEmpty()) {
            pages.problem(
                    key(kind),
                    key(kind)
                            + " needs the name under which the request sends it: add  param: after");
        } else if (!takesParam) {
            pages.refuse("param", "only cursor and last take a param");
        }
        // In GraphQL, the name is that of a variable.
        String name = takesParam ? param.orElse("") : typed;
        String sentAs =
                request.has("graphql") && !name.startsWith("/") ? "/variables/" + name : name;
        return switch (kind) {
            case NEXT, CURSOR -> new Pages(kind, typed, sentAs, more, max);
            case LAST -> new Pages(kind, pointer(pages, "last", typed), sentAs, more, max);
            case OFFSET, PAGE -> new Pages(kind, "", sentAs, more, max);
        };
    }

    private static String key(Pages.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /// A single slash stands for the whole value.
    private static String pointer(Section section, String key, String typed) {
        if (!typed.startsWith("/")) {
            section.problem(
                    key, "a field must be a JSON pointer: write " + Pointers.suggest(typed));
        }
        return typed.equals("/") ? "" : typed;
    }

    private static @Nullable Polling polling(Section request) {
        SortedMap<String, String> until = new TreeMap<>();
        request.section("until")
                .ifPresent(fields ->
                        fields.keys()
                                .forEach(key ->
                                        until.put(pointer(fields, key, key), fields.text(key))));
        Optional<Integer> retries = request.number("retry", 1, 1_000);
        Duration interval = request.duration("retry_interval").orElse(DEFAULT_INTERVAL);
        if (interval.compareTo(MAX_INTERVAL) > 0) {
            request.problem("retry_interval", "retry_interval can be at most 60s");
        }
        if (until.isEmpty() && retries.isEmpty()) {
            request.refuse("retry_interval", "retry_interval needs until or retry");
            return null;
        }
        return new Polling(until, retries.orElse(DEFAULT_RETRIES), interval);
    }
}
