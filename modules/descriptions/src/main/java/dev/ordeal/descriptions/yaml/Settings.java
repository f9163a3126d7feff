package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.Launch;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The key `settings`: values that a search draws. Each is an environment variable of the nodes, and the placeholder `{setting:NAME}`.
///
/// @param choices the usual value first
/// @param values those of one run
record Settings(SortedMap<String, List<String>> choices, SortedMap<String, String> values) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{|\\{setting:([^{}]*)}");

    /// @param chosen the others are as usual
    static Settings read(Section file, Map<String, String> chosen) {
        SortedMap<String, List<String>> choices =
                new TreeMap<>(
                        file.map(
                                "settings",
                                (map, name) -> {
                                    if (!name.matches("[A-Za-z_][A-Za-z0-9_-]*")) {
                                        map.problem(
                                                name,
                                                "a setting name must consist of letters, digits, dashes and underscores, not \""
                                                        + name
                                                        + "\"");
                                    } else if (name.equals("fsync")) {
                                        map.problem(
                                                name,
                                                "fsync is an option of ordeal run: call the setting FSYNC");
                                    }
                                    return map.texts(name);
                                }));
        SortedMap<String, String> values = new TreeMap<>();
        choices.forEach((name, possible) ->
                values.put(name, chosen.getOrDefault(name, possible.getFirst())));
        return new Settings(choices, values);
    }

    /// Puts the values into the text of a [Template].
    String fill(Section section, String key, String text) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                found.group(1) == null
                                        ? found.group()
                                        : value(section, key, found.group(1))
                                                .replace("{", "{{")
                                                .replace("}", "}}")));
    }

    private String value(Section section, String key, String name) {
        String value = values.get(name);
        if (value == null) {
            section.problem(
                    key,
                    key
                            + ": there is no setting %1$s: add  settings: {%1$s: [100, 5]}"
                                    .formatted(name));
            return "";
        }
        return value;
    }

    Launch addTo(Launch launch) {
        for (Map.Entry<String, String> setting : values.entrySet()) {
            launch = launch.env(setting.getKey(), setting.getValue());
        }
        return launch;
    }
}
