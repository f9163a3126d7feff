package dev.ordeal.descriptions.operations;

import static dev.ordeal.checker.io.Json.EXACT_JSON;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.descriptions.http.HttpSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Recognizes the usual ways in which a response says that its list goes on.
final class NextPage {
    private static final Pattern LINK = Pattern.compile("<([^>]*)>([^<]*)");
    private static final Pattern REL_NEXT =
            Pattern.compile("(?i);\\s*rel\\s*=\\s*(\"([^\"]* )?next( [^\"]*)?\"|next\\b)");

    /// Names are compared in lower case, and with only their letters.
    private static final Pattern PAGING_OBJECT =
            Pattern.compile(
                    "links|meta|metadata|responsemetadata|page|pages|paging|pagination|pageinfo|cursor|cursors");

    private static final Pattern NEXT =
            Pattern.compile(
                    "(odata)?next(page)?(url|uri|link|href|token|cursor|marker|offset)?|continuation(token)?");
    private static final Pattern MORE =
            Pattern.compile("has(more|next)(page|pages|results|items)?|more");
    private static final Pattern TOTAL =
            Pattern.compile("total(count|elements|results|items|entries|records|rows)|total|count");
    private static final Pattern POSITION =
            Pattern.compile("offset|skip|start|startat|page|currentpage|number|pagenumber");
    private static final Pattern TOTAL_HEADER = Pattern.compile("(?i)x-(wp-)?total(-count)?");

    /// A field around the rows.
    private record Field(String pointer, String name, JsonNode value, boolean isAboutPages) {}

    private NextPage() {}

    /// The URL or cursor at a JSON pointer or in a header; empty if there is none. Of `Link`, it is the URL of the relation `next`.
    static Optional<Object> valueAt(HttpSession.Response response, String place) {
        Optional<Object> value;
        if (place.startsWith("/")) {
            value =
                    Optional.of(HttpCall.parsed(response.body()).at(place))
                            .filter(found -> !found.isMissingNode() && !found.isBoolean())
                            .map(found -> EXACT_JSON.convertValue(found, Object.class));
        } else if (place.equalsIgnoreCase("Link")) {
            value =
                    LINK.matcher(response.headers().getOrDefault(place, ""))
                            .results()
                            .filter(link -> REL_NEXT.matcher(link.group(2)).find())
                            .<Object>map(link -> link.group(1))
                            .findFirst();
        } else {
            value = Optional.ofNullable(response.headers().get(place));
        }
        return value.filter(found -> !found.equals(""));
    }

    /// Whether the response has this field or header, even if it is null or empty.
    static boolean has(HttpSession.Response response, String place) {
        return place.startsWith("/")
                ? !HttpCall.parsed(response.body()).at(place).isMissingNode()
                : response.headers().containsKey(place);
    }

