package dev.ordeal.cli.run;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Keeps the smallest plan of a `shrink` in a file, which is still there if the command is killed.
final class BestPlan {
    private final Path results;
    private final PrintWriter out;
    private @Nullable Path directory;
    private @Nullable Scenario kept;

    BestPlan(Path results, PrintWriter out) {
        this.results = results;
        this.out = out;
    }

    void keep(Scenario best) {
        if (best.equals(kept)) {
            return;
        }
        try {
            if (directory == null) {
                directory = PrivateFolders.createTemporary(results, "shrinking-");
                RunOrigin.write(directory, best.spec());
            }
            Path file = new RunDirectory(directory).plan();
            Folders.replaceFile(file, fresh -> PlanJson.write(PlanJson.toTree(best), fresh));
            if (kept == null) {
                out.println("until it is recorded, the smallest plan so far is " + file);
            }
            kept = best;
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    /// A record has the plan now.
    void delete() {
        if (directory != null) {
            new RunDirectory(directory).delete();
        }
    }
}
