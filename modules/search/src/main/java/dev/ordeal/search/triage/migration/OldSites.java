package dev.ordeal.search.triage.migration;

import dev.ordeal.applicationchecks.serial.Partitions;
import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.nemesis.cluster.ExitWords;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The sites that earlier releases gave to a failure, with one method for each change.
final class OldSites {
    private OldSites() {}

    /// 0.3.0 named no caller of a function that wraps a library.
    static Stream<FailureSite> withoutCaller(Finding finding, Evidence evidence) {
        return siteOfFailure(finding, evidence)
                .map(site -> withFrame(site, site.frame().split(", called from ", 2)[0]));
    }

    /// 0.3.0 read no trace within a JSON log line, and took the whole line for the message.
    static Stream<FailureSite> ofJsonLogLines(Finding finding, Evidence evidence) {
        List<String> lines =
                evidence.nodeFacts().stream()
                        .map(NodeFact::what)
                        .filter(line -> line.contains("{\"") && line.contains("\\n"))
                        .toList();
        return siteOfFailure(finding, evidence)
                .flatMap(site -> lines.stream().flatMap(line -> ofLine(site.service(), line)));
    }

    private static Stream<FailureSite> ofLine(String service, String line) {
        return Stream.of("log line", ExitWords.of(1))
                .map(error -> new FailureSite(service, error, "", line));
    }

    /// 0.4.0 took each partition for a table, and named it where the serial check now names the partitioned table.
    static Stream<FailureSite> inPartitions(Finding finding, Evidence evidence) {
        FailureSite site = evidence.site();
        if (site == null
                || !(finding.details().figures().get(Partitions.FIGURE)
                        instanceof Map<?, ?> byTable)) {
            return Stream.empty();
        }
        return byTable.entrySet().stream()
                .flatMap(table -> {
                    String path = RowsRead.pathOf(String.valueOf(table.getKey()));
                    return (site.frame() + "/").startsWith(path + "/")
                                    && table.getValue() instanceof List<?> partitions
                            ? partitions.stream()
                                    .map(partition ->
                                            RowsRead.pathOf(String.valueOf(partition))
                                                    + site.frame().substring(path.length()))
                            : Stream.empty();
                })
                .map(field -> withFrame(site, field));
    }

    /// 0.6.0 read no reports of native crashes, and named such a crash by the last lines of its log.
    static Stream<FailureSite> ofLastWords(Evidence evidence) {
        return Stream.ofNullable(evidence.site()).flatMap(site -> Stream.ofNullable(site.alias()));
    }

    /// 0.7.0 named a race by the access that its report has first, which may be either.
    static Stream<FailureSite> ofOneAccess(Finding finding, Evidence evidence) {
        return siteOfFailure(finding, evidence)
                .filter(site -> List.of("data race", "lock-order-inversion").contains(site.error()))
                .flatMap(site ->
                        Stream.of(site.frame().split(" and "))
                                .map(access -> withFrame(site, access)));
    }

    /// The site of a crash or a failed test; none for the serial check, whose frame is a field.
    private static Stream<FailureSite> siteOfFailure(Finding finding, Evidence evidence) {
        return finding.check().equals(SerialCheck.NAME)
                ? Stream.empty()
                : Stream.ofNullable(evidence.site());
    }

    private static FailureSite withFrame(FailureSite site, String frame) {
        return new FailureSite(site.service(), site.error(), frame, site.message());
    }
}
