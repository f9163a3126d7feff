package dev.ordeal.nemesis.transfer;

import static java.util.stream.Collectors.joining;

import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Shell;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replaces paths of this machine, in commands, variables and files, by the paths at which a node finds their copies.
public final class Relocation {
    /// A path does not begin in the middle of another path, or right after a host name.
    static final String PATH_START = "(?<![\\w.-])";

    private static final String NAME_END = "(?![\\w.-])";

    private final Map<String, String> replacements = new HashMap<>();
    private final Pattern paths;

    /// @param places the new place of each file or directory. The longest path that matches wins
    public Relocation(Map<Path, Path> places) {
        places.forEach((from, to) -> replacements.put(from.toString(), to.toString()));
        String alternatives =
                replacements.keySet().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(joining("|"));
        paths = Pattern.compile(PATH_START + "(?:" + alternatives + ")" + NAME_END);
    }

    public String apply(String text) {
        return replacements.isEmpty()
                ? text
                : paths.matcher(text)
                        .replaceAll(
                                path -> Matcher.quoteReplacement(replacements.get(path.group())));
    }

    public Launch apply(Launch launch) {
        return new Launch(
                apply(launch.command()),
                applyToValues(launch.environment()),
                applyToValues(launch.files()),
                launch.companions().stream()
                        .map(other -> new Launch.Companion(other.name(), apply(other.command())))
                        .toList(),
                launch.after(),
                launch.brought());
    }

    public Shell.Job apply(Shell.Job job) {
        return new Shell.Job(
                apply(job.command()),
                applyToValues(job.environment()),
                Path.of(apply(job.directory().toString())));
    }

    private List<String> apply(List<String> words) {
        return words.stream().map(this::apply).toList();
    }

    private SortedMap<String, String> applyToValues(Map<String, String> texts) {
        SortedMap<String, String> changed = new TreeMap<>(texts);
        changed.replaceAll((name, text) -> apply(text));
        return changed;
    }
}
