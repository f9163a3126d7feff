package dev.ordeal.cli.night;

import dev.ordeal.cli.run.Plans;
import dev.ordeal.results.record.NumberedPaths;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// The files with the plans of a night's bugs. A night never changes the plan of an earlier one,
/// because the page of that night describes it.
final class BugPlans {
    /// The path of a plan in the results directory.
    static final Pattern PATH = Pattern.compile("(?:plans|nights/[\\d-]+)/[\\w-]+\\.json");

    private final Path results;

    /// The files that this process has written, by the names that were asked for. No finished page names them yet.
    private final Map<Path, Path> written = new HashMap<>();

    BugPlans(Path results) {
        this.results = results;
    }

    /// Stores a plan, and returns its path in the results directory. The file gets a number if an earlier night has used the name.
    String store(String folder, String name, Scenario plan) {
        NumberedPaths paths = new NumberedPaths(results.resolve(folder), name, ".json");
        PrivateFolders.createIn(results, paths.parent());
        Path file = written.computeIfAbsent(paths.get(1), _ -> findNext(paths));
        RecordedSecrets.storeQuotedSecrets(results, plan.strikes().toString());
        Plans.write(plan, file);
        RunOrigin.writeBeside(file, plan.spec());
        return folder + "/" + file.getFileName();
    }

    private Path findNext(NumberedPaths paths) {
        try {
            return paths.get(paths.findNextNumber());
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }
}
