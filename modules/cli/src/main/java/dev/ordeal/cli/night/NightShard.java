package dev.ordeal.cli.night;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.run.SearchMerge;
import dev.ordeal.results.migration.NightMigration;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.text.BriefLines;
import dev.ordeal.search.guided.SearchShard;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.campaign.ShardedCampaign;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What one shard of a nightly run stores for `merge`. Each shard is a night of its own, with its own seeds and its own memory.
///
/// @param searches the [SearchShard] of each search, by its title
record NightShard(Night night, SortedMap<String, JsonNode> searches) {
    private static final String SEARCHES = "searches";
    private static final int BRIEF_LINES = 6;

    /// Keeps the result of a search in the directory of its night, where it outlasts an interruption.
    static void keepSearch(Path nightDirectory, String title, SearchShard search) {
        StoredJson.write(nightDirectory.resolve(SEARCHES).resolve(title), search.toJson());
    }

    static NightShard of(Night night, Path nightDirectory) throws IOException {
        SortedMap<String, JsonNode> searches = new TreeMap<>();
        Path directory = nightDirectory.resolve(SEARCHES);
        for (Path file : Folders.listIfDirectory(directory)) {
            searches.put(
                    file.getFileName().toString(),
                    StoredJson.read(file, JsonNode.class, "is damaged"));
        }
        return new NightShard(night, searches);
    }

    private static NightShard read(ShardFile file) {
        JsonNode results = file.results(JsonNode.class);
        NightMigration.upgrade(results.path("night"));
        return StoredJson.JSON.convertValue(results, NightShard.class);
    }

    /// Prints each search with the coverage of all shards, and one list of violations.
    static ExitCode merge(
            ShardedCampaign campaign, Path results, boolean showsLists, PrintWriter out) {
        List<NightShard> shards = campaign.shards().stream().map(NightShard::read).toList();
        for (String title :
                shards.stream()
                        .flatMap(shard -> shard.searches.keySet().stream())
                        .distinct()
                        .toList()) {
            out.println("search " + Printable.line(title));
            SearchMerge.print(
                    campaign,
                    title,
                    file -> Optional.ofNullable(file.results().path(SEARCHES).get(title)),
                    results,
                    showsLists,
                    out);
        }
        out.println();
        printViolations(shards, out);
        List<ExitCode> codes = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        List<String> verdicts = new ArrayList<>();
        for (int index = 0; index < shards.size(); index++) {
            Night night = shards.get(index).night;
            Shard shard = campaign.shards().get(index).shard();
            for (String remark : night.listRemarks()) {
                remarks.add("shard %s, %s".formatted(shard, Printable.line(remark)));
            }
            codes.add(exitCodeOf(night));
            if (showsLists || codes.getLast() != ExitCode.VALID) {
                verdicts.add("shard %s: %s".formatted(shard, Printable.line(night.sentence())));
            }
        }
        if (showsLists) {
            remarks.forEach(out::println);
            verdicts.forEach(out::println);
        } else {
            BriefLines lines = new BriefLines(BRIEF_LINES);
            lines.addSome(verdicts, 3, "more shard%s without a valid verdict");
            lines.addSome(remarks, 3, BriefLines.NOTES);
            lines.toList().forEach(out::println);
        }
        ExitCode worst = ExitCode.worst(codes);
        if (campaign.missing().isEmpty()) {
            out.printf(
                    "%s: %s of %s shards%n",
                    worst, Collections.frequency(codes, worst), codes.size());
        }
        return worst;
    }

    static ExitCode exitCodeOf(Night night) {
        return Stream.of(ExitCode.values())
                .filter(code -> code.number() == night.exitCode())
                .findFirst()
                .orElse(ExitCode.FAILED);
    }

    /// A violation is new if it is new to any shard, and gone only if no shard has seen it.
    private static void printViolations(List<NightShard> shards, PrintWriter out) {
        Map<String, Night.Seen> byId = new LinkedHashMap<>();
        shards.stream()
                .flatMap(shard -> shard.night.signatures().stream())
                .sorted(Comparator.comparing(Night.Seen::state))
                .forEach(seen ->
                        byId.merge(seen.id(), seen, (first, later) -> first.addRuns(later.runs())));
        Bug.group(byId.values()).forEach(bug -> BugLines.format(bug).forEach(out::println));
    }
}
