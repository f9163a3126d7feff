package dev.ordeal.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.search.guided.MergedSearch;
import dev.ordeal.search.guided.SearchShard;
import dev.ordeal.search.guided.SearchSummary;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.campaign.ShardedCampaign;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Prints the shards of a search as one search, and writes its page.
public final class SearchMerge {
    private SearchMerge() {}

    static ExitCode merge(
            ShardedCampaign campaign, Path results, boolean showsLists, PrintWriter out) {
        SearchSummary merged =
                print(
                        campaign,
                        campaign.title(),
                        shard -> Optional.of(shard.results()),
                        results,
                        showsLists,
                        out);
        if (campaign.missing().isEmpty() || merged.exitCode() != ExitCode.VALID) {
            out.println(SearchText.verdict(merged));
        }
        return merged.exitCode();
    }

    /// Merges one search of these shards, and prints all but its verdict.
    ///
    /// @param search finds the [SearchShard] in the file of a shard; at least one has it
    public static SearchSummary print(
            ShardedCampaign campaign,
            String title,
            Function<ShardFile, Optional<JsonNode>> search,
            Path results,
            boolean showsLists,
            PrintWriter out) {
        MergedSearch merged = new MergedSearch(title, results);
        for (int index = 0; index < campaign.shards().size(); index++) {
            ShardFile file = campaign.shards().get(index);
            JsonNode json = search.apply(file).orElse(null);
            if (json != null) {
                SearchShard shard = SearchShard.fromJson(json);
                merged.add(shard, file.shard().number(), campaign.resultsOf(index));
                if (showsLists) {
                    String sentence = Printable.line(shard.summary().sentence());
                    out.printf("shard %s: %s%n", file.shard(), sentence);
                }
            }
        }
        SearchSummary summary = merged.finish(campaign.missing());
        if (showsLists) {
            SearchText.print(summary, out);
        } else {
            SearchText.printBriefly(summary, List.of(), out);
        }
        out.println("search report: " + merged.pageFile());
        return summary;
    }
}