    /// A field or header that may be meant, in a response that lacks the one of the description: it has the name of that one, or of the
    /// parameter, or says that it is the next.
    static Optional<String> likelyCursor(
            HttpSession.Response response, String result, Pages pages) {
        List<Field> fields = fieldsAround(HttpCall.parsed(response.body()), result);
        if (first(fields, MORE, field -> field.value.equals(BooleanNode.FALSE)).isPresent()) {
            return Optional.empty();
        }
        response.headers()
                .forEach((name, value) ->
                        fields.add(
                                new Field(
                                        name,
                                        letters(name.replaceFirst("(?i)^x-", "")),
                                        TextNode.valueOf(value),
                                        false)));
        String named = letters(pages.place().replaceFirst(".*[/.]", ""));
        String param =
                pages.kind() == Pages.Kind.CURSOR
                        ? letters(pages.param().replaceFirst(".*/", ""))
                        : named;
        // A 1 under the name of the parameter is the number of this page.
        return first(
                        fields,
                        Pattern.compile(String.join("|", named, param, NEXT.pattern())),
                        field ->
                                namesAPage(field)
                                        && (field.name.equals(named)
                                                || !field.value.asText().equals("1")))
                .map(Field::pointer);
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    /// The `pages` of a description that would read on; empty if the response names no further page.
    ///
    /// @param result the JSON pointer of the rows
    /// @param rows how many have been read, including those of this response
    static String in(HttpSession.Response response, String result, int rows) {
        List<Field> fields = fieldsAround(HttpCall.parsed(response.body()), result);
        Optional<Field> more = first(fields, MORE, field -> field.value.isBoolean());
        if (more.isPresent() && !more.get().value.booleanValue()) {
            return "";
        }
        if (valueAt(response, "Link").isPresent()) {
            return "{next: Link}";
        }
        Optional<Field> next = first(fields, NEXT, NextPage::namesAPage);
        if (next.isPresent()) {
            return following(next.get());
        }
        if (more.isPresent()) {
            return first(fields, Pattern.compile("endcursor"), field -> true)
                    .map(cursor ->
                            "{cursor: %s, param: NAME, more: %s}"
                                    .formatted(cursor.pointer, more.get().pointer))
                    .orElse("{last: /id, param: NAME, more: %s}".formatted(more.get().pointer));
        }
        if (valueAt(response, "X-Next-Page").isPresent()) {
            return "{cursor: X-Next-Page, param: page}";
        }
        return beyondTheRows(response, fields, rows);
    }

    /// `"next": 18` beside the rows may be the number of the next ticket.
    private static boolean namesAPage(Field field) {
        String text = field.value.path("href").asText(field.value.asText(""));
        return !text.matches("|false|0")
                && (field.isAboutPages || !field.name.equals("next") || isUrl(text));
    }

    private static boolean isUrl(String text) {
        return Urls.isRooted(text) || text.contains("?");
    }

    private static String following(Field next) {
        if (next.value.has("href")) {
            return "{next: %s/href}".formatted(next.pointer);
        }
        return (isUrl(next.value.asText()) ? "{next: %s}" : "{cursor: %s, param: NAME}")
                .formatted(next.pointer);
    }

    /// `total` alone may be the price of a cart.
    private static String beyondTheRows(
            HttpSession.Response response, List<Field> fields, int rows) {
        Optional<Field> position =
                first(fields, POSITION, field -> field.value.isIntegralNumber())
                        .filter(field -> field.isAboutPages || !field.name.matches("number|start"));
        boolean hasLimit =
                first(
                                fields,
                                Pattern.compile("limit|perpage|pagesize|maxresults|totalpages"),
                                field -> true)
                        .isPresent();
        boolean inBody =
                first(
                                fields,
                                TOTAL,
                                total ->
                                        total.value.isIntegralNumber()
                                                && total.value.longValue() > rows
                                                && (position.isPresent()
                                                        || hasLimit
                                                        || total.isAboutPages
                                                        || !total.name.matches(
                                                                "total|count|totalitems")))
                        .isPresent();
        boolean inHeader =
                response.headers().entrySet().stream()
                        .filter(header -> TOTAL_HEADER.matcher(header.getKey()).matches())
                        .anyMatch(header ->
                                header.getValue().matches("\\d{1,18}")
                                        && Long.parseLong(header.getValue()) > rows);
        if (!inBody && !inHeader) {
            return "";
        }
        return position.filter(field -> field.name.matches("offset|skip|start|startat"))
                .map(field -> "{offset: %s}".formatted(field.pointer.replaceFirst(".*/", "")))
                .orElse("{page: page}");
    }

    private static Optional<Field> first(List<Field> fields, Pattern name, Predicate<Field> fits) {
        return fields.stream()
                .filter(field -> name.matcher(field.name).matches() && fits.test(field))
                .findFirst();
    }

    /// The fields of the objects that contain the rows, and of the objects about pages within these.
    private static List<Field> fieldsAround(JsonNode body, String result) {
        List<Field> fields = new ArrayList<>();
        for (JsonPointer at = JsonPointer.compile(result).head(); at != null; at = at.head()) {
            addFields(body.at(at), at, false, fields);
        }
        return fields;
    }

    private static void addFields(
            JsonNode object, JsonPointer at, boolean isAboutPages, List<Field> fields) {
        for (var property : object.properties()) {
            String name = letters(property.getKey());
            JsonPointer pointer = at.appendProperty(property.getKey());
            fields.add(new Field(pointer.toString(), name, property.getValue(), isAboutPages));
            if (PAGING_OBJECT.matcher(name).matches()) {
                addFields(property.getValue(), pointer, true, fields);
            }
        }
    }
}
