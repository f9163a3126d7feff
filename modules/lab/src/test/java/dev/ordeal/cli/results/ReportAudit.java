package dev.ordeal.cli.results;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.cli.results.RecordFiles.Call;
import dev.ordeal.results.page.BrowserTab;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// Compares what the report of a run shows in a browser with the [files][RecordFiles] of that run.
record ReportAudit(BrowserTab tab, URI report, RecordFiles files) {
    private static final int WIDTH = 1400;
    private static final int SAMPLES = 150;

    /// Moves the mouse over the lane of a node at some times, and returns the first line of each tooltip.
    private JsonNode hover(String node, Set<Long> times) throws Exception {
        return tab.evaluate(
                """
                (() => {
                  const picture = document.querySelector("#faults .stage > svg");
                  picture.scrollIntoView({block: "center"});
                  const label = [...picture.querySelectorAll("text[text-anchor=end]")].find((text) => text.textContent === "%s").getBoundingClientRect();
                  const box = picture.getBoundingClientRect(), x = page.scale(box.width);
                  return %s.map((nanos) => {
                    const place = {clientX: box.left + x(nanos), clientY: label.top + label.height / 2, bubbles: true};
                    blocks.hideTip();
                    document.elementFromPoint(place.clientX, place.clientY).dispatchEvent(new PointerEvent("pointermove", place));
                    return document.querySelector("#tip:not([hidden]) b")?.textContent ?? "";
                  });
                })()\
                """
                        .formatted(node, times));
    }

    /// Compares the state of each node at many times, and returns the states that occurred.
    Set<String> checkNodeStates() throws Exception {
        show("#from=0&to=" + files.endNanos / 1e9);
        // A state is drawn at least two pixels wide, so the times near a change are left out.
        long pixelNanos = files.endNanos / 1_000;
        Set<String> seen = new HashSet<>();
        for (String node : files.events.keySet()) {
            Map<Long, String> expected = new TreeMap<>();
            for (int sample = 1; sample < SAMPLES; sample++) {
                long nanos = files.endNanos / SAMPLES * sample;
                Optional<String> state = files.findState(node, nanos);
                if (LongStream.rangeClosed(-24, 16)
                        .allMatch(step ->
                                files.findState(node, nanos + step * pixelNanos / 8)
                                        .equals(state))) {
                    state.ifPresent(role -> expected.put(nanos, role));
                }
            }
            JsonNode tips = hover(node, expected.keySet());
            Map<Long, String> shown = new TreeMap<>();
            for (long nanos : expected.keySet()) {
                shown.put(
                        nanos,
                        tips.get(shown.size())
                                .asText()
                                .replaceAll("^" + node + ": | of term \\d+$", ""));
            }
            expected.forEach((nanos, state) ->
                    assertThat(shown.get(nanos)).as("%s at %s ns", node, nanos).isEqualTo(state));
            seen.addAll(expected.values());
        }
        return seen;
    }

    /// Compares the beginning and the end of each operation that overlaps a time, and their number.
    void checkOperations(long fromNanos, long toNanos) throws Exception {
        show("#from=%s&to=%s&kinds=operation".formatted(fromNanos / 1e9, toNanos / 1e9));
        List<Call> calls =
                select(call ->
                        call.invokedNanos() <= toNanos && call.completedNanos() >= fromNanos);
        assertThat(calls).isNotEmpty();
        assertThat(found()).startsWith(countOperations(calls) + " and 0 other rows in this time");

        Map<String, ListedRow> rows = listAllRows();
        for (Call call : calls) {
            ListedRow begins =
                    requireNonNull(rows.remove("#" + call.index() + " begins"), call::toString);
            assertThat(begins.seconds).isCloseTo(call.invokedNanos() / 1e9, within(1e-4));
            if (call.completion().isMissingNode()) {
                assertThat(begins.text).endsWith("(the record has no end of it)");
            } else {
                ListedRow ends =
                        requireNonNull(rows.remove("#" + call.index() + " ends"), call::toString);
                assertThat(ends.seconds).isCloseTo(call.completedNanos() / 1e9, within(1e-4));
                assertThat(ends.text).startsWith(call.outcome());
            }
        }
        assertThat(rows).isEmpty();

        Call last = calls.getLast();
        show("#operation-" + last.index());
        assertThat(tab.texts(".chosen").getFirst())
                .contains("called in line " + last.line() + " of the history");
    }

