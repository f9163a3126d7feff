package dev.ordeal.results.site;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.page.Breadcrumbs;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.page.RawFiles;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.results.report.summary.StatusCounts;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The page of a search, `searches/NAME/index.html`. Its data is also in `summary.json` beside it, for the site of all runs.
///
/// @param grid what was tried where; a cell that does not apply is missing
/// @param bounds sentences on how far the search went
/// @param curve the number of behaviours after each twentieth of the tries
/// @param rows the summary of what was tested and what is left; empty if it was not recorded, like `experiments`
public record SearchPage(
        Head head,
        List<Bug> bugs,
        List<Doubt> doubts,
        Tested tested,
        List<Cell> grid,
        List<String> bounds,
        List<Integer> curve,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> rows,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Experiments> experiments) {
    private static final String SUMMARY = "summary.json";

    public SearchPage {
        Objects.requireNonNull(head);
        Objects.requireNonNull(bugs);
        Objects.requireNonNull(tested);
    }

    /// What a list of searches shows.
    ///
    /// @param name of its directory
    /// @param verdict `unfinished` while it runs without a finding
    /// @param tries their number by result
    /// @param plantedBug null if it has none, or if that was not recorded
    /// @param nextSteps the commands that repeat and resume it
    public record Head(
            String name,
            String writtenAt,
            boolean ended,
            String verdict,
            String sentence,
            Map<String, Integer> tries,
            @Nullable String plantedBug,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<NextStep> nextSteps) {}

    /// A finding.
    ///
    /// @param index of the try that showed it first
    /// @param report its path in the results directory; empty if it has none
    /// @param brief what the terminal said about it; may be empty
    /// @param nextSteps the commands for its record
    public record Bug(
            String id,
            String title,
            String sentence,
            int index,
            boolean known,
            String report,
            String brief,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<NextStep> nextSteps) {}

    /// Tries that got no verdict for one reason.
    ///
    /// @param plan the name of the file with the plan of the first
    public record Doubt(String sentence, int tries, String plan) {}

    /// In how many tries each check came to a verdict, and each assertion was reached.
    ///
    /// @param tries how many were counted: a resumed search may have more
    /// @param struck for each node and kind of fault, the tries in which that took effect
    /// @param errors for each HTTP status that no fault explains, the sentence of the first try with it
    /// @param excused for each kind of evidence that was excused, a quote from the first try with it
    public record Tested(
            int tries,
            Map<String, Count> checks,
            Map<String, Count> assertions,
            Map<String, Map<String, Count>> struck,
            StatusCounts statuses,
            @JsonAlias("warnings") @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> errors,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> excused)
            implements Serializable {
        public static final Tested NONE =
                new Tested(0, Map.of(), Map.of(), Map.of(), StatusCounts.NONE, Map.of(), Map.of());

        public Tested {
            struck = Objects.requireNonNullElse(struck, Map.of());
            statuses = Objects.requireNonNullElse(statuses, StatusCounts.NONE);
        }

        public Tested plus(Tested other) {
            Map<String, Map<String, Count>> both = new TreeMap<>(struck);
            other.struck.forEach((service, faults) -> both.merge(service, faults, Tested::sum));
            return new Tested(
                    tries + other.tries,
                    sum(checks, other.checks),
                    sum(assertions, other.assertions),
                    both,
                    statuses.plus(other.statuses),
                    keepFirst(errors, other.errors),
                    keepFirst(excused, other.excused));
        }

        private static Map<String, String> keepFirst(
                Map<String, String> first, Map<String, String> later) {
            Map<String, String> both = new TreeMap<>(later);
            both.putAll(first);
            return both;
        }

        private static Map<String, Count> sum(Map<String, Count> one, Map<String, Count> other) {
            Map<String, Count> sum = new TreeMap<>(one);
            other.forEach((name, count) ->
                    sum.merge(
                            name,
                            count,
                            (a, b) -> new Count(a.tries + b.tries, a.violated + b.violated)));
            return sum;
        }
    }

    public record Count(int tries, int violated) implements Serializable {
        public static Count ofTry(boolean isTested, boolean isViolated) {
            return new Count(isTested ? 1 : 0, isViolated ? 1 : 0);
        }
    }

    /// A fault at a service.
    ///
    /// @param event at which it strikes; empty for any moment
    public record Cell(String service, String event, String fault, int tries, int violated) {}

    /// The experiments of one kind with one pair or fault.
    ///
    /// @param states their number in each
    /// @param reasons why some are not comparable
    public record Experiments(
            String kind, String subject, Map<String, Long> states, List<String> reasons) {}

    public static Path file(Path directory) {
        return directory.resolve("index.html");
    }

    /// Replaces the page at once, so that it can be read while the search runs.
    ///
    /// @throws RecordException if it cannot be written
    public void write(Path directory) {
        try {
            StoredJson.write(
                    directory.resolve(SUMMARY),
                    StoredJson.JSON.readTree(
                            Secrets.KNOWN.maskedJson(StoredJson.JSON.writeValueAsString(this))));
            Map<String, String> parts =
                    Map.of(
                            "NAME",
                            HtmlPage.escape(head.name),
                            "CRUMBS",
                            Breadcrumbs.of(file(directory)).html(),
                            "VERDICT",
                            HtmlPage.escape(head.verdict),
                            "SENTENCE",
                            HtmlPage.escape(head.sentence));
            Folders.replaceFile(
                    file(directory),
                    HtmlPage.of(
                            HtmlPage.resource(SearchPage.class, "search.html"),
                            parts,
                            StoredJson.JSON.writeValueAsString(withCards(directory)),
                            List.of(HtmlPage.resource(SearchPage.class, "search.js"))));
            RawFiles.mark(directory);
            for (Bug bug : bugs) {
                if (bug.report.matches("runs/[^/]+/report\\.html")) {
                    Breadcrumbs.linkToSearch(
                            directory.resolve("../../" + bug.report).normalize(), head.name);
                }
            }
        } catch (IOException e) {
            throw RunDirectory.unwritable(directory, e);
        }
    }

    /// The data of the page: each bug has what the first screen of its report shows, if its record has that.
    private JsonNode withCards(Path directory) {
        JsonNode json = StoredJson.JSON.valueToTree(this);
        for (JsonNode bug : json.path("bugs")) {
            String report = bug.path("report").asText();
            if (!Files.exists(directory.resolve("../../" + report))) {
                ((ObjectNode) bug).put("report", "").putArray("nextSteps");
            } else if (!report.isEmpty()) {
                RunDirectory run =
                        new RunDirectory(directory.resolve("../../" + report + "/..").normalize());
                try {
                    StoredJson.find(run.findingCard(), ObjectNode.class)
                            .ifPresent(card -> ((ObjectNode) bug).set("card", card));
                } catch (RecordException e) {
                    // The page then has what the terminal said.
                }
            }
        }
        return json;
    }

    /// Empty if the search has no summary, or a damaged one.
    public static Optional<SearchPage> read(Path directory) {
        try {
            return StoredJson.find(directory.resolve(SUMMARY), SearchPage.class);
        } catch (RecordException e) {
            return Optional.empty();
        }
    }
}
