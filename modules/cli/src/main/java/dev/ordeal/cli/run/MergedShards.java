package dev.ordeal.cli.run;

import dev.ordeal.workloads.campaign.ShardedCampaign;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;

/// A command with the option `--shard`. `ordeal merge` lets it put its own results together.
public interface MergedShards {
    /// Prints what one process would have printed for all the work.
    ///
    /// @param records the results directory of the merge
    /// @param showsLists whether the user has asked for the full lists
    ExitCode merge(ShardedCampaign campaign, Path records, boolean showsLists, PrintWriter out);
}
