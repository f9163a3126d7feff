package dev.ordeal.cli.night;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.session.Program;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Rewrites the commands that earlier nights have stored, so that they work in the working directory of this one. A command gets
/// tonight's path of Ordeal, of the results directory, and of the files that the suite names.
///
/// @param campaigns those of tonight's suite
record StoredCommands(List<Campaign> campaigns, Path results) {
    /// A word as [Program#quoted] writes it.
    private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\\\\'|[^\\s'])++");

    private static final Pattern STORED_PLAN = Pattern.compile("(?:^|/)(" + BugPlans.PATH + ")$");

    Progress relocate(Progress progress) {
        JsonNode tree = StoredJson.JSON.valueToTree(progress);
        relocateIn(tree);
        return StoredJson.JSON.convertValue(tree, Progress.class);
    }

    private void relocateIn(JsonNode tree) {
        if (tree.path("command").isTextual() && tree instanceof ObjectNode owner) {
            owner.put("command", relocate(owner.path("command").asText()));
        }
        tree.forEach(this::relocateIn);
    }

    private String relocate(String command) {
        List<String> words = splitWords(command);
        if (words.size() < 2) {
            return command;
        }
        List<String> relocated = new ArrayList<>(List.of(Program.quoted(Program.name())));
        for (int i = 1; i < words.size(); i++) {
            String stored = unquote(words.get(i));
            String current = relocateArgument(words.get(i - 1), stored);
            relocated.add(
                    current.equals(stored)
                            ? words.get(i)
                            : Secrets.KNOWN.masked(Program.quoted(current)));
        }
        return String.join(" ", relocated);
    }

    /// @param previous the command or the option that this argument belongs to
    private String relocateArgument(String previous, String argument) {
        if (previous.equals("replay")) {
            Matcher plan = STORED_PLAN.matcher(argument);
            return plan.find() ? results.resolve(plan.group(1)).toString() : argument;
        }
        if (previous.equals("retest")) {
            return findMovedFile(argument, listPlans());
        }
        if (previous.equals("--plugins")) {
            return PluginsOption.formatPlugins().orElse(argument);
        }
        return previous.startsWith("--")
                ? findMovedFile(argument, listValues(previous.substring("--".length())))
                : argument;
    }

    private Stream<String> listPlans() {
        return campaigns.stream()
                .filter(campaign -> campaign.kind() == Campaign.Kind.PLANS)
                .flatMap(campaign -> campaign.plans().stream())
                .map(Path::toString);
    }

    private Stream<String> listValues(String option) {
        return campaigns.stream()
                .flatMap(campaign -> campaign.options().getOrDefault(option, List.of()).stream());
    }

    /// Finds the path by which the suite names the file of a stored path. The stored path stays if it still leads to a file, or if
    /// several files of the suite could be meant.
    private static String findMovedFile(String stored, Stream<String> ofSuite) {
        if (new File(stored).exists()) {
            return stored;
        }
        List<String> candidates =
                ofSuite.distinct()
                        .filter(path -> new File(path).exists())
                        .filter(path -> endsWith(path, stored) || endsWith(stored, path))
                        .toList();
        return candidates.size() == 1 ? candidates.getFirst() : stored;
    }

    /// Whether a path ends with another one, without the `../` at the beginning of that.
    private static boolean endsWith(String path, String other) {
        return ("/" + path).endsWith("/" + other.replaceFirst("^(\\.{1,2}/)+", ""));
    }

    private static List<String> splitWords(String command) {
        return WORD.matcher(command).results().map(MatchResult::group).toList();
    }

    private static String unquote(String word) {
        return word.startsWith("'") && word.endsWith("'")
                ? word.substring(1, word.length() - 1).replace("'\\''", "'")
                : word;
    }
}
