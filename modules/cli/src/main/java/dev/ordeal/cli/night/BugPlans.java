package dev.ordeal.cli.night;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.cli.run.Plans;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.record.NumberedPaths;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The files with the plans of a night's bugs, and the commands that replay them. A night never changes the plan of an earlier one,
/// because the page of that night describes it.
final class BugPlans {
    /// The path of a plan in the results directory.
    static final Pattern PATH = Pattern.compile("(?:plans|nights/[\\d-]+)/[\\w-]+\\.json");

    private static final Pattern REPLAY =
            Pattern.compile(".*? replay .*?(?<plan>" + PATH + ")'?(?<options>(?: .*)?)");

    private static final Pattern PLUGINS = Pattern.compile(" --plugins (?:'[^']*'|\\S)+");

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

    /// Rewrites the stored replay commands for the working directory of this process, because an earlier one may have had another.
    static Progress relocateCommands(Progress progress, Path results) {
        JsonNode tree = StoredJson.JSON.valueToTree(progress);
        relocateCommandsIn(tree, results);
        return StoredJson.JSON.convertValue(tree, Progress.class);
    }

    private static void relocateCommandsIn(JsonNode tree, Path results) {
        Matcher stored = REPLAY.matcher(tree.path("command").asText());
        if (stored.matches() && tree instanceof ObjectNode owner) {
            String command =
                    PluginsOption.formatCommand("replay", results.resolve(stored.group("plan")));
            owner.put("command", withStoredOptions(command, stored.group("options")));
        }
        tree.forEach(child -> relocateCommandsIn(child, results));
    }

    /// Gives a command the options with which the bug was found. Only the path of the plugins is taken from this process, if it has any.
    private static String withStoredOptions(String command, String options) {
        Matcher current = REPLAY.matcher(command);
        if (!current.matches()) {
            return command; // A secret in the path was masked.
        }
        Matcher plugins = PLUGINS.matcher(current.group("options"));
        return command.substring(0, current.start("options"))
                + (plugins.find()
                        ? PLUGINS.matcher(options)
                                .replaceFirst(Matcher.quoteReplacement(plugins.group()))
                        : options);
    }
}
