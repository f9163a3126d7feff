package dev.ordeal.results.report.html;

import static dev.ordeal.results.page.HtmlPage.escape;
import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.timeline.Disturbance;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The lines below the verdict in the banner of a report, which a reader must know who reads nothing else: the planted bug, a longer run than planned, what
/// disturbed the run, and the bounds of a valid verdict.
final class BannerRemarks {
    /// The timeline has all disturbances.
    private static final int MAX_TIMES = 6;

    private BannerRemarks() {}

    static String html(ReportedRun run) {
        List<String> lines = new ArrayList<>();
        run.facts()
                .flatMap(RunFacts::describePlantedBug)
                .map(HtmlPage::escape)
                .ifPresent(lines::add);
        run.facts()
                .flatMap(facts -> RunLength.explain(run.data(), facts))
                .map(HtmlPage::escape)
                .ifPresent(lines::add);
        for (Disturbance.Kind kind : Disturbance.Kind.values()) {
            List<Disturbance> ofKind =
                    run.data().disturbances.stream().filter(each -> each.kind() == kind).toList();
            if (!ofKind.isEmpty()) {
                lines.add(describe(ofKind));
            }
        }
        Findings.listLimits(run.judgement()).stream()
                .map(HtmlPage::escape)
                // An incident or an overload is a bound of a valid run too.
                .filter(limit ->
                        run.data().disturbances.stream()
                                .noneMatch(each -> limit.endsWith(escape(each.sentence()))))
                .forEach(lines::add);
        return lines.isEmpty()
                ? ""
                : lines.stream()
                        .collect(joining("</li><li>", "<ul class=\"remarks\"><li>", "</li></ul>"));
    }

    /// Describes the disturbances of one kind in a line, with links to their times.
    private static String describe(List<Disturbance> ofKind) {
        String times =
                ofKind.stream()
                                .limit(MAX_TIMES)
                                .map(BannerRemarks::linkToTime)
                                .collect(joining(", "))
                        + (ofKind.size() > MAX_TIMES
                                ? " and " + (ofKind.size() - MAX_TIMES) + " more"
                                : "");
        List<String> sentences = ofKind.stream().map(Disturbance::sentence).distinct().toList();
        String what = escape(String.join("; ", Lists.first(sentences, MAX_TIMES)));
        return switch (ofKind.getFirst().kind()) {
            case INCIDENT -> "⚠ <b>Incident</b> at %s: %s".formatted(times, what);
            case OVERLOAD -> "⚠ <b>Overload</b>: " + what;
            case UNCONFIRMED_HEAL ->
                    "⚠ <b>Ordeal could not confirm the heal</b> of %s, lifted at %s"
                            .formatted(Plural.of(ofKind.size(), "fault"), times);
        };
    }

    /// Links to a view of the timeline with a second before and after the disturbance.
    private static String linkToTime(Disturbance disturbance) {
        String view =
                String.format(
                        Locale.ROOT,
                        "#from=%.3f&to=%.3f",
                        Math.max(0, disturbance.fromNanos() / 1e9 - 1),
                        disturbance.toNanos() / 1e9 + 1);
        return HtmlPage.link(view, Descriptions.at(disturbance.fromNanos()));
    }
}
