package dev.ordeal.descriptions.operations;

import static dev.ordeal.checker.io.Json.EXACT_JSON;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.descriptions.http.BodyText;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.ResponseLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads all [Pages] of one list, and joins their rows. A list that it cannot read to its end is unknown.
final class PageReader {
    /// So many equal pages in a row show that the server ignores the parameter.
    private static final int MAX_EQUAL_PAGES = 10;

    /// All rows are kept in memory and in the history, so a list has the same limit as a single response.
    private static final int MAX_BYTES = BodyText.MAX_BYTES;

    /// What servers answer to a page beyond the end.
    private static final List<Integer> BEYOND_THE_END = List.of(400, 404, 416);

    private final HttpCall call;
    private final Pages pages;
    private final OwnServices services;
    private final Function<Hop, Reply> fetch;
    private final ResponseLog log;

    private final List<@Nullable Object> rows = new ArrayList<>();
    private final Set<@Nullable Object> earlierRows = new HashSet<>();
    private boolean hasRowTwice;

    PageReader(
            HttpCall call,
            Pages pages,
            OwnServices services,
            Function<Hop, Reply> fetch,
            ResponseLog log) {
        this.call = call;
        this.pages = pages;
        this.services = services;
        this.fetch = fetch;
        this.log = log;
    }

    /// The result has all rows, and the kept values are those of the first page.
    Reply read(Hop start) {
        Reply first = fetch.apply(start);
        if (!(first.outcome() instanceof Completion.Ok) || first.isAbsentBy(call.statuses())) {
            return first;
        }
        Reply last = readFrom(start, first);
        if (!(last.outcome() instanceof Completion.Ok)) {
            return last;
        }
        // A row that is added in front pushes another one to the next page, where it would pass for
        // a duplicate.
        if (hasRowTwice && !fetch.apply(start).outcome().equals(first.outcome())) {
            return last.unknown("the list changed while its pages were read");
        }
        return new Reply(
                Completion.saw(rows),
                last.errorKind(),
                last.response(),
                first.kept(),
                false,
                last.nextPage());
    }

    /// Returns the last page, or else why there is none.
    private Reply readFrom(Hop start, Reply first) {
        Hop hop = start;
        Reply reply = first;
        int equalPages = 0;
        long bytes = 0;
        for (int number = 1; ; number++) {
            List<?> page = rowsOf(reply).orElse(null);
            if (page == null) {
                return reply.unknown(
                        "page %s is no list: say where its rows are, as in  result: /items"
                                .formatted(number));
            }
            add(page);
            HttpSession.Response response = Objects.requireNonNull(reply.response());
            bytes += response.body().getBytes(StandardCharsets.UTF_8).length;
            if (bytes > MAX_BYTES) {
                return reply.unknown(
                        "the pages have more than %s MiB together: read fewer rows or fields"
                                .formatted(MAX_BYTES >> 20));
            }
            Reply ifLast = reply.naming(page.isEmpty() ? "" : call.nextPage(response, rows.size()));
            Hop next;
            try {
                next = next(start, hop, response, page, number).orElse(null);
            } catch (IOException e) {
                return reply.unknown("after page %s: %s".formatted(number, e.getMessage()));
            }
            if (next == null && number == 1 && !page.isEmpty()) {
                return onlyPage(ifLast, response);
            }
            if (next == null || (page.isEmpty() && isSame(next, hop))) {
                return ifLast;
            }
            Reply following = fetch.apply(next);
            if (pages.areCounted()
                    && ifLast.nextPage().isEmpty()
                    && pages.more().isEmpty()
                    && BEYOND_THE_END.contains(following.status())) {
                return ifLast;
            }
            if (!(following.outcome() instanceof Completion.Ok)
                    || following.isAbsentBy(call.statuses())) {
                return following.isExpired()
                        ? following
                        : following.unknown(
                                "page %s: %s".formatted(number + 1, following.summary()));
            }
            equalPages =
                    rowsOf(following).equals(rowsOf(reply)) && !page.isEmpty() ? equalPages + 1 : 0;
            if (equalPages == MAX_EQUAL_PAGES) {
                return reply.unknown(
                        "the server sends the same page again and again: correct  pages, or add  more  to it");
            }
            if (number > pages.max()
                    || (number == pages.max()
                            && !rowsOf(following).equals(Optional.of(List.of())))) {
                return reply.unknown(
                        "the list has more than %s pages: raise  max  under pages"
                                .formatted(pages.max()));
            }
            hop = next;
            reply = following;
        }
    }