    private record ListedRow(double seconds, String text) {}

    /// Lists all rows, by the beginning of their text, such as `#12 ends`.
    private Map<String, ListedRow> listAllRows() throws Exception {
        while (!tab.texts(".trace .more").isEmpty()) {
            tab.click(".trace .more");
        }
        List<String> times = tab.texts(".trace .when");
        List<String> texts = tab.texts(".trace .text");
        Map<String, ListedRow> rows = new TreeMap<>();
        for (int i = 0; i < texts.size(); i++) {
            String[] parts = texts.get(i).split(": ", 2);
            rows.put(
                    parts[0],
                    new ListedRow(Double.parseDouble(times.get(i).replace(" s", "")), parts[1]));
        }
        return rows;
    }

    /// Compares the totals, and the number of matches of some searches.
    void checkCounts() throws Exception {
        show("");
        assertThat(tab.texts("#tiles dd").subList(0, 4))
                .extracting(tile -> tile.split(" ", 2)[0])
                .containsExactly(
                        format(files.calls.size()),
                        format(select(call -> call.outcome().equals("ok")).size()),
                        format(select(call -> call.outcome().equals("failed")).size()),
                        format(select(call -> call.outcome().equals("unknown")).size()));
        for (String outcome : List.of("ok", "failed")) {
            show("#kinds=operation&find=k1+" + outcome);
            List<Call> matches =
                    select(call ->
                            call.invocation().path("key").asText().equals("k1")
                                    && call.outcome().equals(outcome));
            assertThat(found()).startsWith(countOperations(matches) + " and 0 other rows match");
        }
    }

    /// Compares the end of each strike, and checks that the banner and the timeline have each incident and unconfirmed heal.
    void checkDisturbances() throws Exception {
        show("#kinds=fault");
        List<String> rows = tab.texts(".trace .text");
        String banner = tab.texts(".banner").getFirst();
        List<JsonNode> unconfirmed =
                files.inPhase("healed")
                        .filter(probe -> !probe.at("/value/healed").asBoolean())
                        .map(probe -> probe.at("/value/strike"))
                        .toList();
        for (JsonNode strike : files.inPhase("strike").toList()) {
            JsonNode id = strike.at("/value/strike");
            String lifted = unconfirmed.contains(id) ? "that it has healed" : "is healed";
            String ending =
                    files.findLift(strike) == Long.MAX_VALUE ? "when the record ends" : lifted;
            String label = id.asInt() > 1_000 ? "extra fault " + id.asInt() % 1_000 : "fault " + id;
            assertThat(rows).anyMatch(row -> row.startsWith(label + ",") && row.endsWith(ending));
        }
        assertThat(banner.contains("could not confirm the heal")).isEqualTo(!unconfirmed.isEmpty());
        assertThat(banner.contains("Overload"))
                .isEqualTo(files.named("overloaded").findAny().isPresent());
        for (JsonNode incident : files.named("incident").toList()) {
            String sentence = incident.at("/value/sentence").asText();
            assertThat(tab.texts(".remarks").getFirst()).contains(sentence);
            assertThat(rows).contains("incident: " + sentence);
            assertThat(tab.texts("#faults .stage text")).contains("⚠ incident");
        }
    }

    private void show(String view) throws Exception {
        tab.open(URI.create(report + view), WIDTH);
        tab.await(
                "!page.store.isUnpacking() && !document.querySelector('#found').textContent.startsWith('Loading')");
    }

    private String found() throws Exception {
        return tab.texts("#found").getFirst();
    }

    private List<Call> select(Predicate<Call> isWanted) {
        return files.calls.stream().filter(isWanted).toList();
    }

    private static String countOperations(List<Call> calls) {
        return format(calls.size()) + (calls.size() == 1 ? " operation" : " operations");
    }

    private static String format(int count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
