package dev.ordeal.results.site;

import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.KnownEntries;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Signatures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The bugs on the page of a night or on the index, for `bug-cards.js`.
///
/// @param ofNight those that the banner counts
/// @param others those that only earlier nights have reported
/// @param knownEntries null if no bug of the night fails the job
/// @param planted by the path of a report, the bug that was planted in its run
record ShownBugs(
        List<Bug> ofNight,
        List<Bug> others,
        @Nullable KnownEntries knownEntries,
        Map<String, String> planted) {

    /// @param night null if there has been none
    static ShownBugs of(
            @Nullable Night night, List<Bug> others, Signatures memory, List<Run> runs) {
        List<Bug> ofNight =
                Bug.group(
                        Stream.ofNullable(night)
                                .flatMap(one -> one.signatures().stream())
                                .map(seen -> seen.completeFrom(memory))
                                .toList());
        Set<String> reports =
                listReports(Stream.concat(ofNight.stream(), others.stream()))
                        .collect(Collectors.toSet());
        Map<String, String> planted = new TreeMap<>();
        for (Run run : runs) {
            if (run.summary().bug() != null && reports.contains(run.report())) {
                planted.put(run.report(), run.summary().bug());
            }
        }
        return new ShownBugs(
                ofNight,
                others,
                night == null ? null : KnownEntries.suggest(night).orElse(null),
                planted);
    }

    /// Lists the files that the cards link to, if they still exist.
    Stream<String> listFiles() {
        return listReports(Stream.concat(ofNight.stream(), others.stream()))
                .flatMap(report -> Stream.of(report, report.replace("report.html", "finding.md")));
    }

    private static Stream<String> listReports(Stream<Bug> bugs) {
        return bugs.flatMap(bug -> bug.members().stream())
                .flatMap(seen -> Stream.ofNullable(seen.details()))
                .flatMap(details -> Stream.ofNullable(details.report()));
    }
}