    /// Many servers leave the cursor out of the last page, so a short list looks like one whose cursor is misspelt.
    private Reply onlyPage(Reply page, HttpSession.Response response) {
        if (!pages.more().isEmpty()
                || !page.nextPage().isEmpty()
                || NextPage.has(response, pages.place())) {
            return page;
        }
        log.missedCursor(pages.place());
        return NextPage.likelyCursor(response, call.reading().result(), pages)
                .map(other ->
                        page.unknown(
                                "the response has no %s, but %s looks like a cursor: correct  pages, or write  pages: false"
                                        .formatted(pages.place(), other)))
                .orElse(page);
    }

    /// Some servers write an empty list as `null`.
    private static Optional<List<?>> rowsOf(Reply page) {
        return page.outcome().equals(Completion.saw(null)) ? Optional.of(List.of()) : page.rows();
    }

    private void add(List<?> page) {
        hasRowTwice |= page.stream().anyMatch(earlierRows::contains);
        earlierRows.addAll(page);
        rows.addAll(page);
    }

    private static boolean isSame(Hop one, Hop other) {
        return one.request().path().equals(other.request().path())
                && one.request().body().text().equals(other.request().body().text());
    }

    /// Empty if this is the last page.
    private Optional<Hop> next(
            Hop start, Hop hop, HttpSession.Response response, List<?> page, int number)
            throws IOException {
        JsonNode more = HttpCall.parsed(response.body()).at(pages.more());
        if (!pages.more().isEmpty() && !more.isBoolean()) {
            throw new IOException("there is no true or false at " + pages.more());
        }
        if (!pages.more().isEmpty() && !more.booleanValue()) {
            return Optional.empty();
        }
        Optional<?> position =
                switch (pages.kind()) {
                    case NEXT, CURSOR -> NextPage.valueAt(response, pages.place());
                    case LAST -> page.isEmpty() ? Optional.empty() : Optional.of(fieldOfLast(page));
                    case OFFSET ->
                            page.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(firstNumber(start) + rows.size());
                    case PAGE ->
                            page.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(firstNumber(start) + number);
                };
        if (position.isEmpty() && !pages.more().isEmpty()) {
            throw new IOException(pages.more() + " is true, but nothing selects the next page");
        }
        if (position.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                pages.kind() == Pages.Kind.NEXT
                        ? hop.to(Variables.text(position.get()), services)
                        : start.with(withParam(start.request(), position.get())));
    }

    private Object fieldOfLast(List<?> page) throws IOException {
        JsonNode field = EXACT_JSON.valueToTree(page).get(page.size() - 1).at(pages.place());
        if (field.isMissingNode() || field.isNull()) {
            throw new IOException("the last row has no " + pages.place());
        }
        return EXACT_JSON.convertValue(field, Object.class);
    }

    private boolean isInBody() {
        return pages.param().startsWith("/");
    }

    /// Only the request can tell whether pages are counted from 0 or from 1.
    private long firstNumber(Hop start) throws IOException {
        String typed =
                isInBody()
                        ? HttpCall.parsed(start.request().body().text())
                                .at(pages.param())
                                .asText("")
                        : Urls.parameter(start.request().path(), pages.param()).orElse("");
        if (typed.matches("\\d{1,9}")) {
            return Long.parseLong(typed);
        }
        if (pages.kind() == Pages.Kind.OFFSET && typed.isEmpty()) {
            return 0;
        }
        throw new IOException(
                "the request must ask for its first page, as in  ?%s=1".formatted(pages.param()));
    }

    private HttpSession.Request withParam(HttpSession.Request request, Object value)
            throws IOException {
        if (!isInBody()) {
            return request.at(Urls.withParameter(request.path(), pages.param(), value));
        }
        JsonPointer place = JsonPointer.compile(pages.param());
        if (!(HttpCall.parsed(request.body().text()) instanceof ObjectNode body)
                || !(body.at(place.head()).isObject() || body.at(place.head()).isMissingNode())) {
            throw new IOException("the body of the request has no object for " + pages.param());
        }
        body.withObject(place.head())
                .set(place.last().getMatchingProperty(), EXACT_JSON.valueToTree(value));
        String type = request.headers().getOrDefault(RequestBody.CONTENT_TYPE, "");
        return new HttpSession.Request(
                request.method(),
                request.path(),
                request.headers(),
                call.body().encoded(body.toString(), type));
    }
}
