package dev.ordeal.results.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.report.html.HtmlReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The page of a report, with what it was made from.
public record Page(String html, History history, Judgement judgement) {
    public static final Pattern ELEMENT_OF_SCRIPT =
            Pattern.compile(
                    "<script([^>]*)>(.*?)</script>", Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

    public static Page judged(History history, String check) {
        RunRecord run = new RunRecord(history, List.of(), List.of(check), Expectations.none());
        // On a busy machine, an explanation takes longer than users would wait for it.
        Bounds patient = Bounds.defaults().withExplainTime(Duration.ofMinutes(2));
        Judgement judgement = new Judgement(List.of(new Judge().check(check, run, patient)));
        return new Page(HtmlReport.of(null, history, List.of(), judgement), history, judgement);
    }

    public JsonNode data() throws IOException {
        Matcher script = ELEMENT_OF_SCRIPT.matcher(html);
        while (script.find()) {
            if (script.group(1).contains("application/json")) {
                return new ObjectMapper().readTree(script.group(2));
            }
        }
        throw new AssertionError("no data in the page");
    }

    /// Lists the indexes of the operations that the page opens with.
    public List<Integer> listOperations() throws IOException {
        List<Integer> indexes = new ArrayList<>();
        for (JsonNode difference : data().path("operations").path("index")) {
            indexes.add((indexes.isEmpty() ? 0 : indexes.getLast()) + difference.asInt());
        }
        return indexes;
    }

    /// The page for readers without scripts.
    public String text() {
        return html.replaceAll("(?s)<script.*?</script>|<style>.*?</style>|<!--.*?-->", "");
    }
}
